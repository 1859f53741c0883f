/**
 * What one honest replica can do in a round of Algorithm 1, once it is settled which proposals get a polka.
 * The network decides whether the replica sees a polka in time, late or never. Its choices over several
 * rounds are called a path.
 */

import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { UNKNOWN } from '../../../model/situation.ts';
import { type Cell, fits, hasLyingLeader, leaderOf, type Polka, type Row, type Table } from '../table.ts';

export interface Proposal {
  readonly value: string;
  readonly validRound: View;
}

/** By round: the proposals that get a polka. Only too many liars can give a round more than one. */
export type Polkas = readonly (readonly Proposal[])[];

/** What a replica does in one round. Null is nil. */
export interface Step {
  readonly prevote: string | null;
  /** The value whose polka it sees (L36). */
  readonly sees: string | null;
  /** The same value if it sees the polka in time, and so locks it (L37). */
  readonly precommit: string | null;
  /** It crashes and restarts at the end of the round. */
  readonly restarts: boolean;
}

export interface Path {
  readonly replica: ReplicaId;
  readonly steps: readonly Step[];
  readonly lock: Polka | null;
  readonly valid: Polka | null;
}

export const IDLE: Step = { prevote: null, sees: null, precommit: null, restarts: false };

export function findPolkaRounds(polkas: Polkas, value: string): readonly View[] {
  return polkas.flatMap((proposals, round) => (proposals.some((each) => each.value === value) ? round : []));
}

/** L23 and L29 */
export function lockAllows(table: Table, lock: Polka | null, { value, validRound }: Proposal): boolean {
  if (lock === null || lock.value === value || isPlanted(table, 'no-lock')) return true;
  return isPlanted(table, 'lock-before') ? lock.round < validRound : lock.round <= validRound;
}

/** L15–L19. getValue() may return any value. */
export function wouldPropose(table: Table, valid: Polka | null, { value, validRound }: Proposal): boolean {
  if (valid === null || isPlanted(table, 'new-value-always')) return validRound === -1;
  return valid.value === value && valid.round === validRound;
}

/** The proposals of this value that are worth trying in a round after the given ones. */
export function listProposals(
  table: Table,
  earlier: Polkas,
  round: View,
  value: string,
): readonly Proposal[] {
  const backed = findPolkaRounds(earlier, value);
  if (!hasLyingLeader(table, round)) return [-1, ...backed].map((validRound) => ({ value, validRound }));
  // A liar names the latest round that it can, because that opens the most locks.
  return [{ value, validRound: isPlanted(table, 'polka-unchecked') ? round - 1 : (backed.at(-1) ?? -1) }];
}

/** Every way to go through one more round. Those in which the replica learns least come first. */
export function extendPath(table: Table, path: Path, proposals: readonly Proposal[]): readonly Path[] {
  const round = path.steps.length;
  const isLeader = leaderOf(table, round) === path.replica;
  if (isLeader && !proposals.every((proposal) => wouldPropose(table, path.valid, proposal))) return [];
  const allowed = proposals.filter((proposal) => lockAllows(table, path.lock, proposal));
  const prevotes = allowed.length === 0 ? [null] : allowed.map(({ value }) => value);
  const steps = prevotes.flatMap((prevote) => listSteps(table, prevote, proposals));
  const paths = steps.map((step) => takeStep(path, step));
  if (!isPlanted(table, 'lock-forgotten')) return paths;
  const restarted = paths
    .filter(({ valid }) => valid !== null)
    .map((each) => ({
      ...forget(table, each, round),
      steps: each.steps.map((step, at) => (at === round ? { ...step, restarts: true } : step)),
    }));
  return [...paths, ...restarted];
}

function listSteps(table: Table, prevote: string | null, proposals: readonly Proposal[]): readonly Step[] {
  const unaware = { ...IDLE, prevote };
  const late = proposals.map(({ value }) => ({ ...unaware, sees: value }));
  const inTime = late.map((step) => ({ ...step, precommit: step.sees }));
  return isPlanted(table, 'late-polka-ignored') ? [unaware, ...inTime] : [unaware, ...late, ...inTime];
}

/** L36–L43 */
function takeStep({ replica, steps, lock, valid }: Path, step: Step): Path {
  const polka = step.sees === null ? null : { value: step.sees, round: steps.length };
  return {
    replica,
    steps: [...steps, step],
    lock: step.precommit === null ? lock : polka,
    valid: polka ?? valid,
  };
}

/** A restart with locks that are not on disk. The replica finds a polka of its current round again. */
export function forget(table: Table, path: Path, round: View): Path {
  const keepsValid = path.valid?.round === round && !isPlanted(table, 'late-polka-ignored');
  return { ...path, lock: null, valid: keepsValid ? path.valid : null };
}

export function endsIn(path: Path, row: Row): boolean {
  return fits(row.lock, path.lock) && fits(row.valid, path.valid);
}

/** False if no further round can bring the path to what its row says. */
export function canEndIn(table: Table, path: Path, row: Row): boolean {
  const isOpen = (cell: Cell): boolean => {
    if (cell === null) return isPlanted(table, 'lock-forgotten');
    return cell.round === UNKNOWN || cell.round >= path.steps.length;
  };
  return (
    (isOpen(row.lock) || fits(row.lock, path.lock)) && (isOpen(row.valid) || fits(row.valid, path.valid))
  );
}
