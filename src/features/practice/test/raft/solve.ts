/** Answers a practice question of Raft from the screen alone, by the paper's rules. */
import { countWith, numberAfter, type Screen, type Solution } from '../support/screen.ts';

const termsOf = (cells): number[] => cells.flatMap(({ text }) => numberAfter('term ', text) ?? []);

export function solve({
  type,
  from,
  input,
  row,
  fact,
  number,
  said,
  slot,
  replicas,
  labels,
}: Screen): Solution {
  const [own, term, log] = [number('term'), said('term '), termsOf(row('entry'))];
  const [at, ofTerm] = [said('slot ') ?? 0, said('of term ') ?? 0];
  if (type === 'Timer') return ['REQUEST-VOTE', `term ${own + 1}`];
  if (type === 'REQUEST-VOTE') {
    const isFree = term > own || (term === own && ['nobody', `R${from}`].includes(fact('voted').text));
    const isGood = (ofTerm - (log.at(-1) ?? 0) || at - log.length) >= 0;
    return [isFree && isGood ? 'vote' : 'refuse', `term ${Math.max(term, own)}`];
  }
  if (type === 'APPEND-ENTRIES' || type === 'HEARTBEAT') {
    if (term < own || (at > 0 && log[at - 1] !== ofTerm)) return ['refuse'];
    const index = Math.max(number('commit'), Math.min(said('index '), at));
    if (labels.includes('Yes')) return [index >= slot ? 'commit' : 'wait'];
    if (type === 'HEARTBEAT') return ['accept', `is ${index}`];
    const entries = termsOf(input.table.rows[0].cells);
    return [
      'accept',
      `slot ${entries.every((entry, i) => log[at + i] === entry) ? log.length : at + entries.length}`,
    ];
  }
  if (term !== own) return [term > own ? 'follow' : 'wait'];
  const sender = input.text.includes('refused') ? null : from;
  if (type === 'VOTE')
    return [
      countWith(row('vote'), ({ text }) => text, sender) > replicas / 2
        ? slot > log.length
          ? 'append'
          : 'lead'
        : 'wait',
    ];
  const copies = countWith(row('up to slot'), ({ text }) => Number(text) >= slot, sender);
  return [copies > replicas / 2 && log[slot - 1] === own ? 'commit' : 'wait'];
}
