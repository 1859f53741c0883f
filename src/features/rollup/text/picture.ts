/** The titles and labels in the picture of a rollup. */
import { dollarWords } from '../../../core/text/dollars.ts';
import { formatCount, groupDigits } from '../../../core/text/names.ts';
import { limits } from '../model/bridge/limits.ts';

export type BatchState = 'none' | 'waits' | 'disputed' | 'final' | 'taken back';
export type DialKind = keyof typeof dialWords;

export const partyNames = {
  alice: 'Alice',
  bob: 'Bob',
  sequencer: 'Sequencer',
  watcher: 'Challenger',
} as const;

export const pictureWords = {
  batch: 'The sequencer’s batch',
  payments: (count: number): string => formatCount(count, 'payment'),
  noBatch: 'There is no batch yet.',
  hidden: 'The payments are hidden.',
  unsigned: 'forged',
  root: (isFalse: boolean): string => (isFalse ? 'False root' : 'Root'),
  ledger: 'The main ledger’s replicas store the latest root.',
  restored: 'The replicas have returned to the previous root.',
  hash: 'State hash',
  down: 'is down',
  untilFinal: 'Time until the batch is final',
  window: (isProved: boolean): string => (isProved ? 'Time for a proof' : 'Challenge window'),
  late: 'The challenge came too late.',
  dispute: 'The dispute',
  range: (low: number, high: number): string =>
    `The dispute covers steps ${groupDigits(low + 1)} to ${groupDigits(high)}.`,
  agreed: 'agreed',
  disputed: 'The orange steps are disputed.',
  check: 'The challenger’s check',
  unchecked: 'There is nothing to check until the payments are posted.',
  unwatched: 'Nobody checks',
  unexecuted: 'The replicas store the payments and the root, but execute nothing.',
  result: 'Alice’s balance after the batch',
  balance: 'Alice’s balance',
  results: { sequencer: 'Sequencer’s claim', watcher: 'Challenger’s result' },
  judges: (isOutdated: boolean): string =>
    `The replicas execute this step${isOutdated ? ' with an outdated program' : ''}`,
  money: 'Gains and losses',
  user: '(user)',
  bond: (amount: bigint): string => `risks ${dollarWords(amount)}`,
  burned: (amount: bigint): string => `The ledger destroys ${dollarWords(amount)} of the bonds.`,
} as const;

export const dialWords = {
  data: {
    title: 'The demand for the payments',
    unit: 'ticks used',
    rule: 'If the sequencer does not show the payments in time, its batch is cancelled.',
  },
  withdrawal: {
    title: 'Alice’s withdrawal',
    unit: 'ticks waited',
    rule:
      `After ${limits.forceTicks} ticks, the next batch must include the withdrawal. After ` +
      `${limits.escapeTicks} ticks, all users may take their money out without the sequencer.`,
  },
  proof: {
    title: 'The simulated proof',
    unit: 'provers signed',
    rule: 'Two signatures make the batch final. Unlike a real proof, this relies on two honest provers.',
  },
} as const;

export function windowWords(batch: BatchState, ticks: number): string {
  if (batch === 'none') return 'It starts when a batch is posted.';
  if (batch === 'waits') return `${formatCount(ticks, 'tick is', 'ticks are')} left.`;
  return `The batch is ${batch === 'taken back' ? 'cancelled' : batch}.`;
}

/** What is said while the clock runs. */
export const waitingWords = {
  data: 'The clock is running, but the sequencer keeps the payments hidden.',
  withdrawal: 'The clock is running, but no batch includes Alice’s withdrawal.',
  proof: 'The batch cannot become final until two provers have checked and signed it.',
  window: 'While the challenge window is open, anybody can check the batch and dispute its root.',
} as const;

/** The phase of the story that each event belongs to. */
export const phaseNames = {
  start: 'Payments',
  'hand-in': 'Withdrawal',
  refuse: 'Rejection',
  post: 'Batch posted',
  tick: 'Waiting',
  window: 'Window',
  challenge: 'Challenge',
  'no-challenge': 'Challenge',
  show: 'Challenge',
  halve: 'Halving',
  judge: 'One step',
  proved: 'Proof',
  unproved: 'Proof',
  silent: 'Cancelled',
  lapsed: 'Cancelled',
  final: 'Final',
  pay: 'Payout',
  end: 'Result',
} as const;
