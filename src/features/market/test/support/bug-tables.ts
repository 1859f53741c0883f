/**
 * The tables of application-bugs.md: what mistakes in the ledger do on one to four of four
 * replicas, and which checks notice them. Each cell is a run of the engine.
 */

import { known } from '../../../../assembly/known.ts';
import { runScenario } from '../../../../assembly/run.ts';
import { workloadRows } from '../../../../assembly/workload.ts';
import type { Digest, ReplicaId, Slot } from '../../../../core/kernel/ids.ts';
import type { Verdict } from '../../../../core/kernel/verdicts/property.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import type { Trie } from '../../../../core/ledger/trie/trie.ts';
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import { bugs, executionBugs } from '../../model/bugs/list.ts';
import { applicationBugs } from '../../scenarios/application-bugs.ts';
import { failedChecks, type SavedProcess } from './trader.ts';

const replicas = 4;
const sizes = Array.from({ length: replicas }, (_, index) => index + 1);

/** What became of a wrong state, or of a wrong total. */
export type Outcome = 'outvoted' | 'halted' | 'no certificate' | 'certified wrong';

/** One mistake on the last `size` replicas. */
export interface Cell {
  readonly size: number;
  readonly outcome: Outcome;
  /** The verdicts that were violated, and the trader's checks that failed. */
  readonly noticed: readonly string[];
}

interface Played {
  readonly verdicts: readonly Verdict[];
  readonly isAnswered: boolean;
  /** The certified state root of each checkpoint. */
  readonly certified: ReadonlyMap<Slot, Digest>;
  /** The last state of each replica. */
  readonly states: ReadonlyMap<ReplicaId, Trie>;
}

async function cellsOf(source: ScenarioSource): Promise<readonly Cell[]> {
  const [planted] = source.applicationBugs ?? [];
  const bug = planted?.bug ?? '';
  const sound = await play({ ...source, applicationBugs: [] });
  const usual = await failedChecks(processesOf(sound, [], bug));
  const cells: Cell[] = [];
  for (const size of sizes) {
    const flawed = sizes.slice(replicas - size).map((id) => id - 1);
    const run = await play({ ...source, applicationBugs: [{ bug, replicas: flawed }] });
    const isWrong = [...run.certified].some(([slot, root]) => sound.certified.get(slot) !== root);
    const noticed = run.verdicts
      .filter(({ verdict }) => verdict === 'violated')
      .map(({ property }) => property);
    const failed = await failedChecks(processesOf(run, flawed, bug));
    const traders = (failed ?? []).filter((check) => usual?.includes(check) === false);
    const ofTotal = failed === null ? 'no certificate' : traders.length > 0 ? 'certified wrong' : 'outvoted';
    const changesState = executionBugs.some(({ id }) => id === bug);
    const ofState = isWrong ? 'certified wrong' : run.isAnswered ? 'outvoted' : 'halted';
    const outcome = changesState ? ofState : ofTotal;
    cells.push({ size, outcome, noticed: [...noticed, ...traders.map((check) => `trader/${check}`)] });
  }
  return cells;
}

function processesOf({ states }: Played, flawed: readonly ReplicaId[], bug: string): readonly SavedProcess[] {
  return sizes.map((size) => {
    const state = states.get(size - 1);
    if (state === undefined) throw new Error(`expected a state of R${size - 1}`);
    return { state, bugs: flawed.includes(size - 1) ? [bug] : [] };
  });
}

/** Goes on after violations: nobody lies, so agreement is never violated. */
async function play(source: ScenarioSource): Promise<Played> {
  const until = { violated: 'agreement', ms: 8_000 };
  const checked = validateScenario({ ...source, until, expect: {} }, known);
  if (!checked.ok) throw new Error(`${source.id}: ${checked.problem}`);
  const rows = workloadRows(checked.value, null);
  if (!rows.ok) throw new Error(`${source.id}: ${rows.problem}`);
  const certified = new Map<Slot, Digest>();
  const states = new Map<ReplicaId, Trie>();
  const { verdicts, clients } = await runScenario(checked.value, rows.value, {
    onEvent(event) {
      if (event.kind !== 'replica') return;
      for (const { snapshot } of event.applied) states.set(event.replica, snapshotToTrie(snapshot));
      for (const effect of event.effects)
        if (effect.kind === 'stable') certified.set(effect.slot, effect.root);
    },
  });
  return { verdicts, certified, states, isAnswered: clients.accepted === rows.value.length };
}

/** The names in the second table, each with the checks that it stands for. */
const checks: readonly (readonly [name: string, isOne: (check: string) => boolean])[] = [
  ['votes on roots', (check) => check === 'state-root'],
  ['results of clients', (check) => check === 'client-sound'],
  ...[
    'conservation',
    'custody',
    'range',
    'positions',
    'margin-kept',
    'nonces',
    'settlement',
    'authority',
    'waterfall',
    'estate-first',
    'layers',
    'solvency',
    'reserve',
    'contracts',
    'root',
  ].map((name) => [name, (check: string) => check === `ledger/${name}`] as const),
  ['second implementation', (check) => check === 'ledger/prices' || check === 'ledger/margins'],
  ['trader’s check', (check) => check.startsWith('trader/')],
];

/** One mistake on one to four replicas. */
export interface Row {
  readonly title: string;
  readonly bug: string;
  readonly cells: readonly Cell[];
}

export async function runAll(): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (const source of applicationBugs) {
    const bug = source.applicationBugs?.[0]?.bug ?? '';
    const { title = '' } = bugs.find(({ id }) => id === bug) ?? {};
    rows.push({ title, bug, cells: await cellsOf(source) });
  }
  return rows;
}

/** The text above the first table describes these. */
const USUAL_OUTCOMES = 'outvoted, halted, certified wrong, certified wrong';

export function tablesOf(rows: readonly Row[]): readonly string[] {
  const nameOf = ({ bug }: Row) => `\`${bug}\``;
  const outcomes = rows.map((row) => {
    const found = row.cells.map(({ outcome }) => outcome).join(', ');
    return [row.title, nameOf(row), found === USUAL_OUTCOMES ? 'as usual' : found];
  });
  const noticed = rows.map((row) => [nameOf(row), listChecks(row).join(', ')]);
  return [
    table(['mistake', 'name', 'on one to four replicas'], outcomes),
    table(['mistake', 'noticed by'], noticed),
  ];
}

function listChecks({ cells }: Row): readonly string[] {
  return checks.flatMap(([name, isOne]) => {
    const noticing = cells.filter((cell) => cell.noticed.some(isOne)).map(({ size }) => size);
    if (noticing.length === 0) return [];
    return noticing.length === replicas ? name : `${name} (${noticing.join('/')})`;
  });
}

function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [titles, titles.map(() => ':--'), ...rows];
  return lines.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
