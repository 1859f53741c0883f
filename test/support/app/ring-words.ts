/** What the ring says beside each replica, where it has room for everything. */

import { createLetterLookup } from '../../../src/app/format/values.ts';
import { type LabelContext, replicaLines } from '../../../src/app/stage/glyphs/replica-lines.ts';
import { shownVotes, votesLine } from '../../../src/app/stage/glyphs/votes.ts';
import type { EngineApi } from '../../../src/engine/engine.ts';
import { focusSlot } from '../../../src/session/frames/focus.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { good } from '../pages.ts';

export function tellingOf(frame: Frame): LabelContext {
  return { frame, slot: focusSlot(frame, null), letters: createLetterLookup(frame), keepsVotes: false };
}

export function saidBeside(frame: Frame, changes: Partial<LabelContext> = {}): string[][] {
  const telling = { ...tellingOf(frame), ...changes };
  return frame.replicas.map((replica) => {
    const votes = shownVotes(replica, telling);
    return [...replicaLines(replica, telling), ...(votes ? [votesLine(votes)] : [])].map(
      ({ forms }) => forms[0],
    );
  });
}

export async function framesOf(engine: EngineApi, events: number, step = 1): Promise<readonly Frame[]> {
  const { cursor } = good(await engine.move(0, { kind: 'event', target: events })).frame;
  const frames: Frame[] = [];
  for (let at = 1; at <= cursor; at += step) frames.push(good(await engine.frame(at)));
  return frames;
}
