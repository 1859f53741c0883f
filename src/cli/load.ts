/** Loads the argument of `run`: the id of a scenario, a scenario file, a session file or a link. */

import { basename, dirname, resolve } from 'node:path';
import { type LinkBase, withTexts } from '../assembly/catalogue/link-differences.ts';
import { loaded as present } from '../assembly/loaded.ts';
import { correctedSince } from '../assembly/migrations/editions.ts';
import { type EditionSettings, settingsOf } from '../assembly/migrations/settings.ts';
import { findScenario, findSource, loadedIds } from '../assembly/on-demand/catalogue.ts';
import {
  loadCatalogued,
  loadEverything,
  loadPackFor,
  loadRowParser,
  retryWithAllLoaded,
} from '../assembly/on-demand/load.ts';
import { workloadRows } from '../assembly/workload.ts';
import { hasOtherSettings } from '../core/scenario/expect.ts';
import { readJson } from '../core/scenario/formats/json.ts';
import { normaliseId, offerIds } from '../core/scenario/ids.ts';
import { limits } from '../core/scenario/limits.ts';
import { decodeLink } from '../core/scenario/links/encoding.ts';
import { isLink, readLink } from '../core/scenario/links/link.ts';
import { UNNAMED_EDITION } from '../core/scenario/migrations/unnamed-edition.ts';
import { parseFile } from '../core/scenario/parse.ts';
import { accept, type Checked, refuse, show } from '../core/scenario/problem.ts';
import type { ColumnMapping } from '../core/scenario/rows/columns.ts';
import { builtInRowsNotice } from '../core/scenario/rows/no-rows.ts';
import { unusedColumns } from '../core/scenario/rows/rows.ts';
import { describeRow } from '../core/scenario/rows/shapes/preview.ts';
import { workloadFile } from '../core/scenario/rows/workload.ts';
import { type FindScenario, sessionScenario } from '../core/scenario/session.ts';
import type { Known, OperationRow, Scenario, SessionFile } from '../core/scenario/types.ts';
import { isSession, isSessionFile, validateScenario, validateSession } from '../core/scenario/validate.ts';
import { correctedWords } from '../session/playback/text/stops.ts';
import type { Cli } from './cli.ts';
import { describeOtherKind, scenarioFile } from './file-kinds.ts';
import { suggestColumns } from './suggest-columns.ts';

export interface Runnable extends LoadedLink {
  readonly rows: readonly OperationRow[];
}

/** A scenario whose rows have not been read yet. */
interface FoundScenario extends LoadedLink {
  /** The folder of the command file that the scenario names. */
  readonly folder: string;
  /** The name of the scenario in a refusal. */
  readonly name: string;
}

/**
 * A problem is one sentence that names the file. `commands` is the path of a file whose rows replace those of
 * the workload. The scenario's expected commits and view do not apply to these rows, so they are dropped.
 */
export async function load(
  cli: Cli,
  file: string,
  commands: string | null,
  columns: ColumnMapping = {},
): Promise<Checked<Runnable>> {
  await loadRowParser();
  const found = await find(cli, file);
  if (!found.ok) return found;
  const { scenario, folder, name, corrected = [] } = found.value;
  if (corrected.length > 0) cli.err(`${correctedWords(corrected)}\n`);
  if (commands === null) {
    const where = `${workloadFile(scenario)}, which /workload/source of ${name} names`;
    return withRows(cli, found.value, { folder, name, where, columns });
  }
  const { count: _count, ...workload } = scenario.workload;
  const { verdicts } = scenario.expect;
  const changed: Scenario = {
    ...scenario,
    workload: { ...workload, source: `file:${basename(commands)}`, commands: [] },
    expect: { verdicts },
  };
  const where = `--commands ${commands}`;
  const from = { folder: dirname(commands), name: where, where, columns };
  return withRows(cli, { ...found.value, scenario: changed, rowsNotice: null }, from);
}

