/** Answers a practice question of HotStuff from the screen alone, by the paper's rules. */
import { countWith, numberAfter, type Screen, type Solution } from '../support/screen.ts';

const viewOf = (name?: string): number => numberAfter('b', name) ?? 0;

export function solve({
  type,
  from,
  input,
  row,
  fact,
  number,
  said,
  f,
  self,
  replicas,
  labels,
}: Screen): Solution {
  const named = input.text.split(' ').at(-1);
  if (type === 'VOTE')
    return countWith(row(type), ({ text }) => text === named, from) >= replicas - f
      ? ['propose', `${named} `]
      : ['wait'];
  if (type === 'TIMEOUT') {
    const count = countWith(row(type), ({ text }) => text, from);
    if (!row(type)[self].text) return [count > f ? 'TIMEOUT' : 'wait'];
    if (count < replicas - f) return ['wait'];
    const own = fact('highest').text;
    return fact('leader').text === 'you'
      ? ['propose', `${viewOf(named) > viewOf(own) ? named : own} `]
      : ['enter view'];
  }
  const lock = fact('lock').text;
  if (/vote/i.test(labels[0])) {
    const isOpen = said('view ') > Math.max(number('last vote') ?? 0, number('last TIMEOUT') ?? 0);
    return [isOpen && (named === lock || viewOf(named) > viewOf(lock)) ? 'vote' : 'refuse'];
  }
  const second = row(named)[1].text;
  if (labels[0].startsWith('On ')) return viewOf(second) > viewOf(lock) ? ['lock', second] : ['keep lock'];
  const first = row(second)[1]?.text;
  return viewOf(first) > viewOf(fact('committed').text) && viewOf(first) + 2 === viewOf(named)
    ? ['commit', first]
    : ['wait'];
}
