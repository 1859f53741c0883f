/**
 * Arguments that no quorum of VIEW-CHANGEs can justify a value (OSDI'99 §4.4, §4.5.1). They find the latest
 * certificate that the value can have, and count the honest replicas that must report a later one.
 */

import { plural } from '../../../../core/text/names.ts';
import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import type { Place, RowGroup } from '../../model/situation.ts';
import { compareWithQuorum } from './groups.ts';
import {
  formatValue,
  formatView,
  hasLyingLeader,
  hasOneProposal,
  hasQuorumUp,
  leaderOf,
  listReplicas,
  listUnknown,
  listUp,
  listValues,
  NULL,
  type Table,
  toPlaces,
  whoReached,
} from './table.ts';
import {
  describeReached,
  hasEnoughVotes,
  minHonestVotes,
  type Refutation,
  refuteVotes,
} from './vote-arguments.ts';

export type Obstacle = Omit<Refutation, 'headline'>;

export function refuteTable(table: Table): Refutation | null {
  for (const [view, column] of table.columns.entries()) {
    const refutation = refuteVotes(table, view);
    if (refutation !== null) return refutation;
    for (const value of listValues(column)) {
      const obstacle = refuteValue(table, view, value);
      if (obstacle === null) continue;
      const clash = [...obstacle.clash, ...toPlaces(whoReached(column, 'pre-prepared', value), view)];
      return {
        ...obstacle,
        reason: `${describeReached(table, view, 'pre-prepared', [value])} ${obstacle.reason}`,
        headline: `No, nobody could accept ${formatValue(value)} in ${formatView(table, view)}.`,
        clash,
      };
    }
  }
  return null;
}

/** Why no honest replica can accept this value in this view. */
export function refuteValue(table: Table, view: View, value: string): Obstacle | null {
  if (table.firstView + view === 0 && value === NULL && !isPlanted(table, 'no-pre-prepare')) {
    const reason = 'Only a NEW-VIEW can propose the null request, and view 0 begins without one.';
    return { argument: 'null-request', reason, clash: [] };
  }
  if (view >= table.pastViews && !hasQuorumUp(table)) return explainMissingQuorum(table);
  if (hasLyingLeader(table, view) && isPlanted(table, 'new-view-unchecked')) return null;
  const decisive = findDecisiveViews(table, view, value);
  const obstacle = refuteQuorum(table, view, decisive) ?? refuteLeader(table, view, decisive);
  if (obstacle === null) return null;
  return { ...obstacle, reason: `${obstacle.reason} ${describeConclusion(table, value)}` };
}

/** Ends an argument that the leader receives certain certificates. */
export function describeConclusion(table: Table, value: string): string {
  return table.values.includes(value)
    ? `The leader must follow the latest one, which cannot be for ${formatValue(value)}.`
    : 'The leader must then propose a value that was prepared.';
}

/**
 * Why no later view can propose any of these values, whoever leads it. If the next view cannot, it adds
 * certificates only for other values, and so the argument holds for the view after it too.
 */
export function refuteForGood(table: Table, values: readonly string[]): Obstacle | null {
  if (!hasQuorumUp(table)) return explainMissingQuorum(table);
  // In a view that one of them leads, the liars may be a quorum by themselves.
  const canForge = table.liars.some(
    (liar) => minHonestVotes(table, table.order.indexOf(liar), 'prepared') <= 0,
  );
  if (canForge || (table.liars.length > 0 && isPlanted(table, 'new-view-unchecked'))) return null;
  if (isPlanted(table, 'certificates-forgotten')) return null;
  const [decisive = []] = values
    .map((value) => findDecisiveViews(table, table.pastViews, value))
    .sort((a, b) => a.length - b.length);
  return refuteQuorum(table, table.pastViews, decisive);
}

function explainMissingQuorum(table: Table): Obstacle {
  const { down, quorum } = table;
  return {
    argument: 'no-quorum',
    reason:
      `A new view needs the VIEW-CHANGEs of ${quorum} replicas. It cannot begin while ${table.names(down)} ` +
      `${plural(down.length, 'is', 'are')} down.`,
    clash: down.map((row) => ({ row })),
    groups: compareWithQuorum(table, { label: 'Down', rows: down }, listReplicas(table)),
  };
}

/** The views whose certificates are reported to this view, and beat every certificate for the value. */
function findDecisiveViews(table: Table, view: View, value: string): readonly View[] {
  if (isPlanted(table, 'empty-prepared-set')) return [];
  if (isPlanted(table, 'checkpoint-unproved') && table.liars.length > 0) return [];
  const earlier = Array.from({ length: view }, (_, index) => index);
  const latest = earlier.findLastIndex((from) => mayBeReported(table, from, value, view));
  const mayExist = latest >= 0 || table.firstView > 0;
  if (mayExist && isPlanted(table, 'lowest-view-wins')) return [];
  return earlier.slice(latest + 1).slice(isPlanted(table, 'certificates-forgotten') ? -1 : 0);
}

/**
 * Whether a VIEW-CHANGE for `newView` can hold a certificate for the value from this view. A liar can report
 * any certificate whose votes were sent. An honest replica reports its latest one.
 */
