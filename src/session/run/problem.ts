/** How the engine refuses. */
import { fieldName } from '../../core/text/names.ts';

/** A refusal in one sentence: what was expected, what was found, and where. The session stays as it was. */
export interface Problem {
  readonly problem: string;
}

/** Replaces the JSON path of a protocol's setting with its name, for a user who has written no file. */
export function withSettingName(problem: string): string {
  return problem.replace(
    /, at \/protocol\/(?:options\/)?(?:own\/)?(\w+?)(?:Ms)?$/,
    (_path, name: string) => `, at the setting “${fieldName(name)}”`,
  );
}
