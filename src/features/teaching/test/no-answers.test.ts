/** What goes to students holds no solution, no comment and no notes, whichever way it takes. */
import { strFromU8, unzipSync } from 'fflate';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { pageOnFake } from '../../../../test/support/app/page-on-fake.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { ASSIGNED } from '../../../../test/support/assigned-round.ts';
import { accept } from '../../../core/scenario/problem.ts';
import { createEngine } from '../../../engine/engine.ts';
import { parseLessonPlace } from '../../course/frame/ui/lesson-place.ts';
import { cuesFromLesson } from '../../course/lecture/ui/lesson-cues.ts';
import { readLesson } from '../../course/lessons/model/lesson.ts';
import { openCourseFile } from '../../course/pages/ui/open-file.ts';
import { readCourse } from '../../course/path/model/course.ts';
import { customId, forStudents } from '../../course/path/model/custom-file.ts';
import { hashOfFile, studentsLink, textInLink } from '../../course/path/model/file-link.ts';
import { loadLinkReader } from '../../course/path/ui/texts.ts';
import { deckHash } from '../../deck/ui/link.ts';
import { parseStage } from '../../workshop/model/parse-stage.ts';
import { builtInStages, openLink, stageHash } from '../../workshop/ui/stages.ts';
import { toStageRow } from '../grading/cli/code/stage.ts';
import { studentsHash, teachersHash } from '../keys/model/links.ts';
import { readEmbeddedHash } from '../pages/ui/embedded-hash.ts';
import { readCustom } from '../sites/model/material.ts';
import { scormZip } from '../sites/model/packages.ts';

await loadLinkReader();

it('a teacher’s key gets into no embed', () => {
  expect(readEmbeddedHash(teachersHash(ASSIGNED, 'a'.repeat(32))).ok).toBe(false);
  expect(readEmbeddedHash(studentsHash(ASSIGNED)).value).toBe(studentsHash(ASSIGNED));
});

describe('a teacher’s stage', () => {
  const [{ text }] = builtInStages;
  const written = text.replace('## Start\n```ts\n', '// SECRET\n## Start\n```ts\n// Begin here.\n');
  const [above, solution] = written.split('## Solution');
  const files = {
    'with the solution last': `${above}## Solution\n// SECRET${solution}`,
    'with the solution first': above.replace('## Attack', `## SOLUTION${solution}\n## Attack`),
    'from Windows': written.replaceAll('\n', '\r\n'),
  };

  describe.each(Object.entries(files))('%s', (_, file) => {
    const stage = parseStage(file).value;
    const expectStudentsCopy = (hash: string) => {
      const opened = openLink(hash.split('file=')[1]).value.stage;
      expect(opened).toEqual({ ...stage, solution: null, text: expect.not.stringContaining('SECRET') });
      expect(opened.start).toContain('// Begin here.');
    };

    it('has no solution in the students’ link', () => expectStudentsCopy(stageHash(stage).value));

    it('has none in the link of a failure', () => {
      const judged = { status: 'failed', summary: 'A fork.', line: null, checks: [{ status: 'failed' }] };
      expectStudentsCopy(toStageRow({ ...stage, isBuiltIn: false }, '', 'a.ts', accept(judged)).link);
    });
  });
});

describe('the speaker’s notes', () => {
  const lesson = [
    '# A lecture',
    '## One',
    'scenario: first-light',
    'notes: SECRET',
    '',
    '  SECRET: it goes on.',
    'say: Take',
    '  notes: they help.',
    'Notes： SECRET',
    '',
  ].join('\n');
  const course = `# Week 1\n=== lesson\n${lesson}=== lesson: election\n`;
  const notesAt = (hash: string) => readLesson(parseLessonPlace(hash).outline.text).steps[0].notes.length;
  const firstLesson = (hash: string) =>
    hash.replace('#/course', () => `#/lesson/${readCourse(textInLink(hash).value).items[0].id}`);

  beforeEach(() => {
    newStorage();
    vi.stubGlobal('location', { hash: '#/', assign: (hash) => Object.assign(location, { hash }) });
    return () => vi.unstubAllGlobals();
  });

  it('are all that the students’ copy lacks', () => {
    const copy = '# A lecture\n## One\nscenario: first-light\n\nsay: Take\n  notes: they help.\n';
    expect(forStudents(lesson)).toBe(copy);
    expect(readCourse(forStudents(course)).items.map(({ id }) => id)).toEqual([customId(copy), 'election']);
  });

  it('still count for the id of a released link, so its progress stays', () => {
    expect(parseLessonPlace(hashOfFile(lesson)).ref.lesson).toBe('own-0a9b465164');
  });

  describe.each([
    ['a lesson', lesson],
    ['a course', course],
  ])('of %s', (_, text) => {
    it('are not in a SCORM package', () => {
      const page = new Map([['index.html', new TextEncoder().encode('<html>')]]);
      const zip = scormZip(page, readCustom(text, [{ kind: 'lesson', id: 'election' }]).material).value;
      const [, file] = strFromU8(unzipSync(zip)['index.html']).split('"');
      expect(textInLink(file).value).toMatch(/^(?!.*SECRET).*they help/s);
    });

    it('leave the lecturer’s link when it is shared', () => {
      const link = `${firstLesson(hashOfFile(text))}&seed=3`;
      expect([notesAt(link), notesAt(studentsLink(link))]).toEqual([2, 0]);
      expect(parseLessonPlace(studentsLink(link)).ref.seed).toBe(3);
    });

    it('are in no embed, and a link that is cut off or belongs to a deck gets none', () => {
      const link = firstLesson(hashOfFile(text));
      for (const pasted of [link, `#${encodeURIComponent(link.slice(1))}`])
        expect(notesAt(readEmbeddedHash(`https://example.org/${pasted}`).value)).toBe(0);
      const deck = deckHash({ title: 'Crashes', slides: [{ link: '#/pbft', note: 'SECRET' }] });
      for (const pasted of [link.slice(0, -9), deck, `${deck}&handout=1`])
        expect(readEmbeddedHash(pasted).ok).toBe(false);
    });

    it('are not in the address of an opened file, but reach the speaker’s window', async () => {
      const page = pageOnFake({ engine: createEngine() });
      await openCourseFile(page, new File([text], 'mine.txt'));
      const hash = `${firstLesson(location.hash)}&present=1`;
      const speaker = cuesFromLesson(page, parseLessonPlace(hash)).speakerHash('hall');
      expect([notesAt(hash), notesAt(speaker)]).toEqual([0, 2]);
    });
  });
});
