/** The work for an event, and for its board, is the same early and late in a run. */
import { expect, it } from 'vitest';
import { workAt } from '../../../../test/support/runs/work.ts';
import { cut, msOf, protocolWith } from '../scenarios/runs.ts';

const atMs = msOf(21);
const deaf = [0, 1].flatMap((from) => [2, 3].map((to) => ({ atMs, do: 'cut', from, to })));

it.each([
  ['all is well', [], 9],
  ['half are down', [2, 3].map((replica) => ({ atMs, do: 'crash', replica })), 3],
  ['the network is cut', [cut(21, [0, 2], [1, 3])], 6],
  ['two hear both chains', deaf, 8],
])('slot 600 takes no more work than slot 300 while %s', async (_, commands, eventsInSlot) => {
  const workload = { source: 'builtin:transfers', clients: 1, count: 100 };
  const until = { quiet: false, ms: msOf(1_000) };
  const source = { protocol: protocolWith(), network: { delayMs: 10 }, workload, commands, until };
  // Only then has each board its 128 blocks.
  const [early, late] = await workAt(source, [300 * eventsInSlot, 600 * eventsInSlot], 64 * eventsInSlot);
  expect(late.run / early.run).toBeLessThan(1.15);
  expect(late.board / early.board).toBeLessThan(1.15);
});
