/** The type of a PBFT turn, the rules that a turn can recheck, and the thresholds of these rules. */
import {
  type DescribeContext,
  primaryOf,
  type Slot,
  type StepContext,
  type TurnOf,
  weakQuorum,
} from '../kit/index.ts';
import { configuredQuorum } from './options.ts';
import { isPlanted } from './rules.ts';
import { type PbftState, type SlotState, withSlot, withSlots, withVotes } from './state.ts';

export { broadcast, type Done, persist, recheck, send } from '../kit/index.ts';
export { cite, refuse } from './rules.ts';

/** What to check again: the thresholds of a slot, or a rule about the whole replica. */
export type Recheck = Slot | 'execute' | 'stable' | 'change' | 'release' | 'propose' | 'status' | 'resumed';

export type Turn = TurnOf<PbftState, Recheck>;

/** Replaces the state by a copy with these changes. All copies have one shape, which engines read fastest. */
export function update(turn: Turn, changes: Partial<PbftState>): void {
  turn.state = Object.assign(withSlots(turn.state, turn.state.slots), changes);
}

/** The same for one entry of the log. */
export function updateSlot(turn: Turn, entry: SlotState, changes: Partial<SlotState>): void {
  turn.state = withSlot(turn.state, Object.assign(withVotes(entry, entry.prepares, entry.commits), changes));
}

/** The settings that thresholds depend on. */
export type Cluster = Pick<StepContext, 'replicas' | 'faults' | 'bugs'> &
  Partial<Pick<StepContext, 'options'>>;

/** q: the quorum for prepared (with the PRE-PREPARE), committed, a stable checkpoint and a NEW-VIEW. */
export function quorumOf(cluster: Cluster): number {
  return isPlanted(cluster, 'classic-quorum') ? 2 * cluster.faults + 1 : configuredQuorum(cluster);
}

/** The quorum that ring and board count to: the one that the replicas use, also if it is too small. */
export function shownQuorum({ replicas, faults, options, bugs = new Set() }: DescribeContext): number {
  return quorumOf({ replicas, faults, options, bugs });
}

/** The paper's 2f: PREPAREs of backups that form a quorum together with the primary's PRE-PREPARE. */
export function preparesNeeded(cluster: Cluster): number {
  return quorumOf(cluster) - (isPlanted(cluster, 'short-prepare-quorum') ? 2 : 1);
}

/** The number of COMMITs that decide a slot. */
export function commitsNeeded(cluster: Cluster): number {
  return quorumOf(cluster) - (isPlanted(cluster, 'short-commit-quorum') ? 1 : 0);
}

/** f + 1 replicas, which include at least one honest replica. */
export function weakQuorumSize(ctx: Pick<StepContext, 'faults'>): number {
  return weakQuorum(ctx.faults);
}

export function isPrimary(turn: Turn): boolean {
  return primaryOf(turn.state.view, turn.ctx.replicas) === turn.ctx.self;
}

/** H, the high water mark. */
export function highWatermark(turn: Turn): Slot {
  return turn.state.stable.slot + turn.ctx.options.windowSlots;
}
