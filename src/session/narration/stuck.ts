/** Finds the moment at which the user's faults leave no quorum, and the replicas only repeat themselves. */
import { votesTo } from '../../core/kernel/cluster.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { weightOf } from '../../core/kernel/members.ts';
import { fateOfMessages } from '../frames/fault-tools.ts';
import type { Frame } from '../frames/frame.ts';
import type { Fact } from '../frames/narration.ts';
import { limits } from '../limits.ts';
import { membersAtCursor } from '../run/members-at.ts';
import type { PageRun } from '../run/page-run.ts';
import { deliveriesBefore, deliveryEnd } from './deliveries.ts';
import { needsElection } from './text/replicas.ts';

/** What keeps a quorum from forming. */
export interface Blockage {
  readonly needed: number;
  readonly down: readonly ReplicaId[];
  readonly paused: readonly ReplicaId[];
  /** The running replicas whose messages are all dropped. */
  readonly unheard: readonly ReplicaId[];
  readonly isSplit: boolean;
}

/** Undefined unless a client waits in vain, and the delivery that ends at the cursor has changed nothing. */
export function findBlockage(run: PageRun, cursor: number): Blockage | undefined {
  const { manifest, plan } = run.assembly;
  if (run.session.interventions.length === 0 || manifest.cluster.work) return undefined;
  // An inactivity leak may restore the quorum, so it gets its time first.
  const lasted = run.recording.log.index.timeOf(cursor - 1) - (plan.commands.at(-1)?.at ?? 0);
  if (manifest.cluster.leakRule && lasted < limits.consequenceTime) return undefined;
  if (cursor === 0 || !isRepetition(run, cursor)) return undefined;
  const frame = run.frame(cursor);
  const isWaiting = frame.clients.some(({ request }) => request?.state === 'waiting');
  const isPlanned = plan.commands.some(({ at }) => at > frame.at);
  const isDelayed = frame.inFlight.some(
    ({ idle, from, sentAt, dueAt }) =>
      !idle && dueAt - sentAt > plan.network.delay.max && fateOfMessages(Number(from), frame) === null,
  );
  return isWaiting && !isPlanned && !isDelayed && !frame.broken ? readBlockage(run, frame) : undefined;
}

/**
 * True if a quorum is left, but a client has long waited while the replicas only repeat themselves. Growing
 * timeouts may still end that, so Deliver does not rest.
 */
export function isGoingInCircles(run: PageRun, frame: Frame): boolean {
  const { manifest, plan } = run.assembly;
  if (run.session.interventions.length === 0 || manifest.cluster.work || frame.broken) return false;
  const { index, marks } = run.recording.log;
  const answer = marks.findLast(({ kind, cursor }) => kind === 'accepted' && cursor <= frame.cursor);
  const since = Math.max(answer ? index.timeOf(answer.cursor - 1) : 0, plan.commands.at(-1)?.at ?? 0);
  const isWaiting = frame.clients.some(({ request }) => request?.state === 'waiting');
  return isWaiting && frame.at - since >= limits.consequenceTime && isRepetition(run, frame.cursor);
}

/** True if the same replicas have already done all this since the last act or decision. */
function isRepetition(run: PageRun, cursor: number): boolean {
  const deliveries = deliveriesBefore(run, cursor);
  const last = deliveries.at(-1);
  const since = deliveries.findLastIndex(
    ({ hasAct, facts }) => hasAct || facts.some(({ kind }) => kind === 'decision'),
  );
  if (last === undefined || deliveries[since] === last) return false;
  const keyOf = ({ kind, code, who }: Fact): string => `${kind} ${code} ${kind === 'leader' ? '' : who}`;
  const told = new Set(deliveries.slice(since + 1, -1).flatMap(({ facts }) => facts.map(keyOf)));
  const news = last.facts.filter(({ weight }) => weight !== 'routine');
  // In the middle of a delivery, its news may still come.
  if (news.length === 0) return deliveryEnd(run, cursor - 1, cursor + 1) === cursor;
  return news.every((fact) => told.has(keyOf(fact)));
}

function readBlockage(run: PageRun, frame: Frame): Blockage | undefined {
  const members = membersAtCursor(run, frame.cursor).now;
  const needed = votesTo(needsElection(frame) ? 'elect' : 'decide', members);
  const withStatus = (wanted: string): readonly ReplicaId[] =>
    frame.replicas.filter(({ status }) => status === wanted).map(({ id }) => id);
  const up = withStatus('up');
  const unheard = up.filter((id) => fateOfMessages(id, frame) === 'dropped');
  const heard = up.filter((id) => !unheard.includes(id));
  const isSplit = frame.groups.length > 1 && frame.groups.flat().length === frame.replicas.length;
  const sides = isSplit ? frame.groups.map((group) => group.filter((id) => heard.includes(id))) : [heard];
  if (sides.some((side) => weightOf(members, side) >= needed)) return undefined;
  return { needed, down: withStatus('crashed'), paused: withStatus('paused'), unheard, isSplit };
}
