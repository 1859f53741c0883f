/** The terms of a script: what follows from the plan for each of them, and its caption. */
import { endpointNames, plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { findCommand } from './commands.ts';
import type { History, HistoryTerm } from './commit-plan.ts';
import {
  type Logs,
  logOf,
  type PlannedTerm,
  replicasWhere,
  sharedLength,
  startsWith,
  type Voting,
  votersFor,
} from './logs.ts';
import { inWords, type Table, votingFor } from './table.ts';

/** A planned term, with what follows from the terms before it. */
export interface Step extends HistoryTerm {
  readonly before: Logs;
  readonly voting: Voting;
  /** The commit indexes that the replicas must end with. Empty if the term need not care. */
  readonly commits: Table['commits'];
  /** By replica: how many of the leader's entries it has at the end of the term. */
  readonly lengths: readonly number[];
  /** One for each new entry. The receivers include the leader. */
  readonly payments: readonly {
    readonly client: number;
    readonly command: string | undefined;
    readonly receivers: readonly ReplicaId[];
  }[];
}

export function toSteps(history: History, future: readonly PlannedTerm[], table: Table): readonly Step[] {
  const plan: History = [...history, ...future];
  // Any replica but a leader can get a commit index of 0 from a restart at the end.
  const hasCommits = table.commits.some(
    (commit, id) => commit || (commit === 0 && table.roles[id] === 'leader'),
  );
  let client = 0;
  return plan.map((planned, index) => {
    const { term, leader, logs } = planned;
    const isPast = index < history.length;
    const voting = isPast ? votingFor(table, planned) : table.voting;
    const commits = isPast && (hasCommits || table.commitsNoMore) ? table.commits : [];
    const own = logOf(logs, leader);
    const payments = [...own.keys()]
      .filter((at) => own[at] === term)
      .map((at) => {
        const receivers = replicasWhere(logs, (log) => log[at] === term);
        // A client whose payment is not committed keeps waiting, so the next payment needs another one.
        const keepsWaiting = receivers.length < voting.needed || commits.length > 0;
        const command = isPast ? findCommand(table.commands, at, term) : undefined;
        // A run can name only the first payment of each client.
        return { receivers, command, client: keepsWaiting || table.commands ? client++ : client };
      });
    const before = plan[index - 1]?.logs ?? logs.map(() => []);
    const lengths = logs.map((log) => sharedLength(log, own));
    return { ...planned, before, voting, commits, payments, lengths };
  });
}

export function isWon(step: Step): boolean {
  return listVoters(step).length === step.voting.needed;
}

function changedFollowers({ logs, before, leader }: Step): readonly ReplicaId[] {
  return replicasWhere(logs, (log, id) => id !== leader && !startsWith(logOf(before, id), log));
}

/** By default, a leader sends all its old entries in one message. */
export function stopsAmongOldEntries(step: Step): boolean {
  const inherited = logOf(step.before, step.leader).length;
  return changedFollowers(step).some((id) => logOf(step.logs, id).length < inherited);
}

/** The candidate, and the voters whose answers arrive before it has won. */
export function listVoters({ leader, before, voting }: Step): readonly ReplicaId[] {
  const others = votersFor(logOf(before, leader), before, voting).filter((id) => id !== leader);
  return [leader, ...others.slice(0, voting.needed - 1)];
}

export function describeVotes(step: Step, name: Table['name']): string {
  const others = listVoters(step).slice(1);
  if (others.length === 0) return 'its own vote';
  return `its own vote and ${plural(others.length, 'that', 'those')} of ${name(...others)}`;
}

export function describeStep(step: Step): string {
  const { term, leader, before, voting, lengths, payments } = step;
  const voters = listVoters(step);
  if (!isWon(step)) {
    const refusing = replicasWhere(before, (_, id) => !voters.includes(id) && !voting.absent.includes(id));
    const why = plural(refusing.length, 'refuses, because its log is', 'refuse, because their logs are');
    return `R${leader} asks for votes in term ${term}. ${endpointNames(refusing)} ${why} more up to date.`;
  }
  const followers = changedFollowers(step);
  const copies = [...new Set(followers.map((id) => lengths[id]))].map((length) => {
    const receivers = followers.filter((id) => lengths[id] === length);
    const part = length === lengths[leader] ? 'whole log' : `log up to entry ${length}`;
    return `${endpointNames(receivers)} ${plural(receivers.length, 'gets', 'get')} its ${part}.`;
  });
  const overwritten = followers.filter((id) => !startsWith(logOf(step.logs, id), logOf(before, id)));
  const unheard = followers.length === 0 && before.length > 1 ? ', which nobody receives' : '';
  return [
    `R${leader} wins term ${term} with ${describeVotes(step, (...ids) => endpointNames(ids))}.`,
    payments.length > 0 && `It appends ${inWords(payments.length, 'entry', 'entries')}${unheard}.`,
    ...(copies.length > 2 ? [`${endpointNames(followers)} get different parts of its log.`] : copies),
    overwritten.length > 0 && `That overwrites entries of ${endpointNames(overwritten)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
