/**
 * Gives the real replicas the commands for a planned term. The leader times out, is elected, sends old
 * entries, appends payments and restarts. Lost messages keep each follower to its planned log, and to its
 * current term and commit index if the table gives them.
 */

import type { Envelope } from '../../../../core/kernel/trace.ts';
import { transfer } from '../../../../core/scenario/builders.ts';
import type { ScenarioCommandBody } from '../../../../core/scenario/types.ts';
import { endpointNames, plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { roleOf } from '../../../../protocols/raft/charts.ts';
import { termAt } from '../../../../protocols/raft/log.ts';
import type { RaftMessage } from '../../../../protocols/raft/messages.ts';
import type { RaftState } from '../../../../protocols/raft/state.ts';
import type { MessageFate, RunDriver } from '../../model/solver.ts';
import type { Campaign } from './campaigns.ts';
import { type Logs, logOf, replicasWhere } from './logs.ts';
import { describeStep, type Step } from './steps.ts';
import { type Table, upReplicas } from './table.ts';

type Driver = RunDriver<RaftState>;

function restart(driver: Driver, replica: ReplicaId): void {
  driver.give({ do: 'crash', replica });
  driver.give({ do: 'recover', replica });
}

function separate(group: readonly ReplicaId[], logs: Logs): ScenarioCommandBody {
  return { do: 'partition', groups: [group, replicasWhere(logs, (_, id) => !group.includes(id))] };
}

function timeOut(driver: Driver, replica: ReplicaId): void {
  const timer = roleOf(driver.state(replica)) === 'candidate' ? 'candidacy' : 'election';
  driver.give({ do: 'expire', replica, timer });
}

/** The replica reaches a term through elections that nobody hears of. */
function skipTerms(driver: Driver, replica: ReplicaId, goal: number, logs: Logs): void {
  const first = driver.state(replica).currentTerm + 1;
  if (first > goal) return;
  const terms = plural(goal - first + 1, `Term ${first} passes`, `Terms ${first} to ${goal} pass`);
  driver.say(`${terms} without an entry. R${replica} times out, but nobody hears from it.`);
  if (logs.length > 1) driver.give(separate([replica], logs));
  for (let term = first; term <= goal; term++) {
    timeOut(driver, replica);
    // It may need no vote but its own.
    if (roleOf(driver.state(replica)) === 'leader') restart(driver, replica);
  }
  if (logs.length > 1) driver.give({ do: 'heal' });
}

export function playStep(driver: Driver, step: Step, restarts: boolean): void {
  const { term, leader, logs, deposer } = step;
  skipTerms(driver, leader, term - 1, logs);
  const controlsCommits = step.commits.length > 0;
  driver.say(`${describeStep(step)}${restarts && !controlsCommits ? ` Then R${leader} restarts.` : ''}`);
  timeOut(driver, leader);
  driver.settle((envelope) => fateInTerm(driver, step, envelope));
  playPayments(driver, step);
  if (controlsCommits) announceCommits(driver, step);
  if (restarts && controlsCommits) driver.say(`R${leader} restarts.`);
  // A restart ends the leadership, and clears the requests that would otherwise be appended again.
  if (restarts) restart(driver, leader);
  if (deposer === undefined) return;
  driver.say(`R${deposer} times out. Only R${leader} hears of the new term, and steps down.`);
  timeOut(driver, deposer);
  driver.settle(({ to }) => (to === leader ? 'deliver' : 'drop'));
}

export function playCampaign(driver: Driver, { term, candidate, hearers }: Campaign, { logs }: Table): void {
  skipTerms(driver, candidate, term - 1, logs);
  const result =
    hearers.length === 0
      ? 'Nobody hears from it.'
      : `Its request reaches ${endpointNames(hearers)}, but no answer comes back.`;
  driver.say(`R${candidate} asks for votes in term ${term}. ${result}`);
  timeOut(driver, candidate);
  driver.settle(({ to }) => (hearers.some((id) => id === to) ? 'deliver' : 'drop'));
}

/** A leader or a candidate must do this before its election, because a restart would end its role. */
export function resetCommit(driver: Driver, replica: ReplicaId, { commits }: Table): void {
  if (commits[replica] !== 0 || driver.state(replica).commitIndex === 0) return;
  driver.say(`R${replica} restarts, which resets its commit index.`);
  restart(driver, replica);
}

/** Sets what the elections have left open: commit indexes of 0, current terms, followers, and who is down. */
export function finishHistory(driver: Driver, table: Table): void {
  const { logs, terms, roles, voting } = table;
  for (const replica of logs.keys()) {
    resetCommit(driver, replica, table);
    skipTerms(driver, replica, terms[replica] ?? 0, logs);
    if (roles[replica] !== 'follower' || roleOf(driver.state(replica)) === 'follower') continue;
    driver.say(`R${replica} restarts as a follower.`);
    restart(driver, replica);
  }
  for (const replica of voting.absent) {
    driver.say(`R${replica} crashes.`);
    driver.give({ do: 'crash', replica });
  }
}

/** A plan for the future consists of new terms, so no old leader may interfere. */
export function restartLeaders(driver: Driver, table: Table): void {
  for (const replica of upReplicas(table)) {
    if (roleOf(driver.state(replica)) !== 'leader') continue;
    driver.say(`R${replica} restarts, and no longer leads.`);
    restart(driver, replica);
  }
}

export function messageOf(envelope: Envelope): RaftMessage {
  // Only Raft's replicas and clients send messages in this run.
  return envelope.message as RaftMessage;
}

function fateInTerm(driver: Driver, step: Step, envelope: Envelope): ReturnType<MessageFate> {
  const message = messageOf(envelope);
  const { from, to } = envelope;
  if (typeof to !== 'number') return 'deliver';
  if (step.voting.absent.includes(to)) return 'drop';
  if (message.type === 'REQUEST-VOTE' && step.voting.opposed?.includes(to)) return 'drop';
  // A former leader forwards the requests whose entries it has lost.
  if (message.type === 'REQUEST') return typeof from === 'number' ? 'drop' : 'deliver';
  if (message.type === 'APPENDED') {
    const couldCommit = message.ok && message.slot > logOf(step.before, step.leader).length;
    return couldCommit && step.commits.length > 0 ? 'hold' : 'deliver';
  }
  if (message.type !== 'APPEND-ENTRIES' && message.type !== 'HEARTBEAT') return 'deliver';
  // A message that will be refused must arrive, because the refusal makes the leader go further back.
  if (termAt(driver.state(to), message.prevSlot) !== message.prevTerm) return 'deliver';
  const end = message.prevSlot + (message.type === 'HEARTBEAT' ? 0 : message.entries.length);
  // A commit index of 0 is reached by a restart at the end.
  const maxCommit = step.commits[to] || Number.POSITIVE_INFINITY;
  return end > (step.lengths[to] ?? 0) || Math.min(message.commit, end) > maxCommit ? 'drop' : 'deliver';
}

/** The acknowledgements of the term were held back. They now arrive as far as each commit index needs. */
function announceCommits(driver: Driver, { leader, announcements = [] }: Step): void {
  const isAcknowledgement = (envelope: Envelope): boolean => messageOf(envelope).type === 'APPENDED';
  for (const { index, followers } of announcements) {
    if (driver.state(leader).commitIndex < index) {
      driver.say(`R${leader} hears that a majority stores entry ${index}, and commits it.`);
      driver.settle((envelope) => {
        const message = messageOf(envelope);
        if (message.type === 'APPENDED') return message.slot <= index ? 'deliver' : 'hold';
        return typeof envelope.to === 'number' ? 'drop' : 'deliver';
      });
    }
    if (followers.length === 0) continue;
    driver.say(
      `Only ${endpointNames(followers)} ${plural(followers.length, 'hears', 'hear')} of the commit.`,
    );
    driver.give({ do: 'expire', replica: leader, timer: 'heartbeat' });
    driver.settle((envelope) => {
      if (isAcknowledgement(envelope)) return 'hold';
      return followers.some((id) => id === envelope.to) ? 'deliver' : 'drop';
    });
  }
  driver.settle(() => 'drop');
}

export function playPayments(driver: Driver, step: Step): void {
  const { leader, logs, payments } = step;
  let connected = logs.length;
  for (const { client, receivers } of payments) {
    const row = transfer(client + 2, 1, '10');
    const cut = receivers.length < connected ? [separate(receivers, logs)] : [];
    driver.give(...cut, { do: 'submit', client, row, to: leader });
    driver.settle((envelope) => fateInTerm(driver, step, envelope));
    connected = receivers.length;
  }
  if (connected < logs.length) driver.give({ do: 'heal' });
}
