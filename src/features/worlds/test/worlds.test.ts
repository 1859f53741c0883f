/** The three worlds: who hears the same, and which promise each rule breaks. */
import { expect, it } from 'vitest';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import type { Vector } from '../model/vectors.ts';
import { createScenarios, type GeneralsWorld, pairWorlds, type WorldsSettings } from '../model/worlds.ts';
import { playVectors, playWorlds, worldsLike } from '../service.ts';
import { answerWords } from '../text/worlds.ts';

it.each<[WorldsSettings['army'], WorldsSettings['tie'], boolean[], number[]]>([
  ['three', 'retreat', [true, true], [1]],
  ['three', 'obey', [true, true], [2]],
  ['three', 'attack', [true, true], [3]],
  ['four', 'retreat', [true, false], []],
  ['signed', 'retreat', [false, false], []],
])('%s, %s: the seats are the same %j, and these worlds fail: %j', async (army, tie, same, broken) => {
  const worlds = (await playWorlds({ army, tie })) as readonly GeneralsWorld[];
  expect(worlds.map(({ liar }) => liar)).toEqual([2, 0, 1]);
  expect(pairWorlds(worlds)).toEqual(same.map((isSame, at) => ({ replica: at + 1, world: at + 1, isSame })));
  expect([1, 2, 3].filter((number) => worlds[number - 1].broken.length > 0)).toEqual(broken);
  expect(answerWords(worlds).says.match(/\d/g) ?? []).toEqual(broken.map(String));
  // What is drawn agrees with the digests, and who hears the same decides the same.
  for (const [at, isSame] of same.entries()) {
    const [seat, other] = [worlds[at].seats[at], worlds[at + 1].seats[at]];
    expect(JSON.stringify(seat.heard) === JSON.stringify(other.heard)).toBe(isSame);
    if (isSame) expect(seat.decision).toBe(other.decision);
  }
  const session = readSession({ kind: 'json', value: createScenarios({ army, tie })[0] });
  expect(await worldsLike({ session })).toEqual(worlds);
});

it('a run of another protocol or size has no worlds', async () => {
  for (const id of ['generals-seven', 'fault-free'])
    expect(await worldsLike({ session: readSession({ kind: 'catalogue', id }) })).toHaveProperty('problem');
});

async function vectorsOf(protocol: object, liar: object) {
  const value = {
    version: 1,
    id: 'vectors',
    title: 'Vectors',
    protocol: { id: 'generals', ...protocol },
    commands: [{ atMs: 0, do: 'behave', as: 'equivocate', ...liar }],
    until: { ms: 200 },
  };
  return playVectors(await PageRun.begin(readSession({ kind: 'json', value }), null, null));
}

it.each([
  [4, '1,1,1,0', ['no-relay'], { replica: 0, a: [3], b: [1, 2] }, ['1 aaar a', '2 aaar a', '3 raar r']],
  [4, '1,1,1,0', [], { replica: 0, a: [3], b: [1, 2] }, ['1 aaar a', '2 aaar a', '3 aaar a']],
  [4, '0,1,1,1', [], { replica: 2, a: [0, 1], b: [3] }, ['0 rara r', '1 rara r', '3 rara r']],
  [3, '1,1,1', [], { replica: 2, a: [0], b: [1] }, ['0 arr r', '1 aar a']],
])(
  '%i generals with the inputs %s, the bugs %j and the liar %j',
  async (replicas, inputs, bugs, liar, rows) => {
    const vectors = await vectorsOf({ replicas, faults: 1, bugs, options: { own: { inputs } } }, liar);
    const initials = ({ general, entries, plan }: Vector) =>
      `${general} ${entries.map(([letter]) => letter).join('')} ${plan[0]}`;
    expect((vectors as readonly Vector[]).map(initials)).toEqual(rows);
  },
);

it('a vector keeps the liar’s own word where the reports have outvoted it', async () => {
  const protocol = { replicas: 4, faults: 1, options: { own: { inputs: '1,1,1,0' } } };
  const vectors = (await vectorsOf(protocol, { replica: 0, a: [3], b: [1, 2] })) as readonly Vector[];
  const none = [null, null, null, null];
  expect(vectors.map(({ outvoted }) => outvoted)).toEqual([none, none, ['retreat', null, null, null]]);
});

it('another protocol or a larger army has no vectors', async () => {
  for (const protocol of [{ replicas: 8 }, { id: 'dolev-strong', replicas: 4 }])
    expect(await vectorsOf(protocol, { replica: 0, a: [1], b: [2] })).toHaveProperty('problem');
});
