/** A restart with other parameters. */
import { expect, it } from 'vitest';
import { readSession } from '../../../src/session/run/page-session.ts';
import { restartSession } from '../../../src/session/run/restart.ts';
import { good } from '../../support/pages.ts';

it('with fewer replicas, operators lose those that are gone', () => {
  const operators = [
    { name: 'A', replicas: [3, 4] },
    { name: 'B', replicas: [5] },
  ];
  const value = { version: 1, id: 'firms', protocol: { id: 'pbft', replicas: 6, operators } };
  const { scenario } = good(restartSession(good(readSession({ kind: 'json', value })), { replicas: 4 }));
  expect(scenario.protocol.operators).toEqual([{ name: 'A', replicas: [3] }]);
});

it('with fewer replicas, commands and links lose those that are gone', () => {
  const commands = [
    { atMs: 1, do: 'crash', replica: 5 },
    { atMs: 2, do: 'partition', groups: [[0, 4], [1, 2, 3], [5]] },
  ];
  const network = { links: [{ from: 0, to: 5, cut: true }] };
  const value = { version: 1, id: 'six', protocol: { id: 'pbft', replicas: 6 }, commands, network };
  const { scenario } = good(restartSession(good(readSession({ kind: 'json', value })), { replicas: 4 }));
  expect(scenario.commands).toEqual([{ atMs: 2, do: 'partition', groups: [[0], [1, 2, 3]] }]);
  expect(scenario.network.links).toEqual([]);
});
