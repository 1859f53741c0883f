/**
 * Turns a plan into commands. Timers run out when the plan says so, and `network.ts` decides which messages
 * arrive. Liars are silent, except for what the plan has them say.
 */
import { transfer } from '../../../../../core/scenario/builders.ts';
import type { ScenarioCommandBody } from '../../../../../core/scenario/types.ts';
import type { ReplicaId } from '../../../../../protocols/kit/index.ts';
import { isScheduled, stepOf } from '../../../../../protocols/tendermint/state.ts';
import { type Decision, groupDecisions } from '../search/demands.ts';
import { findCurrentRound, hasLyingLeader, idsOf, leaderOf, type Table } from '../table.ts';
import { sayPolka, sayProof, sayProposal, sayVotes } from './lies.ts';
import { chooseFate, deliverAll, deliverOnce, type Playback } from './network.ts';
import { type ScheduledRound, whoSeesLate, whoVotes } from './schedule.ts';
import {
  describeCrashes,
  describeDecisions,
  describeEntry,
  describeProposals,
  describeRequests,
  describeRestarts,
  describeSights,
} from './story.ts';

/** Plays these rounds, the decisions that the table shows, and the crashes. */
export function playSituation(run: Playback, rounds: readonly ScheduledRound[]): void {
  const { table, plan, driver } = run;
  driver.give(...table.liars.map((replica) => ({ do: 'behave' as const, replica, as: 'silent' })));
  sendRequests(run);
  for (const scheduled of rounds) playRound(run, scheduled);
  enterCurrentRound(run);
  decide(run, plan.decisions);
  if (table.down.length === 0) return;
  driver.say(describeCrashes(table.down));
  driver.give(...table.down.map((replica) => ({ do: 'crash' as const, replica })));
}

/** Nothing needs to happen in the highest current round, unless the plan has played it already. */
function enterCurrentRound(run: Playback): void {
  const round = findCurrentRound(run.table);
  if (round <= run.round) return;
  const replicas = idsOf(run.table.rows.filter(({ currentRound }) => currentRound === round));
  leaveRound(run, replicas, describeEntry(replicas, round));
  run.round = round;
  deliverAll(run);
}

export function playSequel(run: Playback, rounds: readonly ScheduledRound[]): void {
  const { lateDecision } = run.plan;
  for (const scheduled of rounds) playRound(run, scheduled);
  if (lateDecision !== undefined) decide(run, [lateDecision]);
}

/** The value that the leader has to get from getValue() in this round, if any. */
function findNewValue(table: Table, { round, proposals: [proposal] }: ScheduledRound): string | undefined {
  return proposal?.validRound === -1 && !hasLyingLeader(table, round) ? proposal.value : undefined;
}

/** A leader proposes its oldest request. Every replica needs some request, or its timer does not run. */
function findFirstRequest({ table, rounds, requests }: Playback, replica: ReplicaId): string | undefined {
  const own = rounds.filter(({ round }) => leaderOf(table, round) === replica);
  return own.flatMap((scheduled) => findNewValue(table, scheduled) ?? [])[0] ?? requests[0];
}

function submit(client: number): ScenarioCommandBody {
  return { do: 'submit', client, row: transfer(client + 1, client + 2, '10') };
}

function sendRequests(run: Playback): void {
  const { table, driver, requests } = run;
  driver.say(describeRequests(requests));
  driver.give(...requests.map((_, client) => submit(client)));
  driver.round(({ from, to }) => {
    const replica = Number(to);
    const value = requests[Number(String(from).slice(1))];
    return table.liars.includes(replica) || value === findFirstRequest(run, replica) ? 'deliver' : 'drop';
  });
}

function playRound(run: Playback, scheduled: ScheduledRound): void {
  const { round, parts } = scheduled;
  const restarting = idsOf(parts.filter(({ restarts }) => restarts));
  if (round > 0) leaveRound(run, idsOf(parts), describeProposals(run.table, scheduled));
  run.round = round;
  run.isLate = false;
  const restartingLater = listLaterRestarts(run);
  run.pendingRestarts = [...restarting, ...restartingLater];
  playProposals(run, scheduled);
  playPrevotes(run, scheduled);
  if (round === run.plan.laterRound?.round) {
    const { value } = run.plan.laterRound.proposal;
    const decisions = parts.map(({ replica }) => ({ replica, value, round }));
    decide(run, decisions);
    return;
  }
  playLatePrevotes(run, scheduled);
  restart(run, restarting);
  run.pendingRestarts = restartingLater;
  deliverAll(run);
}

/** The next leader and the client of the request that it has to propose, unless that is its oldest. */
function findMissingRequest(run: Playback): { readonly leader: ReplicaId; readonly client: number } | null {
  const next = run.rounds[run.round + 1];
  const value = next && findNewValue(run.table, next);
  if (value === undefined) return null;
  const leader = leaderOf(run.table, run.round + 1);
  const client = run.requests.indexOf(value);
  return run.driver.state(leader).waiting[0]?.request.client === `c${client}` ? null : { leader, client };
}

/**
 * The replicas that restart when they leave the current round, to forget a lock or the oldest request. A
 * leader that has to forget its valid value restarts twice, because the first restart keeps that request.
 */
