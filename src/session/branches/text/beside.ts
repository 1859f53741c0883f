/** Two runs side by side: what came of each, and what one protocol leaves out of the other one's script. */

import { lieWords } from '../../../core/text/lies.ts';
import { endpointNames, formatCount } from '../../../core/text/names.ts';
import type { Frame } from '../../frames/frame.ts';
import { decisionWords } from '../../frames/text/decisions.ts';
import { brokenWords } from '../../frames/text/verdicts.ts';
import type { ReplacedLie, Unplayed } from '../../frames/unplayed.ts';

export interface BranchOutcome {
  /** "2 requests answered" */
  readonly answered: string;
  /** "Two honest replicas disagree about slot 2"; null while every promise is kept. */
  readonly broken: string | null;
}

export function outcomeBeside(frame: Frame): BranchOutcome {
  const answered = frame.clients.reduce((sum, { accepted }) => sum + accepted, 0);
  const requests = answered === 0 ? 'nothing answered yet' : `${formatCount(answered, 'request')} answered`;
  return {
    answered: frame.task === undefined ? requests : decisionWords(frame),
    broken: frame.broken === undefined ? null : brokenWords(frame.broken, frame).title,
  };
}

/** One sentence for each part that is left out. Empty if the whole script is played. */
export function unplayedWords(
  { lies, messages, rules, losesWeights, changes }: Unplayed,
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
