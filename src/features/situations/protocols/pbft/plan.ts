/**
 * Plans a run view by view. It fills in the unknown cells of a view, and then looks for a quorum of
 * VIEW-CHANGEs that justifies each value in it. A search that fails proves nothing.
 */

import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import { listSubsets } from '../../model/subsets.ts';
import { listCompletions } from './completions.ts';
import {
  acceptorsNeeded,
  type Column,
  hasLyingLeader,
  hasReached,
  leaderOf,
  listUp,
  listValues,
  NULL,
  type Table,
  whoReached,
} from './table.ts';

const MAX_STEPS = 20_000;

export interface Certificate {
  readonly view: View;
  readonly value: string;
}

/** How a value comes to be proposed in a view. */
export interface PlannedProposal {
  readonly value: string;
  /** The senders of the VIEW-CHANGEs in the NEW-VIEW. */
  readonly quorum: readonly ReplicaId[];
  /**
   * `free`: nothing is reported, so the leader chooses. `carried`: the value has the winning certificate.
   * `gap`: only a later slot is reported. `unchecked`: a lying leader ignores the reports.
   */
  readonly kind: 'free' | 'carried' | 'gap' | 'unchecked';
  /** Who reports the certificate that decides, and its view. */
  readonly report?: { readonly by: ReplicaId; readonly view: View };
}

export interface PlannedView {
  /** It has no unknown cells. */
  readonly column: Column;
  readonly proposals: readonly PlannedProposal[];
}

export type Plan = readonly PlannedView[];

interface Search {
  readonly table: Table;
  readonly quorums: readonly (readonly ReplicaId[])[];
  /** The replica that holds a certificate for a later slot, if a null request needs one. */
  readonly gapReporter: ReplicaId;
  /** Our replicas choose between two certificates of one view by digest, so such a plan may fail. */
  readonly allowsTies: boolean;
}

export function findPlan(table: Table): Plan | null {
  const { liars, honest, columns } = table;
  const completions = columns.map((_, view) => listCompletions(table, view));
  const quorums = listSubsets([...honest, ...liars], table.quorum).map((quorum) => [...quorum].sort());
  let steps = 0;

  function extend(search: Search, plan: Plan): Plan | null {
    const candidates = completions[plan.length];
    if (candidates === undefined) return plan;
    for (const column of candidates) {
      if (++steps > MAX_STEPS) return null;
      const proposals = listValues(column).map((value) => justify(search, plan, value));
      if (!proposals.every((proposal) => proposal !== null)) continue;
      const whole = extend(search, [...plan, { column, proposals }]);
      if (whole !== null) return whole;
    }
    return null;
  }

  const hasNull = listValues(columns.flat()).includes(NULL);
  const reporters = hasNull && liars.length === 0 ? honest : [liars[0] ?? 0];
  for (const allowsTies of liars.length > 0 ? [false, true] : [false])
    for (const gapReporter of reporters) {
      const plan = extend({ table, quorums, gapReporter, allowsTies }, []);
      if (plan !== null) return plan;
    }
  return null;
}

/** The certificate that an honest replica reports after these views. */
export function findReport(table: Table, columns: readonly Column[], replica: ReplicaId): Certificate | null {
  if (isPlanted(table, 'empty-prepared-set')) return null;
  const view = columns.findLastIndex((column) => hasReached(column[replica], 'prepared'));
  if (isPlanted(table, 'certificates-forgotten') && view < columns.length - 1) return null;
  const cell = columns[view]?.[replica];
  return typeof cell === 'object' ? { view, value: cell.value } : null;
}

