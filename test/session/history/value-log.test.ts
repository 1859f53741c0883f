/** Letters of contested values: first come, first lettered, for the whole session. */
import { describe, expect, it } from 'vitest';
import type { OperationReading } from '../../../src/core/kernel/application.ts';
import type { MessageSummary } from '../../../src/core/kernel/present.ts';
import { ValueLog } from '../../../src/session/history/value-log.ts';

const says = (slot: number, digest: string, view: number | null = 0): MessageSummary => ({
  type: 'PREPARE',
  view,
  slot,
  digest,
  hollow: false,
  pips: 0,
  text: '',
});

/** An operation of these runs is the nonce of the same payment. */
const as = (nonce: string): OperationReading => ({
  text: 'account 1 pays 25.00 USD to account 2',
  short: '25 USD to account 2',
  account: 1,
  nonce,
  row: { kind: 'transfer' },
});
const asking =
  (operation: string, client: 'c0' | 'c1' = 'c0') =>
  () => [{ type: 'REQUEST', client, timestamp: 1, operation, signature: '' } as const];

describe('letters of values', () => {
  it('follow the order of first sight in the run, and are listed from a slot’s second value on', () => {
    const log = new ValueLog();
    log.see(says(1, 'ff'), 3);
    log.see(says(2, 'cc'), 4);
    expect(log.contestedAt(4, as)).toEqual([]);
    log.see(says(1, '00', 1), 9);
    expect(log.contestedAt(8, as)).toEqual([]);
    expect(log.contestedAt(9, as)).toEqual([
      { slot: 1, digest: 'ff', letter: 'A', rank: 0 },
      { slot: 1, digest: '00', letter: 'C', rank: 1 },
    ]);
    expect(log.indexOf(says(1, '00'))).toBe(1);
  });

  it.each([
    ['a no-op', '0'.repeat(64), 0, 1, ['A', null, 'B']],
    ['an empty block of another replica', 'ee', 0, 2, ['A', null, 'B']],
    ['an empty block of another view', 'ee', 1, 1, ['A', null, 'B']],
    ['a liar’s empty twin', 'ee', 0, 1, ['A', 'B', 'C']],
  ])('of an empty rival: %s', (_, digest, view, sender, letters) => {
    const log = new ValueLog();
    log.see(says(1, 'ff'), 1, asking('0'), 1);
    log.see({ ...says(1, digest, view), hollow: true }, 2, () => [], sender);
    log.see(says(2, 'cc'), 3, asking('1'), 1);
    expect(['ff', digest, 'cc'].map((value) => log.letterAt(value, 9))).toEqual(letters);
    expect(log.contestedAt(9, as).map(({ letter }) => letter)).toEqual(letters.slice(0, 2).filter(Boolean));
  });

  it('say what each value asks for, and tell equal payments apart', () => {
    const log = new ValueLog();
    log.see(says(1, 'ff'), 1, asking('0'));
    log.see({ ...says(1, '00'), hollow: true }, 2);
    log.see(says(1, 'aa'), 3);
    const words = (slot: number) =>
      log.contestedAt(9, as).flatMap((value) => (value.slot === slot ? [value.asks] : []));
    expect(words(1)).toEqual(['25 USD to account 2', 'an empty block', undefined]);
    log.see(says(2, 'ff'), 4, asking('0'));
    log.see(says(2, 'ee'), 5, asking('1'));
    expect(words(2)).toEqual(['payment 1: 25 USD to account 2', 'payment 2: 25 USD to account 2']);
    log.see(says(3, 'ff'), 6, asking('0'));
    log.see(says(3, 'dd'), 7, asking('0', 'c1'));
    expect(words(3)).toEqual(['25 USD to account 2, sent by c0', '25 USD to account 2, sent by c1']);
    log.see({ ...says(4, 'b1b1'), hollow: true }, 8);
    log.see({ ...says(4, 'b2b2'), hollow: true }, 9);
    expect(words(4)).toEqual(['an empty block, hash b1b1', 'an empty block, hash b2b2']);
  });

  it('are not for digests of states', () => {
    const log = new ValueLog();
    log.see(says(1, 'ff'), 1);
    log.see(says(1, '00', null), 2);
    expect(log.contestedAt(2, as)).toEqual([]);
    expect(log.indexOf(says(1, '00', null))).toBe(-1);
  });

  it('a branch forgets what it has not seen', () => {
    const log = new ValueLog();
    log.see(says(1, 'ff'), 1);
    log.see(says(1, '00'), 5);
    const branch = log.upTo(4);
    branch.see(says(1, 'aa'), 6);
    const contestedNames = (values: ValueLog) =>
      values.contestedAt(9, as).map(({ letter, digest }) => `${letter} ${digest}`);
    expect([contestedNames(branch), contestedNames(log)]).toEqual([
      ['A ff', 'B aa'],
      ['A ff', 'B 00'],
    ]);
  });
});

it('gives a client’s first value the name from the scenario, and other values an unused letter', () => {
  const log = new ValueLog([], ['A', 'foo']);
  log.see(says(1, 'aa'), 1, asking('1', 'c1'));
  log.see(says(2, 'bb'), 2, asking('2', 'c1'));
  log.see(says(3, 'cc'), 3, asking('3', 'c0'));
  expect(['aa', 'bb', 'cc'].map((digest) => log.letterAt(digest, 3))).toEqual(['foo', 'B', 'A']);
  const branch = log.upTo(1);
  branch.see(says(2, 'dd'), 2, asking('4', 'c0'));
  branch.see(says(3, 'ee'), 3, asking('5', 'c1'));
  expect(['aa', 'dd', 'ee'].map((digest) => branch.letterAt(digest, 3))).toEqual(['foo', 'A', 'B']);
});

it('a value that was first sent as a digest has words from the first message with its request', () => {
  const log = new ValueLog();
  log.see(says(1, 'a'), 1, asking('0', 'c1'));
  log.see(says(1, 'b'), 2);
  log.see(says(1, 'b'), 5, asking('1'));
  const hasWords = (values: ValueLog, cursor: number) =>
    [
      values.wordsFor(1, 'b', cursor, as),
      values.keyOf(['b'], cursor, as)[0].words,
      values.contestedAt(cursor, as)[1].asks,
    ].map(Boolean);
  expect(hasWords(log, 4)).toEqual([false, false, false]);
  expect(hasWords(log, 5)).toEqual([true, true, true]);
  expect(hasWords(log.upTo(4), 9)).toEqual([false, false, false]);
  expect(hasWords(log.upTo(5), 9)).toEqual([true, true, true]);
});

it('finds the earlier value with the same requests, also for a value that was named before it was sent', () => {
  const log = new ValueLog();
  log.see(says(1, 'aa'), 1, asking('0'));
  log.names.add({ digest: 'bb', requests: null }, 2);
  log.see(says(2, 'bb'), 3, asking('0'));
  expect(log.names.find('bb', 2)).toMatchObject({ cursor: 2, originalDigest: 'bb' });
  expect(log.names.find('bb', 3)).toMatchObject({ cursor: 2, originalDigest: 'aa' });
});
