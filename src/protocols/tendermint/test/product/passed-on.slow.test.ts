/** A request that reaches one replica is executed by all. */
import { expect, it } from 'vitest';
import { runSource } from '../../../../../test/support/runs/lie-runs.ts';
import { payments } from '../../../../core/scenario/planted.ts';

/** Client c0 reaches only this replica. */
function reaching(only: number, protocol: object, workload = payments(1)) {
  const others = [0, 1, 2, 3].filter((id) => id !== only);
  const commands = others.map((to) => ({ atMs: 0, do: 'cut', from: 'c0', to }));
  const rest = { network: { delayMs: 10 }, workload, commands, until: { ms: 3000 } };
  return runSource({ version: 1, id: 'one', protocol: { replicas: 4, ...protocol }, ...rest });
}

it.each([
  [1, { id: 'tendermint' }],
  [3, { id: 'tendermint', weights: [1, 1, 1, 0] }],
  [3, { id: 'tendermint', weights: [900, 900, 900, 1] }],
])('R%i alone hears the client in %j', async (only, protocol) => {
  const { report } = await reaching(only, protocol);
  expect(report.commits[0]?.replicas).toEqual([0, 1, 2, 3]);
});

it('the requests of other clients do not keep it waiting', async () => {
  const { sent } = await reaching(3, { id: 'tendermint', weights: [1, 1, 1, 0] }, payments(120, 2, 0));
  const answer = sent.find(({ to }) => to === 'c0');
  expect(answer?.sentAt).toBeLessThan(1_000_000);
});

it('nothing is passed on while the client reaches everybody, even without a quorum', async () => {
  const commands = [0, 1].map((replica) => ({ atMs: 0, do: 'crash', replica }));
  const protocol = { id: 'tendermint', replicas: 4 };
  const { sent } = await runSource({ version: 1, id: 'all', protocol, commands, until: { ms: 3000 } });
  const senders = sent.filter(({ message }) => message.type === 'REQUEST').map(({ from }) => from);
  expect(new Set(senders)).toEqual(new Set(['c0']));
});
