/** Plans the views that follow a table, up to one in which the honest replicas commit a value. */

import { joinWithAnd } from '../../../../core/text/names.ts';
import type { View } from '../../../../protocols/kit/index.ts';
import type { PbftState } from '../../../../protocols/pbft/state.ts';
import type { Claim } from '../../model/solver.ts';
import { describeAdditions } from './filled.ts';
import { findPlan } from './plan.ts';
import { createScript } from './script.ts';
import { describeProposal } from './story.ts';
import {
  type Cell,
  type Column,
  findPlaces,
  formatView,
  leaderOf,
  listReplicas,
  type Table,
} from './table.ts';
import { refuteValue } from './view-arguments.ts';

export type Answer = Claim<PbftState>;

export const UNDECIDED: Answer = {
  answer: 'unknown',
  headline: 'We could not tell.',
  reason: 'We found no run that shows it, and no argument that rules it out.',
};

export interface Decision extends Required<Pick<Answer, 'reason' | 'script'>> {
  readonly value: string;
  readonly view: View;
  /** The senders of the VIEW-CHANGEs that allow the value. */
  readonly quorum: readonly number[];
}

/** The first view that can commit one of these values. Every replica gets one turn as the leader. */
export function findDecision(table: Table, values: readonly string[], label: string): Decision | null {
  for (let view = table.pastViews; view < table.pastViews + table.replicas; view++) {
    if (table.down.includes(leaderOf(table, view))) continue;
    for (const value of values) {
      const decision = refuteValue(table, view, value) ? null : planDecision(table, view, value, label);
      if (decision !== null) return decision;
    }
  }
  return null;
}

/** A run in which the views up to this one fail, and the honest replicas that are up commit the value. */
export function planDecision(table: Table, view: View, value: string, label: string): Decision | null {
  const fill = (cell: Cell): Column =>
    listReplicas(table).map((id) => (table.liars.includes(id) || table.down.includes(id) ? 'nothing' : cell));
  const failed = Array.from({ length: view - table.pastViews }, () => fill('nothing'));
  const later = [...failed, fill({ phase: 'committed', value })];
  const plan = findPlan({ ...table, columns: [...table.columns, ...later] });
  const proposal = plan?.[view]?.proposals[0];
  if (plan === null || proposal === undefined) return null;
  const additions = describeAdditions(table, plan);
  const filling = additions === '' ? '' : ` In this run, ${additions}.`;
  return {
    value,
    view,
    quorum: proposal.quorum,
    reason: describeProposal(table, view, proposal) + filling,
    script: createScript(label, table, plan, later),
  };
}

/** The "yes" about `subject` that rests on this decision. */
export function toAnswer(table: Table, decision: Decision, subject: string, headline: string): Answer {
  const { value, quorum, reason, script } = decision;
  const marks = {
    subject: findPlaces(table, subject),
    agrees: quorum.map((row) => ({ row })),
    ...(value !== subject && { rival: findPlaces(table, value) }),
  };
  return { answer: 'yes', headline, reason, marks, script };
}

/** The decision's reason as one possible future, with the views that fail before it. */
export function describeFuture(table: Table, { view, reason }: Decision): string {
  const failed = Array.from({ length: view }, (_, at) => formatView(table, at)).slice(table.pastViews);
  const skipped = failed.length === 0 ? '' : `nothing is proposed in ${joinWithAnd(failed)}, and that `;
  return `Suppose that ${skipped}${reason}`;
}
