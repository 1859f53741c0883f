/** The language of the models, and what can be checked about them without a solver. */
import { describe, expect, it } from 'vitest';
import { parseFormula } from '../../../core/proof/formula.ts';
import { bindSizes } from '../../../core/proof/model.ts';
import { findResult, summarise } from '../../../core/proof/results.ts';
import { ModelState } from '../../../core/proof/state.ts';
import { listObligations } from '../model/obligations.ts';
import { proof as pbft } from '../protocols/pbft/proof.ts';
import { proofs } from './runs.ts';

it.each([
  ['not a(x) and b(x) or c(x) implies d(x)', '(((not a(x)) and b(x)) or c(x)) implies d(x)'],
  ['a(x) implies b(x) implies c(x)', 'a(x) implies (b(x) implies c(x))'],
  ['a(x) or forall v, w: v < w and b(x)', 'a(x) or (forall v: (forall w: (v < w and b(x))))'],
])('reads %s', (text, bracketed) => {
  expect(parseFormula(text)).toEqual(parseFormula(bracketed));
});

it.each(['', 'a(x', 'a(x) b(x)', 'forall: a(x)', 'v ≤ w'])('refuses the formula "%s"', (text) => {
  expect(() => parseFormula(text)).toThrow('expected');
});

it('refuses a circular argument', () => {
  const lemmas = pbft.model.lemmas.map((lemma) => ({ ...lemma, uses: ['agreement'] }));
  expect(() => listObligations({ ...pbft.model, lemmas })).toThrow('agreement');
});

it('never calls a lemma proved that rests on an unknown one', () => {
  const { result, lemmas } = summarise(pbft.model, [
    { lemma: 'reports-complete', step: 'commit', result: 'unknown' },
  ]);
  const unknown = lemmas.filter((lemma) => lemma.result === 'unknown').map(({ id }) => id);
  expect(result).toBe('unknown');
  expect(unknown).toEqual(['reports-complete', 'safe-vote', 'agreement']);
});

it('has a stored result only for what the solver was asked', () => {
  expect(findResult(pbft, ['nobody-joins', 'votes-twice']).result).toBe('failed');
  expect(findResult(pbft, ['no-commit-phase', 'votes-twice'])).toBeUndefined();
  expect(findResult(pbft, ['first-reply-taken'])).toBeUndefined();
  expect(findResult(pbft, ['constructor'])).toBeUndefined();
});

describe.each(proofs)('$id', ({ pack, proof }) => {
  const { model } = proof;

  it('has a bug for each guard of a step, with which the proof fails', () => {
    const failing = Object.keys(model.bugs).filter((bug) => findResult(proof, [bug]).result === 'failed');
    const removable = failing.flatMap((bug) => Object.keys(model.bugs[bug]));
    expect(removable).toEqual(expect.arrayContaining(model.steps.flatMap(({ guards }) => guards)));
  });

  it('has bugs that replace only guards that exist', () => {
    const replaced = Object.values(model.bugs).flatMap(Object.keys);
    expect(Object.keys(model.guards)).toEqual(expect.arrayContaining(replaced));
  });

  it('has real quorums that are as large as the proof assumes', () => {
    const state = new ModelState(model, {});
    for (let n = 1; n <= 128; n++) {
      const f = pack.definition.cluster.faultsOf(n);
      const sizes = proof.quorumSizes({ replicas: n, faults: f, options: {}, bugs: [] });
      expect(
        state.holds(model.guards['quorum-size'].formula, bindSizes(model, { replicas: n, liars: f, sizes })),
        `n = ${n}`,
      ).toBe(true);
    }
  });
});
