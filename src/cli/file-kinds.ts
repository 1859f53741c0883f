/** Tells a user who has given a file to the wrong command what the file is, and where it belongs. */

import { isJson, readJson } from '../core/scenario/formats/json.ts';
import { limits } from '../core/scenario/limits.ts';

export interface FileKind {
  /** Completes "found". */
  readonly name: string;
  /** Completes "which", as in "you can drop on the page". */
  readonly use: string;
  matches(text: string): boolean;
}

export const scenarioFile: FileKind = {
  name: 'a scenario or session',
  use: 'the command "run" plays',
  matches: (text) => hasJsonKey(text, 'protocol') || hasJsonKey(text, 'session'),
};

export function hasJsonKey(text: string, key: string): boolean {
  const json = isJson(text) ? readJson(text, limits.scenarioCharacters) : null;
  return json?.ok === true && Object.hasOwn(Object(json.value.value), key);
}

/**
 * "found a deck, which …", or null if the text is of an accepted kind, or of none that is known.
 * @param loadKinds the first kind that matches counts
 */
export async function describeOtherKind(
  text: string,
  accepted: readonly FileKind[],
  loadKinds?: () => Promise<readonly FileKind[]>,
): Promise<string | null> {
  const kind = (await loadKinds?.())?.find(({ matches }) => matches(text));
  return kind === undefined || accepted.includes(kind) ? null : `found ${kind.name}, which ${kind.use}`;
}
