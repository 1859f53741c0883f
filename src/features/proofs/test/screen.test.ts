/** What "Why is it safe?" derives from the solver's stored results. */

import { expect, it } from 'vitest';
import { served } from '../protocols/served.ts';
import { proofProtocols } from '../ui/protocols.ts';
import '../../../assembly/protocols.ts';
import { summarise } from '../../../core/proof/results.ts';
import { loadDroppableRules } from '../../../session/inspection/droppable-rules.ts';
import { loadProofSheet } from '../service/proof-sheet.ts';
import { findCentral, hasIdea, listLemmas } from '../ui/lemmas.ts';
import { proofHash, proofRoute } from '../ui/route.ts';

const load = (query: string) => loadProofSheet(proofRoute.read(`#/proof/pbft?${query}`).value);
const sheet = await load('');

it('links to exactly the protocols that have a proof', () => {
  expect(proofProtocols.map(({ id }) => id)).toEqual(served);
});

it('tells apart the rules that the proof needs, does not need and does not cover', async () => {
  const rules = await loadDroppableRules('pbft');
  expect(Object.fromEntries(rules.map(({ id, proof }) => [id, proof]))).toMatchObject({
    'no-commit-phase': 'failed',
    'timeout-fixed': 'proved',
    'first-reply-taken': null,
  });
});

it.each([
  ['', true],
  ['replicas=7', true],
  ['without=no-commit-phase', false],
  ['replicas=4&own=commitQuorum:2,viewChangeQuorum:4', false],
])('gives the idea only for the paper’s rules: "%s"', async (query, isGiven) => {
  expect(hasIdea(await load(query))).toBe(isGiven);
});

it('tells a failed lemma from one that only rests on it', async () => {
  const open = listLemmas(await load('without=no-commit-phase')).filter(({ status }) => status !== 'proved');
  expect(open).toMatchObject([
    { id: 'decision-backed', status: 'failed', failedSteps: [{ id: 'decide' }] },
    { id: 'agreement', status: 'unsupported', restsOn: [open[0].number] },
  ]);
});

it('lists a rule only under the lemma whose own argument needs it', () => {
  const needing = listLemmas(sheet).filter(({ rules }) => rules.some(({ id }) => id === 'classic-quorum'));
  expect(needing).toMatchObject([{ id: 'overlap', status: 'proved' }]);
});

it('shows a lemma as unknown if the solver gave up', () => {
  const answer = summarise(sheet.model, [{ lemma: 'agreement', step: null, result: 'unknown' }]);
  expect(listLemmas({ ...sheet, answer }).at(-1).status).toBe('unknown');
});

it.each([
  ['replicas=4&own=commitQuorum:2', [1, 7, 8], 'safe-vote'],
  ['replicas=4&own=commitQuorum:2,viewChangeQuorum:4', [], 'safe-vote'],
  ['replicas=4&own=prepareQuorum:2', [1, 4, 7, 8], 'one-prepared'],
  ['replicas=5&own=prepareQuorum:3', [], 'safe-vote'],
  ['replicas=4&without=classic-quorum', [], 'safe-vote'],
])('with %s, the lemmas %j are not proved', async (query, numbers, central) => {
  const changed = await load(query);
  const open = listLemmas(changed).filter(({ status }) => status !== 'proved');
  expect(open.map(({ number }) => number)).toEqual(numbers);
  expect(findCentral(changed).id).toBe(central);
  expect(proofHash(changed.question)).toBe(`#/proof/pbft?${query}`);
});

it.each(['own=commitQuorum:5', 'own=comit:2', 'replicas=0', 'without=votes-twice,no-commit-phase'])(
  'does not answer for the default when asked for %s',
  async (query) => expect(await load(query)).toEqual({ problem: expect.any(String) }),
);