function listLaterRestarts(run: Playback): readonly ReplicaId[] {
  const { table, plan, round } = run;
  const { round: laterRound = 0, restarts = [] } = plan.laterRound ?? {};
  const isAfterTable = round >= plan.polkas.length - 1;
  const forgetting = restarts.filter((replica) => {
    const isLeader = replica === leaderOf(table, laterRound);
    return laterRound === round + 1 || (laterRound === round + 2 && isLeader && isAfterTable);
  });
  const leader = findMissingRequest(run)?.leader;
  return leader === undefined || forgetting.includes(leader) ? forgetting : [...forgetting, leader];
}

function restart(run: Playback, replicas: readonly ReplicaId[]): void {
  const { table, driver } = run;
  if (replicas.length === 0) return;
  driver.say(describeRestarts(table, replicas));
  driver.give(...replicas.map((replica) => ({ do: 'crash' as const, replica })));
  driver.give(...replicas.map((replica) => ({ do: 'recover' as const, replica })));
}

/** L47 and L65–L67 take the replicas of the next round there. */
function leaveRound(run: Playback, replicas: readonly ReplicaId[], caption: string): void {
  const { driver } = run;
  restart(run, run.pendingRestarts);
  run.pendingRestarts = [];
  const missing = findMissingRequest(run);
  if (missing !== null) {
    driver.give({ do: 'retry', client: missing.client, to: missing.leader });
    driver.round((envelope) => (envelope.message.type === 'REQUEST' ? 'deliver' : chooseFate(run, envelope)));
  }
  deliverAll(run);
  const waiting = replicas.filter((replica) => !isScheduled(driver.state(replica), 'timeoutPrecommit'));
  driver.give(...sayVotes(run, 'PRECOMMIT', run.round, null, waiting));
  deliverAll(run);
  driver.say(caption);
  driver.give(...expire(replicas, 'timeoutPrecommit'));
}

function expire(replicas: readonly ReplicaId[], timer: string): readonly ScenarioCommandBody[] {
  return replicas.map((replica) => ({ do: 'expire', replica, timer }));
}

function whoIsIn(
  run: Playback,
  { parts }: ScheduledRound,
  step: 'propose' | 'prevote',
): readonly ReplicaId[] {
  return idsOf(parts).filter((replica) => stepOf(run.driver.state(replica)) === step);
}

/** Afterwards every replica has prevoted. */
function playProposals(run: Playback, scheduled: ScheduledRound): void {
  const { table, driver } = run;
  const { round, proposals, parts } = scheduled;
  if (round === 0) driver.say(describeProposals(table, scheduled));
  driver.give(...expire(idsOf(parts.filter(({ missesProposal }) => missesProposal)), 'timeoutPropose'));
  if (hasLyingLeader(table, round)) {
    driver.give(...proposals.flatMap((proposal) => sayPolka(run, proposal, idsOf(parts))));
    // A replica prevotes on the first proposal that it gets, but needs the others to lock or decide them.
    for (const isFirst of [true, false]) {
      const commands = proposals.flatMap((proposal) => {
        const receivers = parts.filter(({ prevote }) => (prevote === proposal.value) === isFirst);
        return sayProposal(run, proposal, idsOf(receivers));
      });
      driver.give(...commands);
    }
  }
  deliverOnce(run);
  driver.give(...expire(whoIsIn(run, scheduled, 'propose'), 'timeoutPropose'));
}

/** Afterwards every replica has precommitted, unless it waits for the PREVOTE of one that stays behind. */
function playPrevotes(run: Playback, scheduled: ScheduledRound): void {
  const { driver } = run;
  const { round, proposals } = scheduled;
  if (proposals.length > 0) driver.say(describeSights(scheduled));
  driver.give(
    ...proposals.flatMap(({ value }) =>
      sayVotes(run, 'PREVOTE', round, value, whoVotes(scheduled, 'precommit', value)),
    ),
  );
  deliverOnce(run);
  const hasTimer = (replica: ReplicaId): boolean => isScheduled(driver.state(replica), 'timeoutPrevote');
  const waiting = whoIsIn(run, scheduled, 'prevote').filter((replica) => !hasTimer(replica));
  if (waiting.length > 0) {
    driver.give(...sayVotes(run, 'PREVOTE', round, null, waiting));
    deliverOnce(run);
  }
  driver.give(...expire(whoIsIn(run, scheduled, 'prevote').filter(hasTimer), 'timeoutPrevote'));
}

function playLatePrevotes(run: Playback, scheduled: ScheduledRound): void {
  const { round, proposals } = scheduled;
  run.isLate = true;
  run.driver.give(
    ...proposals.flatMap(({ value }) =>
      sayVotes(run, 'PREVOTE', round, value, whoSeesLate(scheduled, value)),
    ),
  );
  deliverAll(run);
}

function decide(run: Playback, decisions: readonly Decision[]): void {
  if (decisions.length === 0) return;
  run.dueDecisions = decisions;
  run.driver.say(describeDecisions(decisions));
  const commands = groupDecisions(decisions).flatMap(({ value, round, replicas }) =>
    sayVotes(run, 'PRECOMMIT', round, value, replicas),
  );
  run.driver.give(...commands, ...decisions.flatMap((decision) => sayProof(run, decision)));
  deliverAll(run);
}
