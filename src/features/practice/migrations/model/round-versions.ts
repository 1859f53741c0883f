/** Turns the version in an address or a hand-in into the settings with which its round is drawn. */
import { accept, type Checked, refuse, show } from '../../../../core/scenario/problem.ts';

/** New addresses name this version. A change to the round of any seed needs a new one. */
export const ROUND_VERSION = 2;
export const ROUND_VERSIONS: readonly number[] = [1, ROUND_VERSION];

/** The first rounds named no version. */
export const UNNAMED_ROUND_VERSION = 1;

export interface RoundSettings {
  /** A round may ask about a rule twice with the same answer. */
  readonly mayRepeat: boolean;
}

export function readRoundVersion(version = UNNAMED_ROUND_VERSION): Checked<RoundSettings> {
  if (ROUND_VERSIONS.includes(version)) return accept({ mayRepeat: version === 1 });
  return refuse(`expected a round of version ${ROUND_VERSIONS.join(' or ')}, found version ${show(version)}`);
}
