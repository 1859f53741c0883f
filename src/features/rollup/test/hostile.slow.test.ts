/** Any bytes that somebody can sign get a receipt: a transaction that stops a replica would stop them all. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { loadRules } from '../../../assembly/ledger.ts';
import type { Snapshot } from '../../../core/kernel/application.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { OperationField } from '../../../core/kernel/operation.ts';
import { createLedger } from '../../../core/ledger/application.ts';
import { createGenesis, createVerifier } from '../../../core/ledger/keys.ts';
import { readAccount } from '../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { createTransactionCodec } from '../../../core/ledger/transaction.ts';
import { signEnvelope } from '../../../core/ledger/wallet.ts';
import { rollupModule } from '../model/ledger.ts';
import { watch } from '../model/play/actors.ts';
import { alice, bob, Rollup, sequencer, watcher } from './rollup.ts';

const authenticator = createSimulated(7);
const verifier = createVerifier(authenticator);
const rules = await loadRules([rollupModule], verifier);
const ledger = createLedger(createGenesis(authenticator, []), verifier, rules);
const transactions = createTransactionCodec(rules.operations);

const small = fc.oneof(fc.integer({ min: 0, max: 4 }), fc.integer({ min: 0, max: 2 ** 32 - 1 }));
const large = fc.oneof(fc.bigInt({ min: 0n, max: 4n }), fc.bigInt({ min: 0n, max: (1n << 64n) - 1n }));
const bytes = (seen: readonly string[]) =>
  fc.oneof(
    fc.constantFrom(...seen),
    fc.uint8Array({ maxLength: 80 }).map((data) => Buffer.from(data).toString('hex')),
  );

function anyValue({ kind }: OperationField, seen: readonly string[]): fc.Arbitrary<unknown> {
  if (kind === 'bytes') return bytes(seen);
  if (kind === 'account') return fc.oneof(fc.constantFrom(sequencer, watcher, alice, bob), small);
  if (kind === 'asset') return small.map((number) => number % 65_536);
  return kind === 'count' || kind === 'amount' ? large : small;
}

/** One rollup before its first batch, one with a dispute, and one at its last step. */
const states = [0, 1, 9].map((moves) => {
  const rollup = new Rollup({ isLiar: true });
  const entries = [rollup.pay(alice, sequencer, '900', sequencer), rollup.pay(alice, bob, '1')];
  if (moves > 0) rollup.post(entries);
  if (moves === 1) rollup.ok(watch(rollup.other, rollup.localLedger.view));
  const { rows, view } = rollup.localLedger;
  const data = rows
    .flatMap(({ row }) => Object.values(row))
    .filter((value) => /^([0-9a-f]{2}){8,}$/.test(`${value}`));
  return { state: view.ledger, tick: rows.length + 1, seen: ['00', ...data.map(String)] };
});

it.each(rollupModule.operations)('$declared.name', async ({ declared, bytes: names }) => {
  const cases = fc.constantFrom(...states).chain(({ state, tick, seen }) => {
    const fields = declared.fields.filter(({ name }) => names.includes(name));
    const values = Object.fromEntries(fields.map((field) => [field.name, anyValue(field, seen)]));
    const sender = declared.signedBy[0] === 0 ? fc.constant(0) : fc.constantFrom(sequencer, watcher, alice);
    return fc.record({
      state: fc.constant(state),
      tick: fc.constant(tick),
      sender,
      values: fc.record(values),
    });
  });
  await fc.assert(
    fc.property(cases, ({ state, tick, sender: account, values }) => {
      const { nonce } = readAccount(createTrieView(state), account);
      const body = { kind: declared.name, ...values };
      const envelope = { version: 1, chainId: 77, account, nonce, expiryHeight: 1_000n, body };
      const operation = signEnvelope(authenticator, transactions, envelope as never);
      // Snapshots are opaque, and the local ledger has the tree behind them.
      const { receipts } = ledger.execute(state as unknown as Snapshot, tick, [operation]);
      const read = ledger.readReceipt(receipts[0] ?? '');
      expect(read).not.toBeNull();
      expect(['E_AUTH', 'E_NONCE', 'E_DECODE']).not.toContain(read?.name);
    }),
    { numRuns: 200 },
  );
});
