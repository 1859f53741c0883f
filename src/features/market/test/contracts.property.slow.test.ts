/**
 * Contracts drawn at random. Payoffs obey the laws of their algebra. A process keeps or pays out every
 * deposit, takes no more inputs than its bound, ends after its last timeout with nothing left, and refuses
 * with listed codes only. An enforced payoff pays what the algebra says.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Codec, decode } from '../../../core/ledger/bytes/encoding.ts';
import { codes } from '../model/codes.ts';
import { boundsOf, checkTerm } from '../model/contracts/bounds.ts';
import { inputCodec, stateCodec, termCodec } from '../model/contracts/bytes.ts';
import { type Agreement, collateralFor, effectsOf, enforce } from '../model/contracts/enforce.ts';
import { type ContractInput, type EscrowResult, openedAt, recall, step } from '../model/contracts/escrow.ts';
import { evaluate, number } from '../model/contracts/expression.ts';
import { both, call, forward, give, put, scale, zero } from '../model/contracts/instruments.ts';
import { flows, net, type Payoff, type PriceAt, payoffAt } from '../model/contracts/payoff.ts';
import { checkPayoff } from '../model/contracts/payoff-bounds.ts';
import { payoffLine } from '../model/contracts/payoff-line.ts';
import { held, kept } from './support/contracts.ts';
import {
  drawnInput,
  drawnMove,
  drawnPayoff,
  drawnPrices,
  drawnStraight,
  drawnTerm,
  drawnValue,
  type Move,
} from './support/drawn-contracts.ts';

const start = 1000n;

describe('a payoff', () => {
  const same = (left: Payoff, right: Payoff, priceAt: (time: bigint) => bigint) =>
    expect(flows(left, start, priceAt)).toEqual(flows(right, start, priceAt));

  it('obeys the laws of the algebra', async () => {
    await fc.assert(
      fc.property(drawnPayoff, drawnPayoff, drawnValue, drawnPrices, (a, b, by, priceAt) => {
        same(give(give(a)), a, priceAt);
        same(both(zero, a), a, priceAt);
        same(scale(number(1n), a), a, priceAt);
        same(give(both(a, b)), both(give(a), give(b)), priceAt);
        same(scale(by, both(a, b)), both(scale(by, a), scale(by, b)), priceAt);
      }),
    );
  });

  it('of a call minus a put is that of a forward', async () => {
    const amount = fc.bigInt(0n, 10n ** 15n);
    await fc.assert(
      fc.property(amount, amount, (strike, price) => {
        const parts = both(call(strike, 2000n), give(put(strike, 2000n)));
        const priceAt = () => price;
        expect(net(flows(parts, start, priceAt))).toEqual(net(flows(forward(strike, 2000n), start, priceAt)));
      }),
    );
  });
});

describe('the line of a payoff', () => {
  it('goes through its value at every price, except on curves', async () => {
    const high = 200_000n;
    await fc.assert(
      fc.property(drawnStraight, fc.bigInt(0n, high), (payoff, price) => {
        const line = payoffLine(payoff, { low: 0n, high });
        const index = line.findIndex((point) => point.price >= price);
        const [to, from] = [line[index], line[index - 1]] as const;
        if (!to || !from) {
          expect(line[0]).toEqual({ price, value: payoffAt(payoff, price) });
          return;
        }
        const rise = (to.value - from.value) * (price - from.price);
        expect(payoffAt(payoff, price) * (to.price - from.price)).toBe(
          from.value * (to.price - from.price) + rise,
        );
      }),
      { numRuns: 500 },
    );
  });
});

describe('a process', () => {
  it('keeps every promise, whatever is sent to it', async () => {
    const seen = new Set<number>();
    let [taken, paid] = [0, 0];
    await fc.assert(
      fc.property(drawnTerm, fc.array(drawnMove, { minLength: 4, maxLength: 12 }), (first, moves) => {
        fc.pre(checkTerm(first, start) === null);
        const bounds = boundsOf(first);
        let run: EscrowResult = { code: codes.OK, term: first, state: openedAt(start), effects: [] };
        const done: { input: ContractInput | null; outcome: EscrowResult }[] = [];
        let changes = 0;
        const go = (now: bigint, input: ContractInput | null) => {
          const before = run;
          run = step(before.term, before.state, now, input);
          done.push({ input, outcome: run });
          seen.add(run.code);
          expect([codes.OK, codes.E_TIME, codes.E_NO_MATCH, codes.E_OVERFLOW]).toContain(run.code);
          if (run.code !== codes.OK) expect(run).toEqual({ ...before, code: run.code, effects: [] });
          else if (run.term !== before.term && done.length > 1) changes++;
          const expected = kept(done);
          expect(held(run.state, expected)).toEqual(expected);
          expect(run.state.accounts.every(({ amount }) => amount > 0n)).toBe(true);
          expect(step(run.term, run.state, run.state.time)).toEqual({ ...run, code: codes.OK, effects: [] });
          expect(decode(stateCodec, stateCodec.write(run.state))).toEqual({ ok: run.state });
        };
        go(start, null);
        for (const move of moves) go(run.state.time + move.wait, inputFor(move, run));
        taken += changes;
        go(bounds.latest > run.state.time ? bounds.latest : run.state.time, null);
        expect([run.term.kind, run.state.accounts]).toEqual(['close', []]);
        expect(changes).toBeLessThanOrEqual(bounds.inputs);
        paid += done.flatMap(({ outcome }) => outcome.effects).filter(({ kind }) => kind === 'pay').length;
      }),
      { numRuns: 300 },
    );
    expect([...seen].sort((a, b) => a - b)).toEqual([
      codes.OK,
      codes.E_OVERFLOW,
      codes.E_TIME,
      codes.E_NO_MATCH,
    ]);
    expect(taken).toBeGreaterThan(200);
    expect(paid).toBeGreaterThan(50);
  });

  it('is its bytes', async () => {
    const same = <T>(codec: Codec<T>, value: T) =>
      expect(decode(codec, codec.write(value))).toEqual({ ok: value });
    await fc.assert(
      fc.property(drawnTerm, drawnInput, (term, input) => {
        same(termCodec, term);
        same(inputCodec, input);
      }),
    );
  });
});

describe('an enforced payoff', () => {
  const assets = [1, 2];
  /** Payments to the holder without the deposits that came back, by asset. */
  const received = (payoff: Payoff, agreement: Agreement, priceAt: PriceAt) => {
    const effects = effectsOf(payoff, agreement, priceAt);
    const sum = (asset: number) =>
      effects.reduce(
        (all, effect) =>
          effect.kind === 'pay' && effect.party === 'holder' && effect.asset === asset
            ? all + effect.amount
            : all,
        -(
          agreement.deposits.find((deposit) => deposit.by === 'holder' && deposit.asset === asset)?.amount ??
          0n
        ),
      );
    return { sums: assets.map(sum), isShort: effects.some(({ kind }) => kind === 'short') };
  };
  const owed = (payoff: Payoff, priceAt: PriceAt) =>
    assets.map((asset) =>
      flows(payoff, start, priceAt).reduce(
        (all, flow) => (flow.asset === asset ? all + flow.amount : all),
        0n,
      ),
    );

  it('pays what the algebra says when the deposits are large enough', async () => {
    const deposits = assets.flatMap((asset) =>
      (['writer', 'holder'] as const).map((by) => ({ by, asset, amount: 10n ** 26n })),
    );
    const agreement = { start, grace: 10n, deposits };
    let enforced = 0;
    await fc.assert(
      fc.property(drawnPayoff, drawnPrices, (payoff, priceAt) => {
        fc.pre(checkPayoff(payoff, start) === null);
        const refusal = checkTerm(enforce(payoff, agreement), start);
        if (refusal) {
          expect(['nodes', 'depth', 'bytes']).toContain(refusal.rule);
          return;
        }
        enforced++;
        expect(received(payoff, agreement, priceAt)).toEqual({ sums: owed(payoff, priceAt), isShort: false });
      }),
      { numRuns: 500 },
    );
    expect(enforced).toBeGreaterThan(400);
  });

  it('is never short while the price stays where the collateral covers it', async () => {
    const [low, high] = [50_000n, 90_000n];
    await fc.assert(
      fc.property(drawnStraight, fc.bigInt(low, high), (payoff, price) => {
        const agreement = { start, grace: 10n, deposits: collateralFor(payoff, start, { low, high }) };
        const priceAt = () => price;
        expect(received(payoff, agreement, priceAt)).toEqual({ sums: owed(payoff, priceAt), isShort: false });
      }),
      { numRuns: 500 },
    );
  });
});

function inputFor({ which, wild }: Move, { term, state }: EscrowResult): ContractInput | null {
  if (wild !== null) return wild;
  const action = term.kind === 'when' ? term.cases[which % term.cases.length]?.action : undefined;
  if (!action) return null;
  if (action.kind === 'notify') return { kind: 'notify' };
  if (action.kind === 'choice') return { ...action, number: action.bounds[0]?.low ?? 0n };
  return { ...action, amount: evaluate(action.amount, recall(state)) };
}
