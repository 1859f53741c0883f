/** A liar that is stopped before it has sent or withheld anything is no fault. Any other one stays faulty. */
import { describe, expect, it } from 'vitest';
import { packs } from '../../src/assembly/protocols.ts';
import { sandbox } from '../support/app/sandbox.ts';
import { runSource } from '../support/runs/lie-runs.ts';

const behave = (atMs: number, as: string, replica = 1) => ({ atMs, do: 'behave', replica, as });

describe.each(packs)('$definition.id', ({ scenarios: [first] }) => {
  const run = async (commands) => (await runSource({ ...first, commands, expect: {} })).report;

  it('judges the run as if the replica had never been told to lie', async () => {
    const plain = await run([]);
    const stopped = await run([behave(0, 'silent'), behave(0, 'honest')]);
    const verdictsOf = ({ verdicts }) => verdicts.map(({ property, verdict }) => [property, verdict]);
    expect(stopped.faulty).toEqual([]);
    expect(verdictsOf(stopped)).toEqual(verdictsOf(plain));
  });
});

describe('a backup of PBFT, whose PREPARE is due at 40 ms', () => {
  const [first] = packs[0].scenarios;
  const say = {
    atMs: 5,
    do: 'say',
    replica: 1,
    to: [2],
    content: { type: 'PREPARE', view: 0, slot: 1, digest: 'ab'.repeat(32) },
  };

  it.each([
    ['is stopped before that', [behave(0, 'silent'), behave(30, 'honest')], []],
    ['has withheld it', [behave(0, 'silent'), behave(50, 'honest')], [1]],
    ['has said something else', [behave(0, 'silent'), say, behave(30, 'honest')], [1]],
    [
      'has withheld it during an earlier lie',
      [behave(0, 'silent'), behave(50, 'honest'), behave(55, 'silent'), behave(56, 'honest')],
      [1],
    ],
  ])('%s', async (_name, commands, faulty) => {
    const { report } = await runSource({ ...first, commands });
    expect(report.faulty).toEqual(faulty);
  });
});

it('the user can move the lie from a lieutenant to the commander', async () => {
  const page = await sandbox('generals-first');
  await page.act([{ do: 'behave', replica: 3, as: 'honest' }]);
  await page.use('lie', 0);
  await page.play();
  const { faulty } = page.now().frame;
  expect(faulty.now).toEqual([0]);
  expect(faulty.beyond).toBeUndefined();
});
