/** The lines with which a report begins. The sweep of summaries checks them in random runs. */
import { expect, it } from 'vitest';
import { findSource } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { reportAsText } from '../../src/cli/run/format.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { goldenWords } from '../support/golden-words.ts';
import { printResult, runWithRecords } from '../support/summaries/check.ts';

const says = goldenWords();

const at = (atMs, verb, replicas) => replicas.map((replica) => ({ atMs, do: verb, replica }));
const lie = (replica, as, more = {}) => ({ atMs: 0, do: 'behave', replica, as, ...more });
const pay = { do: 'submit', row: { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' } };
const sides = { a: [2], b: [3] };
const raft = { id: 'raft', replicas: 3 };
const lateFork = {
  workload: { count: 2, clients: 2, everyMs: 0 },
  commands: [lie(0, 'collude', { with: [1], ...sides }), lie(1, 'collude', { with: [0], ...sides })],
  until: { violated: 'pbft/prepared-unique' },
};

it.each([
  ['all crash after the answer', { commands: at(200, 'crash', [0, 1, 2, 3]) }],
  ['all lie', { commands: [0, 1, 2, 3].map((replica) => lie(replica, 'silent')), until: { ms: 100 } }],
  ['a corrupted state', { commands: [{ atMs: 200, do: 'corrupt', replica: 2, account: 1, delta: 7 }] }],
  ['a failed invariant', { commands: [1, 3].map((id) => lie(id, 'equivocate', { a: [0], b: [2] })) }],
  ['a fork after the invariant at which the run stops', lateFork],
  [
    'an invariant at which a long run stops',
    {
      workload: { count: 600, everyMs: 0 },
      commands: [1, 3].map((id) => lie(id, 'equivocate', { atMs: 45_000, a: [0], b: [2] })),
      network: { delayMs: 20 },
      until: { ms: 100_000, violated: 'certificates' },
    },
  ],
  ['an election after the end', { like: 'raft-first', commands: [{ atMs: 600, do: 'drop-all', from: [2] }] }],
  ['a replica that hears nothing', { protocol: raft, commands: [{ atMs: 900, do: 'drop-all', to: [0] }] }],
  [
    'rules that have caught nothing yet',
    {
      like: 'streamlet-first',
      workload: { count: 1 },
      commands: [1, 2].map((id) => ({ atMs: 900, do: 'drop-all', from: [id] })),
    },
  ],
  [
    'disks that are lost in turn',
    {
      protocol: { id: 'paxos', replicas: 3 },
      commands: [
        ...[1, 2].flatMap((id) => [
          ...at(1000 * id, 'lose-disk', [id]),
          ...at(1000 * id + 100, 'recover', [id]),
        ]),
        ...at(3000, 'crash', [0]),
        { atMs: 3100, ...pay },
      ],
    },
  ],
  [
    'an inherited entry',
    {
      protocol: { ...raft, options: { own: { noOp: false, electionMs: [150, 400, 600] } } },
      network: { delayMs: 10 },
      commands: at(195, 'crash', [0]),
    },
  ],
])('%s', async (_, { like, ...changes }) => {
  const usual = like
    ? findSource(like, known)
    : { protocol: { id: 'pbft', replicas: 4 }, workload: { count: 1 } };
  const scenario = validateScenario({ ...usual, version: 1, id: 'own', ...changes }, known);
  expect(scenario.problem).toBeUndefined();
  says(await printResult(scenario.value));
});

it('does not list as holding what its first line calls violated', async () => {
  const source = { version: 1, id: 'own', protocol: { id: 'pbft', replicas: 4 }, ...lateFork };
  const { report, records } = await runWithRecords(validateScenario(source, known).value);
  const holding = [...reportAsText(report, 0, records).matchAll(/^holds +(\S+)/gm)].map(([, name]) => name);
  expect([holding.includes('agreement'), holding.includes('validity')]).toEqual([false, true]);
  expect(report.verdicts.find(({ property }) => property === 'agreement').verdict).toBe('holds');
});
