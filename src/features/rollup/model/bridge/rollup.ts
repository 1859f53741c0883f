/** Everything that a ledger with a rollup executes. It loads only for runs that need it. */

import { spellAmount } from '../../../../core/kernel/assets.ts';
import type { RecordKind } from '../../../../core/ledger/describe.ts';
import type { SignatureVerifier } from '../../../../core/ledger/keys.ts';
import type { LedgerRules } from '../../../../core/ledger/ledger-rules.ts';
import { type Amounts, programsOf, type RollupProgram } from '../execution/program.ts';
import { finalise, post, starterOf } from './batches.ts';
import { batches, disputes, readRollup } from './book.ts';
import { advanceClock, countOutsiderRow } from './clock.ts';
import { results } from './codes.ts';
import { answer, challenge, halve } from './disputes.ts';
import { claim, leave, refund } from './exits.ts';
import { enter, force } from './inbox.ts';
import { proverOf, refuterOf, resolve } from './judge.ts';
import { unlessLocked, usd } from './money.ts';
import { attesterOf } from './validity.ts';

/** The records of a rollup as the Inspector shows them. */
const tables: readonly RecordKind[] = [
  {
    name: 'rollup',
    columns: ['sequencer', 'batches', 'messages', 'escrow', 'burned'],
    rowsOf({ key }, state) {
      const rollup = key === '0a' ? readRollup(state) : null;
      if (rollup === null) return [];
      const { sequencer, batches: count, messages, escrow, burned, isClosed } = rollup;
      const values = [String(sequencer), String(count), String(messages), inWords(escrow), inUsd(burned)];
      return [{ id: isClosed ? 'closed' : 'open', values }];
    },
  },
  {
    name: 'batch',
    columns: ['poster', 'transactions', 'messages', 'posted in tick', 'disputes', 'bond'],
    rowsOf({ key, value }) {
      if (!key.startsWith('0a01')) return [];
      const { poster, transactions, messages, tick, disputes: open, bond } = batches.decode(value);
      const counts = [poster, transactions, messages, tick, open].map(String);
      return [{ id: keyNumber(key, 4), values: [...counts, inUsd(bond)] }];
    },
  },
  {
    name: 'dispute',
    columns: ['challenger', 'about', 'sequencer’s ticks', 'challenger’s ticks', 'bond'],
    rowsOf({ key, value }) {
      if (!key.startsWith('0a03')) return [];
      const { about, left, bond } = disputes.decode(value);
      const what = about.kind === 'root' ? `steps ${about.low + 1n} to ${about.high}` : about.kind;
      const ticks = [left.sequencer, left.challenger].map(String);
      return [{ id: keyNumber(key, 4), values: [keyNumber(key, 20, 8), what, ...ticks, inUsd(bond)] }];
    },
  },
];

const inUsd = (amount: bigint): string => spellAmount(amount, usd);
const inWords = (amounts: Amounts): string =>
  amounts.map(([asset, amount]) => spellAmount(amount, asset)).join(', ') || '–';

/** What a rollup adds to the rules of its main ledger. */
export function addRollup(
  main: LedgerRules,
  verifier: SignatureVerifier,
  programs: readonly [current: RollupProgram, outdated: RollupProgram] = programsOf(main, verifier),
): Partial<LedgerRules> {
  const operations = [
    starterOf(programs[0].genesis.hash),
    unlessLocked(post, main),
    finalise,
    attesterOf(verifier),
    unlessLocked(challenge, main),
    halve,
    answer,
    proverOf(programs),
    refuterOf(programs),
    resolve,
    unlessLocked(enter, main),
    force,
    claim,
    leave,
    refund,
    advanceClock,
  ];
  return { operations, records: tables, results, onAccepted: countOutsiderRow, tracesRoots: true };
}

function keyNumber(key: string, at: number, digits = 16): string {
  return String(BigInt(`0x${key.slice(at, at + digits)}`));
}
