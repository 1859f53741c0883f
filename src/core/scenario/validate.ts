/**
 * Parses and checks scenarios and sessions. Everything from outside passes through here, so all other code
 * can rely on the result. Nothing here throws.
 */
import { commandsFault, crossFault } from './checks/cross-check.ts';
import { check } from './fields.ts';
import { readJson } from './formats/json.ts';
import { limits } from './limits.ts';
import { sortedNotes } from './notes.ts';
import { plainFault } from './plain.ts';
import { accept, type Checked, type Fault, refuse, sentence } from './problem.ts';
import { resolveCommands, resolveScenario } from './resolve.ts';
import { notesSchema, schemasOf } from './schema.ts';
import type { Known, Note, Scenario, SessionFile } from './types.ts';

type Judged<T> = { readonly value: T } | { readonly fault: Fault };

/** A scenario given as data. The problem names the place as a JSON pointer. */
export function validateScenario(value: unknown, known: Known): Checked<Scenario> {
  return worded(judgePlain(value, (plain) => judgeScenario(plain, known)));
}

/** A session given as data. If it names a scenario by id, the id is not looked up here. */
export function validateSession(value: unknown, known: Known): Checked<SessionFile> {
  return worded(judgePlain(value, (plain) => judgeSession(plain, known)));
}

/** The text of a scenario file. The problem names line and column too. */
export function parseScenario(text: string, known: Known): Checked<Scenario> {
  return parseWith(text, (value) => judgeScenario(value, known));
}

export function parseSession(text: string, known: Known): Checked<SessionFile> {
  return parseWith(text, (value) => judgeSession(value, known));
}

/** The text of a scenario or session file. */
export function parseFile(text: string, known: Known): Checked<Scenario | SessionFile> {
  return parseWith<Scenario | SessionFile>(text, (value) =>
    isSession(value) ? judgeSession(value, known) : judgeScenario(value, known),
  );
}

/** Tells which of the two {@link parseFile} returned. */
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
  return worded(
    judgePlain(commands, (plain) => {
      const { session: schema } = schemasOf(known.application);
      const session = check(schema, { version: 1, session: { scenario: 'none', commands: plain } });
      if ('fault' in session) return { fault: { ...session.fault, path: session.fault.path.slice(1) } };
      const resolved = resolveCommands(session.value.session.commands);
      const fault = commandsFault(scenario, known, resolved, ['commands']);
      return fault === null ? { value: resolved } : { fault };
    }),
  );
}

/** Checks the notes of a session, and sorts them by moment. */
export function checkNotes(notes: unknown): Checked<readonly Note[]> {
  return worded(
    judgePlain(notes, (plain) => {
      const checked = check(notesSchema, plain);
      if ('fault' in checked) return { fault: { ...checked.fault, path: ['notes', ...checked.fault.path] } };
      return { value: sortedNotes(checked.value) };
    }),
  );
}

function judgeScenario(value: unknown, known: Known): Judged<Scenario> {
  const checked = check(schemasOf(known.application).scenario, value);
  if ('fault' in checked) return checked;
  const scenario = resolveScenario(checked.value);
  const fault = crossFault(scenario, known);
  return fault === null ? { value: scenario } : { fault };
}

function judgeSession(value: unknown, known: Known): Judged<SessionFile> {
  const checked = check(schemasOf(known.application).session, value);
  if ('fault' in checked) return checked;
  const { scenario: given, seed, commands: written, notes = [], edition, branches } = checked.value.session;
  const commands = resolveCommands(written);
  const rest = {
    ...(seed !== undefined && { seed }),
    commands,
    ...(notes.length > 0 && { notes: sortedNotes(notes) }),
    ...(edition !== undefined && { edition }),
    ...(branches !== undefined && { branches }),
  };
  if (typeof given === 'string') return { value: { version: 1, session: { scenario: given, ...rest } } };
  const inner = judgeScenario(given, known);
  if ('fault' in inner)
    return { fault: { ...inner.fault, path: ['session', 'scenario', ...inner.fault.path] } };
  const fault = commandsFault(inner.value, known, commands, ['session', 'commands']);
  return fault === null ? { value: { version: 1, session: { scenario: inner.value, ...rest } } } : { fault };
}

function judgePlain<T>(value: unknown, judge: (plain: unknown) => Judged<T>): Judged<T> {
  try {
    const fault = plainFault(value);
    return fault === null ? judge(value) : { fault };
  } catch {
    // Only a proxy or a getter can throw here, and files cannot contain them.
    return { fault: { path: [], expected: 'plain data', found: 'an object with code of its own' } };
  }
}

function parseWith<T>(text: string, judge: (value: unknown) => Judged<T>): Checked<T> {
  const json = readJson(text, limits.scenarioCharacters);
  if (!json.ok) return json;
  const judged = judgePlain(json.value.value, judge);
  if ('value' in judged) return accept(judged.value);
  const { line, column } = json.value.locate(judged.fault.path);
  return refuse(sentence(judged.fault, ` (line ${line}, column ${column})`));
}

function worded<T>(judged: Judged<T>): Checked<T> {
  return 'value' in judged ? accept(judged.value) : refuse(sentence(judged.fault));
}
