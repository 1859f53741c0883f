/** The alarm when the replicas of a market disagree. */
import { it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import type { LedgerSplit } from '../../model/difference.ts';
import { splitWords } from '../../text/split.ts';

const says = goldenWords();

const split: LedgerSplit = {
  command: 'account 1 buys 10 Q69 from account 2 for 2,939.90 USD each',
  accepted: [0, 1],
  refused: [2, 3],
  reason: 'not enough margin',
  cause: { kind: 'price', about: 'Q69', mine: 2_939_907_560n, theirs: 2_939_907_559n },
  moved: 29_399_000_000n,
  needed: 3,
};

it.each<readonly [string, Partial<LedgerSplit>, string]>([
  ['a last digit', {}, 'state-root'],
  ['a margin', { cause: { kind: 'margin', about: '4', mine: 28_205n, theirs: 64_956_000_000n } }, 'x'],
  ['nothing that is seen before', { cause: null }, 'x'],
  ['a majority', { accepted: [1, 2, 3], refused: [0] }, 'x'],
  ['a run that stops', {}, 'progress'],
])('%s', (_, changes, property) => {
  const { headline, because } = splitWords({ ...split, ...changes }, { property, headline: 'No answer' });
  says(`${headline}. ${because.replaceAll('\n', ' ')}`);
});
