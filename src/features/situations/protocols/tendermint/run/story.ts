/** The sentences about a planned run. Its captions use the simulator's names and numbers. */
import { endpointNames, joinWithAnd } from '../../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { type Decision, groupDecisions } from '../search/demands.ts';
import type { Plan } from '../search/plan.ts';
import { formatRound, hasLyingLeader, idsOf, leaderOf, type Table } from '../table.ts';
import { withLiars, withVerb } from '../wording.ts';
import { createSchedule, type ScheduledRound, whoSeesLate, whoVotes } from './schedule.ts';

const picture = { names: endpointNames };

/** Who leads each round, and with whose votes, in the user's names and numbers. */
export function describeHistory(table: Table, plan: Plan): string {
  if (plan.polkas.flat().length === 0) return 'No value needs a polka for this state.';
  const { before } = createSchedule(table, plan);
  const rounds = before.flatMap((scheduled) => {
    const restarts = idsOf(scheduled.parts.filter((part) => part.restarts));
    return [...describeRound(table, scheduled), restarts.length > 0 && describeRestarts(table, restarts)];
  });
  // A replica that has decided no longer votes, so the run keeps the decisions for its end.
  const decisions = groupDecisions(plan.decisions).map(({ value, round, replicas }) => {
    const lockers = idsOf(plan.paths.filter(({ steps }) => steps[round]?.precommit === value));
    const votes = `${table.names(withLiars(table, lockers))} from ${formatRound(table, round)}`;
    return `${withVerb(table, replicas, 'decides', 'decide')} ${value} with the PRECOMMITs of ${votes}.`;
  });
  return [...rounds, ...decisions].filter(Boolean).join(' ');
}

function describeRound(table: Table, scheduled: ScheduledRound): readonly string[] {
  const { round, proposals } = scheduled;
  const leads = `${table.names([leaderOf(table, round)])} leads ${formatRound(table, round)}`;
  if (proposals.length === 0) return [`${leads}, but no proposal arrives.`];
  return proposals.flatMap(({ value }) => {
    const lockers = whoVotes(scheduled, 'precommit', value);
    const late = whoSeesLate(scheduled, value);
    const honest = whoVotes(scheduled, 'prevote', value);
    // Liars send their votes only to those who are to see the polka.
    const voters = lockers.length + late.length > 0 ? withLiars(table, honest) : honest;
    const outcome = lockers.length === 0 ? 'nobody locks' : withVerb(table, lockers, 'locks', 'lock');
    const locks = `${lockers}` === `${voters}` ? ' and lock' : `, and ${outcome}`;
    const sentences = [
      `${leads} and proposes ${value}.`,
      `${withVerb(table, voters, 'prevotes', 'prevote')} for it${locks} it.`,
    ];
    if (late.length > 0) sentences.push(`${withVerb(table, late, 'sees', 'see')} the polka too late.`);
    return sentences;
  });
}

export function describeRequests(requests: readonly string[]): string {
  if (requests.length === 1) return `A client sends the request ${requests[0]}.`;
  return `Clients send the requests ${joinWithAnd(requests)}. Each honest replica receives only one of them.`;
}

export function describeProposals(table: Table, { round, proposals }: ScheduledRound): string {
  const leader = `${hasLyingLeader(table, round) ? 'The liar ' : ''}R${leaderOf(table, round)}`;
  const [first] = proposals;
  if (first === undefined) return `${leader} leads round ${round}, but no proposal arrives. The round fails.`;
  const start = `${leader} leads round ${round} and proposes`;
  if (proposals.length > 1)
    return `${start} ${joinWithAnd(proposals.map(({ value }) => value))} to different replicas.`;
  if (first.validRound === -1) return `${start} ${first.value}.`;
  return `${start} ${first.value}, with the valid round ${first.validRound}.`;
}

export function describeSights(scheduled: ScheduledRound): string {
  const sentences = scheduled.proposals.flatMap(({ value }) => {
    const lockers = whoVotes(scheduled, 'precommit', value);
    const late = whoSeesLate(scheduled, value);
    if (lockers.length + late.length === 0)
      return `There are enough PREVOTEs for a polka for ${value}, but no honest replica sees it.`;
    return [
      lockers.length > 0 &&
        `${withVerb(picture, lockers, 'sees', 'see')} a polka for ${value} in time to lock it.`,
      late.length > 0 &&
        `${withVerb(picture, late, 'sees', 'see')} a polka for ${value} too late for a lock.`,
    ];
  });
  return sentences.filter(Boolean).join(' ');
}

export function describeDecisions(decisions: readonly Decision[]): string {
  const sentences = groupDecisions(decisions).map(({ value, round, replicas }) => {
    const deciders = withVerb(picture, replicas, 'decides', 'decide');
    return `The PRECOMMITs of round ${round} arrive, and ${deciders} ${value}.`;
  });
  return sentences.join(' ');
}

export function describeRestarts(table: Table, replicas: readonly ReplicaId[]): string {
  const lost = isPlanted(table, 'lock-forgotten') ? 'Locks' : 'Waiting requests';
  return `${withVerb(table, replicas, 'restarts', 'restart')}. ${lost} are not on disk, so they are lost.`;
}

export function describeEntry(replicas: readonly ReplicaId[], round: number): string {
  return `${withVerb(picture, replicas, 'moves', 'move')} on to round ${round}.`;
}

export function describeCrashes(replicas: readonly ReplicaId[]): string {
  return `${withVerb(picture, replicas, 'crashes', 'crash')}.`;
}
