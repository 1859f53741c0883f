/** The bytes of a batch, and the part of a state that one step needs. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decode } from '../../../core/ledger/bytes/encoding.ts';
import { get, put, remove, type Trie } from '../../../core/ledger/trie/trie.ts';
import { dataRoot, payloadCodec, readPayload, varint } from '../model/execution/payload.ts';
import { onWitness, witnessOf } from '../model/execution/witness.ts';
import { stateAt } from '../model/play/runs.ts';
import { alice, bob, Rollup } from './rollup.ts';

describe('the payload', () => {
  it('has one encoding for each number', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: 0n, max: (1n << 128n) - 1n }), (value) => {
        expect(decode(varint, varint.write(value))).toEqual({ ok: value });
      }),
    );
    for (const bytes of ['8000', '80', `${'ff'.repeat(18)}7f`, 'ff'.repeat(30)])
      expect(decode(varint, bytes)).toHaveProperty('refused');
  });

  it('can be read again, and its root binds the order', () => {
    const rollup = new Rollup();
    const entries = [rollup.pay(alice, bob, '10'), rollup.pay(bob, alice, '5')];
    expect(entries.map(({ kind }) => kind)).toEqual(['transfer', 'transfer']);
    expect(readPayload(payloadCodec.write(entries))).toEqual(entries);
    expect(readPayload(`${payloadCodec.write(entries)}00`)).toBeNull();
    expect(dataRoot(entries.toReversed())).not.toBe(dataRoot(entries));
  });

  it('holds other transactions whole, and executes them', () => {
    const rollup = new Rollup();
    const entry = rollup.localLedger.sign({ kind: 'withdraw', account: alice, asset: 'USD', amount: '400' });
    expect(entry.kind).toBe('whole');
    const before = stateAt(rollup.poster).hash;
    rollup.post([entry]);
    expect(stateAt(rollup.poster).hash).not.toBe(before);
  });
});

describe('the part of a state', () => {
  const rollup = new Rollup();
  rollup.post([]);
  const state = stateAt(rollup.poster);
  const [program] = rollup.localLedger.programs;
  const step = rollup.pay(alice, bob, '10');
  const run = (part: Trie) => program.run(part, step, 2n).hash;

  it('gives a step the same result as the whole state', () => {
    const witness = witnessOf(state, run);
    expect(onWitness(state.hash, witness, run)).toBe(run(state));
    expect(witness.length / 2).toBeLessThan(1_000);
  });

  it('refuses a record that the proof leaves out', () => {
    const witness = witnessOf(state, (seen) => get(seen, '0100000001'));
    expect(onWitness(state.hash, witness, (part) => get(part, '0100000001'))).not.toBeNull();
    expect(onWitness(state.hash, witness, run)).toBeNull();
  });

  it('refuses another state, and any changed byte', () => {
    const witness = witnessOf(state, run);
    expect(onWitness('ab'.repeat(32), witness, run)).toBeNull();
    for (let at = 0; at < witness.length; at += 2) {
      const changed = witness.slice(0, at) + (witness[at] === '0' ? '1' : '0') + witness.slice(at + 1);
      expect(onWitness(state.hash, changed, run)).toBeNull();
    }
  });

  it('suffices for any changes, also for deletions', async () => {
    const key = fc.integer({ min: 0, max: 40 }).map((number) => number.toString(16).padStart(4, '0'));
    const change = fc.tuple(key, fc.boolean());
    await fc.assert(
      fc.property(fc.array(key), fc.array(change), (keys, changes) => {
        const before = keys.reduce((trie: Trie, stored) => put(trie, stored, 'aa'), state);
        const work = (trie: Trie) =>
          changes.reduce(
            (now, [changed, isPut]) => (isPut ? put(now, changed, 'bb') : remove(now, changed)),
            trie,
          ).hash;
        expect(onWitness(before.hash, witnessOf(before, work), work)).toBe(work(before));
      }),
    );
  });
});
