/** Reads the reasons in the effects of a replica whose context has `explains`. */
import type { Effect } from '../../../src/core/kernel/effect.ts';

/** The blanks and the parts of the first citation or refusal with this name. */
export function findReason(effects: readonly Effect[], name: string) {
  const effect = effects.find(({ rule, why }) => rule?.endsWith(`/${name}`) || why === name);
  return { because: effect?.because, parts: effect?.reason?.parts };
}
