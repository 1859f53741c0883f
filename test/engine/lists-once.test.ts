/** Marks and acts cross the worker border once, and the page has the same list as the engine after every answer. */

import { describe, expect, it } from 'vitest';
import { joinsLists, shortensLists } from '../../src/engine/lists-once.ts';
import type { TimelineMark } from '../../src/session/history/timeline-mark.ts';

const mark = (cursor: number): TimelineMark => ({
  kind: 'commit',
  cursor,
  at: cursor,
  text: `slot ${cursor}`,
});
const answer = (marks: readonly TimelineMark[]) => ({ frame: {}, info: { length: 9, marks }, stopped: null });

describe('lists at the worker border', () => {
  it('arrive whole however the run grows, is undone, or is another one', () => {
    const [shorten, join] = [shortensLists(), joinsLists()];
    const pass = (value: unknown) => join(structuredClone(shorten(value)));
    const run = [mark(1), mark(2)];
    expect(pass(answer(run))).toEqual(answer(run));
    run.push(mark(3));
    expect(pass(answer(run))).toEqual(answer(run));
    const other = [mark(1)];
    expect(pass(answer(other))).toEqual(answer(other));
    expect(pass(answer(run))).toEqual(answer(run));
    expect(pass({ problem: 'nothing' })).toEqual({ problem: 'nothing' });
    expect(pass(null)).toBeNull();
  });

  it('only new ones are sent, and the list stays the same object while there are none', () => {
    const [shorten, join] = [shortensLists(), joinsLists()];
    const run = [mark(1), mark(2)];
    join(structuredClone(shorten(answer(run))));
    run.push(mark(3));
    const sent = shorten(answer(run)) as { readonly info: { readonly marks: unknown } };
    expect(sent.info.marks).toEqual({ kept: 2, added: [mark(3)] });
    const listOf = (value: unknown) => (value as ReturnType<typeof answer>).info.marks;
    const before = listOf(join(structuredClone(sent)));
    expect(listOf(join(structuredClone(shorten(answer(run)))))).toBe(before);
  });

  it('an act is sent once, in every list that holds it', () => {
    const [shorten, join] = [shortensLists(), joinsLists()];
    const withActs = (names: readonly string[]) => {
      const commands = names.map((name) => ({ name }));
      const session = { version: 1, session: { commands } };
      const branches = [{ acts: commands }, { acts: null }];
      const savedBranches = [{ run: { commands } }];
      return { info: { marks: [], interventions: commands, session, branches, savedBranches } };
    };
    join(structuredClone(shorten(withActs(['first', 'second']))));
    const sent = shorten(withActs(['first', 'other', 'third']));
    expect(JSON.stringify(sent)).not.toContain('first');
    expect(join(structuredClone(sent))).toEqual(withActs(['first', 'other', 'third']));
  });
});
