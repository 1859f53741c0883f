/** What a browser remembers of the lessons, and the notes of a session. */

import fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { runOf } from '../../src/app/store/state/teaching.ts';
import { leftOff, lessonEntries } from '../../src/course/doors/ui/entries.ts';
import { nextCue, noteAt } from '../../src/course/lecture/ui/note-actions.ts';
import { noteOutcome, progressOf, readProgress } from '../../src/course/path/ui/lesson-progress.ts';

describe('progress', () => {
  afterEach(() => vi.unstubAllGlobals());

  it('keeps what makes sense of whatever was stored', () => {
    expect(readProgress({ 'one-decision': { 1: 'right', 2: 'maybe', x: 'wrong', 3: 'seen' } })).toEqual({
      'one-decision': { 1: 'right', 3: 'seen' },
    });
    fc.assert(
      fc.property(fc.anything(), (stored) => {
        for (const steps of Object.values(readProgress(stored)))
          for (const outcome of Object.values(steps)) expect(['right', 'wrong', 'seen']).toContain(outcome);
      }),
    );
  });

  it('leads back to the first open step, and then to the next lesson', () => {
    const ref = { lesson: 'primary-dies' };
    expect(leftOff()).toBeNull();
    for (const step of [1, 2, 4]) noteOutcome(ref, step, true);
    expect(leftOff()?.hash).toBe('#/lesson/primary-dies/3');
    for (const step of [3, 5, 6]) noteOutcome(ref, step, null);
    expect(lessonEntries().map(({ done }) => done)).toEqual([false, false, true, false]);
    expect(leftOff()?.hash).toBe('#/lesson/first-payment');
  });

  it('lasts for the visit where storage is forbidden, and tells nobody', () => {
    const forbidden = () => {
      throw new Error('forbidden');
    };
    vi.stubGlobal('localStorage', { getItem: forbidden, setItem: forbidden });
    noteOutcome({ lesson: 'a' }, 2, true);
    noteOutcome({ lesson: 'a' }, 3, false);
    noteOutcome({ lesson: 'a', replicas: 7 }, 1, null);
    expect(progressOf({ lesson: 'a' })).toEqual({ 2: 'right', 3: 'wrong' });
    expect(progressOf({ lesson: 'a', replicas: 7 })).toEqual({ 1: 'seen' });
  });
});

describe('notes', () => {
  const notes = [
    { cursor: 5, text: 'a', cue: true },
    { cursor: 5, text: 'b' },
    { cursor: 9, text: 'c' },
    { cursor: 12, text: 'd', cue: true },
  ];

  it('shows the last one of a moment', () => {
    expect(noteAt(notes, 5)?.text).toBe('b');
    expect(noteAt(notes, 6)).toBeNull();
  });

  it('stops at cues only', () => {
    expect(nextCue(notes, 5, false)?.text).toBe('d');
    expect(nextCue(notes, 12, false)).toBeNull();
    expect(nextCue(notes, 12, true)?.text).toBe('a');
    expect(nextCue(notes, 5, true)).toBeNull();
  });

  it('do not make another session', () => {
    const session = { scenario: 'first-light', seed: 1, commands: [] };
    const noted = { version: 1, session: { ...session, notes } };
    expect(runOf(noted)).toBe(runOf({ version: 1, session }));
    expect(runOf(noted)).not.toBe(runOf({ version: 1, session: { ...session, seed: 2 } }));
  });
});
