/** The immediate answer to changed rules agrees with the models, and claims no more than they cover. */

import { expect, it } from 'vitest';
import { loadProof } from '../../../src/assembly/on-demand/proof.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { hasOverlap } from '../../../src/core/proof/overlap.ts';
import { chooseProof } from '../../../src/core/proof/proof.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { evaluateConditions } from '../../../src/session/inspection/conditions.ts';

type Own = Record<string, number>;

function listSettings([name, ...others]: string[], replicas: number): Own[] {
  if (name === undefined) return [{}];
  const sizes = Array.from({ length: replicas }, (_, index) => index + 1);
  return listSettings(others, replicas).flatMap((own) => sizes.map((size) => ({ ...own, [name]: size })));
}

async function answer(id: string, own: Own, more: object = {}) {
  const engine = createEngine();
  const protocol = { id, replicas: 4, options: { own }, ...more };
  const value = { version: 1, id: 'changed', title: 'Changed rules', protocol };
  expect(await engine.open({ kind: 'json', value }, 'inline')).not.toHaveProperty('problem');
  const found = await engine.ruleAnswer();
  return { ...found, failed: found.conditions.filter(({ holds }) => !holds).map(({ id }) => id) };
}

it.each(['pbft', 'tendermint', 'paxos'])('every setting of %s agrees with its model', async (id) => {
  const pack = packs.find(({ definition }) => definition.id === id);
  const proof = await loadProof(id);
  const { argument } = await pack.conditions();
  const liars = proof.model.hasNoLiars ? 0 : 1;
  for (const replicas of [4, 5]) {
    for (const own of listSettings(Object.keys(argument.units), replicas)) {
      const setting = { replicas, faults: 1, options: { own }, bugs: new Set<string>() };
      const { conditions } = await evaluateConditions(id, setting);
      const sizes = proof.quorumSizes(setting);
      const { model } = chooseProof(proof, setting);
      const overlaps = model.overlaps.map((overlap) => hasOverlap(overlap, { replicas, liars, sizes }));
      const isSafe = conditions.every(({ basis, holds }) => holds || basis !== 'proved');
      expect(isSafe, JSON.stringify(own)).toBe(overlaps.every(Boolean));
      for (const { holds, groups } of conditions.filter(({ groups }) => groups.second)) {
        const shared = groups.seats.slice(replicas - groups.second.size, groups.first.size);
        expect(shared.some((seat) => seat !== 'liar')).toBe(holds);
      }
    }
  }
});

it.each([
  ['pbft', {}, [], 'proved'],
  ['pbft', { commitQuorum: 2 }, ['decision-survives'], null],
  ['pbft', { commitQuorum: 2, viewChangeQuorum: 4 }, ['progress'], 'proved'],
  ['pbft', { replyThreshold: 1, joinThreshold: 1 }, ['honest-reply', 'honest-join'], 'proved'],
  ['pbft', { replyThreshold: 4, joinThreshold: 3 }, ['progress', 'join-reached'], 'proved'],
  ['pbft', { prepareQuorum: 2 }, ['one-prepared'], null],
  ['pbft', { prepareQuorum: 2, commitQuorum: 4 }, ['progress'], 'proved'],
  ['pbft', { checkpointQuorum: 1 }, ['honest-checkpoint'], null],
  ['pbft', { checkpointQuorum: 2 }, [], 'proved'],
  ['pbft', { checkpointQuorum: 4 }, ['progress'], 'proved'],
  ['tendermint', { prevoteQuorum: 4, precommitQuorum: 2 }, ['progress'], 'proved'],
  ['raft', { electionQuorum: 2, replicationQuorum: 3 }, ['one-leader'], null],
  ['raft', { replicationQuorum: 2 }, [], 'paper'],
  ['raft', { replicationQuorum: 1 }, ['decision-survives'], null],
  ['hotstuff', {}, [], 'paper'],
  [
    'hotstuff',
    { voteQuorum: 2, timeoutQuorum: 4 },
    ['one-certificate', 'decision-survives', 'progress'],
    null,
  ],
  ['hotstuff', { timeoutQuorum: 2 }, ['locks-heard'], 'paper'],
  ['hotstuff', { timeoutQuorum: 1 }, ['honest-timeout', 'locks-heard'], 'paper'],
  ['jolteon', {}, [], 'paper'],
  ['jolteon', { timeoutQuorum: 2 }, ['decision-survives'], null],
  ['jolteon', { voteQuorum: 2, timeoutQuorum: 4 }, ['one-certificate', 'progress'], null],
  ['jolteon', { voteQuorum: 4, timeoutQuorum: 2 }, ['progress'], 'paper'],
  ['paxos', { promises: 2, acceptances: 3 }, [], 'proved'],
  ['paxos', { promises: 4, acceptances: 1 }, ['progress'], 'proved'],
])('%s with %j fails %j', async (id, own, failed, safeBy) => {
  expect(await answer(id, own)).toMatchObject({ failed, safeBy });
});

