/** Collects what the diagram draws of a run that has been played to its end. */
import type { Endpoint, ReplicaId, Slot, TimeUs } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import { listMessageStyles } from '../../core/kernel/present.ts';
import { parseEnvelopeId } from '../../core/kernel/trace.ts';
import { waitingLabel } from '../../core/text/waiting.ts';
import type { Frame } from '../frames/frame.ts';
import { listBehind, listStranded, type Outcome } from '../frames/outcome.ts';
import type { Arrows } from '../history/arrows.ts';
import { describeRounds } from '../open/run-info-of.ts';
import type { PlayedCopy } from '../outcome/play-to-end.ts';
import { readOutcome } from '../outcome/read-outcome.ts';
import { cursorAt } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import type { DroppedMessage, LaneLabel, RunPicture } from './run-picture.ts';

/** A pause counts as a wait if it lasts this many network delays. */
const WAIT_DELAYS = 2.5;
/** Each wait costs a frame, and a diagram has no room for more of them. */
const MAX_WAITS = 12;
const MAX_DECISIONS = 500;
const MAX_DROPPED = 500;

export function describeRun(played: PlayedCopy, sideEffects: string): RunPicture {
  const { run } = played;
  const { log } = run.recording;
  const arrows = log.arrowsSince(0);
  const outcome = readOutcome(played);
  return {
    outcome,
    frame: run.withBoard(run.frame(run.length)),
    arrows,
    laneMarks: log.laneMarksSince(0),
    story: log.marks,
    ...describeRounds(run),
    dropped: listDropped(run),
    waits: listWaits(run, arrows, outcome),
    decisions: listDecisions(run),
    transfers: listTransfers(run),
    sideEffects,
  };
}

function listDropped({ recording }: PageRun): readonly DroppedMessage[] {
  const drops = recording.log.commands
    .slice()
    .flatMap(({ command, refused, index, at }) =>
      command.do === 'drop' && refused === null ? { id: command.message, index, at } : [],
    );
  return [...groupBy(drops.slice(0, MAX_DROPPED), ({ at }) => at).values()].flatMap((together) => {
    const { flights } = recording.pictureAt(together[0].index);
    return together.map(({ id, index, at }) => {
      const { from, to } = parseEnvelopeId(id);
      // A message that is not in flight before the first drop of an instant is sent in that instant.
      return { from, to, sentAt: flights.get(id)?.sentAt ?? at, cursor: index + 1 };
    });
  });
}

/** The last pause looks as if it never ends, so there a replica waits only if the record says so too. */
function listWaits(run: PageRun, arrows: Arrows, outcome: Outcome): readonly LaneLabel[] {
  const pauses = listPauses(run, arrows);
  const waits = pauses.flatMap((at) => describeWaits(run.frame(cursorAt(run, at)), at));
  if (outcome.ending !== 'finished' || outcome.next.kind !== 'ready' || outcome.isLeaderUnstable)
    return waits;
  const left: readonly Endpoint[] = [...listBehind(outcome), ...listStranded(outcome)];
  return waits.filter(({ lane, at }) => at !== pauses.at(-1) || left.includes(lane));
}

/** A moment in each long stretch without a new message, and in the one after the last message. */
function listPauses({ assembly: { manifest, plan } }: PageRun, arrows: Arrows): readonly TimeUs[] {
  const styles = listMessageStyles(manifest);
  const { min, max } = plan.network.delay;
  const delay = (min + max) / 2;
  const pauses: TimeUs[] = [];
  let busyUntil = 0;
  for (let row = 0; row < arrows.count && pauses.length < MAX_WAITS; row++) {
    const isIdle = manifest.idleTypes.includes(styles[arrows.type[row] ?? 0]?.type ?? '');
    if (isIdle || arrows.resend[row] === 1) continue;
    const endAt = arrows.endAt[row] ?? 0;
    const start = Math.max(arrows.sentAt[row] ?? 0, endAt - 2 * max);
    if (start - busyUntil > WAIT_DELAYS * delay) pauses.push(busyUntil + delay, start - 2 * max);
    busyUntil = Math.max(busyUntil, endAt);
  }
  return [...pauses, busyUntil + delay].map(Math.round);
}

function describeWaits({ replicas, clients, task }: Frame, at: TimeUs): readonly LaneLabel[] {
  const running = replicas.filter(({ status, behaviour }) => status === 'up' && behaviour === 'honest');
  const waitingClients = task ? [] : clients.filter(({ request }) => request?.state === 'waiting');
  return [
    ...running.flatMap(({ id, waiting }) => (waiting ? { lane: id, at, text: waitingLabel(waiting) } : [])),
    ...waitingClients.map(({ id }) => ({ lane: id, at, text: 'no answer' })),
  ];
}

/** An empty block has no letter, and so keeps its plain mark. */
function listDecisions({ recording: { log }, length }: PageRun): readonly LaneLabel[] {
  return log.work.executions
    .slice()
    .slice(0, MAX_DECISIONS)
    .flatMap(({ cursor, replica, digest }) => {
      const worn = digest && (log.wornValue(digest)?.digest ?? digest);
      const text = worn ? log.values.letterAt(worn, length) : null;
      return text ? { lane: replica, at: log.index.timeOf(cursor - 1), text } : [];
    });
}

/** A state from the replica's own disk, or one to which it goes back, brings it no further. */
function listTransfers({ recording: { log } }: PageRun): readonly LaneLabel[] {
  const reached = new Map<ReplicaId, Slot>();
  const transfers: LaneLabel[] = [];
  for (const { cursor, replica, slot, digest } of log.work.executions.slice(0, MAX_DECISIONS)) {
    const before = reached.get(replica) ?? 0;
    if (slot <= before) continue;
    reached.set(replica, slot);
    // A replica may execute further slots in the step in which it takes over a state.
    if (digest === undefined || slot > before + 1)
      transfers.push({ lane: replica, at: log.index.timeOf(cursor - 1), text: 'catches up' });
  }
  return transfers;
}
