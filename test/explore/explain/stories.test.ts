/** The steps of an attack name every faulty replica, go by rounds or views, and lead to a user's file. */
import { afterAll, expect, it } from 'vitest';
import { runScenario } from '../../../src/assembly/run.ts';
import { EDITION } from '../../../src/core/scenario/edition.ts';
import { explainAttack } from '../../../src/explore/explain/explain.ts';
import { buildSolution } from '../../bench/workshop/mutants.ts';
import { unload } from '../../support/cli/custom-protocols.ts';
import { lineOf, scenarioFor, singleShot, unanimous } from '../../support/slips/files.ts';

afterAll(unload);

async function explain(source: string, acts: readonly object[], inputs?: string) {
  const commands = acts.map((act) => ({ atMs: 0, ...act }));
  const scenario = await scenarioFor(source, { commands, until: { ms: 600_000 } }, inputs);
  const violated = (await runScenario(scenario, [])).verdicts.find(({ verdict }) => verdict === 'violated');
  const session = { scenario, seed: scenario.seed, commands: [], edition: EDITION };
  return explainAttack({ version: 1, session }, violated);
}

async function tell(source: string, acts: readonly object[], inputs?: string) {
  const { steps } = (await explain(source, acts, inputs)).told;
  expect(steps.filter(({ event }, at) => event <= steps[at - 1]?.event)).toEqual([]);
  return (pattern: RegExp) => steps.filter(({ text }) => pattern.test(text));
}

it('traces the stall of a small protocol to its line, and tells what a list holds', async () => {
  const { code, line } = buildSolution(7, 'handlers', 'sends-no-list');
  const { told, fatal } = await explain(code, [{ do: 'crash', replica: 0 }]);
  expect(fatal).toMatchObject({ kind: 'invalid-message', replica: 1, isCause: false, source: { line } });
  expect(fatal.trail[0].text.match(/R\d/g).sort()).toEqual(['R1', 'R2', 'R3']);
  expect(told.steps.some(({ event }) => event === fatal.event)).toBe(true);
  expect(told.steps.map(({ text }) => text).join()).toMatch(/PROPOSE [AB] \[empty list/);
});

it('says only where the stall of an unknown design showed, and guesses no quorum', async () => {
  const code = buildSolution(3, 'handlers', 'all-votes').code.replaceAll('PREPARE', 'ENDORSE');
  const { told, fatal } = await explain(code, [{ do: 'crash', replica: 0 }]);
  expect(fatal).toMatchObject({ kind: 'last', isCause: false, trail: { length: 1 } });
  expect(told.facts).not.toContain('slot');
  expect(told.table.isCauseUnknown).toBe(true);
});

/** One phase of Phase King: all vote, and then follow the king R0. */
const king = `import * as q from 'quorumscope/protocol';
const [VOTE, KING] = ['VOTE', 'KING'].map((type) =>
  q.unsigned(type, { bit: q.count(0, 1) }, { shape: 'disc', hue: 'vote1', says: type, text: type + ' {bit}' }));
q.defineProtocol({ id: 'king', solves: 'decision', assumes: ['lock-step'],
  messages: q.defineMessages('king', [VOTE, KING]), rules: q.defineRules('king', {}),
  steps: {
    init: (ctx) => ({ ...q.baseState, bit: q.inputOf(ctx) }),
    start: (turn) => q.broadcast(turn, { type: 'VOTE', bit: turn.state.bit }),
    receive: { VOTE() {}, KING(turn, { bit }) { turn.state = { ...turn.state, bit } } },
    endRound(turn, round) {
      if (round === 1 && turn.ctx.self === 0) q.broadcast(turn, { type: 'KING', bit: turn.state.bit });
      if (round === 2) q.decide(turn, turn.state.bit);
    },
  },
});`;

it.each([{ do: 'behave', as: 'silent' }, { do: 'crash' }])(
  'names a king that says nothing: %j',
  async (act) => {
    const find = await tell(king, [{ ...act, replica: 0 }]);
    expect(find(/R0 (is a liar|crashes)/)).toHaveLength(1);
    expect(find(/^Round 2: .*decides/)).toHaveLength(2);
    expect(find(/^Round 1: .*sends VOTE [01AB]/)).toHaveLength(3);
    expect(find(/^Round 2.*VOTE/)).toEqual([]);
  },
);

it('tells slow links by the delay, the timeout and the first views', async () => {
  const source = singleShot.replace(' * 2 ** view', '').replace('  steps: {', 'bound: () => 6e6, $&');
  const ids = [0, 1, 2, 3];
  const links = ids.flatMap((from) => ids.flatMap((to) => (from === to ? [] : { from, to })));
  const find = await tell(
    source,
    links.map((link) => ({ do: 'link', ...link, delayMs: 450 })),
  );
  expect(find(/link/)).toMatchObject([{ text: expect.stringContaining('450 ms') }]);
  expect(find(/400 ms/)).toMatchObject([{ source: { line: lineOf(source, 'q.arm(') } }]);
  expect(find(/sends PROPOSE/)).toHaveLength(3);
  expect(find(/times? out/)[0]?.source?.line).toBe(lineOf(source, 'q.broadcast(turn, change)'));
  expect(find(/left view 0.*PROPOSE/)).toHaveLength(1);
});

it('names a wrong value that only a view change sends, and the views', async () => {
  const source = singleShot.replace('forced(changes) ?? q.inputOf(turn.ctx)', 'view ? -1 : 0');
  const find = await tell(source, [{ do: 'crash', replica: 0 }]);
  const line = lineOf(source, 'q.broadcast(turn, proposal)');
  expect(find(/PROPOSE.bit.*-1/)).toMatchObject([{ source: { line } }]);
  expect(find(/^View 1: R1 /)).not.toEqual([]);
});

it('leaves out what a stuck run only repeats', async () => {
  const again = "fire(turn) { q.broadcast(turn, { type: 'VOTE', bit: 0 }); q.arm(turn, 'wait', 1e6) },";
  const find = await tell(unanimous.replace(/fire: .*/, again), [{ do: 'crash', replica: 3 }]);
  expect(find(/sends VOTE/)).toHaveLength(3);
  expect(find(/1,000 ms/)).toHaveLength(1);
});

it('tells a view that slow links spoil, and not an earlier one whose leader is down', async () => {
  const source = singleShot.replace(' * 2 ** view', '').replace('  steps: {', 'bound: () => 6e6, $&');
  const ids = [1, 2, 3];
  const links = ids.flatMap((from) => ids.flatMap((to) => (from === to ? [] : { from, to, delayMs: 450 })));
  const find = await tell(source, [
    { do: 'crash', replica: 0 },
    ...links.map((link) => ({ do: 'link', ...link })),
  ]);
  expect(find(/left view 1.*PROPOSE/)).toHaveLength(1);
});