it.each([
  ['pbft', { quorum: 4 }, {}, ['progress']],
  ['pbft', { quorum: 3, viewChangeQuorum: 4 }, { replicas: 5 }, ['progress']],
  ['pbft', { quorum: 3 }, { replicas: 5 }, []],
  ['pbft', { viewChangeQuorum: 3 }, { replicas: 3 }, ['progress']],
  ['pbft', { joinThreshold: 2 }, { replicas: 3 }, ['join-reached']],
  ['pbft', { joinThreshold: 1 }, { replicas: 3 }, []],
  ['tendermint', { prevoteQuorum: 4 }, { faults: 0 }, ['progress']],
])('although f is 0, %s with %j and %j fails %j', async (id, own, more, failed) => {
  expect(await answer(id, own, more)).toMatchObject({ failed, liars: 0 });
});

it.each([
  [2, ['checkpoint-kept']],
  [3, []],
])(
  'six replicas promise two crashes, so with %i CHECKPOINTs they fail %j',
  async (checkpointQuorum, failed) => {
    expect(await answer('pbft', { checkpointQuorum }, { replicas: 6 })).toMatchObject({
      failed,
      safeBy: 'proved',
    });
  },
);

it.each([1, 2, 3, 5, 6, 7])('the paper’s numbers meet every condition among %i', async (replicas) => {
  for (const id of ['pbft', 'tendermint', 'hotstuff', 'jolteon'])
    expect((await answer(id, {}, { replicas })).failed).toEqual([]);
});

it('does not call PBFT safe if a liar alone can sign a checkpoint', async () => {
  const own = { quorum: 1, prepareQuorum: 3, commitQuorum: 3, viewChangeQuorum: 3 };
  expect(await answer('pbft', own, { faults: 1 })).toMatchObject({
    failed: ['honest-checkpoint', 'progress', 'checkpoint-kept', 'join-reached'],
    safeBy: null,
  });
});

it.each([
  ['pbft', {}, ['votes-twice'], { safeBy: null, failedLemma: expect.any(String), conditions: [] }],
  ['pbft', {}, ['votes-twice', 'lowest-view-wins'], { safeBy: null, prepared: null }],
  ['pbft', {}, ['stable-alone'], { safeBy: null, failedLemma: null }],
  ['pbft', {}, ['nobody-joins'], { safeBy: 'proved' }],
  ['pbft', { commitQuorum: 2 }, ['nobody-joins'], { safeBy: null, prepared: null }],
  ['pbft', {}, ['short-commit-quorum'], { failed: ['decision-survives'], dropped: [] }],
  ['pbft', {}, ['classic-quorum'], { safeBy: 'proved', prepared: { replicas: 6 } }],
  ['raft', {}, ['new-members-only'], { safeBy: null }],
])('%s with %j and without %j claims only what is covered', async (id, own, bugs, expected) => {
  expect(await answer(id, own, { bugs })).toMatchObject(expected);
});

it('has no conditions for weights', async () => {
  expect(await answer('tendermint', {}, { weights: [3, 1, 1, 1] })).toMatchObject({
    conditions: [],
    safeBy: null,
  });
});

it.each(packs.map((pack) => [pack.definition.id, pack]))('%s has a run to try by hand', async (_, pack) => {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id: pack.plantedBugs[0].id }, 'inline');
  const { plainScenario, prepared } = await engine.ruleAnswer();
  expect(prepared.replicas).toBeGreaterThan(0);
  expect(await engine.open({ kind: 'json', value: plainScenario }, 'inline')).not.toHaveProperty('problem');
});
