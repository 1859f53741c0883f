/** A lecture on the page's store, with the real engine behind it: nothing that was done is lost. */
import { beforeEach, describe, expect, it } from 'vitest';
import { coursePage } from '../../../../test/support/app/course.ts';
import {
  beginLecture,
  notesAtCue,
  returnToCue,
  toggleReveal,
  walkCue,
} from '../../../app/lecture/lecture-actions.ts';
import { saveNotes } from '../../../app/lecture/note-actions.ts';

let page: ReturnType<typeof coursePage>;
const now = () => page.store.getState();

describe('a lecture', () => {
  const cues = [
    { cursor: 20, text: 'Who is prepared?', cue: true },
    { cursor: 40, text: 'Only a remark.' },
    { cursor: 100, text: 'What is missing?', cue: true },
  ];

  beforeEach(async () => {
    page = coursePage();
    await page.actions.open({ kind: 'catalogue', id: 'fault-free' });
    await saveNotes(page, cues);
    beginLecture(page);
  });

  it('walks the cues and covers what happens', async () => {
    await walkCue(page, false);
    expect(now().frame.cursor).toBe(20);
    toggleReveal(page);
    expect(now().lecture?.revealed).toBe(true);
    await walkCue(page, false);
    expect(now().frame.cursor).toBe(100);
    expect(now().lecture?.revealed).toBe(false);
    expect(await walkCue(page, false)).toBe(false);
    expect(now().frame.cursor).toBe(100);
    await walkCue(page, true);
    expect(now().frame.cursor).toBe(20);
  });

  it('comes back to the cue from an excursion, wherever it went', async () => {
    await walkCue(page, false);
    const before = now().info?.session;
    await now().actions.move({ kind: 'commit' });
    expect(await returnToCue(page)).toBe(true);
    expect(now().frame.cursor).toBe(20);
    expect(await returnToCue(page)).toBe(false);

    await now().actions.intervene({ do: 'crash', replica: 3 });
    await now().actions.intervene({ do: 'crash', replica: 2 });
    await now().actions.move({ kind: 'round' });
    expect(now().info?.notes.map(({ cursor }) => cursor)).toEqual([20]);
    expect(await returnToCue(page)).toBe(true);
    expect(now().frame.cursor).toBe(20);
    expect(now().info?.session).toEqual(before);
  });

  it('goes on to the next cue straight from an excursion', async () => {
    await walkCue(page, false);
    await now().actions.intervene({ do: 'crash', replica: 3 });
    await walkCue(page, false);
    expect(now().frame.cursor).toBe(100);
    expect(now().info?.session).toMatchObject({ session: { commands: [] } });
  });

  it('tells the speaker the notes up to the next cue, also during an excursion', async () => {
    await walkCue(page, false);
    const first = { notes: [cues[0].text, cues[1].text], next: cues[2].text };
    expect(notesAtCue(page)).toEqual(first);
    await now().actions.intervene({ do: 'crash', replica: 3 });
    expect(notesAtCue(page)).toEqual(first);
    await walkCue(page, false);
    expect(notesAtCue(page)).toEqual({ notes: [cues[2].text], next: null });
  });

  it('keeps an excursion in the past as a branch', async () => {
    await walkCue(page, false);
    await walkCue(page, false);
    await walkCue(page, true);
    await now().actions.intervene({ do: 'crash', replica: 3 });
    expect(now().info?.branches).toHaveLength(2);
    await returnToCue(page);
    expect(now().info?.notes).toHaveLength(3);
    expect(now().info?.canRedo).toBe(true);
  });
});
