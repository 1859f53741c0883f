/** The sessions, drafts, links, chosen columns and grading decisions that the releases wrote still open. */

import { expect, it, vi } from 'vitest';
import { resolveColumns } from '../../src/app/controls/files/custom-columns.ts';
import { openAddress } from '../../src/app/screens/sandbox/open-address.ts';
import { readRecord, recordToSource } from '../../src/app/storage/record.ts';
import { known } from '../../src/assembly/known.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { service } from '../../src/features/course/lessons/service.ts';
import { readBackup } from '../../src/features/course/path/ui/drafts.ts';
import { readClassList } from '../../src/features/teaching/grading/model/class/class-list.ts';
import { readDecisions, resolveDecisions } from '../../src/features/teaching/grading/model/decisions.ts';
import { parseItems } from '../../src/features/teaching/grading/model/sources/files.ts';
import { openBackup } from '../../src/features/teaching/sites/ui/backup.ts';
import { parseStage } from '../../src/features/workshop/model/parse-stage.ts';
import { decodeStageLink } from '../../src/features/workshop/model/stage-link.ts';
import { pageOnFake } from '../support/app/page-on-fake.ts';
import { lessons as builtIn } from '../support/course.ts';
import { findReleased, lessons, readFrozen } from '../support/released.ts';
import { everyNth } from '../support/suite.ts';

const sessions = readFrozen('sessions').filter(({ protocol }) => protocol in known.protocols);
const progresses = readFrozen('progress');
const stages = readFrozen('stages');
const gradings = readFrozen('decisions');
const imports = readFrozen('columns');
const attempts = readFrozen('attempts').filter(({ id }) => builtIn.some((lesson) => lesson.id === id));

it.each(sessions)(
  '$name, edition $edition: the link and the saved session keep their trace hash',
  async ({ link, record, cursor, traceHash, without, shown = {} }) => {
    const engine = createEngine();
    const { store } = pageOnFake({ engine });
    await openAddress({ store, engine }, link);
    expect([store.getState().frame.cursor, await engine.traceHash(cursor)]).toEqual([cursor, traceHash]);
    expect(store.getState().beside?.without?.fault.id).toBe(without);
    expect(store.getState()).toMatchObject(shown);

    const other = createEngine();
    await other.open(recordToSource(readRecord(record)).source);
    await other.move(0, { kind: 'event', target: cursor });
    expect(await other.traceHash(cursor)).toBe(traceHash);
  },
);

it.each(sessions.filter(({ file }) => file))(
  '$name, edition $edition: the file opens at the moment at which it was saved',
  async ({ file, cursor, traceHash }) => {
    const engine = createEngine();
    const { frame } = await engine.open({ kind: 'json', value: JSON.parse(file) });
    expect([frame.cursor, await engine.traceHash(cursor)]).toEqual([cursor, traceHash]);
  },
);

function useStorage(stored) {
  const keys = Object.keys(stored);
  vi.stubGlobal('localStorage', {
    ...stored,
    length: keys.length,
    key: (at) => keys[at],
    getItem: (key) => stored[key] ?? null,
  });
}

const withDrafts = progresses.filter(({ drafts }) => drafts.length > 0);

it.each(withDrafts)('the drafts and the practice record of edition $edition are found', async (progress) => {
  useStorage(progress.localStorage);
  // The query loads each module anew, as a visit does.
  const visit = `?visit=${progress.edition}`;
  const { useDrafts } = await import(/* @vite-ignore */ `../../src/features/workshop/ui/drafts.ts${visit}`);
  const { allDrafts } = await import(
    /* @vite-ignore */ `../../src/features/course/path/ui/drafts.ts${visit}`
  );
  const { practiceProgress } = await import(
    /* @vite-ignore */ `../../src/features/practice/ui/progress.ts${visit}`
  );
  const { workshop, practice } = JSON.parse(progress.file);
  expect(allDrafts()).toEqual(expect.arrayContaining(progress.drafts));
  expect(useDrafts.getState()).toMatchObject(workshop);
  expect(practiceProgress()).toMatchObject(practice);
});

it.each(progresses.filter(({ backups }) => backups))(
  'the backups of edition $edition are found',
  (progress) => {
    useStorage(progress.localStorage);
    const { deletedText, scorm } = progress.backups;
    expect(readBackup(deletedText.id)).toBe(deletedText.text);
    expect(openBackup(scorm.owner, scorm.onSite).restored).toBe(scorm.unsaved);
  },
);

it.each(imports)('the columns that were chosen in edition $edition are offered again', async (chosen) => {
  useStorage(chosen.localStorage);
  const { value } = await resolveColumns(chosen.file, known.application, async ({ first }) => first);
  expect(value.columns).toEqual(chosen.columns);
});

it.each(everyNth(attempts, 12))(
  '$id of edition $edition judges the actions in an address as before',
  async (attempt) => {
    const { text } = findReleased(lessons, attempt.id, attempt.edition);
    const { full: play } = service().lessonStep;
    for (const [did, isRight] of Object.entries(attempt.results)) {
      const { answers } = await play(text, {}, attempt.step, did);
      expect(answers.find(({ preview }) => preview).isRight, did).toBe(isRight);
    }
  },
);

it.each(stages)('stage $id of edition $edition opens, and so does a link to code', ({ id, text, link }) => {
  expect(decodeStageLink(link).value).toEqual({ stage: id, code: parseStage(text).value.solution });
});

it.each(gradings)(
  'the decisions of edition $edition still find their submissions and students',
  (grading) => {
    const bytes = (text) => new TextEncoder().encode(text);
    const found = Object.entries(grading.files).flatMap(([name, text]) => [
      ...parseItems(name, { ok: true, value: bytes(text) }),
    ]);
    const list = readClassList(bytes(grading.classList)).value.students;
    const { students, problems } = resolveDecisions(readDecisions(grading.decisions).value, found, list);
    expect([[...students.values()], problems]).toEqual([[...list, null], []]);
  },
);
