/** Texts of the page of rollups: who plays, what happens, what can be chosen, and who paid for it. */

import { dollarWords } from '../../../core/text/dollars.ts';
import { formatCount, groupDigits, joinWithAnd, sentenceCase } from '../../../core/text/names.ts';

export const rollupHeadings = {
  side: 'Your role',
  spectator: 'Spectator',
  lie: 'Story',
  purpose: 'What is a rollup for?',
  history: 'What has happened so far?',
  back: 'Back to the story',
  wait: 'The sequencer is executing the payments…',
  levels: 'When is a payment final?',
  stage: 'See the replicas’ messages',
  again: 'Start again',
  skip: 'Skip ahead',
} as const;

/** The two sides of a dispute. The visitor plays one of them. */
export type RollupSide = 'watcher' | 'sequencer';
export const rollupPeople = ['alice', 'bob', 'sequencer', 'watcher'] as const;
export type RollupPerson = (typeof rollupPeople)[number];

export const rollupPurpose =
  'A rollup makes payments cheap, because a single computer, the sequencer, executes them. The replicas of ' +
  'the main ledger store the payments and the resulting root, which is a hash of all balances. They do not ' +
  'execute the payments, so somebody else has to check the root.';

export const rollupSides: Readonly<Record<RollupSide, string>> = {
  watcher: 'Challenger',
  sequencer: 'Sequencer',
};

/** What happened on the main ledger. */
export type RollupEvent =
  | { readonly did: 'post'; readonly payments: number; readonly isHidden: boolean }
  | { readonly did: 'refuse'; readonly lacks: 'data' | 'message' }
  | { readonly did: 'challenge'; readonly about: 'root' | 'data' }
  | { readonly did: 'halve'; readonly step: number; readonly isAgreed: boolean }
  | {
      readonly did: 'judge';
      readonly step: number;
      readonly winner: RollupSide;
      readonly isOutdated: boolean;
    }
  | { readonly did: 'show' | 'silent' | keyof typeof plainDeeds }
  | { readonly did: 'pay'; readonly to: RollupPerson; readonly amount: bigint };

const plainDeeds = {
  final: 'The challenge window has closed and nobody has refuted the batch, so it is final.',
  'hand-in': 'Alice submits her withdrawal to the main ledger, where the sequencer cannot delete it.',
  'no-challenge': 'The replicas reject the challenge, because only the provers decide in this rollup.',
  proved: 'Enough provers have signed the root, so the batch becomes final immediately.',
  unproved: 'The honest provers get a different root and refuse to sign, so the proof is rejected.',
  lapsed: 'The batch still has no proof after 20 ticks, so it is cancelled.',
} as const;

export function deedWords(rollupEvent: RollupEvent, side: RollupSide | null): string {
  const [poster, challenger] = [subject('sequencer', side), subject('watcher', side)];
  switch (rollupEvent.did) {
    case 'post':
      return rollupEvent.isHidden
        ? `${poster('post')} the root without the payments, and the replicas store it unchecked.`
        : `${poster('post')} ${formatCount(rollupEvent.payments, 'payment')} and the root. ` +
            'The replicas store them without executing anything.';
    case 'refuse':
      return rollupEvent.lacks === 'data'
        ? 'The replicas reject a batch with hidden payments, because a rollup must publish them.'
        : 'The replicas reject the next batch, because it leaves out Alice’s overdue withdrawal.';
    case 'challenge':
      return rollupEvent.about === 'data'
        ? `${challenger('deposit')} a bond of 500 USD to demand the hidden payments.`
        : `${challenger('deposit')} a bond of 500 USD to dispute the root.`;
    case 'halve': {
      const root = `the root after step ${groupDigits(rollupEvent.step)}`;
      return rollupEvent.isAgreed
        ? `The two sides agree on ${root}, so the dispute moves to the second half.`
        : `The two sides disagree on ${root}, so the dispute moves to the first half.`;
    }
    case 'judge':
      return judgedWords(rollupEvent);
    case 'show':
      return `${poster('reveal')} the payments, so anybody can check them now.`;
    case 'silent':
      return `${poster('fail')} to show the payments in time, so the batch is cancelled.`;
    case 'pay':
      return `The ledger pays out ${dollarWords(rollupEvent.amount)} to ${objects(side)[rollupEvent.to]}.`;
    default:
      return plainDeeds[rollupEvent.did];
  }
}

function judgedWords({ step, winner, isOutdated }: RollupEvent & { readonly did: 'judge' }): string {
  const who = `The replicas execute step ${groupDigits(step)}${isOutdated ? ' with an old program' : ''}`;
  return winner === 'watcher'
    ? `${who} and do not get the sequencer’s root, so they cancel the batch.`
    : `${who} and get the sequencer’s root, so the challenge fails.`;
}

