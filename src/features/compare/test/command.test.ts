/** `sim compare`: the same figures as text, CSV and JSON. */
import { expect, it } from 'vitest';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { known } from '../../../assembly/known.ts';
import { validateSession } from '../../../core/scenario/validate.ts';

const asked = ['compare', '--protocols', 'pbft', '--replicas', '3,4,7'];

it('prints a row for each protocol and size in all three forms', async () => {
  const json = await sim([...asked, '--json']);
  expect([json.code, json.err]).toEqual([0, '']);
  const { rows } = JSON.parse(json.out);
  expect(rows).toMatchObject([
    { replicas: 3, outcome: 'lacks-replicas', messages: null, session: null },
    { replicas: 4, outcome: 'answered', latency_ms: 250, messages: 24, paper_messages: 24, paper_delays: 5 },
    { replicas: 7, messages: 84, signatures: 84, no_progress_ms: 200 },
  ]);
  expect(validateSession(rows[1].session, known).ok).toBe(true);
  const [head = '', ...lines] = (await sim([...asked, '--csv'])).out.trimEnd().split('\n');
  expect([...head.split(','), 'session']).toEqual(Object.keys(rows[0]));
  expect(lines[2]).toContain(Object.values(rows[2]).slice(0, 13).join());
  expect((await sim(asked)).out).toMatch(/^PBFT +250 ms +84 .* = 84$/m);
});

it('takes the network, the fault, the payments, the clients and the seed', async () => {
  const flags = [
    '--network',
    'uneven',
    '--fault',
    'silent',
    '--payments',
    '2',
    '--clients',
    '2',
    '--seed',
    '7',
    '--json',
  ];
  const { out } = await sim(['compare', '--protocols', 'pbft', '--replicas', '4', ...flags]);
  expect(JSON.parse(out).rows).toMatchObject([
    { network: 'uneven', fault: 'silent', payments: 2, clients: 2, seed: 7 },
  ]);
});

it('says beside a race that extra messages are free', async () => {
  expect((await sim(['compare', '--protocols', 'pbft', '--replicas', '4'])).out).toMatch(/no time.*--steady/);
});

it('with --steady, prints a rate for each load, or why there is none', async () => {
  const steady = ['compare', '--steady', '--protocols', 'pbft', '--replicas', '4', '--clients', '2,16'];
  const flags = [...steady, '--uplink', '0.5', '--request-bytes', '25000'];
  const { rows } = JSON.parse((await sim([...flags, '--json'])).out);
  expect(rows).toMatchObject([
    { clients: 2, uplink_mbps: 0.5, outcome: 'steady', requests_per_s: expect.closeTo(0.8, 1) },
    { clients: 16, request_bytes: 25_000, outcome: 'overflow', requests_per_s: null },
  ]);
  expect(validateSession(rows[0].session, known).ok).toBe(true);
  const [head = ''] = (await sim([...flags, '--csv'])).out.split('\n');
  expect([...head.split(','), 'session']).toEqual(Object.keys(rows[0]));
  expect((await sim(flags)).out).toMatch(/^PBFT +0\.8\d .*^PBFT +– +– .*queue/ms);
});

it.each([
  [['--protocols', 'pbft,atlantis'], /"atlantis", at --protocols/],
  [['--replicas', '4,200'], /200.*at --replicas/],
  [['--replicas', '4,'], /at --replicas/],
  [['--fault', 'fire'], /crash.*"fire", at --fault/],
  [['--network', 'moon'], /"moon", at --network/],
  [['--payments', '0'], /at --payments/],
  [['--clients', '65'], /at --clients/],
  [['--uplink', '25'], /--steady.*--uplink/],
  [['--request-bytes', '25'], /--steady.*--request-bytes/],
  [['--steady', '--fault', 'crash'], /--steady and --fault/],
  [['--steady', '--uplink', '0'], /at --uplink/],
  [['--steady', '--request-bytes', '1.5'], /at --request-bytes/],
  [['--steady', '--protocols', 'atlantis'], /"atlantis", at --protocols/],
  [['--steady', '--protocols', 'pbft', '--replicas', '3'], /at least 4 replicas/],
  [['--csv', '--json'], /--csv and --json/],
  [['--protocols', 'pbft', '--replicas', '3'], /PBFT/],
])('%j is refused', async (args, why) => {
  const { code, err, out } = await sim(['compare', ...args]);
  expect([code, out]).toEqual([2, '']);
  expect(err).toMatch(why);
});
