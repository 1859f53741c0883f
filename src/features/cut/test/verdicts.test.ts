/** Consistency and availability of a cut, judged from what each client was told. */
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../test/support/golden-words.ts';
import { type CutPayment, judgeAvailability, judgeConsistency } from '../model/outcome.ts';
import {
  answerWords,
  availabilityWords,
  capWords,
  consentWords,
  consistencyWords,
  cutLossWords,
  paymentWords,
} from '../text/cut.ts';

const says = goldenWords();
/** Event 10 mends the cut after 10 seconds. */
const moment = (cursor: number) => ({ at: cursor * 1e6, cursor });
const told = (cursor: number, paid: boolean) => ({ ...moment(cursor), paid });

const paid: CutPayment = { answer: told(2, true), kept: true, undone: null };
const refusedLate: CutPayment = { answer: told(11, false), kept: false, undone: null };
const undone: CutPayment = { answer: told(4, true), kept: false, undone: moment(12) };
const invented: CutPayment = { ...undone, undone: null };
const waits: CutPayment = { answer: null, kept: false, undone: null };

describe.each([
  ['one side waits', [paid, refusedLate], [true, 11], [false, 10]],
  [
    'both sides wait',
    [waits, { ...refusedLate, answer: told(12, true), kept: true }],
    [true, 12],
    [false, 10],
  ],
  ['nobody is ever answered', [waits, waits], [true, 10], [false, 10]],
  ['both are paid', [paid, undone], [false, 4], [true, 4]],
  ['one is paid, and then not', [undone, refusedLate], [false, 12], [false, 10]],
  ['one is paid, but no replica made the payment', [invented, waits], [false, 4], [false, 10]],
  ['a refusal in time', [paid, { ...refusedLate, answer: told(3, false) }], [true, 3], [true, 3]],
] as const)('%s', (_name, payments, isConsistent, isAvailable) => {
  const story = { payments, mended: moment(10) };

  it('is judged by the event that decides it', () => {
    const judged = [judgeConsistency(story), judgeAvailability(story)];
    expect(judged.map(({ holds, by }) => [holds, by.cursor])).toEqual([isConsistent, isAvailable]);
  });

  it('is told', () => {
    says(consistencyWords(story));
    says(availabilityWords(story));
    says(cutLossWords(story));
    for (const payment of payments) says(paymentWords(payment));
    says(`${answerWords(story)} ${capWords(story, 'it')}`);
  });
});

it.each([1, 3])('an answer that needs %i of 4 replicas', (quorum) => says(consentWords(quorum, 4)));
