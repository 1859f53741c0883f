/** The overlaps of a model, its guard, its stored result and the conditions on the page must agree. */
import { expect, it } from 'vitest';
import { bindSizes } from '../../../core/proof/model.ts';
import { chooseProof, measureQuorums } from '../../../core/proof/proof.ts';
import { findResult } from '../../../core/proof/results.ts';
import { ModelState } from '../../../core/proof/state.ts';
import { evaluateConditions } from '../../../session/inspection/conditions.ts';
import { answerRules } from '../../../session/inspection/rule-answer.ts';
import { loadProofSheet, resolveSetting } from '../service/proof-sheet.ts';
import { proofs } from './runs.ts';

function listSettings([name, ...rest], replicas) {
  if (name === undefined) return [{}];
  const sizes = Array.from({ length: replicas }, (_, index) => index + 1);
  return listSettings(rest, replicas).flatMap((own) => sizes.map((size) => ({ ...own, [name]: size })));
}

it.each(proofs)('$id is proved exactly where its conditions hold', async ({ id, proof }) => {
  for (const replicas of [4, 5]) {
    for (const own of listSettings(Object.keys(proof.model.quorums), replicas)) {
      const setting = resolveSetting({ protocol: id, without: [], replicas, own }).value;
      const quorums = measureQuorums(proof, setting);
      const { model, results } = chooseProof(proof, setting);
      const state = new ModelState(model, {});
      const drawn = model.lemmas.flatMap(({ draws = [] }) => draws);
      const { conditions } = await evaluateConditions(id, setting);
      const isSafe = conditions.every(({ holds, basis }) => holds || basis !== 'proved');
      expect(findResult({ model, results }, [], quorums).result === 'proved', JSON.stringify(own)).toBe(
        isSafe,
      );
      expect(state.holds(model.guards['quorum-size'].formula, bindSizes(model, quorums))).toBe(isSafe);
      expect(conditions.map((condition) => condition.id)).toEqual(expect.arrayContaining(drawn));
    }
  }
});

it.each(proofs)('$id gives a bug that lowers a number the result of that number', async ({ id, proof }) => {
  const results = new Set();
  for (const bug of Object.keys(proof.model.bugs).filter((name) => name.startsWith('short-'))) {
    for (const replicas of [4, 5, 6, 7]) {
      const withBug = await loadProofSheet({ protocol: id, without: [bug], replicas });
      const own = Object.fromEntries(
        Object.entries(withBug.thresholds).map(([name, { value }]) => [name, value]),
      );
      const withNumber = await loadProofSheet({ protocol: id, without: [], replicas, own });
      const card = await answerRules(
        { id, replicas, bugs: [bug], options: {} },
        resolveSetting({ protocol: id, without: [], replicas }).value,
      );
      const { result } = withNumber.answer;
      expect([withBug.answer.result, card.safeBy], `${bug}, ${replicas}`).toEqual([
        result,
        result === 'proved' ? result : null,
      ]);
      results.add(result);
    }
  }
  expect(results).toEqual(new Set(['proved', 'failed']));
});

it('does not let a quorum above n make up for one that a liar fills alone', () => {
  const { proof } = proofs.find(({ id }) => id === 'pbft');
  const sizes = { prepareQuorum: 3, commitQuorum: 1, viewChangeQuorum: 9 };
  expect(findResult(proof, [], { replicas: 4, liars: 1, sizes }).result).toBe('failed');
});

it.each([
  [4, 3],
  [5, 11],
  [6, 14],
  [7, 14],
  [10, 38],
])(
  'among %i replicas, %i settings of PBFT are safe only because of their commit quorum',
  (replicas, count) => {
    const { proof } = proofs.find(({ id }) => id === 'pbft');
    const faults = Math.floor((replicas - 1) / 3);
    const saved = listSettings(Object.keys(proof.model.quorums), replicas).filter(
      (own) => chooseProof(proof, { replicas, faults, options: { own }, bugs: [] }).model !== proof.model,
    );
    expect(saved).toHaveLength(count);
  },
);
