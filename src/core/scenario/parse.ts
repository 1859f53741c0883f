/** Reads scenarios and sessions from text. A link to a scenario needs only the checks, and no parser. */
import { readJson } from './formats/json.ts';
import { limits } from './limits.ts';
import { accept, type Checked, formatProblem, refuse } from './problem.ts';
import type { Known, Scenario, SessionFile } from './types.ts';
import { checkPlain, checkScenario, checkSession, isSession, type Validated } from './validate.ts';

/** The text of a scenario file. The problem names line and column too. */
export function parseScenario(text: string, known: Known): Checked<Scenario> {
  return parseWith(text, (value) => checkScenario(value, known));
}

export function parseSession(text: string, known: Known): Checked<SessionFile> {
  return parseWith(text, (value) => checkSession(value, known));
}

/** The text of a scenario or session file. */
export function parseFile(text: string, known: Known): Checked<Scenario | SessionFile> {
  return parseWith<Scenario | SessionFile>(text, (value) =>
    isSession(value) ? checkSession(value, known) : checkScenario(value, known),
  );
}

function parseWith<T>(text: string, validate: (value: unknown) => Validated<T>): Checked<T> {
  const json = readJson(text, limits.scenarioCharacters);
  if (!json.ok) return json;
  const result = checkPlain(json.value.value, validate);
  if ('value' in result) return accept(result.value);
  const { line, column } = json.value.locate(result.fault.path);
  return refuse(formatProblem(result.fault, ` (line ${line}, column ${column})`));
}
