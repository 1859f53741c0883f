/** Reads scenarios and sessions from text. A link to a scenario needs only the checks, and no parser. */
import { readJson } from './formats/json.ts';
import { limits } from './limits.ts';
import { accept, type Checked, formatProblem, refuse } from './problem.ts';
import type { Known, Scenario, SessionFile } from './types.ts';
import { checkPlain, checkScenario, checkSession, isSession } from './validate.ts';

/** The text of a scenario or session file. The problem names line and column too. */
export function parseFile(text: string, known: Known): Checked<Scenario | SessionFile> {
  const json = readJson(text, limits.scenarioCharacters);
  if (!json.ok) return json;
  const result = checkPlain<Scenario | SessionFile>(json.value.value, (value) =>
    isSession(value) ? checkSession(value, known) : checkScenario(value, known),
  );
  if ('value' in result) return accept(result.value);
  const { line, column } = json.value.locate(result.fault.path);
  return refuse(formatProblem(result.fault, ` (line ${line}, column ${column})`));
}
