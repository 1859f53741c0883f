/** `run --powers`: the refusal of an unclear file names the flag that settles it. */
import { expect, it } from 'vitest';
import { sim } from '../support/cli/fake-cli.ts';
import { leastScenario } from '../support/known.ts';

const validator = { name: 'A', min_stake: 3, avg_stake: 4 };
const files = {
  'x.json': JSON.stringify(leastScenario),
  'powers.json': JSON.stringify({ current: [validator], delinquent: [validator] }),
};

it.each([
  [['--powers', 'powers.json'], '--powers-list "/current"'],
  [['--powers', 'powers.json', '--powers-list', 'current'], '--powers-column "min_stake"'],
  [['--powers-column', 'avg_stake'], '--powers FILE'],
])('the refusal of %j names %s', async (flags, named) => {
  const { code, out, err } = await sim(['run', 'x.json', ...flags], files);
  expect([code, out]).toEqual([2, '']);
  expect(err).toContain(named);
});

it.each([
  'name,stake,delegators\nA,1.2M,300\nB,2.5M,500',
  'name,stake,tokens\nA,1.5,900\nB,2.5,100',
  '{"data":{"A":1,"B":2},"validators":{"C":3}}',
  '{"validators":{"A":1,"B":2},"active_validators":{"A":1}}',
])('does not guess the powers in %j', async (powers) => {
  const { code, err } = await sim(['run', 'x.json', '--powers', 'powers'], { ...files, powers });
  expect([code, err]).toEqual([2, expect.stringContaining('choose one with --powers-')]);
});
