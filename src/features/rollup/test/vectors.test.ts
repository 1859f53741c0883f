/** The rollup against numbers computed outside this project (src/features/rollup/test/vectors.json). */
import { expect, it } from 'vitest';
import { commitments } from '../../../../test/support/vectors.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import type { Digest } from '../../../core/kernel/ids.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import type { Trie } from '../../../core/ledger/trie/trie.ts';
import { disputes } from '../model/bridge/book.ts';
import { costOf, type Mode } from '../model/costs/costs.ts';
import { type BatchEntry, entryCodec } from '../model/execution/payload.ts';
import type { RollupProgram } from '../model/execution/program.ts';
import { defend, watch } from '../model/play/actors.ts';
import { createLocalLedger } from '../model/play/local-ledger.ts';
import { type Actor, nextBatch, replayBatch } from '../model/play/runs.ts';
import vectors from './vectors.json' with { type: 'json' };

it('a transfer takes as many bytes as expected', () => {
  const signature = 'ab'.repeat(64);
  const transfer = { kind: 'transfer', account: 1001, to: 1002, asset: 1, amount: 25_000_000n, signature };
  const size = entryCodec.write(transfer as BatchEntry).length / 2;
  expect(size).toBe(vectors.sizes.compressed_with_sig);
  expect(size - 64).toBe(vectors.sizes.compressed_no_sig);
});

it.each(vectors.cost_rows)('the cost of n = $n, $mode, $l2_tx_per_batch in a batch', (row) => {
  const mode: Mode = row.mode === 'optimistic' ? 'optimistic' : row.l2_tx_per_batch ? 'validity' : 'direct';
  const { squareMessages, linearMessages, bytes } = costOf(
    BigInt(row.n),
    mode,
    BigInt(row.l2_tx_per_batch ?? 1),
  );
  const found = [squareMessages, linearMessages, bytes].map((millionths) => Number(millionths) / 1e6);
  expect(found).toEqual([row.pbft_msgs_per_tx, row.linear_msgs_per_tx, row.leader_payload_bytes_per_tx]);
});

/** A program whose states are the roots of a list, and the judge's one, which follows the honest list. */
function following(roots: readonly Digest[]): RollupProgram {
  const state = (hash = ''): Trie => ({ kind: 'leaf', hash, keyHash: '', key: '', value: '' });
  return { genesis: state(roots[0]), run: ({ hash }) => state(roots[roots.indexOf(hash) + 1]) };
}

it('the transcript of a dispute, played by both sides on the ledger', () => {
  const { steps, honest, claim, rounds, one_step: last } = vectors.bisection;
  expect(honest).toEqual(honest.map((_, index) => digestText(`h${index}`)));
  const programs = [following(honest), following(claim)] as const;
  const opening = [
    { account: 500, usd: 10_000n },
    { account: 600, usd: 500n },
  ];
  const localLedger = createLocalLedger(createSimulated(7), opening, programs);
  localLedger.send({ kind: 'rollup', sequencer: 500, type: 'rollup', judge: 'current' });
  const entries = Array.from({ length: steps }, (): BatchEntry => ({ kind: 'whole', transaction: '' }));
  const liar: Actor = { account: 500, program: programs[1], runs: [] };
  const { row, run } = nextBatch(liar, localLedger.view.ledger, entries);
  localLedger.send(row);
  const sequencer = { ...liar, runs: [run] };
  const challenger = replayBatch({ account: 600, program: programs[0], runs: [] }, run);
  const disputed = () => {
    const about = disputes.read(createTrieView(localLedger.view.ledger), [1n, 600])?.about;
    return about?.kind === 'root' ? about : null;
  };
  expect(localLedger.send(watch(challenger, localLedger.view) ?? row)).toBe('OK');
  for (const { lo, hi, claim_mid: middle, challenger_says: says } of rounds) {
    expect(disputed()).toMatchObject({ low: BigInt(lo), high: BigInt(hi) });
    const halved = defend(sequencer, localLedger.view);
    expect(halved).toMatchObject({ kind: 'halve', root: middle });
    expect(halved && localLedger.send(halved)).toBe('OK');
    const answer = watch(challenger, localLedger.view);
    expect(answer).toMatchObject({ kind: 'answer', answer: says === 'agree' ? 'right' : 'wrong' });
    expect(answer && localLedger.send(answer)).toBe('OK');
  }
  const [low, high] = [last.pre_index, last.post_index].map(BigInt);
  expect(disputed()).toMatchObject({ low, high, from: last.pre_root, to: last.claimed_post });
  expect(
    programs[0].run({ ...programs[0].genesis, hash: last.pre_root }, { kind: 'whole', transaction: '' }, 1n)
      .hash,
  ).toBe(last.re_executed_post);
  const proof = watch(challenger, localLedger.view);
  expect(proof).toMatchObject({ kind: 'prove' });
  expect(proof && localLedger.send(proof)).toBe('OK');
  expect(localLedger.rows.at(-1)?.event).toMatchObject({
    winner: 600,
    won: 5_000_000_000n,
    burned: 5_000_000_000n,
  });
});

it('a signed transfer is as long as expected before it is compressed', () => {
  expect(commitments().transactions[0]?.raw_len).toBe(vectors.sizes.raw_transfer);
});
