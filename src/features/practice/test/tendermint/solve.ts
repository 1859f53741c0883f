/** Answers a practice question of Tendermint from the screen alone, by the paper's rules. */
import { countWith, numberAfter, type Screen, type Solution } from '../support/screen.ts';

export function solve({ type, from, input, row, fact, number, said, f, tables }: Screen): Solution {
  const { value, text } = input;
  if (text.includes('timeoutPropose')) return ['PREVOTE nil'];
  if (text.includes('timeoutPrevote')) return ['PRECOMMIT nil'];
  if (type === 'Timer') {
    if (fact('next leader').text !== 'you') return ['start round'];
    return fact('valid').value ? ['propose again', `propose ${fact('valid').value}`] : ['propose freely'];
  }
  const validRound = said('valid round ') ?? -1;
  if (said('round ') > number('round')) {
    const heard = tables[0].columns.map((_, id) => tables[0].rows.some(({ cells }) => cells[id].values[0]));
    return countWith(heard, Boolean, from) > f ? ['start round', `round ${said('round ')} `] : ['wait'];
  }
  if (numberAfter('round ', tables[0].title) !== (validRound < 0 ? said('round ') : validRound))
    return ['unknown'];
  const count = (phase: string) =>
    countWith(row(phase), ({ values }) => values.includes(value), type === phase ? from : null);
  if (type === 'PROPOSAL') {
    if (validRound >= 0 && count('PREVOTE') <= 2 * f) return ['wait'];
    return (number('lock') ?? -1) <= validRound || fact('lock').value === value
      ? ['PREVOTE', `for ${value}`]
      : ['PREVOTE nil'];
  }
  if (count(type) <= 2 * f) return ['wait'];
  if (value === 'nil' && type === 'PREVOTE') return ['PRECOMMIT nil'];
  if (count('PROPOSAL') === 0) return ['wait'];
  if (type === 'PRECOMMIT') return ['decide', ` ${value} `];
  return fact('step').text === 'prevote' ? ['PRECOMMIT', `for ${value}`] : ['valid value'];
}