/** Loads only the scenario's own protocol, except for a link or a refusal. */
async function find(cli: Cli, file: string): Promise<Checked<FoundScenario>> {
  const isPath = /[./\\]/.test(file);
  const known = isPath ? null : await loadScenario(file, cli.known);
  if (known !== null) return accept({ scenario: known, isChanged: false, folder: '.', name: file });
  if (isLink(file)) {
    await loadEverything();
    const linked = loadLink(file, cli.known);
    return linked.ok
      ? accept({ ...linked.value, folder: '.', name: 'the link' })
      : // Removes the full stop and any question after it, because the sentence goes on here.
        refuse(`${linked.problem.replace(/\.( [A-Z].*)?$/, '')}, at the link`);
  }
  const text = cli.readText(file, limits.scenarioCharacters);
  if (!text.ok && text.problem.startsWith('expected')) return refuse(`${text.problem} of ${file}`);
  if (!text.ok) {
    // A file of this name comes first, so the id is only read loosely now.
    const id = normaliseId(file);
    const scenario = (await loadScenario(id, cli.known)) ?? (await loadFirstScenario(id, cli.known));
    if (scenario !== null) return accept({ scenario, isChanged: false, folder: '.', name: scenario.id });
    await loadEverything();
    const offered = offerIds([...loadedIds(), ...Object.keys(cli.known.protocols)], file);
    return refuse(
      `expected a scenario or session file, or a built-in id (${offered}), ${text.problem}, at ${file}`,
    );
  }
  const written = readJson(text.value, limits.scenarioCharacters);
  if (written.ok) await loadPackFor(written.value.value);
  const parsed = await retryWithAllLoaded(() => parseFile(text.value, cli.known));
  if (!parsed.ok) {
    const other = await describeOtherKind(text.value, [scenarioFile], cli.loadFileKinds);
    return refuse(
      other ? `expected ${scenarioFile.name}, ${other}, at ${file}` : `${parsed.problem} of ${file}`,
    );
  }
  const given = isSessionFile(parsed.value) ? parsed.value.session.scenario : null;
  // A session's scenario is compared with the built-in one of its id, which may belong to another protocol.
  if (given !== null && typeof given !== 'string') await loadCatalogued(given.id);
  const loaded = await retryWithAllLoaded(() => loadedFrom(parsed.value, cli.known));
  if (!loaded.ok) return refuse(`${loaded.problem} of ${file}`);
  const rowsNotice = written.ok ? builtInRowsNotice(written.value.value) : null;
  return accept({ ...loaded.value, rowsNotice, folder: dirname(file), name: file });
}

/** Null if there is no such scenario. */
async function loadScenario(id: string, known: Known): Promise<Scenario | null> {
  await loadCatalogued(id);
  if (findSource(id, known) === undefined) return null;
  // A scenario may name more than its protocol, such as cities.
  if (findScenario(id, known) === null) await loadEverything();
  return findScenario(id, known);
}

/** The scenario that a protocol's name stands for. Null if there is no such protocol. */
async function loadFirstScenario(protocol: string, known: Known): Promise<Scenario | null> {
  const pack = present.packs.find(({ definition }) => definition.id === protocol);
  const ofFile = known.scenarios?.find(({ id }) => id === `${protocol}-first`);
  const id = ofFile?.id ?? pack?.lookAlike ?? pack?.opensOn ?? pack?.scenarios[0]?.id;
  return id === undefined ? null : loadScenario(id, known);
}

interface RowsFrom {
  /** The path of the command file is relative to this folder. */
  readonly folder: string;
  /** The names of the scenario and of its command file in a refusal. */
  readonly name: string;
  readonly where: string;
  /** The column of each field, if the names of the columns do not tell. */
  readonly columns: ColumnMapping;
}