function mayBeReported(table: Table, view: View, value: string, newView: View): boolean {
  const column = table.columns[view] ?? [];
  if (table.liars.length === 0) {
    const holders = [...whoReached(column, 'prepared', value), ...listUnknown(column, 'prepared')];
    const replaced = whoPrepared(table, [...table.columns.keys()].slice(view + 1, newView));
    const up = listUp(table, newView);
    if (holders.every((id) => replaced.includes(id) || !up.includes(id))) return false;
  }
  if (hasOneProposal(table, view)) {
    if (column[leaderOf(table, view)] === 'nothing') return false;
    if (listValues(column).some((other) => other !== value)) return false;
  } else if (minHonestVotes(table, view, 'prepared') <= 0) return true;
  const values = [...new Set([...listValues(column, 'prepared'), value])];
  return hasEnoughVotes(table, view, 'prepared', values) && refuteValue(table, view, value) === null;
}

function whoPrepared({ honest, columns }: Table, views: readonly View[]): readonly ReplicaId[] {
  const prepared = views.flatMap((view) => whoReached(columns[view] ?? [], 'prepared'));
  return honest.filter((id) => prepared.includes(id));
}

/** Every quorum of VIEW-CHANGEs for this view includes an honest replica that prepared in a decisive view. */
function refuteQuorum(table: Table, view: View, decisive: readonly View[]): Obstacle | null {
  const up = listUp(table, view);
  const holders = whoPrepared(table, decisive).filter((id) => up.includes(id));
  if (holders.length > up.length - table.quorum) {
    const { reason, clash, group } = describePrepared(table, decisive, holders);
    return {
      argument: 'new-view-quorum',
      reason: `${reason} ${describeOverlap(table, up, holders)}`,
      clash,
      groups: compareWithQuorum(table, group, up),
    };
  }
  for (const from of decisive) {
    const obstacle = refuteByCommit(table, up, from);
    if (obstacle !== null) return obstacle;
  }
  return null;
}

/** A commit shows that enough replicas are prepared, even if the table does not say which. */
function refuteByCommit(table: Table, up: readonly ReplicaId[], view: View): Obstacle | null {
  const column = table.columns[view] ?? [];
  const [value] = listValues(column, 'committed');
  if (value === undefined) return null;
  const count = minHonestVotes(table, view, 'committed');
  // In the worst case, the unknown backers are down and cannot report anything.
  const unknown = listUnknown(column, 'prepared').toSorted(
    (a, b) => Number(up.includes(a)) - Number(up.includes(b)),
  );
  const backers = [...whoReached(column, 'prepared', value), ...unknown].slice(0, Math.max(0, count)).sort();
  if (backers.filter((id) => up.includes(id)).length <= up.length - table.quorum) return null;
  const committed = whoReached(column, 'committed', value);
  const group = { label: `Any ${count} that prepared ${value}`, value, rows: backers };
  return {
    argument: 'commit-survives',
    reason:
      `${table.names(committed)} committed ${formatValue(value)} in ${formatView(table, view)}, ` +
      `so at least ${count} honest replicas prepared it. ${describeOverlap(table, up, backers)}`,
    clash: toPlaces(committed, view),
    groups: compareWithQuorum(table, group, up),
  };
}

function describeOverlap(table: Table, up: readonly ReplicaId[], holders: readonly ReplicaId[]): string {
  const { down, quorum } = table;
  const source = holders.length === 1 ? 'its certificate' : 'a certificate from one of them';
  if (up.length === table.replicas) return `Any ${quorum} VIEW-CHANGEs include ${source}.`;
  const verb = plural(down.length, 'is', 'are');
  return `Any ${quorum} VIEW-CHANGEs include ${source}, because ${table.names(down)} ${verb} down.`;
}

function refuteLeader(table: Table, view: View, decisive: readonly View[]): Obstacle | null {
  const leader = leaderOf(table, view);
  if (!whoPrepared(table, decisive).includes(leader)) return null;
  const { reason, clash, group } = describePrepared(table, decisive, [leader]);
  const others = listUp(table, view).filter((id) => id !== leader);
  const quorum = [leader, ...others].slice(0, table.quorum).sort();
  return {
    argument: 'own-certificate',
    reason:
      `${reason} As the honest leader of ${formatView(table, view)}, ` +
      'it must include its own certificate.',
    clash,
    groups: [group, { label: 'Any quorum with the leader', rows: quorum }],
  };
}

/** Names the latest certificate of each holder. */
function describePrepared(
  table: Table,
  views: readonly View[],
  holders: readonly ReplicaId[],
): { readonly reason: string; readonly clash: readonly Place[]; readonly group: RowGroup } {
  const parts = views.flatMap((view, index) => {
    const column = table.columns[view] ?? [];
    const later = whoPrepared(table, views.slice(index + 1));
    return listValues(column, 'prepared').flatMap((value) => {
      const ids = whoReached(column, 'prepared', value).filter(
        (id) => holders.includes(id) && !later.includes(id),
      );
      const text = `${table.names(ids)} prepared ${formatValue(value)} in ${formatView(table, view)}`;
      return ids.length === 0 ? [] : { text, value, places: toPlaces(ids, view) };
    });
  });
  const [value, ...otherValues] = new Set(parts.map((part) => part.value));
  const isOneValue = value !== undefined && otherValues.length === 0;
  return {
    reason: `${parts.map(({ text }) => text).join(', and ')}.`,
    clash: parts.flatMap(({ places }) => places),
    group: isOneValue
      ? { label: `Prepared ${value}`, value, rows: holders }
      : { label: 'Prepared other values', rows: holders },
  };
}
