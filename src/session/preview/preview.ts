/** Plays copies of the open run to their end, as it is and as a gesture would change it. */
import { changeFault, planChange } from '../faults/sentences/edit.ts';
import type { Gesture } from '../frames/gesture.ts';
import type { Moved, Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { playToEnd } from '../outcome/play-to-end.ts';
import { findUsualOutcome, playOpenRun } from '../outcome/report.ts';
import { listEdges } from './edges.ts';
import { toChange } from './gestures.ts';
import { describeRun } from './picture.ts';
import type { RunPicture, WholeRun } from './run-picture.ts';

export async function showWholeRun(session: OpenSession): Promise<WholeRun> {
  const played = await playOpenRun(session);
  return {
    picture: describeRun(played, ''),
    usual: await findUsualOutcome(session, played),
    edges: await listEdges(session),
  };
}

export async function previewGesture(
  session: OpenSession,
  cursor: number,
  gesture: Gesture,
): Promise<RunPicture | Problem> {
  const change = await toChange(session, gesture);
  const planned = 'problem' in change ? change : await planChange(session, cursor, change);
  if ('problem' in planned) return planned;
  return describeRun(await playToEnd(session, planned.changed, planned), planned.sideEffects);
}

export async function applyGesture(
  session: OpenSession,
  cursor: number,
  gesture: Gesture,
): Promise<Moved | Problem> {
  const change = await toChange(session, gesture);
  return 'problem' in change ? change : changeFault(session, cursor, change);
}
