/** What the page of rollups says about each move, to both sides. */
import { describe, it } from 'vitest';
import { goldenWords } from '../../../../test/support/golden-words.ts';
import {
  deedWords,
  gainedWords,
  lossWords,
  moralWords,
  questionWords,
  type RollupChoice,
  type RollupConclusion,
  type RollupEvent,
  type RollupStep,
  stepWords,
} from '../text/rollup.ts';
import { type RollupLie, rollupLies, startWords } from '../text/stories.ts';

const says = goldenWords();
const usd = 1_000_000n;

const events: readonly RollupEvent[] = [
  { did: 'post', payments: 1_000, isHidden: false },
  { did: 'post', payments: 1_000, isHidden: true },
  { did: 'refuse', lacks: 'data' },
  { did: 'refuse', lacks: 'message' },
  { did: 'challenge', about: 'root' },
  { did: 'challenge', about: 'data' },
  { did: 'halve', step: 500, isAgreed: true },
  { did: 'halve', step: 750, isAgreed: false },
  { did: 'judge', step: 666, winner: 'watcher', isOutdated: false },
  { did: 'judge', step: 1_000, winner: 'sequencer', isOutdated: true },
  { did: 'show' },
  { did: 'silent' },
  { did: 'final' },
  { did: 'hand-in' },
  { did: 'pay', to: 'sequencer', amount: 15_000n * usd },
];

const payment = { kind: 'payment', from: 'alice', to: 'sequencer', amount: 15_000n * usd } as const;
const steps: readonly RollupStep[] = [
  { ...payment, isSigned: false },
  { ...payment, to: 'bob', isSigned: true },
  { kind: 'withdrawal' },
];

describe.each(['watcher', 'sequencer'] as const)('to the %s', (side) => {
  it('losses', () =>
    says(lossWords({ alice: -15_000n * usd, bob: 0n, sequencer: usd, watcher: -usd }, side)));
  it.each(Object.keys(rollupLies) as RollupLie[])('%s', (lie) => says(startWords(lie, side)));
  it.each(events)('$did', (rollupEvent) => says(deedWords(rollupEvent, side)));
});

it.each(steps)('$kind', (step) => says(stepWords(666, step)));

it.each<RollupChoice>(['challenge', 'demand', 'right', 'books', 'show', 'execute', 'leave'])(
  'asks: %s',
  (choice) => {
    says(questionWords(choice, 1_000));
  },
);

it.each<RollupConclusion>([
  'caught',
  'unwatched',
  'blind',
  'powerless',
  { answer: 'right', step: 750 },
  { answer: 'wrong', step: 500 },
])('the end: %j', (moral) => says(moralWords(moral)));

it.each([5_000n, 0n, -500n])('a gain of %s', (gain) => says(gainedWords(gain * usd)));
