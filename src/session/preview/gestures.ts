/** Turns a gesture on the diagram into a change of the script. It writes the same commands as the ring. */
import type { TimeUs } from '../../core/kernel/ids.ts';
import { inMs } from '../../core/kernel/time-text.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import { endpointName } from '../../core/text/names.ts';
import { isPreselection, type Place } from '../branches/intervention.ts';
import { listFaults } from '../branches/without/faults.ts';
import type { NewAction } from '../branches/without/replay.ts';
import { readScript } from '../branches/without/script-faults.ts';
import type { Change } from '../faults/sentences/edit.ts';
import { planPartition } from '../faults/sentences/partition.ts';
import { readSentence, useTool } from '../faults/sentences/read.ts';
import { endOfInstant, nameSet } from '../faults/sentences/sentence.ts';
import { type FaultTarget, whyNotTarget } from '../frames/fault-tools.ts';
import type { Gesture } from '../frames/gesture.ts';
import type { Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { playOpenRun } from '../outcome/report.ts';
import { cursorAt } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { listEdges } from './edges.ts';

type GestureOf<Kind> = Extract<Gesture, { readonly kind: Kind }>;
type Addition = Pick<Change, 'actions' | 'words'>;

export async function toChange(session: OpenSession, gesture: Gesture): Promise<Change | Problem> {
  if (gesture.kind === 'move') return moveEdge(session, gesture);
  // The user points at the run that is drawn, in which a liar has sent what the page preselects.
  const { run: drawn } = await playOpenRun(session);
  const own = session.run.session.interventions;
  const interventions = drawn.session.interventions.filter(
    (act, index) => index < own.length || !isPreselection(act) || toMicroseconds(act.atMs) <= gesture.at,
  );
  const from = { ...drawn.session, interventions };
  const added =
    gesture.kind === 'partition' ? await addPartition(session, gesture) : addFault(session, drawn, gesture);
  return 'problem' in added ? added : { ...added, from, script: readScript(from), fault: null };
}

function placeAt(at: TimeUs): Place {
  return { atMs: at / 1000 };
}

async function moveEdge(
  session: OpenSession,
  { id, index, at }: GestureOf<'move'>,
): Promise<Change | Problem> {
  const { session: from } = session.run;
  const script = readScript(from);
  const fault = listFaults(session.run, script).find((candidate) => candidate.id === id);
  const edge = fault && (await readSentence(session, 0, fault)).edges?.[index];
  if (!fault || !edge) return { problem: 'that fault has changed in the meantime, so try again' };
  if (at !== null && (at < edge.min || at > (edge.max ?? at)))
    return { problem: `expected the start of ${fault.name} before its end, found it after` };
  const moment = edge.edge === 'start' ? fault.name : `the end of ${fault.name}`;
  const words = at === null ? `${moment} is removed` : `${moment} moves to ${inMs(at)}`;
  return { from, script, fault, actions: edge.moveTo(at === null ? null : placeAt(at)), words };
}

async function addPartition(
  session: OpenSession,
  { side, at, until }: GestureOf<'partition'>,
): Promise<Addition | Problem> {
  const everybody = Array.from({ length: session.run.assembly.plan.replicas }, (_, id) => id);
  if (side.length === 0 || side.length >= everybody.length)
    return { problem: 'A partition needs replicas on both sides. Choose some of the lanes.' };
  const edges = (await listEdges(session)).filter(({ tool }) => tool === 'partition');
  const overlaps = edges.some(({ edge, at: start }, index) => {
    const end = edges[index + 1]?.at ?? Infinity;
    return edge === 'start' && at <= end && (start ?? 0) <= (until ?? Infinity);
  });
  if (overlaps)
    return { problem: 'The network is split already at that time. Change that partition instead.' };
  const end = until === null ? null : { place: placeAt(until), isShared: false };
  const { actions } = planPartition({ everybody, sides: [side], holds: false, place: placeAt(at), end });
  return { actions, words: `a partition cuts off ${nameSet(side)} at ${inMs(at)}` };
}

function addFault(
  session: OpenSession,
  drawn: PageRun,
  gesture: GestureOf<'lane' | 'arrow'>,
): Addition | Problem {
  const { tool, at } = gesture;
  const frame = drawn.frame(cursorAt(drawn, at));
  const target: FaultTarget =
    gesture.kind === 'lane'
      ? { kind: 'replica', replica: gesture.replica }
      : { kind: 'message', id: gesture.message };
  if (target.kind === 'replica' && tool === 'crash') {
    // These two stand between instants, where they can be dragged.
    const { replica } = target;
    const isDown = frame.replicas[replica]?.status === 'crashed';
    const action: NewAction = {
      place: placeAt(at),
      plan: () => [{ do: isDown ? 'recover' : 'crash', replica }],
    };
    return {
      actions: [action],
      words: `${endpointName(replica)} ${isDown ? 'recovers' : 'crashes'} at ${inMs(at)}`,
    };
  }
  const problem = whyNotTarget(tool, target, frame);
  if (problem !== null) return { problem };
  const fault = { tool, target, ...(tool === 'lie' && { byHand: true as const }) };
  const plan: NewAction['plan'] = (run, cursor) => useTool(session, run, cursor, fault);
  return { actions: [{ place: endOfInstant(at / 1000), plan }], words: `a fault is added at ${inMs(at)}` };
}
