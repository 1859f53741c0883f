/** Mistakes that show only after several views, each with its own split. No stored attack covers them. */

import { afterAll, expect, it } from 'vitest';
import { listIndependentSolutions } from '../../../../test/bench/workshop/independent.ts';
import { buildSolution } from '../../../../test/bench/workshop/mutants.ts';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { everyNth } from '../../../../test/support/suite.ts';
import { judgeToFirstFailure, readStage } from '../../../../test/support/workshop.ts';

afterAll(unload);

it.each([
  {
    mistake: 'a replica leads only once',
    id: 5,
    before: "me.broadcast('PROPOSE', { view, value",
    after: "if (!me.got('PROPOSE', { from: me.id }).length) me.broadcast('PROPOSE', { view, value",
    verdict: 'termination',
  },
  {
    mistake: 'single votes of different views add up',
    id: 5,
    before: 'votes.length >= me.quorum',
    after: "me.signers(me.got('PREPARE', { value })) >= me.quorum",
    verdict: 'agreement',
  },
  {
    mistake: 'a lock never opens',
    id: 7,
    before: 'me.state.voted = true;',
    after: 'if ((me.state.proof[0]?.value ?? value) !== value) return; me.state.voted = true;',
    verdict: 'termination',
  },
  {
    mistake: 'a decision rests on COMMITs of different views',
    id: 8,
    before: 'if (!isCertificate(me, proof)) return;',
    after: 'if (!proof.length || me.signers(proof, { value: proof[0].value }) < me.quorum) return;',
    verdict: 'agreement',
  },
])(
  'the search of stage $id finds that $mistake',
  async ({ id, before, after, verdict }) => {
    const { text, solution } = readStage(id);
    expect(solution).toContain(before);
    const judged = await judgeToFirstFailure(text, solution.replace(before, after), 375);
    expect(judged).toMatchObject({ status: 'failed', verdict, by: expect.stringContaining('Search') });
  },
  600_000,
);

const independent = listIndependentSolutions();
const findSolution = (name: string) => independent.find(({ mistake }) => mistake === name);

const mutants = [
  { ...findSolution('reports-never-cleared'), verdict: 'agreement' },
  { ...findSolution('same-value-keeps-old-certificate'), verdict: 'agreement' },
  { ...findSolution('four-votes-overlooked'), verdict: 'agreement' },
  { ...findSolution('ignores-future-proof'), verdict: 'termination' },
  { ...buildSolution(8, 'handlers', 'proof-mixes-views'), verdict: 'agreement' },
];

it.each(everyNth(mutants, 6))(
  'the search fails $name',
  async ({ stage, code, verdict }) => {
    const judged = await judgeToFirstFailure(readStage(stage).text, code, 375);
    expect(judged).toMatchObject({ status: 'failed', verdict, by: expect.stringContaining('Search') });
  },
  600_000,
);
