/** For each planted bug, the solver's result, the changed model and a real run must fit together. */
import { describe, expect, it } from 'vitest';
import { findRunOf } from '../../../../test/support/runs/planted.ts';
import { findScenario } from '../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../assembly/known.ts';
import { checkRun } from '../../../assembly/proof.ts';
import { reportSoFar } from '../../../assembly/run.ts';
import { covers, plantBugs } from '../../../core/proof/model.ts';
import { findResult } from '../../../core/proof/results.ts';
import { drawRun, proofs, trace } from './runs.ts';

function withBugs(scenario, bugs) {
  return { ...scenario, protocol: { ...scenario.protocol, bugs } };
}

function forks(run) {
  return reportSoFar(run).verdicts.find(({ property }) => property === 'agreement').verdict === 'violated';
}

describe.each(proofs)('$id', ({ id, pack, proof }) => {
  const { bugs } = known.protocols[id];
  const failing = bugs.filter((bug) => findResult(proof, [bug])?.result === 'failed');

  it.each(failing)('rejects the run of %s, which breaks a lemma whose proof fails', async (bug) => {
    const scenario = findRunOf(id, bug);
    const run = await trace(scenario);
    const { rejected, broken } = checkRun(proof, run);
    expect(Object.keys(proof.model.bugs[bug])).toEqual(expect.arrayContaining(rejected.guards));
    expect(findResult(proof, [bug]).lemmas.find((lemma) => lemma.id === broken[0].lemma).result).toBe(
      'failed',
    );
    expect(broken.some(({ lemma }) => lemma === 'agreement')).toBe(forks(run));
    expect(checkRun(proof, await trace(withBugs(scenario, []))).rejected).toBeNull();
  });

  const others = bugs.filter((bug) => !failing.includes(bug) && findRunOf(id, bug));
  it.each(others)('calls %s proved only if its run has no fork', async (bug) => {
    if (covers(proof.model, bug)) expect(forks(await trace(findRunOf(id, bug)))).toBe(false);
    expect(findResult(proof, [bug])?.result).toBe(covers(proof.model, bug) ? 'proved' : undefined);
  });

  it.each(Object.keys(proof.model.bugs))('has a model with %s that allows runs with it', async (bug) => {
    const changed = { ...proof, model: plantBugs(proof.model, [bug]) };
    for (const scenario of [findRunOf(id, bug), withBugs(drawRun(id, 1), [bug])]) {
      expect(checkRun(changed, await trace(scenario)).rejected).toBeNull();
    }
  });

  it.each(pack.scenarios)('does not accept $id if it forks', async (source) => {
    const run = await trace(findScenario(source.id, known));
    if (forks(run)) expect(checkRun(proof, run)?.rejected).not.toBeNull();
    else expect(checkRun(proof, run)?.rejected?.guards ?? ['quorum-size']).toEqual(['quorum-size']);
  });
});
