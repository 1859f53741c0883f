/** What the page of a cut says: the question, what became of each payment, the verdicts, and the reason. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { applyNames } from '../../../core/text/display-names.ts';
import { groupDigits } from '../../../core/text/names.ts';
import { cutNames, cutReplicas, payees } from '../model/cut.ts';
import {
  type CutPayment,
  type CutSummary,
  hasWaited,
  isLost,
  isOnlyTentative,
  judgeAvailability,
  judgeConsistency,
} from '../model/outcome.ts';

/** The page tells of runs that are not open, so it puts in the names itself. */
function ownerOf(account: number): string {
  return applyNames(`account ${account}`, cutNames);
}

export const cutWords = {
  protocol: 'Protocol',
  protocols: 'What each protocol gives up',
  cap:
    'The CAP theorem says that no protocol can guarantee both during a partition (Gilbert and Lynch, ' +
    '2002).',
  nothing: 'Choose one of the protocols that this lab compares.',
  all: 'All protocols on one time axis',
  drawing: 'Move a replica to the other side, or change the seed',
  /** Below the replicas of one side. */
  pays: [
    (to: number) => `${ownerOf(1)} pays her only bitcoin to ${ownerOf(to)}.`,
    (to: number) => `${ownerOf(1)} pays the same bitcoin to ${ownerOf(to)}.`,
  ],
  move: (replica: string) => `Move ${replica} to the other side`,
  split: 'Replicas per side',
  lasts: 'The cut lasts',
  seed: (seed: number) => `Seed ${seed} determines every random choice in these runs.`,
  nextSeed: 'Next seed',
  running: 'Simulating the protocols …',
  absent: (why: string) => `This lab cannot run the protocol in the address: ${why}.`,
  sides: ['On one side', 'On the other side'],
  lane: (payee: number) => `${ownerOf(1)} pays ${ownerOf(payee)}`,
  states: {
    waits: 'waiting',
    paid: 'confirmed',
    refused: 'refused',
    undone: 'undone',
    tentative: 'tentative',
    dropped: 'dropped',
  },
  part: (state: string, from: TimeUs) => `${state}, from ${secondsText(from)} on`,
  cutPhase: (at: TimeUs) => `Cut for ${secondsText(at)}`,
  healedPhase: 'Healed',
  mended: (at: TimeUs) => `The network heals after ${secondsText(at)}`,
  consistent: 'Consistent?',
  available: 'Available?',
  lost: 'Money lost:',
  answer: (holds: boolean) => (holds ? 'yes' : 'no'),
  usd: (amount: number) => `${groupDigits(amount)} USD`,
  see: (at: TimeUs) => `See it at ${secondsText(at)}`,
  price: (usd: number) => `One bitcoin counts as ${groupDigits(usd)} USD.`,
  mining: 'A miner can also undo a payment without a cut. How many blocks are enough?',
  why: 'Why no protocol can be both consistent and available',
  reasons: [
    'No message gets across the cut, so one side cannot know whether the bitcoin has already been ' +
      'spent on the other.',
    'If it answers anyway, it has to guess. Both sides may confirm a payment, and one must later ' +
      'take it back. The answers are then not consistent.',
    'If it waits until it knows, its answer is correct. But the client hears nothing during the cut, so ' +
      'the service is not available.',
    'Every protocol faces this choice. The CAP theorem, which Gilbert and Lynch proved in 2002, says ' +
      'that consistency and availability cannot both be guaranteed during a partition. Without a ' +
      'partition, a protocol can have both.',
  ],
} as const;

/** "9.4 s" */
export function secondsText(at: TimeUs): string {
  return `${(at / 1e6).toFixed(1).replace('.0', '')} s`;
}

/** What an answer needs. */
export function consentWords(quorum: number, replicas: number): string {
  return quorum === 1
    ? 'Each replica can continue on its own.'
    : `${quorum} of ${replicas} replicas must agree.`;
}

/** "3 | 1" */
export function splitWords(right: number): string {
  return `${cutReplicas.length - right} | ${right}`;
}

/** Whether a run was available, in a word or two. */
export function availableWord(story: CutSummary): string {
  return isOnlyTentative(story) ? 'head only' : cutWords.answer(judgeAvailability(story).holds);
}

/** The answer to the lab's question, for one run. */
export function answerWords(story: CutSummary): string {
  if (!judgeConsistency(story).holds) return consistencyWords(story);
  return availabilityWords(story);
}

/** The side of CAP that a protocol took in this run. */
export function capWords(story: CutSummary, protocol: string): string {
  const [isConsistent, isAvailable] = [judgeConsistency(story).holds, judgeAvailability(story).holds];
  if (isConsistent && isAvailable) return `${protocol} stays consistent and available, but only by luck.`;
  if (isAvailable) return `${protocol} stays available, but gives up consistency.`;
  if (!isConsistent) return `${protocol} is neither consistent nor available.`;
  return isOnlyTentative(story)
    ? `${protocol} stays consistent at its final checkpoint, and available at its head.`
    : `${protocol} stays consistent, but gives up availability.`;
}

/** One payment as a sentence, for those who do not see the bars. */
export function paymentWords({ tentative, ...payment }: CutPayment): string {
  if (tentative)
    return `After ${secondsText(tentative.at)} the payment is tentative. ${paymentWords(payment)}`;
  const { answer, undone } = payment;
  if (answer === null) return 'The client is still waiting.';
  const told = `After ${secondsText(answer.at)} the payment is ${answer.paid ? 'confirmed' : 'refused'}.`;
  return undone === null ? told : `${told} After ${secondsText(undone.at)} the payment is undone.`;
}

export function consistencyWords(story: CutSummary): string {
  const told = story.payments.filter(({ answer }) => answer?.paid).length;
  if (told > 1) return 'The same bitcoin was spent on both sides.';
  if (told === 0) return 'Neither payment was confirmed.';
  return judgeConsistency(story).holds
    ? 'Only one payment was confirmed.'
    : 'One payment was confirmed, but it does not count.';
}

export function availabilityWords(story: CutSummary): string {
  if (judgeAvailability(story).holds) return 'Both sides got an answer during the cut.';
  const waited = story.payments.map((payment) => hasWaited(payment, story.mended));
  const final = waited.every(Boolean) ? 'none' : 'one';
  if (isOnlyTentative(story))
    return `During the cut, both payments were tentative, and ${final} became final.`;
  if (waited.every(Boolean)) return 'Neither side got an answer during the cut.';
  return `The payment to ${ownerOf(payees[waited[0] ? 0 : 1])} got no answer during the cut.`;
}

/** Who was promised a bitcoin and has none. */
export function cutLossWords({ payments }: CutSummary): string {
  const losers = payees.filter((_, client) => {
    const payment = payments[client];
    return payment !== undefined && isLost(payment);
  });
  if (losers.length === 0) return 'Nobody lost a bitcoin.';
  return `The payment to ${losers.map(ownerOf).join(' and ')} was confirmed, but the money is gone.`;
}
