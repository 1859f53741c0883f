/** Notes travel in the session, stay with the moments that they speak of, and nothing of them is lost. */

import { beforeEach, describe, expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { EDITION } from '../../../src/core/scenario/edition.ts';
import { limits } from '../../../src/core/scenario/limits.ts';
import { parseFile } from '../../../src/core/scenario/parse.ts';
import { printFile, validateSession } from '../../../src/core/scenario/validate.ts';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import type { Moved, Problem } from '../../../src/session/open/call.ts';

let engine: EngineApi;

function good<T extends object>(answer: T | Problem): T {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer as T;
}

const early = { cursor: 20, text: 'Who is prepared?' };
const late = { cursor: 150, text: 'Why does slot 5 wait?', cue: true };

beforeEach(() => {
  engine = createEngine();
});

async function openWithNotes(notes: readonly object[] = [late, early], cursor = 200): Promise<Moved> {
  const value = { version: 1, session: { scenario: 'fault-free', notes, edition: EDITION } };
  return good(await engine.open({ kind: 'json', value }, 'inline', cursor));
}

const notesOf = ({ info }: Moved) => info.notes.map(({ text }) => text);

describe('notes', () => {
  it('stand in the session file by moment, and open from it', async () => {
    const { info } = await openWithNotes();
    expect(info.notes).toEqual([early, late]);
    expect(info.session).toMatchObject({ session: { scenario: 'fault-free', notes: [early, late] } });
    const again = createEngine();
    const opened = good(await again.open({ kind: 'json', value: info.session }, 'inline', 20));
    expect(opened.info.notes).toEqual([early, late]);
    expect(opened.info.session).toEqual(info.session);
  });

  it('leave no trace in the trace hash', async () => {
    expect((await openWithNotes()).info.traceHash).toBe((await openWithNotes([])).info.traceHash);
  });

  it('of what comes later stay behind with the old future', async () => {
    await openWithNotes();
    const acted = good(await engine.intervene(50, { do: 'crash', replica: 3 }));
    expect(notesOf(acted)).toEqual([early.text]);
    expect(notesOf(good(await engine.switchBranch(1, 50)))).toEqual([early.text, late.text]);
  });

  it('come back with undo', async () => {
    await openWithNotes();
    good(await engine.intervene(50, { do: 'crash', replica: 3 }));
    expect(notesOf(good(await engine.undo()))).toEqual([early.text, late.text]);
    expect(notesOf(good(await engine.redo()))).toEqual([early.text]);
  });

  it('are kept by undo where no branch began', async () => {
    const { frame } = await openWithNotes([{ cursor: 500, text: 'Planned for later.' }], 20);
    const acted = good(await engine.intervene(frame.cursor, { do: 'crash', replica: 3 }));
    expect(acted.info.branches).toHaveLength(1);
    expect(notesOf(acted)).toEqual([]);
    expect(notesOf(good(await engine.undo()))).toEqual(['Planned for later.']);
  });

  it('are left behind by a run with other numbers', async () => {
    await openWithNotes();
    expect(notesOf(good(await engine.restart({ seed: 7 })))).toEqual([]);
  });
});

describe('a session file with notes', () => {
  const file = (notes: unknown) => ({ version: 1, session: { scenario: 'first-light', notes } });

  it('reads what it prints', () => {
    const checked = validateSession(file([late, early]), known);
    if (!checked.ok) throw new Error(checked.problem);
    expect(checked.value.session.notes).toEqual([early, late]);
    expect(parseFile(printFile(checked.value), known)).toEqual(checked);
  });

  it('is refused with too many, too long or malformed notes', () => {
    const tooMany = Array.from({ length: limits.notes + 1 }, () => early);
    const tooLong = [{ cursor: 1, text: 'x'.repeat(limits.noteCharacters + 1) }];
    const malformed = [[{ cursor: -1, text: 'x' }], [{ cursor: 1, text: ' ' }], [{ cursor: 1 }], 'note'];
    for (const notes of [tooMany, tooLong, ...malformed])
      expect(validateSession(file(notes), known).problem).toContain('at /session/notes');
  });

  it('says where a note is wrong', () => {
    const text = JSON.stringify(file([{ cursor: 1, text: 'x', colour: 'red' }]), null, 2);
    expect(parseFile(text, known)).toEqual({
      ok: false,
      problem: expect.stringMatching(/"colour".*line 9/),
    });
    expect(validateSession(file([{ cursor: 1, text: 'x', cue: 'yes' }]), known)).toMatchObject({
      problem: expect.stringMatching(/"yes".*notes\/0\/cue/),
    });
  });
});
