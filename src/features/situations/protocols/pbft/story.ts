/** The sentences that describe a plan: how each view gets its proposal, and how far the replicas get. */

import { endpointNames, plural } from '../../../../core/text/names.ts';
import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import { mayPrepare } from '../../../../protocols/pbft/ordering/predicates.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import type { Plan, PlannedProposal, PlannedView } from './plan.ts';
import {
  type Column,
  formatValue,
  formatView,
  hasLyingLeader,
  leaderOf,
  listUp,
  PHASES,
  type Table,
  whoReached,
} from './table.ts';

export function describeProposal(table: Table, view: View, proposal: PlannedProposal): string {
  const { kind, quorum, report } = proposal;
  const leader = table.names([leaderOf(table, view)]);
  const value = formatValue(proposal.value);
  if (view === 0) return `${leader} leads ${formatView(table, view)} and proposes ${value}.`;
  const senders = table.names(quorum);
  const start = `${leader} starts ${formatView(table, view)} with the VIEW-CHANGEs of ${senders}.`;
  if (kind === 'unchecked') return `${start} It ignores them and proposes ${value}, and nobody checks.`;
  if (report === undefined) {
    const choice = proposal.value === table.newValue ? `a new request, ${value}` : value;
    return `${start} They report no certificate, so it is free to propose ${choice}.`;
  }
  if (kind === 'gap')
    return `${start} They report a certificate only for a later slot, so ${value} fills the gap.`;
  const rank = isPlanted(table, 'lowest-view-wins') ? 'oldest' : 'latest';
  const reporter = `${table.liars.includes(report.by) ? 'The liar ' : ''}${table.names([report.by])}`;
  const winner = `${reporter} reports the ${rank} certificate, from ${formatView(table, report.view)}`;
  return `${start} ${winner}, so ${value} is proposed again.`;
}

export function describeView(table: Table, view: View, { column, proposals }: PlannedView): string {
  const leader = table.names([leaderOf(table, view)]);
  const leads = `${leader} leads ${formatView(table, view)}`;
  const [first] = proposals;
  if (first === undefined) {
    if (!listUp(table, view).includes(leaderOf(table, view)))
      return `${leader} would lead ${formatView(table, view)}, but is down.`;
    if (hasLyingLeader(table, view)) return `${leads}, but proposes nothing for this slot.`;
    return `${leads}, but receives no ${view === 0 ? 'request' : 'VIEW-CHANGEs'}.`;
  }
  if (view === 0 && isPlanted(table, 'no-pre-prepare'))
    return 'Each replica gives the slot to the first request that it receives.';
  if (proposals.length === 1) return describeProposal(table, view, first);
  const parts = proposals.map(
    ({ value }) => `${formatValue(value)} to ${table.names(whoReached(column, 'pre-prepared', value))}`,
  );
  const senders = new Set(proposals.map(({ quorum }) => table.names(quorum)));
  const support = view === 0 ? '' : ` with the VIEW-CHANGEs of ${[...senders].join(', or of ')},`;
  return `${leads}${support} and lies. It proposes ${parts.join(', and ')}.`;
}

/** Who leads each view, and whose votes take the replicas how far. */
export function describeHistory(table: Table, plan: Plan): string {
  const sentences = plan.flatMap((planned, view) => [
    describeView(table, view, planned),
    ...planned.proposals.flatMap(({ value }) => describeVotes(table, view, planned.column, value)),
  ]);
  return sentences.join(' ');
}

/** In a planned run, a replica that reaches a phase receives all votes for it, including the liars'. */
function describeVotes(table: Table, view: View, column: Column, value: string): readonly string[] {
  const [accepted = [], prepared = [], committed = []] = PHASES.map((phase) =>
    whoReached(column, phase, value),
  );
  const describe = (replicas: readonly ReplicaId[], verb: string, voters: readonly ReplicaId[]): string =>
    `${table.names(replicas)} ${plural(replicas.length, `${verb}s`, verb)} ${formatValue(value)} ` +
    (verb === 'prepare' && !isPlanted(table, 'no-pre-prepare') ? 'with this proposal and ' : 'with ') +
    `the ${plural(voters.length, verb.toUpperCase())} of ${table.names(voters.toSorted())}.`;
  if (prepared.length === 0) return [];
  const voters = [...accepted, ...table.liars].filter((row) =>
    mayPrepare({ replica: table.order.indexOf(row), view }, table),
  );
  const preparation = describe(prepared, 'prepare', voters);
  if (committed.length === 0 || isPlanted(table, 'no-commit-phase')) return [preparation];
  return [preparation, describe(committed, 'commit', [...prepared, ...table.liars])];
}

export function describeOutcome(table: Table, { column, proposals }: PlannedView): string {
  const sentences = proposals.map(({ value }) => {
    const phase = PHASES.findLast((each) => whoReached(column, each, value).length > 0) ?? 'pre-prepared';
    const replicas = whoReached(column, phase, value);
    const verb = phase === 'pre-prepared' ? 'accept' : phase === 'prepared' ? 'prepare' : 'commit';
    const only = replicas.length < table.honest.length ? 'Only ' : '';
    const subject = only + endpointNames(replicas);
    return `${subject} ${plural(replicas.length, `${verb}s`, verb)} ${formatValue(value)}.`;
  });
  return sentences.join(' ');
}

export function describeCrash({ down }: Table): string {
  return `${endpointNames(down)} ${plural(down.length, 'crashes', 'crash')}.`;
}

export function describeRequest(value: string, receivers: readonly ReplicaId[]): string {
  return `A client sends the request ${value}, which reaches only ${endpointNames(receivers)}.`;
}
