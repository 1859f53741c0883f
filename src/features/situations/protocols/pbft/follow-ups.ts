/** What can follow a situation: which values the next leader may propose, and what can become of each. */

import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import type { PbftState } from '../../../../protocols/pbft/state.ts';
import type { RowNote } from '../../model/situation.ts';
import type { Solution } from '../../model/solver.ts';
import { type Answer, planDecision, toAnswer, UNDECIDED } from './decisions.ts';
import { answerLoss, findSuspects, listFateQuestions, refuteLoss } from './fates.ts';
import { findReport } from './plan.ts';
import {
  findPlaces,
  formatValue,
  formatView,
  hasLyingLeader,
  hasQuorumUp,
  isOpen,
  leaderOf,
  listCandidates,
  listReplicas,
  type Table,
  unusedName,
} from './table.ts';
import { refuteValue } from './view-arguments.ts';

export function listFollowUps(table: Table): Omit<Solution<PbftState>, 'reachable'> {
  const view = findNextView(table);
  const leader = leaderOf(table, view);
  const candidates = table.values.length === 0 ? [table.newValue] : listCandidates(table);
  const nameOf = (value: string): string => (value === table.newValue ? 'a new request' : formatValue(value));
  const losses = table.values.map((value) => ({
    id: `lose-${value}`,
    topic: 'loss' as const,
    text: `Can ${formatValue(value)} still be lost?`,
    label: value,
    places: findPlaces(table, value),
    solve: (): Answer => answerLoss(table, value),
    fate: listFateQuestions(table, value),
  }));
  const proposals = candidates.map((value) => ({
    // Links store this id, so it does not depend on the names of the replicas.
    id: `propose-${value === table.newValue ? unusedName(table.values) : value}`,
    topic: 'leader' as const,
    text: `May ${table.names([leader])} propose ${nameOf(value)} in ${formatView(table, view)}?`,
    label: value === table.newValue ? 'a new request' : value,
    places: findPlaces(table, value),
    solve: (): Answer => answerProposal(table, view, value),
  }));
  const suspects = findSuspects(table);
  return {
    notes: listReplicas(table).map((id) => describeRow(table, view, id)),
    facts: {
      nextView: table.firstView + view,
      nextLeader: leader,
      safe: table.values.filter((value) => refuteLoss(table, value)),
    },
    questions: [...losses, ...proposals],
    ...(suspects && { suspects }),
  };
}

/** Skips the views whose leaders are down, unless all are. */
function findNextView(table: Table): View {
  const views = listReplicas(table).map((offset) => table.pastViews + offset);
  return views.find((view) => !table.down.includes(leaderOf(table, view))) ?? table.pastViews;
}

/** Says who leads the next view, and what the replica's VIEW-CHANGE will report. */
function describeRow(table: Table, view: View, replica: ReplicaId): RowNote {
  if (table.down.includes(replica)) return { text: 'sends no VIEW-CHANGE' };
  const text = describeReport(table, replica);
  return replica === leaderOf(table, view) && hasQuorumUp(table)
    ? { text: `leads ${formatView(table, view)}`, detail: text, canLead: true }
    : { text };
}

function describeReport(table: Table, replica: ReplicaId): string {
  if (table.liars.includes(replica)) return 'may hide certificates';
  const report = findReport(table, table.columns, replica);
  const mayHaveLater = table.columns
    .slice((report?.view ?? -1) + 1)
    .some((column) => isOpen(column[replica], 'prepared'));
  if (mayHaveLater) return 'may report a certificate';
  return report === null
    ? 'reports no certificate'
    : `reports ${report.value} from ${formatView(table, report.view)}`;
}

function answerProposal(table: Table, view: View, value: string): Answer {
  const obstacle = refuteValue(table, view, value);
  if (obstacle !== null) {
    const { clash, ...argument } = obstacle;
    const marks = { subject: findPlaces(table, value), rival: clash };
    return { answer: 'no', headline: describeRefusal(table, view), ...argument, marks };
  }
  const decision = planDecision(table, view, value, 'Watch it propose');
  if (decision === null) return UNDECIDED;
  const senders = decision.quorum.filter((id) => id !== leaderOf(table, view));
  return toAnswer(table, decision, value, `Yes, if it hears from ${table.names(senders)}.`);
}

function describeRefusal(table: Table, view: View): string {
  if (!hasQuorumUp(table)) return 'No, because no quorum is up.';
  return hasLyingLeader(table, view)
    ? 'No, the honest replicas would reject it.'
    : 'No, a certificate for another value rules it out.';
}
