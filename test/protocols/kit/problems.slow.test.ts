/** One decision and a broadcast: their verdicts, what a protocol may assume, and its own invariants. */

import { describe, expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { buildAttack } from '../../../src/explore/attack/attack-of.ts';
import { Harness } from '../../../src/explore/attack/harness.ts';
import { minimise } from '../../../src/explore/minimise/minimise.ts';
import { drawScenario } from '../../../src/explore/swarm/draw/draw.ts';
import * as q from '../../../src/protocols/kit/index.ts';
import { alarmHeadline } from '../../../src/session/history/text/alarms.ts';
import { readSession } from '../../../src/session/run/page-session.ts';
import { pageSession, runTo } from '../../support/pages.ts';
import { eager, generals, naive } from '../../support/problems/broadcasts.ts';
import { benOr, flood } from '../../support/problems/decisions.ts';
import { rounds } from '../../support/problems/rounds.ts';
import { playScenario, type Setting, scenarioOf, use } from '../../support/problems/runs.ts';
import { column, gridAt } from '../../support/runs/grids.ts';
import { parseQuestion } from '../../support/search/question.ts';
import { listViolated, runSearch } from '../../support/search/searches.ts';

const at = (atMs: number, ...acts: readonly object[]) => acts.map((act) => ({ atMs, ...act }));
const crash = (replica: number) => ({ do: 'crash', replica });
const drop = (message: string) => ({ do: 'drop', message });
const bribe = (replica: number) => ({ do: 'behave', replica, as: 'bribed' });
const say = (replica: number, to: number, content: object) => ({ do: 'say', replica, to: [to], content });
const run = (setting: Setting = {}) => playScenario(scenarioOf(setting));

const makers = { eager, generals, naive, flood, benOr };
type Name = keyof typeof makers;
// Each maker takes its own mistakes, and has its own state.
const make = (name: Name, mistake?: string) => use(makers[name]('mine', mistake as never) as never);

describe('a verdict is violated by one mistake, and holds without it', () => {
  const invented = say(3, 1, { type: 'SEND', slot: 5, request: 'c0/1' });
  it.each<[Name, string, string, Setting]>([
    ['eager', 'no-relay', 'totality', { commands: at(1, crash(1), drop('r1>2#1')) }],
    ['eager', 'twice', 'integrity', {}],
    ['eager', 'default', 'validity', {}],
    ['naive', 'any-sender', 'integrity', { commands: [...at(0, bribe(3)), ...at(15, invented)] }],
    ['generals', 'no-relay', 'agreement', { commands: at(1, crash(0), drop('r0>2#1')) }],
    ['flood', 'one-round-less', 'agreement', { inputs: '0,1,1', commands: at(1, crash(0), drop('r0>2#1')) }],
    ['flood', 'always-0', 'validity', { inputs: '1' }],
    ['flood', 'changes', 'integrity', {}],
    ['benOr', 'waits-for-all', 'termination', { commands: at(0, crash(2)) }],
  ])('%s with %s: %s', async (name, mistake, property, setting) => {
    make(name, mistake);
    const { open, lapses } = await run(setting);
    expect([open.filter((verdict) => verdict.endsWith('violated'))[0], lapses]).toEqual([
      `${property} violated`,
      [],
    ]);
    expect(alarmHeadline({ property }, 1, known.protocols.mine?.spec)).not.toBe(
      alarmHeadline({ property }, 1),
    );
    make(name);
    expect(await run(setting)).toMatchObject({ open: [], lapses: [] });
  });

  it('waits for a decision in lock-step only as long as the bound', async () => {
    make('flood', 'never');
    const { open, report } = await run();
    expect([open, report.endedBecause]).toEqual([['termination violated'], 'violation']);
  });

  it('does not wait longer because of an unrelated command', async () => {
    make('flood', 'never');
    const { simulatedMs } = (await run()).report;
    const { open, report } = await run({ commands: at(Math.round(simulatedMs / 2), { do: 'heal' }) });
    expect([open, report.simulatedMs]).toEqual([['termination violated'], simulatedMs]);
  });

  it('promises no decision beside more than f crashes', async () => {
    make('benOr');
    expect((await run({ commands: at(0, crash(1), crash(2)) })).open).toEqual(['termination pending']);
  });
});

describe('assumptions', () => {
  const lost = at(1, drop('r1>0#1'), drop('r1>2#1'));
  const late = { do: 'delay', message: 'r0>1#1', byMs: 50 };
  it.each<[Name, readonly string[], readonly object[]]>([
    ['eager', ['lost-message'], lost],
    ['eager', ['lost-message'], at(0, { do: 'cut', from: 1, to: 0 })],
    ['eager', [], [...at(0.5, crash(1)), ...lost]],
    ['eager', ['restart'], at(1, crash(0), { do: 'recover', replica: 0 })],
    ['flood', [], at(1, late)],
    ['flood', ['late-message'], at(1, late, late)],
    ['flood', ['late-message'], at(0, { do: 'link', from: 0, to: 1, delayMs: 101 })],
    ['flood', [], at(0, { do: 'link', from: 0, to: 1, delayMs: 100 })],
    ['flood', ['restart'], at(1, crash(0), { do: 'recover', replica: 0 })],
    ['flood', ['early-round'], at(1, { do: 'expire', replica: 0, timer: 'round-end' })],
    ['flood', ['crashes'], at(1, crash(0), crash(1))],
  ])('the report of %s names the lapses %j', async (name, lapses, commands) => {
    make(name);
    expect((await run({ commands })).lapses).toEqual(lapses);
  });

  it('blames a lost message on a protocol that does not assume reliable links', async () => {
    make('eager', 'no-links');
    expect(await run({ commands: lost })).toMatchObject({
      lapses: [],
      report: { endedBecause: 'violation' },
    });
  });

  it('tosses one coin for all, which follows the seed', async () => {
    make('benOr');
    const decisions = new Set<unknown>();
    for (let seed = 1; seed <= 6; seed++) {
      const { open, report } = await run({ seed, inputs: '0,1', commands: at(0, crash(2)) });
      // After one toss, both have the same value.
      expect([open, report.commits[0]?.lastMs]).toEqual([[], 40]);
      decisions.add(report.commits[0]?.digest);
    }
    expect(decisions).toEqual(new Set([0, 1].map(q.digestOfValue)));
  });

  it.each<[Name, string?]>([['eager'], ['generals'], ['flood'], ['benOr', 'own-coins']])(
    'a swarm of %s keeps them, and blames nothing',
    async (name, change) => {
      make(name, change);
      const rules = known.protocols.mine ?? expect.unreachable();
      const liars = rules.cluster.model === 'byzantine';
      for (let seed = 1; seed <= 6; seed++) {
        const drawn = drawScenario(seed, { protocol: 'mine', liars }, rules);
        const { open, lapses } = await playScenario({ ...drawn, until: { ...drawn.until, ms: 500 } });
        expect([open.filter((verdict) => verdict.endsWith('violated')), lapses]).toEqual([[], []]);
      }
    },
  );

  it('a search delays what it may not drop, and restarts nobody', async () => {
    make('eager');
    const harness = await Harness.open(parseQuestion('protocol=mine'));
    await harness.instant();
    const restart = (['crash', 'recover'] as const).map((act) => ({ do: act, replica: 2 }));
    await harness.instant([{ do: 'drop', message: 'r1>0#1' }, ...restart, { do: 'drop', message: 'r1>2#1' }]);
    expect(harness.commands.map((command) => command.do)).toEqual(['delay', 'crash', 'drop']);
  });

  it('the minimiser keeps the crash that excuses a lost message', async () => {
    make('generals', 'no-relay');
    const scenario = scenarioOf({ commands: at(1, crash(0), drop('r0>2#1')) });
    const small = await minimise({ scenario, rows: scenario.workload.commands, verdict: null, seenAt: null });
    expect(small).toMatchObject({ verdict: 'agreement', commands: 2 });
  });
});

describe('the search', () => {
  it.each<[Name, string, string, string]>([
    ['eager', 'no-relay', 'guided', 'totality'],
    ['generals', 'no-relay', 'guided', 'agreement|validity'],
    ['benOr', 'no-majority', 'exhaustive', 'mine/one-proposal'],
  ])(
    'finds %s with %s by the %s method, and its attack keeps the assumptions',
    async (name, mistake, method, verdict) => {
      make(name, mistake);
      const { found } = await runSearch(`protocol=mine&method=${method}`, 300);
      const attack = await buildAttack(found ?? expect.unreachable(), () => false);
      expect(attack.verdict).toMatch(new RegExp(verdict));
      expect(await listViolated(attack)).toContain(attack.verdict);
      const opened = readSession({ kind: 'json', value: JSON.parse(JSON.stringify(attack.session)) });
      if ('problem' in opened) return expect.unreachable(opened.problem);
      expect((await playScenario({ ...opened.scenario, commands: opened.interventions })).lapses).toEqual([]);
    },
  );
});

it('the page shows inputs and decisions, and that a lost message ends the promises', async () => {
  make('generals', 'no-relay');
  const commands = [{ atMs: 1, do: 'drop', message: 'r0>2#1' }] as const;
  const shown = await runTo(pageSession({ scenario: scenarioOf({}), commands }), 12);
  const texts = (name: string) => column(gridAt(shown, 12), name).map(({ letter = '' }) => letter);
  expect(texts('input')).toEqual(['attack', '', '', '']);
  expect(texts('decided').slice(0, 3)).toEqual(['', 'attack', 'retreat']);
  expect(shown.frame(12).broken?.faulty.beyond).toEqual([{ kind: 'lost-message', replicas: [0, 2] }]);
});

it('rounds go on over a cut link', async () => {
  make('generals');
  const commands = at(0, ...[1, 2].map((to) => ({ do: 'cut', from: 0, to })));
  expect(await run({ commands })).toMatchObject({ open: expect.arrayContaining(['validity violated']) });
});

it('a log over reliable links does not wait for a replica that was down', async () => {
  const commands = [...at(5, crash(3)), ...at(50, { do: 'recover', replica: 3 })];
  use(rounds('view', ['reliable-links']));
  expect(await run({ commands })).toMatchObject({ open: [], lapses: [] });
  use(rounds('view'));
  expect((await run({ commands })).open).toEqual([expect.stringContaining('catch-up')]);
});

it.each(['view', 'round'] as const)('blames no log whose %ss begin again in every slot', async (name) => {
  use(rounds(name));
  const { open, report } = await run();
  expect([open, report.commits.length]).toEqual([[], 2]);
});

it.each<[object, RegExp]>([
  [{ solves: 'consensus' }, /solves.*"consensus"/],
  [{ assumes: ['reliable links'] }, /reliable-links.*"reliable links"/],
  [{ assumes: ['lock-step'] }, /endRound/],
  [{ assumes: ['no-signatures'] }, /unsigned.*VOTE/],
  [{ solves: 'decision' }, /inputs.*REQUEST/],
  [{ solves: 'broadcast' }, /slot and a value/],
  [{ solves: 'broadcast', sender: 4 }, /sender.*4/],
  [{ invariants: { one: () => true } }, /"holds".*"one"/],
])('refuses a definition with %j', (wrong, problem) => {
  const VOTE = q.signed('VOTE', {}, { shape: 'disc', hue: 'vote1', says: 'A vote.', text: 'VOTE' });
  const idle = () => undefined;
  const steps = { init: () => q.baseState, receive: { REQUEST: idle, VOTE: idle }, applied: idle };
  const parts = { id: 'mine', messages: q.defineMessages('mine', [VOTE]), rules: q.defineRules('mine', {}) };
  expect(() => q.defineProtocol({ ...parts, steps, ...wrong })).toThrow(problem);
});
