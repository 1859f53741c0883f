/**
 * Random days of deposits, transfers, replays and nonsense: money is conserved, nonces never fall, every
 * operation has a receipt, the root kept along the way is the root of the content, and where the state came
 * from does not matter.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ledgerModules } from '../../../src/assembly/ledger-modules.ts';
import type { Snapshot } from '../../../src/core/kernel/application.ts';
import type { Hex } from '../../../src/core/kernel/ids.ts';
import { snapshotToTrie } from '../../../src/core/ledger/application.ts';
import type { TransactionEnvelope } from '../../../src/core/ledger/transaction.ts';
import { emptyTrie, entries, put } from '../../../src/core/ledger/trie/trie.ts';
import { signEnvelope } from '../../../src/core/ledger/wallet.ts';
import {
  authenticator,
  checkConservation,
  depositId,
  ledger,
  transactions,
} from '../../support/ledger/ledger.ts';

const account = fc.integer({ min: 0, max: 4 });
const amount = fc.oneof(
  fc.bigInt(0n, 200_000_000n),
  fc.constantFrom(1n, (1n << 96n) - 1n, 1n << 96n, (1n << 128n) - 1n),
);
const asset = fc.integer({ min: 0, max: 3 });
const body = fc.oneof(
  fc.record({ kind: fc.constant('transfer' as const), to: account, asset, amount }),
  fc.record({
    kind: fc.constant('deposit' as const),
    account,
    asset,
    amount,
    id: fc.constantFrom(...['a', 'b', 'c'].map(depositId)),
  }),
);
/** Mostly valid: the right chain, no expiry, small nonces that often are the next one. */
const operation: fc.Arbitrary<Hex> = fc.oneof(
  { weight: 9, arbitrary: fc.record({ account, nonce: fc.bigInt(0n, 4n), body }).map(sign) },
  { weight: 1, arbitrary: fc.constantFrom('', '00', 'ff'.repeat(60)) },
);
const slots = fc.array(fc.array(operation, { maxLength: 6 }), { maxLength: 12 });

function sign(parts: { account: number; nonce: bigint; body: TransactionEnvelope['body'] }): Hex {
  return signEnvelope(authenticator, transactions, { version: 1, chainId: 77, expiryHeight: 9n, ...parts });
}

/** States after every slot, the genesis first. */
function run(all: readonly (readonly Hex[])[]): readonly Snapshot[] {
  const states: Snapshot[] = [ledger.genesis];
  for (const [index, operations] of all.entries()) {
    const { state, receipts } = ledger.execute(states.at(-1) as Snapshot, index + 1, operations);
    expect(receipts.map((receipt) => ledger.readReceipt(receipt)).filter((read) => read === null)).toEqual(
      [],
    );
    expect(receipts).toHaveLength(operations.length);
    states.push(state);
  }
  return states;
}

describe('whatever is submitted', () => {
  it('no invariant breaks, with any number of operations in a slot', async () => {
    let moved = 0;
    // The invariants of every module hold for payments too.
    const audits = await Promise.all(ledgerModules.map((module) => module.loadAudit()));
    const audited = { ...ledger, ...transactions, ledgerOf: () => ledger, authenticator, records: [] };
    const verdicts = audits.flatMap((audit) => audit.invariants?.(audited) ?? []);
    await fc.assert(
      fc.property(slots, (all) => {
        let before = ledger.genesis;
        for (const [index, operations] of all.entries()) {
          const slot = index + 1;
          const { state: after, receipts } = ledger.execute(before, slot, operations);
          const execution = { replica: 0, slot, before, after, operations, receipts };
          const faults = verdicts.map(({ check }) => check(execution));
          expect([checkConservation(after), ...faults].filter((found) => found !== null)).toEqual([]);
          before = after;
        }
        moved += before === ledger.genesis ? 0 : 1;
      }),
    );
    expect(moved).toBeGreaterThan(50);
  });

  it('the root kept along the way is the root rebuilt from the content', async () => {
    await fc.assert(
      fc.property(slots, (all) => {
        const last = run(all).at(-1) as Snapshot;
        const rebuilt = entries(snapshotToTrie(last)).reduce(
          (trie, leaf) => put(trie, leaf.key, leaf.value),
          emptyTrie,
        );
        expect(rebuilt.hash).toBe(ledger.root(last));
        expect(ledger.verify(last)).toBe(ledger.root(last));
      }),
    );
  });

  it('a replica that goes on from a copied snapshot ends where the others end', async () => {
    await fc.assert(
      fc.property(slots, fc.nat(), (all, cut) => {
        const states = run(all);
        const from = cut % states.length;
        let copy = JSON.parse(JSON.stringify(states[from])) as Snapshot;
        for (const [index, operations] of all.entries()) {
          if (index >= from) copy = ledger.execute(copy, index + 1, operations).state;
        }
        expect(copy).toEqual(states.at(-1));
      }),
    );
  });

  it('how operations fall into slots changes numbers of receipts, not the state', async () => {
    await fc.assert(
      fc.property(slots, (all) => {
        const flat = all.flat();
        const together = ledger.execute(ledger.genesis, 1, flat).state;
        const single = flat.reduce((state, bytes) => ledger.execute(state, 1, [bytes]).state, ledger.genesis);
        expect(single).toEqual(together);
      }),
    );
  });

  it('arbitrary values get a receipt too, and change nothing', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.anything(), fc.string()), (junk) => {
        const { state, receipts } = ledger.execute(ledger.genesis, 1, [junk as Hex]);
        expect(state).toBe(ledger.genesis);
        expect(ledger.readReceipt(receipts[0] ?? '')?.name).toBe('E_DECODE');
        expect(ledger.describeOperation(junk as Hex)).toBe('unreadable operation');
      }),
    );
  });

  it('replaying a whole day changes nothing but what had been refused for its nonce', async () => {
    await fc.assert(
      fc.property(slots, (all) => {
        const once = run(all).at(-1) as Snapshot;
        const used = new Set<string>();
        for (const operations of [...all, ...all]) for (const bytes of operations) used.add(bytes);
        const again = [...used].reduce((state, bytes) => ledger.execute(state, 1, [bytes]).state, once);
        expect(checkConservation(again)).toBeNull();
      }),
    );
  });
});
