/** Crashes, three or five replicas, and broadcast: in a small file, in the flags and in a stage. */
import { afterAll, expect, it } from 'vitest';
import { bracha, paxos, tendermint } from '../../../../test/bench/search/classics.ts';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { judge, readStage, withAttacks } from '../../../../test/support/workshop.ts';
import { manifestFrom } from '../../../assembly/custom/manifest.ts';
import { readDemands } from '../../../cli/custom/demand-flags.ts';
import { compileProtocol, evaluateModule, loadProtocol } from '../../../cli/custom/load.ts';
import { accept } from '../../../core/scenario/problem.ts';
import { buildAttack } from '../../../explore/attack/attack-of.ts';
import { readQuestion } from '../../../explore/attack/question.ts';
import { search } from '../../../explore/attack/search.ts';

afterAll(unload);

const file = (members) => `import { protocol } from 'quorumscope/protocol';
protocol({ messages: { DATA: { value: 'value' } }, on: { DATA() {} }, ${members} });`;

const relay = (condition) =>
  file(`solves: 'broadcast', tolerates: 'crashes',
    start(me) { if (me.id === 0) me.broadcast('DATA', { value: me.input }); }`).replace(
    'DATA() {}',
    `DATA(me, { from, value }) { if (${condition}) me.broadcast('DATA', { value }); me.decide(value); }`,
  );

async function ask(code, flags = {}) {
  const { manifest } = (await loadProtocol({ readText: () => accept(code) }, 'protocol.ts')).value;
  const given = { protocol: manifest.id, method: 'walk', budget: 2_000, ...flags };
  return readQuestion({ value: (name) => given[name]?.toString() ?? null, place: String, memory: 800 }).value;
}

it.each([
  ['', {}, ['decision', 'byzantine', 4]],
  ['', { '--liars': '0' }, ['decision', 'byzantine', 4]],
  ['', { '--liars': '0', '--replicas': '3' }, ['decision', 'crash', 3]],
  ['', { '--must': 'agreement,totality' }, ['broadcast', 'byzantine', 4]],
  ["tolerates: 'crashes', replicas: 5", {}, ['decision', 'crash', 5]],
  ['replicas: 5', { '--tolerates': 'crashes', '--solves': 'broadcast' }, ['broadcast', 'crash', 3]],
])(
  'chooses the setting of { %s } with %j',
  async (members, flags, expected) => {
    const demands = readDemands({ value: (flag) => flags[flag] ?? null }).value;
    const compiled = await compileProtocol({ readText: () => accept(file(members)) }, 'protocol.ts', demands);
    const { spec, cluster } = manifestFrom(evaluateModule(compiled.value.code));
    expect([spec.solves, cluster.model, cluster.least]).toEqual(expected);
  },
  60_000,
);

it('searches only the size that a file names', async () => {
  expect((await ask(file("tolerates: 'crashes', replicas: 3"))).sizes).toEqual([{ replicas: 3, liars: 0 }]);
});

it.each([
  "tolerates: 'crashes'",
  "solves: 'broadcast'",
  'replicas: 3',
  'replicas: 11',
  "tolerates: 'liars:5f+1'",
  "solves: 'log'",
])('a stage with a liar refuses %s', async (members) => {
  expect(await judge(readStage('free').text, file(members))).toMatchObject({ status: 'mistake', line: 2 });
});

it.each([
  { ...paxos, verdict: 'agreement' },
  { ...bracha, verdict: 'totality' },
])(
  'the stage $name fails its start, and passes a solution at its own size',
  async ({ stage, right, wrong, verdict }) => {
    expect((await judge(stage, wrong.start)).failed.verdict).toBe(verdict);
    const smaller = right.replace('protocol({', 'protocol({ replicas: 4,');
    const { status, checks } = await judge(stage.replace('liars:', 'budget: 60\nliars:'), smaller, true);
    expect([status, checks[0].replay.replicas.length]).toEqual(['passed', 5]);
  },
  120_000,
);

it('the search says that a liar sent the message on which the code throws', async () => {
  const code = bracha.right.replace('if (from === 0)', 'if (from !== 0) [][0].view; else');
  await expect(search(await ask(code), () => {})).rejects.toThrow(/liar R\d sends SEND for [AB]/);
}, 60_000);

it('an attack names the promise that a vote breaks', async () => {
  const { fatal } = await buildAttack(await search(await ask(paxos.wrong['breaks-promise']), () => {}));
  expect([fatal.kind, fatal.earlier.source.text]).toEqual(['older-view', expect.stringContaining('PROMISE')]);
}, 60_000);

it('a stored attack loses the messages of a crashed sender', async () => {
  const stage = withAttacks(bracha.stage)
    .replace(/liars: 1.*READY value/s, 'liars: 0')
    .replace('## Start', `## Attack: Half sent\ndeliver: to R1\ncrash: R0\ndrop: from R0\n## Start`);
  expect((await judge(stage, relay('false'))).failed.verdict).toBe('totality');
  expect((await judge(stage, relay('true'))).status).toBe('passed');
});

it('sends no repeat to one replica, and still broadcasts what it has sent to itself', async () => {
  const start = `start(me) {
    if (me.id !== 0) return;
    for (const to of [0, 1, 1]) me.send(to, 'DATA', { value: 'A' });
    me.broadcast('DATA', { value: 'A' });
    me.send(2, 'DATA', { value: 'A' });
  }`;
  const { checks } = await judge(withAttacks(readStage('free').text), file(start));
  expect(checks[0].replay.arrows.map(({ to }) => to).sort()).toEqual([1, 1, 2, 3]);
});

it.each([
  [
    'a leader after many views',
    paxos.wrong['ignores-old-reports'],
    { replicas: 5, budget: 200 },
    'agreement',
  ],
  ['another quorum in each phase', paxos.wrong['promise-not-raised'], { replicas: 5 }, 'agreement'],
  ['a false proof against a lock', tendermint.wrong['proof-of-any-view'], { replicas: 4 }, 'agreement'],
  ['a liar that helps only some', bracha.wrong.start, { replicas: 5 }, 'totality'],
  ['two crashes in a row', relay('from === 0'), { replicas: 5 }, 'totality'],
])(
  'the walk finds an attack with %s',
  async (_, code, flags, verdict) => {
    const question = await ask(code, { ...flags, goal: verdict === 'agreement' ? 'fork' : 'any' });
    expect((await search(question, () => {}))?.verdict).toBe(verdict);
  },
  120_000,
);
