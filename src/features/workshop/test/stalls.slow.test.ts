/** The rule of termination and the search for stalls. test/bench/workshop/main.ts judges all mutants. */
import { afterAll, expect, it } from 'vitest';
import { buildSolution, listSolutions } from '../../../../test/bench/workshop/mutants.ts';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import {
  documentedStage,
  judge,
  judgeToFirstFailure,
  readStage,
  withAttacks,
  withTimersTimes,
} from '../../../../test/support/workshop.ts';
import { manifestFrom } from '../../../assembly/custom/manifest.ts';
import { setCustomProtocols } from '../../../assembly/known.ts';
import { compileProtocol, evaluateModule } from '../../../cli/custom/load.ts';
import { accept } from '../../../core/scenario/problem.ts';
import { findLateStall } from '../../../explore/custom/late-stall.ts';
import { createScenario } from '../../../explore/stalls/player.ts';
import { parseStage } from '../model/parse-stage.ts';
import { findProgressDemand } from '../model/progress.ts';

afterAll(unload);

it('every mutant changes a line inside a handler or helper', () => {
  for (const { line, place } of listSolutions().filter(({ mistake }) => mistake !== 'right'))
    expect(place.first <= line && line < place.last).toBe(true);
});

it.each([
  [3, 'drops-early-votes', 'No faults', 'termination'],
  [3, 'right', 'A follower plays leader', null],
  [6, 'reports-first', 'A second certificate', 'agreement'],
  [7, 'checks-own-reports', 'Only followers see a certificate', 'termination'],
  [8, 'forwards-bad-report', 'No faults', 'termination'],
  [8, 'capped-timer', 'A slow network', 'termination'],
  [8, 'right', 'A slow network', null],
])(
  'stage %i judges %s with "%s" and a short search',
  async (id, mistake, title, verdict) => {
    const [stage, { code }] = [
      withAttacks(readStage(id).text, title),
      buildSolution(id, 'handlers', mistake),
    ];
    const judged = await judgeToFirstFailure(stage, code, verdict ? 125 : 50);
    expect(judged).toMatchObject({ status: verdict ? 'failed' : 'passed', verdict });
  },
  120_000,
);

it.each([
  ['2 ** me.view', 'passed'],
  ['1 + me.view / 4', 'passed'],
  ['2 ** me.view / 5000', 'passed'],
  ['1', 'failed'],
  ['1e6', 'failed'],
  ['2 - 1 / me.view', 'failed'],
])(
  'a later timer of %s has %s on a slow network, in any unit',
  async (length, status) => {
    const { text, solution } = readStage(4);
    for (const factor of [0.001, 1, 1_000]) {
      const code = withTimersTimes(solution.replace('2 ** me.view', length), factor);
      expect((await judge(withAttacks(text, 'A slow network'), code)).status).toBe(status);
    }
  },
  60_000,
);

it.each([
  ['right', undefined],
  ['bad-report-blocks', 'termination'],
])(
  'the search of try judges %s by the same rule, in milliseconds',
  async (mistake, verdict) => {
    const code = withTimersTimes(buildSolution(8, 'handlers', mistake).code, 1_000);
    const compiled = await compileProtocol({ readText: () => accept(code) }, 'protocol.ts');
    setCustomProtocols(manifestFrom(evaluateModule(compiled.value.code)));
    const question = {
      protocol: 'my-protocol',
      replicas: 4,
      liars: 1,
      sizes: [{ replicas: 4, liars: 1 }],
      seed: 1,
      goal: 'any',
      swarm: verdict ? 40 : 2,
    };
    const first = { ...createScenario(question.protocol, [0, 1, 1, 1]), until: { quiet: true, ms: 60_000 } };
    expect((await findLateStall(first, question))?.verdict).toBe(verdict);
  },
  120_000,
);

it('a run that reaches a limit has no verdict', async () => {
  const { text, solution } = readStage(5);
  const stage = withAttacks(text, 'A slow network').replace('delay: 2.5', 'delay: 10');
  const judged = await judge(stage, solution.replace('2 ** me.view', '1.011 ** me.view'));
  expect([judged.status, judged.failed]).toEqual(['mistake', undefined]);
}, 60_000);

it('the search demands progress only with the faults of the attacks that demand it', () => {
  expect(findProgressDemand(parseStage(documentedStage).value)).toEqual({
    settings: [{ inputs: [0, 1, 1, 1], faulty: [3] }],
    hasLiar: false,
    hasTimeouts: false,
  });
  expect(findProgressDemand(readStage(8))).toEqual({ settings: null, hasLiar: true, hasTimeouts: true });
});

it('code without COMMIT has not withstood an attack on COMMIT', async () => {
  const { text, start } = readStage(6);
  const { checks } = await judge(withAttacks(text, 'A made-up vote', 'The leader proposes twice'), start);
  expect(checks.slice(0, 3).map(({ status }) => status)).toEqual(['passed', 'failed', 'skipped']);
});

it('a type in an attack needs its line "message:"', () => {
  expect(parseStage(documentedStage.replace(/^message:.*\n/gm, '')).problem).toMatch(/"message:".*PROPOSE/);
});
