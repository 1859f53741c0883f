/** A bank as the challenge that the page plays and the grader replays. */
import { memoize, remembered } from '../../../../core/kernel/maps/remembered.ts';
import { type Challenge, readChallenge } from '../../../course/challenges/model/challenge.ts';
import type { HandIn } from '../../../course/challenges/model/hand-in.ts';
import { writeBank } from './bank-text.ts';
import { ALL_BANKS, type Bank } from './banks.ts';
import { chooseBank, type Homework, isHomeworkId } from './homework.ts';

/** All banks of a homework have its id and its title, so they share a column of the gradebook. */
export interface BankChallenge extends Challenge {
  readonly homework: Homework;
  readonly bank: Bank;
}

export function isBank(exercise: object | undefined): exercise is BankChallenge {
  return exercise !== undefined && 'bank' in exercise;
}

/** The judge keeps the scene of a challenge that it gets again. */
const banksOf = remembered((homework: Homework) =>
  memoize(
    (bank: Bank): BankChallenge => ({
      ...readChallenge({ id: homework.id, text: writeBank(bank) }),
      title: homework.title,
      keyHash: homework.keyHash,
      seedOf: (name) => chooseBank(homework, name).seed,
      homework,
      bank,
    }),
  ),
);

/** An assignment lists the bank of the empty name, which stands for all. */
export function openBank(homework: Homework, name = ''): BankChallenge {
  return banksOf(homework)(chooseBank(homework, name));
}

/** The bank that was played, whether or not it is its author's. */
export function findPlayedBank(homework: Homework, { handIn }: HandIn): BankChallenge {
  const played = ALL_BANKS.find(({ seed }) => isHomeworkId(handIn.challenge) && seed === handIn.seed);
  return played === undefined ? openBank(homework, handIn.name) : banksOf(homework)(played);
}
