/**
 * The network of a planned run. It keeps a replica one vote short of every polka and decision that the
 * replica must not see, and holds back the votes that it is to see later.
 */
import type { Envelope } from '../../../../../core/kernel/trace.ts';
import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import type { TendermintMessage } from '../../../../../protocols/tendermint/messages.ts';
import type { TendermintState } from '../../../../../protocols/tendermint/state.ts';
import type { MessageFate, RunDriver } from '../../../model/solver.ts';
import type { Decision } from '../search/demands.ts';
import type { Plan } from '../search/plan.ts';
import { decisionQuorum, type Table } from '../table.ts';
import { type ScheduledRound, whoVotes } from './schedule.ts';

/** A plan while it is played. */
export interface Playback {
  readonly table: Table;
  readonly plan: Plan;
  readonly driver: RunDriver<TendermintState>;
  readonly rounds: readonly ScheduledRound[];
  /** The values, by the client that requests them. */
  readonly requests: readonly string[];
  /** The decisions whose PRECOMMITs are held back until they are due. */
  readonly decisions: readonly Decision[];
  /** They restart at the end of the current round, and get its PRECOMMITs only afterwards. */
  pendingRestarts: readonly ReplicaId[];
  /** The decisions whose PRECOMMITs may arrive now. */
  dueDecisions: readonly Decision[];
  round: View;
  /** True once all replicas have precommitted in the current round. */
  isLate: boolean;
}

type Fate = ReturnType<MessageFate>;

export function deliverOnce(run: Playback): void {
  run.driver.round((envelope) => chooseFate(run, envelope));
}

export function deliverAll(run: Playback): void {
  run.driver.settle((envelope) => chooseFate(run, envelope));
}

export function chooseFate(run: Playback, envelope: Envelope): Fate {
  const { from, to } = envelope;
  const message = envelope.message as TendermintMessage; // the run has no other protocol
  if (typeof to !== 'number') return 'deliver';
  if (typeof from !== 'number' || message.type === 'REQUEST') return 'drop';
  if (message.type === 'STATUS' || message.slot !== 1) return 'drop';
  if (run.table.liars.includes(from)) return 'deliver';
  if (message.type === 'PROPOSAL' || message.type === 'RELAY') return chooseProposalFate(run, to);
  const scheduled = run.rounds[message.round];
  if (scheduled === undefined || run.table.liars.includes(to)) return 'deliver';
  return message.type === 'PREVOTE'
    ? choosePrevoteFate(run, scheduled, from, to)
    : choosePrecommitFate(run, scheduled, from, to);
}

function chooseProposalFate({ table, rounds, round }: Playback, to: ReplicaId): Fate {
  const { proposals = [], parts = [] } = rounds[round] ?? {};
  const takesPart = table.liars.includes(to) || parts.some(({ replica }) => replica === to);
  return proposals.length > 0 && takesPart ? 'deliver' : 'drop';
}

function choosePrevoteFate(run: Playback, scheduled: ScheduledRound, from: ReplicaId, to: ReplicaId): Fate {
  const value = scheduled.parts.find(({ replica }) => replica === from)?.prevote ?? null;
  const receiver = scheduled.parts.find(({ replica }) => replica === to);
  if (receiver === undefined) return 'drop';
  if (value === null || receiver.precommit === value) return 'deliver';
  if (isShortOf(run.table.quorum, whoVotes(scheduled, 'prevote', value), from, to)) return 'deliver';
  if (receiver.sees !== value) return 'drop';
  return run.isLate ? 'deliver' : 'hold';
}

function choosePrecommitFate(run: Playback, scheduled: ScheduledRound, from: ReplicaId, to: ReplicaId): Fate {
  const { round, parts } = scheduled;
  if (!parts.some(({ replica }) => replica === to)) return 'drop';
  if (run.pendingRestarts.includes(to)) return 'hold';
  const value = parts.find(({ replica }) => replica === from)?.precommit ?? null;
  if (value === null) return 'deliver';
  const voters = whoVotes(scheduled, 'precommit', value);
  if (isShortOf(decisionQuorum(run.table), voters, from, to)) return 'deliver';
  const needsIt = (decision: Decision): boolean =>
    decision.replica === to && decision.round === round && decision.value === value;
  if (run.dueDecisions.some(needsIt)) return 'deliver';
  return run.decisions.some(needsIt) ? 'hold' : 'drop';
}

/** True if the sender is among the first voters, which with the receiver's own vote stay below `needed`. */
function isShortOf(needed: number, voters: readonly ReplicaId[], from: ReplicaId, to: ReplicaId): boolean {
  const ownFirst = voters.includes(to) ? [to, ...voters.filter((voter) => voter !== to)] : voters;
  return ownFirst.indexOf(from) < needed - 1;
}
