/**
 * The session that the page has open: a scenario, its rows and the user's interventions. All input from
 * outside (links, files and acts) is checked here. A problem leaves the session unchanged.
 */

import { getManifest } from '../../assembly/loaded.ts';
import { correctedSince } from '../../assembly/migrations/editions.ts';
import { type EditionSettings, settingsOf } from '../../assembly/migrations/settings.ts';
import { findScenario, findSource, loadedIds } from '../../assembly/on-demand/catalogue.ts';
import { known } from '../../assembly/on-demand/known.ts';
import { withFileRows, workloadRows } from '../../assembly/workload.ts';
import { hasTrait } from '../../core/kernel/commands/traits.ts';
import type { OperationRow } from '../../core/kernel/operation.ts';
import { EDITION } from '../../core/scenario/edition.ts';
import { offerIds } from '../../core/scenario/ids.ts';
import { isUnnamedEdition, UNNAMED_EDITION } from '../../core/scenario/migrations/unnamed-edition.ts';
import { singleCommands } from '../../core/scenario/operators.ts';
import { accept } from '../../core/scenario/problem.ts';
import { workloadFile } from '../../core/scenario/rows/workload.ts';
import type { Note, SavedBranch, Scenario, ScenarioCommand } from '../../core/scenario/types.ts';
import { checkCommands, isSession, validateScenario, validateSession } from '../../core/scenario/validate.ts';
import { withoutCommentary } from '../../core/scenario/without-commentary.ts';
import type { Unplayed } from '../frames/unplayed.ts';
import type { Problem } from './problem.ts';
import type { RowsUpload, SessionSource } from './sources.ts';

export interface PageSession extends EditionSettings {
  readonly scenario: Scenario;
  /** True for an unchanged scenario of the catalogue. A link may then refer to it by its id. */
  readonly fromCatalogue: boolean;
  readonly rows: readonly OperationRow[];
  readonly seed: number;
  /** The user's interventions, in order. */
  readonly interventions: readonly ScenarioCommand[];
  /** In order of time. */
  readonly notes: readonly Note[];
  /** The edition in which the session was made. Any change sets it to the current one. */
  readonly edition: number;
  /** What this protocol could not play of another one's script; absent: the script is its own. */
  readonly unplayed?: Unplayed;
  /** The branches in the file that it was read from, until it is opened. */
  readonly branches?: readonly SavedBranch[];
  /** The moment that this file names, until it is opened. */
  readonly cursor?: number;
}

/** It knows only what this thread has loaded. `loadSession()` loads what the source needs. */
export function readSession(source: SessionSource): PageSession | Problem {
  if (source.kind === 'catalogue') {
    const { id, seed, edition = EDITION } = source;
    if (!findSource(id, known)) return { problem: noSuchScenario(id, '') };
    const session = { scenario: id, ...(seed !== undefined && { seed }), commands: [], edition };
    return openFile({ version: 1, session });
  }
  if (source.kind === 'checked') return openScenario(source.scenario, undefined);
  const newer = newerVersion(source.value);
  if (newer !== null) return { problem: newer };
  const { value, rows } = source;
  return isSession(value) ? openFile(value, rows) : openScenario(value, rows);
}

/**
 * The corrections by which the opened session may run differently from what its author saw. A session without
 * an edition may be written by hand. It gets none unless it has acts, notes or a cursor to mislead.
 */
export function correctionsFor(session: PageSession, cursor: number | undefined): readonly string[] {
  const { edition, scenario, fromCatalogue, seed, interventions, notes } = session;
  if (isUnnamedEdition(edition) && cursor === undefined && interventions.length + notes.length === 0)
    return [];
  const run = { ...scenario, commands: [...scenario.commands, ...interventions] };
  return correctedSince(edition, run, fromCatalogue && seed === scenario.seed && interventions.length === 0);
}

/**
 * The session of a link that names no edition and has no acts. Its reader sees today's rules. The links that
 * the page writes from it must say so, or they would be told of corrections.
 */
export function asSeenToday(session: PageSession): PageSession {
  return correctionsFor(session, 0).length > 0 ? inCurrentEdition(session) : session;
}

/** Moves a session to the current edition, because a changed session runs by today's rules. */
export function inCurrentEdition(session: PageSession): PageSession {
  const { edition, scenario, fromCatalogue } = session;
  if (edition === EDITION) return session;
  const isToday = fromCatalogue && isEqual(findScenario(scenario.id, known), scenario);
  return { ...session, edition: EDITION, ...settingsOf(EDITION), fromCatalogue: isToday };
}

export function withNames(scenario: Scenario, names: Scenario['names']): Scenario | Problem {
  const checked = validateScenario({ ...scenario, names }, known);
  return checked.ok ? checked.value : { problem: checked.problem };
}

