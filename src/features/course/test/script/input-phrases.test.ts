/** The phrases for protocols with inputs, on the generals of test/support/problems. */
import { beforeAll, expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { generals } from '../../../../../test/support/problems/broadcasts.ts';
import { use } from '../../../../../test/support/problems/runs.ts';

const SCENARIO = '{"version": 1, "id": "x", "protocol": {"id": "mine", "replicas": 4}}';

function lesson(scenario: string, ...lines: readonly string[]) {
  return playLessonText(
    ['# Title', 'says: It.', '## Step', `scenario: ${scenario}`, ...lines, 'say: It.'].join('\n'),
  );
}

beforeAll(() => use(generals('mine')));

it.each([
  ['attack', 'retreat'],
  ['retreat', 'attack'],
])('the input %s is sent, decided and read by its name', async (input, other) => {
  const checks = [
    `input of R0 = "${input}" and decision of R1 = "${input}" and decision of R0 = nothing`,
    `R0 sends SEND for ${input} to R1 and not R0 sends SEND for ${other}`,
    `R2 gets ECHO for ${input} from R1 and not R2 gets ECHO for ${other}`,
    `R1 delivers ${input} and not R1 decides ${other} and R1 delivers`,
    `who has decided ${input} = R1, R2, R3 and nobody has delivered ${other}`,
  ];
  const lines = [
    `with: inputs ${input}`,
    'until: R3 has decided',
    ...checks.map((check) => `check: ${check}`),
  ];
  await expect(lesson(SCENARIO, ...lines)).resolves.toHaveLength(1);
});

it('a replica that says something becomes a liar, and says nothing else', async () => {
  const lines = [
    'do: R1 says ECHO for retreat to R2',
    'until: R3 has decided',
    'check: R1 lies and R2 gets ECHO for retreat from R1 and times R1 sends ECHO = 0',
  ];
  await expect(lesson(SCENARIO, ...lines)).resolves.toHaveLength(1);
});

it.each([
  [SCENARIO, 'check: c0 waits'],
  [SCENARIO, 'check: R1 has executed slot 1'],
  [SCENARIO, 'do: pay 5 USD from account 1 to account 2'],
  [SCENARIO, 'check: R1 decides surrender'],
  [SCENARIO, 'with: inputs surrender'],
  ['first-light', 'check: not R1 has decided'],
  ['first-light', 'with: inputs attack'],
])('what the protocol lacks is a mistake of its line: %#', async (scenario, line) => {
  await expect(lesson(scenario, line)).rejects.toThrow(/^expected a (protocol|value) .* at line 5$/);
});
