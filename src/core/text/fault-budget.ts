/** How many replicas are faulty and how many more may fail. */
import type { ReplicaId } from '../kernel/ids.ts';
import { weightOf } from '../kernel/members.ts';
import { type Faulty, listCounted } from '../kernel/verdicts/tolerance.ts';
import { explainRepaired, tooManyFaulty, workWords } from './faults.ts';
import { endpointName, endpointNames, formatCount, plural } from './names.ts';

/** "2", or with weights "5 votes". */
function faultyCount(faulty: Faulty): string {
  const count = weightOf(faulty, listCounted(faulty));
  return faulty.weights === undefined ? `${count}` : formatCount(count, 'vote');
}

/** "Faulty now: 1 (R2), and f = 1.", and what of that the protocol does not tolerate. */
export function faultyNow(faulty: Faulty): string {
  const { limit, work } = faulty;
  const now = listCounted(faulty);
  const count = `Faulty now: ${faultyCount(faulty)}${now.length === 0 ? '' : ` (${endpointNames(now)})`}`;
  if (work !== undefined) return `${count}. ${workWords(faulty)}`;
  return `${count}, and f = ${limit}. ${tooManyFaulty(faulty) ?? ''}`.trimEnd() + explainCounted(faulty);
}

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

/** The faults so far, and what it would mean if this replica failed too. */
export function faultBudget({ faulty }: { readonly faulty: Faulty }, id: ReplicaId): string {
  const { protocol, beyond, work } = faulty;
  const so = faultyNow(faulty);
  if (beyond !== undefined) return so;
  if (work !== undefined) return `${so} Any number of miners may be down.`;
  const kinds = protocol && `${protocol} tolerates no liar, no lost disk and no damaged state.`;
  return `${so} ${nextFault(faulty, id)} ${kinds ?? ''}`.trimEnd();
}

function nextFault(faulty: Faulty, id: ReplicaId): string {
  const { now, liveness, weights, protocol } = faulty;
  if (now.includes(id)) return `${endpointName(id)} counts already.`;
  if (weights !== undefined)
    return `${endpointName(id)} would add ${formatCount(weightOf(faulty, [id]), 'vote')}.`;
  if (now.length >= liveness.faulty) return 'With one more, liveness is no longer guaranteed.';
  const fails = protocol === undefined ? 'is down, lies or has a damaged state' : 'is down';
  return `A replica that ${fails} counts; a cut link does not.`;
}
