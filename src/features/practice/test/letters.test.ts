/** The page names the values of a practice round as its stored answers do. */
import { expect, it } from 'vitest';
import { pageSession, runTo } from '../../../../test/support/pages.ts';
import { known } from '../../../assembly/known.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { PRACTICE_SCENARIO } from '../index.ts';

it.each([
  [PRACTICE_SCENARIO, true],
  ['mine', false],
])('gives empty rivals a letter in the scenario %s: %s', async (id, expected) => {
  const file = { version: 1, id, protocol: { id: 'pbft', replicas: 4 } };
  const run = await runTo(pageSession({ scenario: validateScenario(file, known).value, commands: [] }), 1);
  expect(run.recording.log.values.namesEmptyRivals).toBe(expected);
});
