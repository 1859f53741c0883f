/** The command `prove`, with the real solver. */
import { expect, it } from 'vitest';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { everyNth } from '../../../../test/support/suite.ts';

const prove = (...flags) => sim(['prove', '--protocol', 'paxos', ...flags]);

it('proves a model, and writes its obligations', async () => {
  const { code, out, files } = await prove('--json', '--smt', 'smt');
  const { result, lemmas } = JSON.parse(out);
  expect([code, result]).toEqual([0, 'proved']);
  for (const lemma of lemmas) {
    expect(lemma.result).toBe('proved');
    expect([...files.keys()].join()).toContain(`paxos.${lemma.id}.`);
  }
  for (const script of files.values()) expect(script).toMatch(/\(set-logic .*\(check-sat\)\n$/s);
}, 600_000);

it('names each lemma that fails without some rules', async () => {
  const { code, out } = await prove('--bug', 'lowest-ballot,ballots-shared');
  expect(code).toBe(1);
  expect(out.match(/(?<=^failed +)\d/gm)).toEqual(['2', '6']);
  expect(out).toContain('check --protocol paxos --bug lowest-ballot,ballots-shared');
}, 600_000);

it('answers unknown if the solver runs out of time', async () => {
  const { code, out } = await sim(['prove', '--protocol', 'pbft', '--timeout-ms', '1', '--json']);
  expect([code, JSON.parse(out).result]).toEqual([1, 'unknown']);
}, 600_000);

const withOptions = (...options) => options.flatMap((option) => ['--option', option]);

it.each([
  ['pbft', ['commitQuorum=2', 'viewChangeQuorum=4'], 0, 'proved', ['progress']],
  ['paxos', ['acceptances=1', 'promises=3'], 1, 'failed', ['decision-survives']],
  ['raft', ['replicationQuorum=2'], 1, 'unknown', []],
  ['raft', ['electionQuorum=2'], 1, 'failed', ['one-leader']],
])(
  'answers for %s with %j',
  async (protocol, options, exitCode, outcome, failing) => {
    const flags = ['--protocol', protocol, '--replicas', '4', ...withOptions(...options), '--json'];
    const { code, out } = await sim(['prove', ...flags]);
    const { result, conditions, lemmas } = JSON.parse(out);
    expect([code, result]).toEqual([exitCode, outcome]);
    expect(conditions.filter(({ holds }) => !holds).map(({ id }) => id)).toEqual(failing);
    expect(lemmas[0]?.result).toBe(protocol === 'raft' ? undefined : outcome);
  },
  600_000,
);

const lowered = [
  ['paxos', 4, 'short-promise-quorum'],
  ['pbft', 5, 'short-prepare-quorum'],
];

it.each(everyNth(lowered, 2))(
  'proves %s with %i replicas and %s by the lowered number',
  async (protocol, replicas, bug) => {
    const { out } = await sim(
      `prove --protocol ${protocol} --replicas ${replicas} --bug ${bug} --json`.split(' '),
    );
    expect(JSON.parse(out)).toMatchObject({ bugs: [bug], result: 'proved' });
  },
  600_000,
);

it('says so if the numbers tolerate no liar', async () => {
  const { out } = await sim(['prove', '--protocol', 'pbft', '--replicas', '3']);
  expect(out).toContain('if nobody lies');
}, 600_000);

it.each([
  [['--protocol', 'pbft', ...withOptions('commitQuorum=5')], 'commitQuorum'],
  [['--protocol', 'pbft', '--replicas', '0'], '--replicas'],
  [[], 'pbft'],
  [['--protocol', 'raft'], 'tendermint'],
  [['--protocol', 'pbft', '--bug', 'first-reply-taken'], 'no-commit-phase'],
  [['--protocol', 'pbft', '--timeout-ms', '0'], '--timeout-ms'],
])('refuses %j in one line that names %s', async (flags, named) => {
  const { code, err } = await sim(['prove', ...flags]);
  expect(code).toBe(2);
  expect(err.trim().split('\n')).toEqual([expect.stringContaining(named)]);
});