/** What the visitor can do next. */
export const rollupChoices = {
  next: 'Next',
  post: 'Post the batch',
  execute: 'Execute this step',
  challenge: 'Challenge it',
  demand: 'Demand the payments',
  trust: 'Trust the sequencer',
  right: 'Agree',
  wrong: 'Disagree',
  books: 'Give your own root',
  admit: 'Admit the true root',
  invent: 'Invent a root',
  show: 'Show the payments',
  hide: 'Keep them hidden',
  leave: 'Pay everybody',
  rest: 'Play the rest for me',
} as const;

export type RollupChoice = keyof typeof rollupChoices;

/** @param step the one whose root is asked for */
export function questionWords(choice: RollupChoice, step: number): string {
  switch (choice) {
    case 'challenge':
      return 'Your own root differs from the sequencer’s. What do you do?';
    case 'demand':
      return 'Without the payments you cannot check the root. What do you do?';
    case 'right':
      return `Do you agree with the sequencer’s root after step ${groupDigits(step)}?`;
    case 'books':
      return `Which root do you give after step ${groupDigits(step)}?`;
    case 'show':
      return 'You have 6 ticks to show the payments. What do you do?';
    case 'leave':
      return 'The withdrawal has waited for 24 ticks, so all users may take their money out.';
    case 'execute':
      return 'Only one step is left, so the replicas can check it themselves.';
    default:
      return '';
  }
}

export function afterWords(step: number): string {
  return step === 0 ? 'At the start' : `After step ${groupDigits(step)}`;
}

/** What Alice has behind a root, if anybody can open it. */
export function aliceWords(usd: bigint | undefined): string {
  return usd === undefined ? 'unknown' : dollarWords(usd);
}

/** "+5,000 USD" */
export function gainedWords(gain: bigint): string {
  return gain === 0n ? 'no change' : `${gain > 0n ? '+' : '−'}${dollarWords(gain)}`;
}

/** The step on which both sides disagree in the end. */
export type RollupStep =
  | { readonly kind: 'withdrawal' }
  | {
      readonly kind: 'payment';
      readonly from: RollupPerson;
      readonly to: RollupPerson;
      readonly amount: bigint;
      readonly isSigned: boolean;
    };

export function stepWords(number: number, step: RollupStep): string {
  if (step.kind === 'withdrawal') return `Step ${groupDigits(number)} is a withdrawal.`;
  const { from, to, amount, isSigned } = step;
  const [payer, payee, sum] = [objects(null)[from], objects(null)[to], dollarWords(amount)];
  const payment = isSigned ? `${payer} pays ${payee} ${sum}` : `${payee} steals ${sum} from ${payer}`;
  return `In step ${groupDigits(number)}, ${payment}.`;
}

/** How a story ended, and why. */
export type RollupConclusion = keyof typeof morals | WrongAnswer;

/** The wrong answer with which the challenger lost, and the step that it was about. */
export interface WrongAnswer {
  readonly answer: 'right' | 'wrong';
  readonly step: number;
}

export function moralWords(moral: RollupConclusion): string {
  if (typeof moral === 'string') return morals[moral];
  const did = moral.answer === 'right' ? 'agreed with a false' : 'disagreed with a true';
  return `You ${did} root after step ${groupDigits(moral.step)}, so the theft is final.`;
}

const morals = {
  caught: 'One honest challenger was enough to cancel the false batch.',
  unwatched: 'Nobody challenged the batch in time, so the theft is final.',
  blind: 'The replicas’ outdated program cannot detect the forgery, so the theft is final.',
  honest: 'The proof made the batch final without a challenge window.',
  unproved: 'The false batch was cancelled, because too few provers signed it.',
  bribed: 'Two provers signed the false root, which only works because our proof is simulated.',
  powerless: 'The sequencer could delay Alice’s withdrawal, but could not prevent it.',
} as const;

/** "Alice loses 15,000 USD and you lose 500 USD." */
export function lossWords(gains: Readonly<Record<RollupPerson, bigint>>, side: RollupSide | null): string {
  const losses = rollupPeople
    .filter((who) => gains[who] < 0n)
    .map((who) => `${objects(side)[who]} ${who === side ? 'lose' : 'loses'} ${dollarWords(gains[who])}`);
  return losses.length === 0 ? 'Nobody loses any money.' : `${sentenceCase(joinWithAnd(losses))}.`;
}

/** "You", "The sequencer", "Alice" */
function personName(person: RollupPerson, side: RollupSide | null): string {
  return person === side ? 'You' : names[person];
}

const names: Readonly<Record<RollupPerson, string>> = {
  watcher: 'The challenger',
  sequencer: 'The sequencer',
  alice: 'Alice',
  bob: 'Bob',
};

function objects(side: RollupSide | null): Readonly<Record<RollupPerson, string>> {
  const all = { watcher: 'the challenger', sequencer: 'the sequencer', alice: 'Alice', bob: 'Bob' };
  return side === null ? all : { ...all, [side]: 'you' };
}

/** Puts a verb after "You" or "The sequencer". */
function subject(person: RollupSide, side: RollupSide | null): (verb: string) => string {
  return (verb) => `${personName(person, side)} ${verb}${person === side ? '' : 's'}`;
}
