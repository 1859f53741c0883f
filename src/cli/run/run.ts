/** `run FILE`: runs a scenario, prints its report, and compares it with the expectations. */

import type { Assembly } from '../../assembly/assemble.ts';
import { loadEverything, loadLabs } from '../../assembly/on-demand/load.ts';
import { clusterWith, findShortfall } from '../../core/kernel/cluster.ts';
import { membersWith } from '../../core/kernel/members.ts';
import type { Declaration } from '../../core/kernel/operation.ts';
import { type TableName, tables } from '../../core/run/tables.ts';
import { checkExpectations } from '../../core/scenario/expect.ts';
import { csvLine } from '../../core/scenario/formats/csv.ts';
import { readNumber } from '../../core/scenario/formats/numbers.ts';
import { limits } from '../../core/scenario/limits.ts';
import { readPowers, type VotingPowers } from '../../core/scenario/powers/powers.ts';
import type {
  CheckedOrUndecided,
  PowersChoice,
  PowersQuestion,
} from '../../core/scenario/powers/question.ts';
import { accept, type Checked, formatList, refuse, show } from '../../core/scenario/problem.ts';
import { type ColumnMapping, columnNames, STATEMENT_FIELDS } from '../../core/scenario/rows/columns.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { validateScenario } from '../../core/scenario/validate.ts';
import { tooFewReplicas } from '../../core/text/small-cluster.ts';
import { type Arguments, wholeNumber } from '../arguments.ts';
import {
  badInput,
  type Cli,
  createProgress,
  exit,
  formatWriteError,
  type Lines,
  stdoutLines,
  warn,
} from '../cli.ts';
import { DEFAULT_TRACE_FORMAT } from '../flags.ts';
import { load, type Runnable } from '../load.ts';
import { mistakeLines, reportAsJson, reportAsText, warningLines } from './format.ts';
import { withBugs } from './planted.ts';
import { readRecords } from './result.ts';
import { saveRun } from './save.ts';
import { formats, type TraceFile, traceFile } from './traces/formats.ts';

/** All arguments and files are checked before the run begins. */
export async function runFile(cli: Cli, given: Arguments): Promise<number> {
  const prepared = await prepare(cli, given);
  if (!prepared.ok) return badInput(cli, prepared.problem);
  const outputs = openOutputs(cli, given, prepared.value.scenario);
  if (!outputs.ok) return badInput(cli, outputs.problem);
  // The file is written first, so that it exists even if the run throws or never ends.
  const path = given.value('--save');
  const saved = path === null ? accept(null) : saveRun(cli, prepared.value, path);
  return saved.ok ? execute(cli, prepared.value, outputs.value) : badInput(cli, saved.problem);
}

/** The outputs of a run, besides standard error. */
interface Outputs {
  readonly trace: TraceFile | null;
  readonly table: { readonly name: TableName; readonly lines: Lines } | null;
  /** Null if standard output is used for a table. */
  readonly report: typeof reportAsText | null;
}

function openOutputs(cli: Cli, args: Arguments, scenario: Scenario): Checked<Outputs> {
  const table = args.value('--csv') as TableName | null;
  const out = args.value('--out');
  const report = args.has('--json') ? reportAsJson : reportAsText;
  if (table === null && out !== null) return refuse('expected --csv, whose file it names, at --out');
  if (table !== null && out === null && args.has('--json'))
    return refuse('expected --out FILE for the table, found nothing, at --csv with --json');
  const trace = openTrace(cli, args, scenario);
  if (!trace.ok) return trace;
  if (table === null) return accept({ trace: trace.value, table, report });
  const file = openFile(cli, args, '--out');
  if (!file.ok) return file;
  const lines = file.value ?? stdoutLines(cli);
  return accept({ trace: trace.value, table: { name: table, lines }, report: out === null ? null : report });
}

function openTrace(cli: Cli, args: Arguments, scenario: Scenario): Checked<TraceFile | null> {
  const name = args.value('--format');
  const format = formats.get(name ?? DEFAULT_TRACE_FORMAT);
  if (format === undefined)
    return refuse(`expected one of ${formatList([...formats.keys()])}, found ${show(name)}, at --format`);
  if (name !== null && !args.has('--trace'))
    return refuse('expected --trace OUT, found nothing, at --format');
  const file = openFile(cli, args, '--trace');
  return file.ok ? accept(file.value && traceFile(file.value, format, scenario)) : file;
}

