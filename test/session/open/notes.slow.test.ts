/** Notes travel in the session, stay with the moments that they speak of, and nothing of them is lost. */

import { beforeEach, describe, expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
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

beforeEach(async () => {
  engine = createEngine();
  good(await engine.open({ kind: 'catalogue', id: 'fault-free' }, 'inline'));
});

async function addNotes(): Promise<Moved> {
  await engine.move(0, { kind: 'event', target: 200 });
  return good(await engine.annotate(20, [late, early]));
}

const notesOf = ({ info }: Moved) => info.notes.map(({ text }) => text);

describe('notes', () => {
  it('stand in the session file by moment, and open from it', async () => {
    const { info, frame } = await addNotes();
    expect(frame.cursor).toBe(20);
    expect(info.notes).toEqual([early, late]);
    expect(info.session).toMatchObject({ session: { scenario: 'fault-free', notes: [early, late] } });
    const again = createEngine();
    const opened = good(await again.open({ kind: 'json', value: info.session }, 'inline', 20));
    expect(opened.info.notes).toEqual([early, late]);
    expect(opened.info.session).toEqual(info.session);
  });

  it('leave no trace in the session when the last one is gone, and none in the trace hash', async () => {
    const before = (await engine.move(0, { kind: 'event', target: 200 })).info;
    const { info } = await addNotes();
    expect(info.traceHash).toBe(before.traceHash);
    expect(good(await engine.annotate(20, [])).info.session).toEqual(before.session);
  });

  it('of what comes later stay behind with the old future', async () => {
    await addNotes();
    const acted = good(await engine.intervene(50, { do: 'crash', replica: 3 }));
    expect(notesOf(acted)).toEqual([early.text]);
    expect(notesOf(good(await engine.switchBranch(1, 50)))).toEqual([early.text, late.text]);
  });

  it('come back with undo, and those written since stay', async () => {
    await addNotes();
    const acted = good(await engine.intervene(50, { do: 'crash', replica: 3 }));
    const since = { cursor: 30, text: 'Written after the crash.' };
    const never = { cursor: 60, text: 'Of a future without a place.' };
    good(await engine.annotate(acted.frame.cursor, [...acted.info.notes, since, never]));
    expect(notesOf(good(await engine.undo()))).toEqual([early.text, since.text, late.text]);
    expect(notesOf(good(await engine.redo()))).toEqual([early.text, since.text, never.text]);
  });

  it('are kept by undo where no branch began', async () => {
    good(await engine.annotate(5, [{ cursor: 500, text: 'Planned for later.' }]));
    const acted = good(await engine.intervene(5, { do: 'crash', replica: 3 }));
    expect(acted.info.branches).toHaveLength(1);
    expect(notesOf(acted)).toEqual([]);
    expect(notesOf(good(await engine.undo()))).toEqual(['Planned for later.']);
  });

  it('are left behind by a run with other numbers', async () => {
    await addNotes();
    expect(notesOf(good(await engine.restart({ seed: 7 })))).toEqual([]);
  });

  it('are refused in a sentence, and the old ones stay', async () => {
    await addNotes();
    const tooMany = Array.from({ length: limits.notes + 1 }, () => early);
    expect(await engine.annotate(20, tooMany)).toEqual({ problem: expect.stringMatching(/200.*201.*notes/) });
    const tooLong = [{ cursor: 1, text: 'x'.repeat(limits.noteCharacters + 1) }];
    expect(await engine.annotate(20, tooLong)).toHaveProperty(
      'problem',
      expect.stringMatching(/^expected a text of at most 2000 characters, found "x+…", at \/notes\/0\/text$/),
    );
    for (const wrong of [
      [{ cursor: -1, text: 'x' }],
      [{ cursor: 1, text: ' ' }],
      [{ cursor: 1 }],
      'note',
      null,
    ]) {
      expect(await engine.annotate(20, wrong as never)).toHaveProperty('problem');
    }
    expect(notesOf(await engine.move(20, { kind: 'step' }))).toEqual([early.text, late.text]);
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
