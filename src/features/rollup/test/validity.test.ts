/** The simulated validity proof: which receipts make a batch final. */
import { expect, it } from 'vitest';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { receiptCodec, statementOf } from '../model/bridge/validity.ts';
import { attestation } from '../model/play/provers.ts';
import type { ExecutedBatch } from '../model/play/runs.ts';
import { alice, bob, Rollup, sequencer } from './rollup.ts';

function withTwoBatches(type = 'simulated-validity'): Rollup {
  const rollup = new Rollup({ type });
  for (const amount of ['1', '2']) rollup.post([rollup.pay(alice, bob, amount)]);
  return rollup;
}

function receiptOf({ localLedger }: Rollup, batch: bigint, signers: readonly number[]): string {
  const statement = statementOf(createTrieView(localLedger.view.ledger), batch);
  return receiptCodec.write(signers.map((signer) => [signer, localLedger.signAs(signer, statement)]));
}

const attest = (batch: number, proof: string) => ({ kind: 'attest', account: sequencer, batch, proof });

it('needs two different provers who signed this batch', () => {
  const rollup = withTwoBatches();
  const once = receiptOf(rollup, 1n, [701]);
  const second = receiptOf(rollup, 2n, [701, 702]);
  const wrong = [once, receiptOf(rollup, 1n, [sequencer, 701]), `00000002${once.slice(8).repeat(2)}`, second];
  expect(wrong.map((proof) => rollup.send(attest(1, proof)))).toEqual(
    ['1 signature', '1 signature', '2 signatures', '2 signatures'].map((missing) => `E_PROVERS: ${missing}`),
  );
  expect(rollup.send(attest(2, second))).toBe('E_EARLIER: 1 batch');
  rollup.ok(attest(1, receiptOf(rollup, 1n, [701, 703])));
  rollup.ok(attest(2, second));
  expect([rollup.pending(), rollup.usdOf(sequencer)]).toEqual([false, 50_000]);
});

it('does not shorten the wait in another kind of rollup', () => {
  const rollup = withTwoBatches('rollup');
  expect(rollup.send(attest(1, receiptOf(rollup, 1n, [701, 702])))).toBe('E_TURN');
});

it('a batch without it loses its bond, and the next one gets its own back', () => {
  const rollup = withTwoBatches();
  rollup.wait(20);
  for (const batch of [1, 2]) rollup.ok({ kind: 'finalise', account: bob, batch });
  expect([rollup.pending(), rollup.usdOf(sequencer)]).toEqual([false, 40_000]);
});

it('honest provers sign no batch with a forged transfer, because readers could not tell it apart', () => {
  const rollup = new Rollup({ type: 'simulated-validity' });
  rollup.post([rollup.pay(alice, bob, '1', bob)]);
  expect(rollup.send(attestation(rollup.localLedger, rollup.other.runs[0] as ExecutedBatch))).toBe(
    'E_PROVERS: 2 signatures',
  );
});
