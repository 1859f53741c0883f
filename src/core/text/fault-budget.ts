/** How many replicas count as faulty, and why. */
import { weightOf } from '../kernel/members.ts';
import { type Faulty, listCounted } from '../kernel/verdicts/tolerance.ts';
import { explainRepaired, tooManyFaulty, workWords } from './faults.ts';
import { endpointName, endpointNames, plural } from './names.ts';

/** Why replicas that work again still count as faulty. Each sentence begins with a space. */
export function explainCounted(faulty: Faulty): string {
  const { restarted, formerLiars, safety } = faulty;
  const sentences: string[] = [];
  if (restarted !== undefined) {
    const are = plural(restarted.length, 'is back, but counts', 'are back, but count');
    sentences.push(
      `${endpointNames(restarted)} ${are} as faulty: the protocol does not repeat missed messages.`,
    );
  }
  if (formerLiars !== undefined) {
    const lie = plural(formerLiars.length, 'lies but still counts', 'lie but still count');
    const reason = 'because a lie cannot be taken back';
    sentences.push(`${endpointNames(formerLiars)} no longer ${lie} as faulty, ${reason}.`);
  }
  // Once safety has lapsed, its own explanation has this sentence.
  if (safety.broken.length === 0) sentences.push(...explainRepaired(faulty));
  return sentences.map((sentence) => ` ${sentence}`).join('');
}

/** "2 faulty (R0, R1), f = 1", and the guarantees that have lapsed. */
export function faultySummary(faulty: Faulty): string {
  const { limit, weights, work } = faulty;
  const now = listCounted(faulty);
  const weight = weights === undefined ? '' : ` of weight ${weightOf(faulty, now)}`;
  const named = now.length === 0 ? '' : ` (${now.map(endpointName).join(', ')})${weight}`;
  const who = `${now.length} faulty${named}`;
  if (work !== undefined) return `${who}. ${workWords(faulty, true)}`;
  const details = `${tooManyFaulty(faulty) ?? ''}${explainCounted(faulty)}`.trim();
  return `${who}, f = ${limit}${details && `. ${details}`}`;
}
