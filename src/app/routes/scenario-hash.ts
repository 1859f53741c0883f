/**
 * The address of a scenario of the catalogue. Without its edition, it would open that of the first release.
 */
import { EDITION } from '../../core/scenario/edition.ts';

export function scenarioHash(protocol: string, scenario: string): string {
  return `#/${protocol}/${scenario}?edition=${EDITION}`;
}
