/** Two runs side by side: their answers so far, and what one protocol leaves out of the other's script. */

import { nameInCode, timeRanges } from '../../../core/kernel/options.ts';
import { lieWords } from '../../../core/text/lies.ts';
import { endpointNames, fieldName, formatCount, joinWithAnd } from '../../../core/text/names.ts';
import type { Frame } from '../../frames/frame.ts';
import type { ReplacedLie, Setting, Unplayed } from '../../frames/unplayed.ts';

/** "2 requests answered". Empty before the first answer. */
export function answeredWords({ clients }: Frame): string {
  const answered = clients.reduce((sum, { accepted }) => sum + accepted, 0);
  return answered === 0 ? '' : `${formatCount(answered, 'request')} answered`;
}

/** One sentence for each part that is carried over or left out. Empty if there is none. */
export function unplayedWords(
  { lies, messages, forgers, others, rules, carried, kept, ignored, losesWeights, changes }: Unplayed,
  protocol: string,
): readonly string[] {
  const acts = formatCount(
    messages,
    'action on a single message or timer is',
    'actions on single messages or timers are',
  );
  return [
    ...(carried.length === 0 ? [] : [`${protocol} takes over ${joinWithAnd(carried.map(describeSetting))}.`]),
    ...kept.map((setting) => `${protocol} keeps ${describeSetting(setting)}, which is its default.`),
    ...lies.map((lie) => replacedWords(lie, protocol)),
    ...(forgers.length === 0
      ? []
      : [`${protocol} has no counterpart for the made-up messages of ${endpointNames(forgers)}.`]),
    ...(messages === 0 ? [] : [`${protocol} sends other messages: ${acts} left out.`]),
    ...(losesWeights ? [`In ${protocol}, every replica begins with one vote.`] : []),
    ...(changes ? [`${protocol} cannot make ${formatCount(changes, 'change')} of members.`] : []),
    ...(others === 0 ? [] : [`${protocol} has no counterpart for ${formatCount(others, 'other action')}.`]),
    ...(ignored.length === 0
      ? []
      : [`${protocol} has no counterpart for the changed ${joinWithAnd(ignored.map(nameSetting))}.`]),
    ...rules.map((rule) => `${protocol} keeps all its rules. Only the other protocol has the bug “${rule}”.`),
  ];
}

/** "the request timeout of 250 ms" */
function describeSetting({ name, value }: Setting): string {
  if (name === 'replicas') return `the cluster of ${value} replicas`;
  if (name === 'inputs' || typeof value === 'boolean' || typeof value === 'string')
    return `the setting “${nameSetting(name)}: ${value}”`;
  const ranges = timeRanges(value).map(({ min, max }) => (min === max ? `${min}` : `${min} to ${max}`));
  return `the ${nameSetting(name)} of ${ranges.join(', ')}${name.endsWith('Ms') ? ' ms' : ''}`;
}

function nameSetting(name: string): string {
  return fieldName(nameInCode(name));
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
