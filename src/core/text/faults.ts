/** The faults of a run and whether the protocol tolerates them. */

import type { Beyond, Faulty } from '../kernel/verdicts/tolerance.ts';
import { endpointName, endpointNames, plural } from './names.ts';

/** Null while the protocol tolerates the faults. */
export function tooManyFaulty(faulty: Faulty): string | null {
  const { beyond, protocol = 'The protocol' } = faulty;
  if (beyond === undefined) return null;
  const isLate = beyond.some(({ kind }) => ['cut', 'delay', 'absence'].includes(kind));
  const sentences = beyond.map((lapse) => beyondWords(lapse, protocol)).join(' ');
  return isLate ? `${sentences} ${protocol} assumes that every block arrives soon.` : sentences;
}

function beyondWords({ kind, replicas }: Beyond, protocol: string): string {
  const have = `${endpointNames(replicas)} ${plural(replicas.length, 'has', 'have')}`;
  const [first, second] = replicas.map(endpointName);
  const way = second ? `from ${first} to ${second}` : `between ${first} and a client`;
  const assumes = (what: string) => `${protocol} assumes ${what}, so its guarantees no longer apply.`;
  return {
    'lost-message': `A message from ${first} to ${second} was lost. ${assumes('that none is')}`,
    'late-message': `A message from ${first} to ${second} missed its round. ${assumes('that none does')}`,
    'after-gst': `A message ${way} was lost or late after GST. The model forbids that.`,
    'early-round': `${first} ended a round early. ${assumes('a common clock')}`,
    restart: `${first} has come back. ${assumes('that a replica stays down')}`,
    crashes: `${have} failed. ${assumes('that at most f do')}`,
    liar: `${have} lied. ${protocol} tolerates no liar.`,
    'lost-disk': `${have} lost a disk. ${protocol} tolerates no lost disk.`,
    damage: `${have} a damaged state. ${protocol} tolerates no damaged state.`,
    count: `${protocol} does not tolerate that many.`,
    size: `${protocol} does not tolerate that many in so small a cluster.`,
    work: `${protocol} needs honest miners to do more than half of the work.`,
    leak: 'The inactivity leak has given up safety: two chains can become final, and nobody can be slashed.',
    quorums: 'The options have given up safety: two quorums may share no replica.',
    cut: 'The network was cut or lost messages.',
    delay: 'Messages were slow compared with the time for a block.',
    absence: 'Miners went on while all were down that had the longest chain.',
  }[kind];
}

/**
 * The work of liars, and what the protocol promises with it.
 * @param ofClients also say what it promises a client
 */
export function workWords(faulty: Faulty, ofClients = false): string {
  const { work = 0, protocol } = faulty;
  const share =
    work === 0
      ? 'Honest miners do all the work.'
      : `Miners that lie or have lost their chain do ${work} % of the work.`;
  const reply = ofClients && work > 0 ? ' A client believes the first reply, also that of a liar.' : '';
  return `${share} ${tooManyFaulty(faulty) ?? `${protocol} is then safe only with a probability.${reply}`}`;
}
