/** Answers a practice question of Paxos from the screen alone, by the paper's rules. */
import { countWith, numberAfter, type Screen, type Solution } from '../support/screen.ts';

export function solve({ type, from, input, row, number, said, slot, replicas }: Screen): Solution {
  const ballot = said('ballot ');
  const held = row('value')[slot - 1];
  if (ballot < number('promised')) return ['refuse'];
  if (type === 'ACCEPT') return ['accept'];
  if (type === 'PREPARE') return held ? ['report', `${held.values[0]} of ${held.text} `] : ['promise'];
  const sender = ballot === number('your ballot') ? from : null;
  if (countWith(row(type), ({ text, values }) => text || values[0], sender) < replicas / 2) return ['wait'];
  if (type === 'ACCEPTED') return ['decide'];
  const [highest] = [held, input.table?.rows[0].cells[slot - 1]]
    .filter((cell) => cell?.text)
    .sort((a, b) => numberAfter('', b.text) - numberAfter('', a.text));
  return highest ? ['adopt', `propose ${highest.values[0]}`] : ['propose freely'];
}