/** True if the scenario differs from the catalogue's in its display names, and in nothing else. */
export function isOnlyRenamed(scenario: Scenario): boolean {
  const original = findScenario(scenario.id, known);
  if (original === null || isEqual(original.names, scenario.names)) return false;
  return isEqual({ ...original, names: scenario.names }, scenario);
}

/** Compares two values as data, ignoring the order of members. */
export function isEqual(a: unknown, b: unknown): boolean {
  return inOrder(a) === inOrder(b);
}

function inOrder(value: unknown): string {
  return JSON.stringify(value, (_key, member: unknown) =>
    typeof member === 'object' && member !== null && !Array.isArray(member)
      ? Object.fromEntries(Object.entries(member).sort(([a], [b]) => (a < b ? -1 : 1)))
      : member,
  );
}

/** The same session with other interventions, checked against the scenario. */
export function withInterventions(session: PageSession, commands: unknown): PageSession | Problem {
  const checked = checkCommands(session.scenario, commands, known);
  if (!checked.ok) return { problem: checked.problem };
  const { protocol } = session.scenario;
  const { spec, title } = getManifest(protocol.id);
  const misfit = spec?.values && checked.value.find((command) => hasTrait(command, 'needsRequests'));
  if (misfit) return { problem: `expected no "${misfit.do}", because ${title} has no clients and no ledger` };
  return { ...inCurrentEdition(session), interventions: singleCommands(checked.value, protocol) };
}

/** The same session with a changed scenario, checked. Its captions and expectations are left out. */
export function withScenario(session: PageSession, changed: Scenario): PageSession | Problem {
  const checked = validateScenario({ ...withoutCommentary(changed), expect: { verdicts: {} } }, known);
  if (!checked.ok) return { problem: checked.problem };
  return { ...inCurrentEdition(session), scenario: checked.value, fromCatalogue: false };
}

/** The session of a branch that leaves at `cursor`. Later notes are dropped with their events. */
export function forkedAt(session: PageSession, cursor: number): PageSession {
  return { ...session, notes: session.notes.filter((note) => note.cursor <= cursor) };
}

/** A file may name a scenario that this version does not have. */
function noSuchScenario(id: string, where: string): string {
  const expected = `expected a scenario of the catalogue (${offerIds(loadedIds(), id)})`;
  return `${expected}, found "${id.slice(0, 60)}"${where}`;
}

/** A problem when the file states a newer version than this one; null otherwise. */
function newerVersion(value: unknown): string | null {
  const version = (value as { readonly version?: unknown } | null)?.version;
  if (typeof version !== 'number' || !(version > FILE_VERSION)) return null;
  return (
    `expected version ${FILE_VERSION}, found ${version}: a newer version of this page made it, ` +
    `at /version`
  );
}

const FILE_VERSION = 1;

function openScenario(value: unknown, rows: RowsUpload | undefined): PageSession | Problem {
  const checked = validateScenario(value, known);
  if (!checked.ok) return { problem: checked.problem };
  return createSession(checked.value, false, checked.value.seed, rows);
}

function openFile(value: unknown, rows?: RowsUpload): PageSession | Problem {
  const checked = validateSession(value, known);
  if (!checked.ok) return { problem: checked.problem };
  const {
    scenario: given,
    seed,
    commands,
    notes = [],
    edition = UNNAMED_EDITION,
    branches,
    cursor,
  } = checked.value.session;
  const scenario = typeof given === 'string' ? findScenario(given, known, edition) : given;
  if (scenario === null) return { problem: noSuchScenario(String(given), ', at /session/scenario') };
  const opened = createSession(scenario, typeof given === 'string', seed ?? scenario.seed, rows);
  const acted = 'problem' in opened ? opened : withInterventions(opened, commands);
  if ('problem' in acted) return acted;
  return {
    ...acted,
    notes,
    edition,
    ...settingsOf(edition),
    ...(branches && { branches }),
    ...(cursor !== undefined && { cursor }),
  };
}

/** @param brought the rows file that the scenario names, if it names one and the user provided it */
export function createSession(
  given: Scenario,
  fromCatalogue: boolean,
  seed: number,
  brought?: RowsUpload,
): PageSession | Problem {
  const file = workloadFile(given);
  if (file !== null && brought === undefined)
    return { problem: `expected the rows of this scenario, found nothing: open ${file} too` };
  const read =
    file === null || brought === undefined
      ? accept(given)
      : withFileRows(given, { ...brought, application: known.application });
  if (!read.ok) return { problem: read.problem };
  const scenario = read.value;
  const rows = workloadRows(scenario, null);
  if (!rows.ok) return { problem: rows.problem };
  const untouched = { interventions: [], notes: [], edition: EDITION };
  return { scenario, fromCatalogue, rows: rows.value, seed, ...untouched };
}
