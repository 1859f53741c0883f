/** What a contract can still need at most, read from the bytes of its terms. */
import type { Hex } from '../../../../core/kernel/ids.ts';
import { createNumberReader } from '../../../../core/ledger/audit/raw-state.ts';

export interface TermNeeds {
  /** Steps that can still change the contract: one for each wait on the longest way to its end. */
  readonly steps: number;
  /** The last time until which it can wait. */
  readonly latest: bigint;
}

type Reader = ReturnType<typeof createNumberReader>;

export function needsOf(term: Hex): TermNeeds {
  return readTerm(createNumberReader(term));
}

/** By the first byte: the end, a payment, a branch, a wait, a number to remember. */
function readTerm(from: Reader): TermNeeds {
  const kind = from.small(1);
  if (kind === 0) return { steps: 0, latest: 0n };
  if (kind === 1) {
    skipTexts(from);
    from.skip(1 + 2);
    skipValue(from);
    return readTerm(from);
  }
  if (kind === 2) {
    skipTest(from);
    return maxNeeds([readTerm(from), readTerm(from)]);
  }
  if (kind === 3) {
    const cases = from.items(() => readCase(from), 1);
    const until = from.wide(8);
    const { steps, latest } = maxNeeds([...cases, readTerm(from)]);
    return { steps: steps + 1, latest: latest > until ? latest : until };
  }
  skipText(from);
  skipValue(from);
  return readTerm(from);
}

function maxNeeds(ways: readonly TermNeeds[]): TermNeeds {
  return {
    steps: Math.max(...ways.map(({ steps }) => steps)),
    latest: ways.reduce((last, { latest }) => (latest > last ? latest : last), 0n),
  };
}

/** What the wait is for, a deposit, a choice or a condition, and how the contract goes on after it. */
function readCase(from: Reader): TermNeeds {
  const kind = from.small(1);
  if (kind === 2) skipTest(from);
  else {
    skipTexts(from);
    if (kind === 1) from.items(() => from.skip(32), 1);
    else {
      from.skip(2);
      skipValue(from);
    }
  }
  return readTerm(from);
}

/** A number, something to read, an operation on two values, or one of two values. */
function skipValue(from: Reader): void {
  const kind = from.small(1);
  if (kind === 0) from.skip(16);
  else if (kind === 1) skipTexts(from);
  else {
    if (kind === 8) skipTest(from);
    skipValue(from);
    skipValue(from);
  }
}

/** A comparison of two values, two tests together, or the opposite of one. */
function skipTest(from: Reader): void {
  const kind = from.small(1);
  const skip = kind < 3 ? skipValue : skipTest;
  skip(from);
  if (kind !== 5) skip(from);
}

function skipText(from: Reader): void {
  from.skip(from.small(4));
}

/** Two texts: from whom to whom, or a name and who gives it a value. */
function skipTexts(from: Reader): void {
  skipText(from);
  skipText(from);
}
