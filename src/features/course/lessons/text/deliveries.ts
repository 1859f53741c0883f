/** The sentences about the payments that a learner has delivered. */
import { endpointNames, joinWithAnd } from '../../../../core/text/names.ts';
import { ownerOf } from '../../script/model/accounts.ts';
import type { Accounts, Delivery } from '../model/accounts.ts';

/** "A first to R0 and R1, and B first to R2" */
export function describeDeliveries(deliveries: readonly Delivery[]): string {
  const firsts = deliveries
    .filter((delivery) => deliveries.find(({ replica }) => replica === delivery.replica) === delivery)
    .sort((a, b) => a.replica - b.replica);
  const letters = [...new Set(firsts.map(({ letter }) => letter))].sort();
  const parts = letters.map((letter) => {
    const replicas = firsts.filter((first) => first.letter === letter).map(({ replica }) => replica);
    return `${letter} first to ${endpointNames(replicas)}`;
  });
  return parts.join(', and ');
}

/** "R0 has paid Tom. Susan has not been paid." */
export function describePaid({ payments, replicas }: Accounts, show: string, isRight: boolean): string {
  const sentences: string[] = [];
  const unpaid: string[] = [];
  for (const { letter, payee } of payments) {
    const payers = replicas
      .filter(({ received }) => received.some((own) => own.letter === letter && own.outcome === 'paid'))
      .map(({ id }) => id);
    const name = ownerOf(payee, show);
    if (payers.length === 0) unpaid.push(name);
    else sentences.push(`${endpointNames(payers)} ${payers.length > 1 ? 'have' : 'has'} paid ${name}.`);
  }
  if (unpaid.length > 0)
    sentences.push(`${joinWithAnd(unpaid)} ${unpaid.length > 1 ? 'have' : 'has'} not been paid.`);
  // A task may also be completed by an attempt that fails.
  if (isRight && unpaid.length === 0) sentences.push('You have done it!');
  return sentences.join(' ');
}
