/**
 * Escrow contracts against bounds and traces that another interpreter computed
 * (src/features/market/test/vectors/contracts.json). These tests never skip.
 */
import { describe, expect, it } from 'vitest';
import { decode } from '../../../../core/ledger/bytes/encoding.ts';
import { codes } from '../../model/codes.ts';
import { boundsOf, checkTerm } from '../../model/contracts/bounds.ts';
import { stateCodec, termCodec } from '../../model/contracts/bytes.ts';
import {
  type ContractEffect,
  type ContractInput,
  type EscrowResult,
  openedAt,
  step,
} from '../../model/contracts/escrow.ts';
import { held, inputOf, kept, termOf } from '../support/contracts.ts';
import { contracts } from '../support/vectors.ts';

const vectors = contracts();
/** The trace's name begins with one of these. */
const termOfTrace: readonly (readonly [prefix: string, term: string])[] = [
  ['european_call', 'european_call_physical'],
  ['forward', 'forward_cash'],
  ['call_spread', 'bull_call_spread'],
  ['straddle', 'straddle_capped'],
  ['loan', 'collateralised_loan'],
  ['dvp', 'dvp'],
  ['escrow', 'escrow_arbiter'],
];

const named = (name: string) => {
  const written = vectors.terms[name];
  if (!written) throw new Error(`no term ${name}`);
  return termOf(written);
};

it('holds 7 terms and 17 traces', () => {
  expect([Object.keys(vectors.bounds).length, vectors.traces.length]).toEqual([7, 17]);
});

describe('bounds', () => {
  it.each(Object.entries(vectors.bounds))('%s', (name, { max_time, max_inputs, nodes }) => {
    const term = named(name);
    expect(boundsOf(term)).toMatchObject({ latest: BigInt(max_time), inputs: max_inputs, nodes });
    expect(checkTerm(term, 1000n)).toBeNull();
    expect(decode(termCodec, termCodec.write(term))).toEqual({ ok: term });
  });
});

describe('traces', () => {
  it.each(vectors.traces)('$name', ({ name, steps, closed, conserved }) => {
    let term = named(termOfTrace.find(([prefix]) => name.startsWith(prefix))?.[1] ?? name);
    let state = openedAt(1000n);
    const done: { input: ContractInput | null; outcome: EscrowResult }[] = [];
    for (const { time, input: given, code, effects } of steps) {
      const input = given && inputOf(given);
      const outcome = step(term, state, BigInt(time), input);
      expect(outcome.code).toBe(codes[code as keyof typeof codes]);
      expect(outcome.effects.map(written)).toEqual(effects);
      ({ term, state } = outcome);
      done.push({ input, outcome });
      const expected = kept(done);
      const money = expect(held(state, expected));
      (conserved ? money : money.not).toEqual(expected);
      expect(decode(stateCodec, stateCodec.write(state))).toEqual({ ok: state });
    }
    expect(term.kind === 'close' && state.accounts.length === 0).toBe(closed);
  });
});

/** An effect as the file writes it. */
function written(effect: ContractEffect): object {
  if (effect.kind === 'nothing') return { warn: 'NON_POSITIVE_PAY' };
  if (effect.kind === 'short')
    return { warn: 'PARTIAL_PAY', want: Number(effect.owed), paid: Number(effect.paid) };
  return { pay: effect.party, asset: effect.asset, amount: Number(effect.amount) };
}
