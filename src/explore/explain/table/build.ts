/**
 * Builds the table of a run, with a column for each view. A long run does not fit, so the table keeps the
 * decisions and the fatal step first, and says what it leaves out.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import { limits } from '../limits.ts';
import { type AttackTable, type TableEntry, type TableReplica, tableWords } from '../text/table.ts';
import {
  type Act,
  describeInput,
  findNamedView,
  hasRounds,
  isProposing,
  listActs,
  listReplicas,
  type TableRun,
} from './acts.ts';
import { findDeadlock } from './deadlock.ts';
import { describeDecisive, type Violation } from './decisive.ts';

/** In place of an effect, it marks the input of a step. */
export const INPUT = -1;

export interface TableFocus extends Violation {
  readonly isStall: boolean;
  /** The replicas that the verdict names. */
  readonly replicas: readonly ReplicaId[];
  /** Without `effect`, everything that the step did is marked. */
  readonly fatal: { readonly event: number; readonly effect?: number } | null;
  /** Further events that must be in the table. */
  readonly pinned: readonly number[];
  /** Sentences on what may keep a stall going. They are left out if a lock explains it. */
  readonly remarks: readonly string[];
  /** Sentences on what the cells do not show, such as the state of the network. */
  readonly circumstances: readonly string[];
}

export interface BuiltTable {
  readonly table: AttackTable;
  /** The acts in the table, each with the heading of its column. */
  readonly shown: readonly (Act & { readonly heading: string })[];
  /** The number of steps of which the table shows nothing. */
  readonly skipped: number;
  /** The run is stuck, and the notes name the locks that are in the way. */
  readonly isLocked: boolean;
}

interface Column {
  /** "view 2" */
  readonly name: string;
  readonly acts: readonly Act[];
}

export function buildTable(run: TableRun, focus: TableFocus): BuiltTable {
  const replicas = listReplicas(run);
  const isOfSlot =
    focus.slot !== null &&
    listActs(run, replicas).some(({ kind, slot }) => kind === 'vote' && slot === focus.slot);
  const slot = isOfSlot && run.manifest.board?.kind !== 'tree' ? focus.slot : null;
  const all = addFatalStep(run, listActs({ ...run, onlySlot: slot }, replicas), focus);
  const deadlock = focus.isStall ? findDeadlock(run, replicas, all) : { locks: [], notes: [] };
  const needed = new Set([...findNeeded(all, focus), ...deadlock.locks]);
  const news = all.filter((act) => !isForwarding(run, replicas, act) || needed.has(act));
  const acts = news.filter((act) => slot === null || (act.slot ?? slot) === slot || needed.has(act));
  const columns = splitIntoColumns(run, acts);
  const kept = chooseColumns(columns, needed, focus.isStall);
  const namesSlots = !run.manifest.slotOfView && new Set(acts.flatMap((act) => act.slot ?? [])).size > 1;
  const headings = kept.map(({ name }) => name.charAt(0).toUpperCase() + name.slice(1));
  const entries: TableEntry[] = [];
  const shown: BuiltTable['shown'][number][] = [];
  for (const [column, { acts: ofColumn }] of kept.entries()) {
    for (const [replica, cell] of groupBy(ofColumn, (act) => act.replica)) {
      const fitting = chooseEntries(cell, needed);
      for (const act of fitting) {
        const { event, kind, label, value } = act;
        const detail =
          namesSlots && act.slot !== null ? `in slot ${act.slot} ${act.detail}`.trim() : act.detail;
        const entry = { replica, column, event, kind, label, value, detail, isFatal: isFatal(act, focus) };
        const sentence = entry.isFatal && describeDecisive({ ...run, onlySlot: slot }, all, act, focus);
        entries.push(sentence ? { ...entry, sentence } : entry);
        shown.push({ ...act, detail, heading: headings[column] ?? '' });
      }
      if (fitting.length < cell.length) entries.push(countRest(cell, fitting, column));
    }
  }
  const legend = [
    ...(acts.length < news.length ? [`The table shows only slot ${slot}.`] : []),
    ...describeOmitted(run, columns, kept),
    ...(entries.some(({ detail }) => / ×\d+ v\d/.test(detail)) ? [tableWords.lists] : []),
  ];
  const isLocked = deadlock.locks.length > 0;
  const causes = [...deadlock.notes, ...(isLocked ? [] : focus.remarks)];
  const notes = [causes, focus.circumstances, legend].map((note) => note.join(' ')).filter(Boolean);
  return {
    table: { columns: headings, replicas, entries: entries.sort((a, b) => a.event - b.event), notes },
    shown: shown.sort((a, b) => a.event - b.event),
    skipped: countSteps(news) - countSteps(shown),
    isLocked,
  };
}

/** An honest replica passes on what others have said, which their own rows already show. */
function isForwarding({ manifest }: TableRun, replicas: readonly TableReplica[], act: Act): boolean {
  const style = manifest.messages.find(({ type }) => type === act.label);
  const forwards = style?.hue === 'neutral' && Boolean(style.double || style.small);
  return forwards && replicas[act.replica]?.role !== 'liar';
}

function isFatal({ event, effect }: Act, { fatal }: TableFocus): boolean {
  return event === fatal?.event && (fatal.effect === undefined || fatal.effect === effect);
}

function addFatalStep(run: TableRun, acts: readonly Act[], focus: TableFocus): readonly Act[] {
  const step = run.events[focus.fatal?.event ?? -1];
  if (step?.kind !== 'replica' || acts.some((act) => isFatal(act, focus))) return acts;
  const effect = focus.fatal?.effect;
  const input = { ...describeInput(run, step), ...(effect !== undefined && { effect }) };
  return [input, ...acts].sort((a, b) => a.event - b.event);
}