function withRows(
  cli: Cli,
  { scenario, isChanged, edition, hashesWholeLedger, rowsNotice }: LoadedLink,
  { folder, name, where, columns }: RowsFrom,
): Checked<Runnable> {
  const file = workloadFile(scenario);
  const hasColumns = Object.keys(columns).length > 0;
  let text: string | null = null;
  if (file !== null) {
    const read = cli.readText(resolve(folder, file), limits.rowsCharacters);
    if (!read.ok && read.problem.startsWith('expected')) return refuse(`${read.problem} of ${where}`);
    if (!read.ok) return refuse(`expected a command file, ${read.problem}, at ${where}`);
    text = read.value;
  } else if (hasColumns) return refuse('expected --commands, whose columns it names, at --columns');
  const { application } = cli.known;
  const rows = workloadRows(scenario, text === null ? null : { text, application, columns });
  if (rows.ok) {
    const [first] = rows.value;
    if (hasColumns && first) cli.err(`${file}: the first row means "${describeRow(first, application)}"\n`);
    const unused = text === null ? [] : unusedColumns(text, application, columns);
    if (unused.length > 0) cli.err(`${file}: nothing is read from ${unused.map(show).join(', ')}\n`);
    if (file !== null && rows.value.length === 0) cli.err(`${file}: the file has no rows\n`);
    return accept({ scenario, isChanged, edition, hashesWholeLedger, rowsNotice, rows: rows.value });
  }
  const suggestion = text === null || hasColumns ? null : suggestColumns(text, application);
  if (suggestion !== null) return refuse(`${file}: ${suggestion}`);
  return refuse(
    file === null || rows.problem.startsWith('expected') ? `${rows.problem} of ${name}` : rows.problem,
  );
}

interface LoadedLink extends EditionSettings {
  readonly scenario: Scenario;
  /** Whether a session added commands to the scenario, or changed its settings. */
  readonly isChanged: boolean;
  /** The edition of a session. A scenario has none. */
  readonly edition?: number | undefined;
  /** The corrections since a session was made that can change its run. */
  readonly corrected?: readonly string[];
  /** Says that the built-in rows stand in for an empty list in the file. */
  readonly rowsNotice?: string | null | undefined;
}

/**
 * Loads the scenario of a link. What only the page needs, such as `?at=…`, is ignored. The problem is one
 * sentence that does not name the link.
 */
export function loadLink(link: string, known: Known): Checked<LoadedLink> {
  const read = readLink(link);
  if (read === null) return refuse('expected a link to a scenario or session, found an empty one');
  if ('problem' in read) return refuse(read.problem);
  const { body } = read;
  if (body.kind === 'catalogue') {
    const { id: scenario, seed, edition } = body;
    if (!findSource(scenario, known))
      return refuse(
        `expected a scenario of the catalogue (${offerIds(loadedIds(), scenario)}), found ${show(scenario)}`,
      );
    const session = { scenario, ...(seed !== undefined && { seed }), commands: [], edition };
    return fromData({ version: 1, session }, known);
  }
  const decoded = decodeLink(body.number, body.data);
  return 'problem' in decoded
    ? refuse(decoded.problem)
    : fromData(
        withTexts(decoded.session, (id) => catalogueBase(id, known)),
        known,
      );
}

function catalogueBase(id: unknown, known: Known): LinkBase | undefined {
  const entry = findSource(id, known);
  const scenario = entry && findScenario(entry.id, known);
  return scenario ? { ...scenario, scenario } : undefined;
}

function fromData(data: unknown, known: Known): Checked<LoadedLink> {
  const file = isSession(data) ? validateSession(data, known) : validateScenario(data, known);
  return file.ok ? loadedFrom(file.value, known) : file;
}

export function loadedFrom(file: Scenario | SessionFile, known: Known): Checked<LoadedLink> {
  if (!isSessionFile(file)) return accept({ scenario: file, isChanged: false });
  const find: FindScenario = (id, edition) => findScenario(id, known, edition);
  const scenario = sessionScenario(file, known, find, loadedIds());
  if (!scenario.ok) return scenario;
  const { scenario: given, commands, edition = UNNAMED_EDITION } = file.session;
  const original = find(scenario.value.id, edition) ?? (typeof given === 'string' ? null : given);
  const isChanged = commands.length > 0 || hasOtherSettings(scenario.value, original);
  const isCatalogued = !isChanged && typeof given === 'string' && find(given)?.seed === scenario.value.seed;
  const corrected = correctedSince(edition, scenario.value, isCatalogued);
  return accept({ scenario: scenario.value, isChanged, corrected, edition, ...settingsOf(edition) });
}
