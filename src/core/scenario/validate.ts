/**
 * Checks scenarios and sessions. Everything from outside passes through here, so all other code
 * can rely on the result. Nothing here throws.
 */

import { findCommandsError, findCrossFieldError } from './checks/cross-check.ts';
import { withExactCommandIds, withExactIds } from './exact-ids.ts';
import { check } from './fields.ts';
import { sortedNotes } from './notes.ts';
import { findNonPlainDataError } from './plain.ts';
import { accept, type Checked, formatProblem, type InputError, refuse } from './problem.ts';
import { resolveCommands, resolveScenario } from './resolve.ts';
import { getSchemas } from './schema.ts';
import type { Known, Scenario, SessionFile } from './types.ts';

type Validated<T> = { readonly value: T } | { readonly fault: InputError };

/** A scenario given as data. The problem names the place as a JSON pointer. */
export function validateScenario(value: unknown, known: Known): Checked<Scenario> {
  return toChecked(checkPlain(value, (plain) => checkScenario(plain, known)));
}

/** A session given as data. If it names a scenario by id, the id is not looked up here. */
export function validateSession(value: unknown, known: Known): Checked<SessionFile> {
  return toChecked(checkPlain(value, (plain) => checkSession(plain, known)));
}

/** Tells which of the two `parseFile()` returned. */
export function isSessionFile(file: Scenario | SessionFile): file is SessionFile {
  return 'session' in file;
}

/** The text of a file, with two spaces of indentation and a line feed at the end. */
export function printFile(file: Scenario | SessionFile): string {
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** Whether unchecked data is meant as a session. Only sessions have the key `session`. */
export function isSession(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, 'session');
}

/** Checks commands that a session or the page adds to a checked scenario. */
export function checkCommands(
  scenario: Scenario,
  commands: unknown,
  known: Known,
): Checked<Scenario['commands']> {
  return toChecked(
    checkPlain(commands, (plain) => {
      const { session: schema } = getSchemas(known.application);
      const session = check(schema, { version: 1, session: { scenario: 'none', commands: plain } });
      if ('fault' in session) return { fault: { ...session.fault, path: session.fault.path.slice(1) } };
      const resolved = withExactCommandIds(
        resolveCommands(session.value.session.commands),
        scenario.protocol.id,
        known,
      );
      const fault = findCommandsError(scenario, known, resolved, ['commands']);
      return fault === null ? { value: resolved } : { fault };
    }),
  );
}

export function checkScenario(value: unknown, known: Known): Validated<Scenario> {
  const checked = check(getSchemas(known.application).scenario, value);
  if ('fault' in checked) return checked;
  const scenario = withExactIds(resolveScenario(checked.value), known);
  const fault = findCrossFieldError(scenario, known);
  return fault === null ? { value: scenario } : { fault };
}

export function checkSession(value: unknown, known: Known): Validated<SessionFile> {
  const checked = check(getSchemas(known.application).session, value);
  if ('fault' in checked) return checked;
  const {
    scenario: given,
    seed,
    commands: written,
    notes = [],
    edition,
    branches,
    cursor,
  } = checked.value.session;
  const commands = resolveCommands(written);
  const rest = {
    ...(seed !== undefined && { seed }),
    commands,
    ...(notes.length > 0 && { notes: sortedNotes(notes) }),
    ...(edition !== undefined && { edition }),
    ...(branches !== undefined && { branches }),
    ...(cursor !== undefined && { cursor }),
  };
  if (typeof given === 'string') return { value: { version: 1, session: { scenario: given, ...rest } } };
  const inner = checkScenario(given, known);
  if ('fault' in inner)
    return { fault: { ...inner.fault, path: ['session', 'scenario', ...inner.fault.path] } };
  const exact = withExactCommandIds(commands, inner.value.protocol.id, known);
  const fault = findCommandsError(inner.value, known, exact, ['session', 'commands']);
  if (fault !== null) return { fault };
  return { value: { version: 1, session: { scenario: inner.value, ...rest, commands: exact } } };
}

export function checkPlain<T>(value: unknown, validate: (plain: unknown) => Validated<T>): Validated<T> {
  try {
    const fault = findNonPlainDataError(value);
    return fault === null ? validate(value) : { fault };
  } catch {
    // Only a proxy or a getter can throw here, and files cannot contain them.
    return { fault: { path: [], expected: 'plain data', found: 'an object with code of its own' } };
  }
}

function toChecked<T>(result: Validated<T>): Checked<T> {
  return 'value' in result ? accept(result.value) : refuse(formatProblem(result.fault));
}