function openFile(cli: Cli, args: Arguments, flag: string): Checked<Lines | null> {
  const path = args.value(flag);
  const lines = path === null ? accept(null) : cli.openLines(path);
  const withFlagInProblem = <T>(result: Checked<T>): Checked<T> =>
    result.ok ? result : refuse(formatWriteError(result.problem, `${flag} ${path}`));
  if (!lines.ok || lines.value === null) return withFlagInProblem(lines);
  const { write, close } = lines.value;
  return accept({ write, close: () => withFlagInProblem(close()) });
}

async function prepare(cli: Cli, args: Arguments): Promise<Checked<Runnable>> {
  // The labs add columns and bugs to the ledger. A refusal of powers may name other protocols.
  await (args.has('--powers') ? loadEverything() : loadLabs());
  const seed = wholeNumber(args, '--seed');
  if (!seed.ok) return seed;
  const untilMs = readUntil(cli, args);
  if (!untilMs.ok) return untilMs;
  const columns = readColumns(args.value('--columns'), cli.known.application);
  if (!columns.ok) return columns;
  const loaded = await load(cli, args.positionals[0] ?? '', args.value('--commands'), columns.value);
  if (!loaded.ok) return loaded;
  const bugs = args.value('--bugs');
  const planted =
    bugs === null ? accept(loaded.value.scenario) : withBugs(cli.known, loaded.value.scenario, bugs);
  if (!planted.ok) return planted;
  const powers = args.value('--powers');
  const choice = {
    list: args.value('--powers-list') ?? undefined,
    column: args.value('--powers-column') ?? undefined,
  };
  const stray = ['--powers-list', '--powers-column'].find((flag) => args.has(flag));
  if (powers === null && stray !== undefined)
    return refuse(`expected --powers FILE, found nothing, at ${stray}`);
  const weighed = powers === null ? planted : withPowers(cli, planted.value, powers, choice);
  if (!weighed.ok) return weighed;
  const scenario = weighed.value;
  const changed: Scenario = {
    ...scenario,
    seed: seed.value ?? scenario.seed,
    until: { ...scenario.until, ...(untilMs.value !== null && { ms: untilMs.value }) },
  };
  return accept({ ...loaded.value, scenario: changed });
}

function readUntil(cli: Cli, args: Arguments): Checked<number | null> {
  const written = args.value('--until-ms');
  if (written === null) return accept(null);
  const wanted = { min: 0.001, max: limits.untilMs, decimals: 3, units: ['ms'] };
  // Programs write flags, so a point is the decimal mark. A person who meant thousands is told.
  const read = readNumber(written, { ...wanted, mark: written.includes('.') ? '.' : null });
  if (!read.ok) return refuse(`${read.problem}, at --until-ms`);
  if (!readNumber(written, wanted).ok) cli.err(`--until-ms ${written} is read as ${read.value} ms\n`);
  return read;
}

function warnOfSize(cli: Cli, { id, replicas, weights, faults = 0, options }: Scenario['protocol']): void {
  const known = cli.known.protocols[id];
  const cluster = known && clusterWith(known, options.own);
  const members = membersWith(weights ?? Array.from({ length: replicas }, () => 1));
  const warning = cluster && tooFewReplicas({ tooSmall: findShortfall(cluster, members, faults) });
  if (warning) cli.err(`${warning}\n`);
}

async function execute(
  cli: Cli,
  { scenario, rows, isChanged, hashesWholeLedger, rowsNotice }: Runnable,
  { trace, table, report: print }: Outputs,
): Promise<number> {
  warnOfSize(cli, scenario.protocol);
  const started = cli.now();
  const progress = createProgress(cli);
  table?.lines.write(csvLine(tables[table.name]));
  let ended: Assembly | undefined;
  const running = cli.runScenario(scenario, rows, {
    onEnd: (assembly) => {
      ended = assembly;
    },
    hashesWholeLedger,
    rowsNotice,
    onProgress: (events, simulatedMs) =>
      progress(() => `${events} events, ${Math.round(simulatedMs)} ms simulated`),
    ...(trace !== null && { onEvent: trace.add }),
    ...(table !== null && {
      table: { name: table.name, write: (cells) => table.lines.write(csvLine(cells)) },
    }),
  });
  // A run that throws leaves the events before it.
  const closed: (Checked<null> | undefined)[] = [];
  const report = await running.finally(() => closed.push(trace?.close(), table?.lines.close()));
  const wallMs = Math.round(cli.now() - started);
  const records = ended && print === reportAsText ? await readRecords(ended, scenario.commands) : undefined;
  if (print !== null) cli.out(print(report, wallMs, records));
  else for (const line of warningLines(report)) cli.err(`${line}\n`);
  if (print !== reportAsText) for (const line of mistakeLines(report)) cli.err(`${line}\n`);
  if (report.endedBecause === 'limit')
    cli.err('the run was ended by the limit on events and is incomplete\n');
  const { unmet, excused } = checkExpectations(scenario.expect, report, isChanged);
  for (const sentence of excused) cli.err(`${sentence}: does not count, because the scenario was changed\n`);
  for (const sentence of unmet) cli.err(`${sentence}\n`);
  const unwritten = closed.flatMap((file) => (file?.ok === false ? file.problem : []));
  if (unwritten.length > 0) return badInput(cli, unwritten.join('; '));
  return unmet.length === 0 ? exit.asExpected : exit.notAsExpected;
}

