/** Names a few of many students or columns in a sentence. */
import { groupDigits, joinWithAnd } from '../../../../core/text/names.ts';

export function listSome(names: readonly string[], max = 5): string {
  const more = names.length - max;
  const shown = more > 1 ? [...names.slice(0, max), `${groupDigits(more)} more`] : names;
  // Commas could not separate names such as "Berg, Lars".
  return shown.some((name) => name.includes(', ')) && shown.length > 2
    ? shown.join('; ')
    : joinWithAnd(shown);
}
