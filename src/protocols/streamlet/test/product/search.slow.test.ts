/** The search for attacks on Streamlet, whose replicas share a clock. */

import { expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import { parseQuestion } from '../../../../../test/support/search/question.ts';
import { expectGuidedAttack, expectSilent, runSearch } from '../../../../../test/support/search/searches.ts';
import { drawn, openScene } from '../../../../../test/support/search/situations.ts';
import { known } from '../../../../assembly/known.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import * as adversary from '../../../../explore/attack/adversary.ts';
import { partitionNetwork } from '../../../../explore/attack/guided.ts';
import { listHarnessOptions } from '../../../../explore/attack/settings.ts';

const says = goldenWords();

it('the exhaustive search says that it does not apply', async () => {
  says(await expectSilent('protocol=streamlet', 'timed'));
});

it('the guided search finds an attack that needs the bug', () =>
  expectGuidedAttack('protocol=streamlet&bug=two-consecutive'));

it('the guided search tries switches the other way, but not those that the promises rely on', () => {
  const switches = listHarnessOptions(parseQuestion('protocol=streamlet')).flatMap(({ own }) =>
    Object.keys(own ?? {}),
  );
  expect(switches).toContain('everyEpoch');
  expect(switches).not.toContain('echo');
});

it('the guided search forks it by twins for two sides if too many lie', async () => {
  const { found } = await runSearch('protocol=streamlet&liars=2&goal=fork&method=guided', 200);
  expect(found?.verdict).toBe('agreement');
});

it('the adversary leaves no slow network, because time matters', async () => {
  const scene = await openScene('protocol=streamlet');
  const acts = drawn(() => adversary.closingActs(scene)).flat();
  expect(acts.some((act) => act.do === 'link')).toBe(false);
});

it('a divided run with one liar has a lie of the protocol itself, and two halves', async () => {
  const scene = await openScene('protocol=streamlet');
  await partitionNetwork(scene);
  const own = /^(equivocate|short-chain|late-votes|whisper|double-vote)$/;
  const half = [expect.any(Number), expect.any(Number)];
  expect(scene.harness.commands).toMatchObject([
    { as: expect.stringMatching(own) },
    { groups: [half, half] },
  ]);
});

it('a file cannot let the timer of a common clock run out early', () => {
  const commands = [{ atMs: 1, do: 'expire', replica: 0, timer: 'epoch' }];
  const source = { version: 1, id: 'early', protocol: { id: 'streamlet', replicas: 4 }, commands };
  expect(validateScenario(source, known)).toMatchObject({
    problem: expect.stringContaining('/commands/0/do'),
  });
});

it('the walk keeps to the common clock, so the engine repeats its fork', async () => {
  const { found } = await runSearch('protocol=streamlet&method=walk&liars=2', 2_000);
  expect([found?.verdict, found?.commands.some((command) => command.do === 'expire')]).toEqual([
    'agreement',
    false,
  ]);
});
