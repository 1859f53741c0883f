/** The sentences that a learner reads in every protocol's seat. */
import type { Message } from '../../../core/kernel/message.ts';
import type { SeatInput } from '../model/round.ts';

export const ACTION_PROMPT = 'According to the rules, what should you do?';

export function assumptionText(replicas: number, faults: number, mayLie: boolean): string {
  return mayLie
    ? `There are ${replicas} replicas, and at most f = ${faults} may lie. ` +
        'All signatures and requests are valid.'
    : `There are ${replicas} replicas. They may crash, but nobody lies.`;
}

export function countText(count: number, needed: number, what: string): string {
  const held = count < needed ? `only ${count}` : count;
  return `You need ${needed} ${what}, and after this message you have ${count === 0 ? 'none' : held}.`;
}

/** @param places such as "view 1" and "slot 3" */
export function jumpText(places: readonly string[]): string {
  return `The run has moved on to ${places.join(' and ')}.`;
}

export function timerInput(timer: string): SeatInput {
  return { title: 'Timer', from: null, text: `Your timer “${timer}” has run out.` };
}

export function receivedText({ type }: Message, from: number): string {
  return `${type} from R${from}`;
}

export function sentText({ type }: Message, to: readonly number[], replicas: number): string {
  return `you sent ${type} to ${to.length === replicas - 1 ? 'all' : to.map((id) => `R${id}`).join(', ')}`;
}
