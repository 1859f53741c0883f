/** Two runs side by side: their answers so far, and what one protocol leaves out of the other's script. */

import { lieWords } from '../../../core/text/lies.ts';
import { endpointNames, fieldName, formatCount, joinWithAnd } from '../../../core/text/names.ts';
import type { Frame } from '../../frames/frame.ts';
import type { ReplacedLie, Unplayed } from '../../frames/unplayed.ts';

/** "2 requests answered". Empty before the first answer. */
export function answeredWords({ clients }: Frame): string {
  const answered = clients.reduce((sum, { accepted }) => sum + accepted, 0);
  return answered === 0 ? '' : `${formatCount(answered, 'request')} answered`;
}

/** One sentence for each part that is left out. Empty if the whole script is played. */
export function unplayedWords(
  { lies, messages, rules, thresholds, losesWeights, changes }: Unplayed,
  protocol: string,
): readonly string[] {
  const acts = formatCount(
    messages,
    'action on a single message or timer is',
    'actions on single messages or timers are',
  );
  return [
    ...lies.map((lie) => replacedWords(lie, protocol)),
    ...(messages === 0 ? [] : [`${protocol} sends other messages: ${acts} left out.`]),
    ...(losesWeights ? [`In ${protocol}, every replica begins with one vote.`] : []),
    ...(changes ? [`${protocol} cannot make ${formatCount(changes, 'change')} of members.`] : []),
    ...(thresholds
      ? [`${protocol} keeps its usual thresholds and ignores the ${joinWithAnd(thresholds.map(fieldName))}.`]
      : []),
    ...rules.map((rule) => `${protocol} keeps all its rules. Only the other protocol has the bug “${rule}”.`),
  ];
}

function replacedWords({ liars, lie, title, instead }: ReplacedLie, protocol: string): string {
  const [who, isOne] = [endpointNames(liars), liars.length === 1];
  if (instead !== null)
    return `In ${protocol}, ${who} ${isOne ? 'lies' : 'lie'} in another way: “${instead}”.`;
  // The title of `tell` does not say what is told.
  const does = lie.as === 'tell' ? lieWords(lie) : title;
  const [says, its] = isOne ? ['says', 'its'] : ['say', 'their'];
  return `In ${protocol}, ${who} ${says} nothing, because ${its} lie has no counterpart there: “${does}”.`;
}