/** The fatal step, the pinned ones, and the decisions that the verdict is about. */
function findNeeded(acts: readonly Act[], focus: TableFocus): readonly Act[] {
  const decisions = acts.filter(({ kind }) => kind === 'decision');
  const slot = focus.slot ?? decisions.at(-1)?.slot;
  const ofSlot = decisions.filter((decision) => decision.slot === slot);
  return [
    ...[...groupBy(ofSlot, ({ value }) => value).values()].map(([first]) => first),
    ...ofSlot.filter(({ replica }) => !focus.isStall && focus.replicas.includes(replica)),
    ...acts.filter((act) => isFatal(act, focus) || focus.pinned.includes(act.event)),
  ];
}

function splitIntoColumns({ manifest, events }: TableRun, acts: readonly Act[]): readonly Column[] {
  const isInRounds = hasRounds(manifest);
  const namesView = events.some(({ sent }) =>
    sent.some(({ message }) => findNamedView(manifest, message) !== null),
  );
  if (!isInRounds && !namesView && acts.every(({ view }) => view === 0))
    return [{ name: tableWords.wholeRun, acts }];
  // Where the views begin again in each slot, an act without a slot belongs to that of the act before it.
  let slot = acts.find((act) => act.slot !== null)?.slot ?? 0;
  const placed = acts.map((act) => {
    if (manifest.slotOfView) slot = act.slot ?? slot;
    return { act, slot };
  });
  const hasSlots = placed.some((other) => other.slot !== slot);
  const word = isInRounds ? 'round' : (manifest.viewWord ?? 'view');
  const sorted = placed.sort((a, b) => a.slot - b.slot || a.act.view - b.act.view);
  const columns = groupBy(
    sorted,
    ({ act, slot }) => `${word} ${act.view}${hasSlots ? ` of slot ${slot}` : ''}`,
  );
  return [...columns].map(([name, group]) => ({ name, acts: group.map(({ act }) => act) }));
}

/** A view in which replicas only time out and report. */
function isQuiet({ acts }: Column): boolean {
  return acts.every(({ kind }) => kind === 'message' || kind === 'other');
}

/**
 * The columns with needed acts always stay. A stall goes on with the views after them, and any other run
 * with the views that led up to them, first those with votes for a decided value.
 */
function chooseColumns(columns: readonly Column[], needed: ReadonlySet<Act>, isStall: boolean): Column[] {
  const kept = columns.filter(({ acts }) => acts.some((act) => needed.has(act)));
  const others = columns.filter((column) => !kept.includes(column));
  const last = columns.findLastIndex((column) => kept.includes(column));
  const before = others.filter((column) => columns.indexOf(column) < last).reverse();
  const after = others.filter((column) => columns.indexOf(column) > last);
  const decided = [...needed].filter(({ kind }) => kind === 'decision').map(({ value }) => value);
  const backsDecision = ({ acts }: Column): boolean =>
    acts.some(({ kind, value }) => kind === 'vote' && decided.includes(value));
  const active = [...before, ...after].filter((column) => !isQuiet(column) || kept.length === 0);
  const candidates = isStall
    ? [...after.slice(0, limits.stalledColumns), ...before]
    : [...active.filter(backsDecision), ...active.filter((column) => !backsDecision(column))];
  const added = candidates.slice(0, Math.max(isStall ? 1 : 0, limits.columns - kept.length));
  return columns.filter((column) => kept.includes(column) || added.includes(column));
}

/** Besides the needed acts, a full cell prefers proposals and votes to other messages. */
function chooseEntries(cell: readonly Act[], needed: ReadonlySet<Act>): readonly Act[] {
  const rank = (act: Act): number => (needed.has(act) ? 0 : act.kind === 'message' ? 2 : 1);
  const best = cell.toSorted((a, b) => rank(a) - rank(b)).slice(0, limits.cellEntries);
  return cell.filter((act) => needed.has(act) || best.includes(act));
}

function countRest(cell: readonly Act[], fitting: readonly Act[], column: number): TableEntry {
  const { replica = 0, event = 0 } = cell.at(-1) ?? {};
  const label = `and ${cell.length - fitting.length} more`;
  return { replica, column, event, kind: 'other', label, value: null, detail: '', isFatal: false };
}

function describeOmitted(
  run: TableRun,
  columns: readonly Column[],
  kept: readonly Column[],
): readonly string[] {
  const omitted = columns.filter((column) => !kept.includes(column));
  if (omitted.length === 0) return [];
  // Omitted columns that stand side by side have the same number of kept ones before them.
  const gaps = groupBy(omitted, (column) => columns.indexOf(column) - omitted.indexOf(column));
  const which = joinWithAnd(
    [...gaps.values()].map((gap) => (gap.length > 1 ? `${gap[0].name} to ${gap.at(-1)?.name}` : gap[0].name)),
  );
  const decides = omitted.some(({ acts }) => acts.some(({ kind }) => kind === 'decision'));
  const proposes = omitted.some(({ acts }) => acts.some((act) => isProposing(run, act)));
  const nobody =
    omitted.every(isQuiet) && !proposes ? ', in which nobody proposes or votes' : ', in which nobody decides';
  return [`The table leaves out ${which}${decides ? '' : nobody}.`];
}

function countSteps(acts: readonly Act[]): number {
  return new Set(acts.map(({ event }) => event)).size;
}