/** Prefers a value that an honest replica carries over, because that run is the easiest to follow. */
function justify(search: Search, plan: Plan, value: string): PlannedProposal | null {
  const { table } = search;
  const view = plan.length;
  if (view === 0) return value === NULL ? null : { value, quorum: [], kind: 'free' };
  const isLying = hasLyingLeader(table, view);
  const up = listUp(table, view);
  // A lying leader could leave out its own VIEW-CHANGE, but that would not allow it any other value.
  const quorums = search.quorums.filter(
    (quorum) => quorum.includes(leaderOf(table, view)) && quorum.every((id) => up.includes(id)),
  );
  const columns = plan.map(({ column }) => column);
  const reports = new Map(table.honest.map((id) => [id, findReport(table, columns, id)]));
  const carried = [...reports].flatMap(([by, report]) =>
    report?.value === value ? { by, view: report.view } : [],
  );
  for (const report of [...carried, ...listLiarsReports(table, columns, value)]) {
    const wins = (id: ReplicaId): boolean => beats(search, { view: report.view, value }, reports.get(id));
    const quorum = quorums.find((ids) => ids.includes(report.by) && ids.every(wins));
    if (quorum !== undefined) return { value, quorum, kind: 'carried', report };
  }
  const empty = quorums.filter((quorum) => quorum.every((id) => !reports.get(id)));
  const proposal =
    value === NULL ? justifyGap(search, plan, empty) : justifyChoice(search, plan, empty, value);
  if (proposal !== null || !isLying || !isPlanted(table, 'new-view-unchecked')) return proposal;
  return { value, quorum: quorums[0] ?? [], kind: 'unchecked' };
}

/** Liars can assemble a certificate from the votes of any view, even if no honest replica is prepared. */
function listLiarsReports(
  table: Table,
  columns: readonly Column[],
  value: string,
): readonly NonNullable<PlannedProposal['report']>[] {
  return columns.flatMap((column, view) => {
    const acceptors = whoReached(column, 'pre-prepared', value);
    const isProposed = hasLyingLeader(table, view) || acceptors.length > 0;
    return isProposed && acceptors.length >= acceptorsNeeded(table, view)
      ? table.liars.map((by) => ({ by, view }))
      : [];
  });
}

function beats({ table, allowsTies }: Search, own: Certificate, other?: Certificate | null): boolean {
  if (!other) return true;
  if (own.view === other.view) return own.value === other.value || allowsTies;
  return isPlanted(table, 'lowest-view-wins') ? own.view < other.view : own.view > other.view;
}

/** The later slot is prepared in the last view in which the leader was free to choose. */
function justifyGap(
  { table, gapReporter }: Search,
  plan: Plan,
  quorums: Search['quorums'],
): PlannedProposal | null {
  const view = plan.findLastIndex(({ proposals }, index) =>
    proposals.length === 0
      ? index === 0 && hasLyingLeader(table, 0)
      : proposals.every(({ kind }) => kind === 'free'),
  );
  const quorum = quorums.find((ids) => ids.includes(gapReporter));
  if (view < 0 || quorum === undefined || isPlanted(table, 'gaps-unfilled')) return null;
  return { value: NULL, quorum, kind: 'gap', report: { by: gapReporter, view } };
}

function justifyChoice(
  { table, gapReporter }: Search,
  plan: Plan,
  quorums: Search['quorums'],
  value: string,
): PlannedProposal | null {
  if (holdsOlderRequest(table, plan, value)) return null;
  const reportsGap = table.liars.length === 0 && plan.some(({ proposals }) => proposals[0]?.kind === 'gap');
  const quorum = quorums.find((ids) => !reportsGap || !ids.includes(gapReporter));
  return quorum === undefined ? null : { value, quorum, kind: 'free' };
}

/**
 * Our leaders propose their oldest request, so one that leads again chooses as it did before. R0 cannot be
 * given a request in advance either, because it would propose it in view 0.
 */
function holdsOlderRequest(table: Table, plan: Plan, value: string): boolean {
  const view = plan.length;
  if (view < table.replicas || hasLyingLeader(table, view)) return false;
  const before = plan[view - table.replicas]?.proposals[0];
  return before?.kind === 'free' ? before.value !== value : view % table.replicas === 0;
}