/**
 * Reads `--powers`: the validators of a real chain take the place of the scenario's replicas. What the
 * scenario expects holds for its own replicas, so the run is only expected to violate no verdict.
 */
export function withPowers(
  cli: Pick<Cli, 'readText' | 'err' | 'known'>,
  scenario: Scenario,
  file: string,
  choice: PowersChoice = {},
): Checked<Scenario> {
  const text = cli.readText(file, limits.rowsCharacters);
  if (!text.ok && text.problem.startsWith('expected')) return refuse(`${text.problem} of --powers ${file}`);
  if (!text.ok) return refuse(`expected a list of names and powers, ${text.problem}, at --powers ${file}`);
  const powers = readPresumedPowers(cli, text.value, choice);
  if ('question' in powers)
    return refuse(`${powers.problem} of --powers ${file}; ${howToAnswer(powers.question)}`);
  if (!powers.ok) return refuse(`${powers.problem} of --powers ${file}`);
  const { weights, operators, notices } = powers.value;
  const { faults: _faults, ...before } = scenario.protocol;
  const protocol = { ...before, replicas: weights.length, weights, operators };
  const checked = validateScenario({ ...scenario, protocol, expect: { verdicts: {} } }, cli.known);
  if (!checked.ok) return refuse(`${checked.problem} of ${scenario.id} with --powers ${file}`);
  for (const notice of notices) cli.err(`${file}: ${notice}\n`);
  return checked;
}

/** Answers each question that has a presumed answer, and warns about it. */
function readPresumedPowers(
  cli: Pick<Cli, 'err'>,
  text: string,
  choice: PowersChoice,
): CheckedOrUndecided<VotingPowers> {
  const powers = readPowers(text, choice);
  if (!('question' in powers)) return powers;
  const { subject, presumed } = powers.question;
  if (presumed === undefined) return powers;
  const answered = readPresumedPowers(cli, text, { ...choice, [subject]: presumed });
  if (answered.ok)
    warn(
      cli,
      `We read the ${subject} ${show(presumed)}, but you can choose another with --powers-${subject}.`,
    );
  return answered;
}

function howToAnswer({ subject, options }: PowersQuestion): string {
  return `choose one with --powers-${subject}, as in --powers-${subject} ${show(options[0]?.answer)}`;
}

/** Reads `--columns "account=Debit account,amount=Sum"`, which names the column of each field. */
function readColumns(written: string | null, application: Declaration): Checked<ColumnMapping> {
  const names = columnNames(application);
  const fields = [...names.keys(), ...STATEMENT_FIELDS];
  const keys = [...[...names.values()].flat(), ...STATEMENT_FIELDS];
  // The names of columns may contain commas. So a comma separates entries only before a field and "=".
  const next = new RegExp(`,(?=\\s*(?:${keys.join('|')})\\s*=)`);
  const columns: Record<string, string> = {};
  for (const part of written?.split(next) ?? []) {
    const [, name = '', column = ''] = /^\s*([A-Za-z]+)\s*=\s*(.*?)\s*$/.exec(part) ?? [];
    const field = fields.find((known) => known === name || names.get(known)?.includes(name));
    if (field === undefined || column === '') {
      const expected = `${formatList(fields)}, each with "=" and the name of a column`;
      return refuse(`expected ${expected}, found ${show(part)}, at --columns`);
    }
    columns[field] = column;
  }
  return accept(columns);
}
