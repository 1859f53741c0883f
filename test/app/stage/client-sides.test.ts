/** A client that reaches only one side of a cut stands on that side. */
import { expect, it } from 'vitest';
import { findClientSides, placeClientsOnSides } from '../../../src/app/stage/links/client-sides.ts';
import { gapTo, intersects } from '../../../src/app/widgets/geometry/boxes.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { layOutAccounts } from '../../../src/features/course/lessons/ui/accounts/ring-layout.ts';
import { sandbox } from '../../support/app/sandbox.ts';

function split(here, there) {
  const links = here.flatMap((from) => there.map((to) => [from, to]));
  return {
    clients: [{ id: 'c0' }, { id: 'c1' }],
    cuts: [...links, ...links.map((link) => link.toReversed())],
  };
}

it.each([
  ['a phone', stageLayout(4, 2, 370, 220)],
  ['a lab', stageLayout(4, 2, 500, 300, 0, false, true)],
  ['a lesson', layOutAccounts(4, 2, 890, 460)],
])('puts each client nearest to a replica of its side, in %s', (_, usual) => {
  for (const there of [[0], [1], [2], [3], [2, 3], [1, 2], [1, 3], [0, 1, 2]]) {
    const here = [0, 1, 2, 3].filter((id) => !there.includes(id));
    const sides = findClientSides(split([...here, 'c0'], [...there, 'c1']), usual);
    expect(sides).toEqual([here, there]);
    const { clients, replicas, movedClients, level } = placeClientsOnSides(usual, sides);
    expect(intersects(...movedClients.values())).toBe(false);
    for (const [client, { x, y }] of clients.entries()) {
      const distances = replicas.map((at) => Math.hypot(at.x - x, at.y - y));
      expect(sides[client]).toContain(distances.indexOf(Math.min(...distances)));
      const gaps = replicas.map((at) => gapTo(movedClients.get(client), at));
      expect(Math.min(...gaps)).toBeGreaterThan(level.glyph / 2);
    }
  }
});

it('leaves a client in its place if it reaches both sides, or the replicas are not split', () => {
  const usual = stageLayout(4, 2, 500, 300);
  for (const frame of [split([0, 1], [2, 3]), split(['c0'], [2, 3])])
    expect(placeClientsOnSides(usual, findClientSides(frame, usual))).toBe(usual);
});

it('leaves no label under a client on a crowded phone', () => {
  const usual = stageLayout(5, 2, 374, 260, 0, false, true);
  const sides = findClientSides(split([2, 3, 'c0'], [0, 1, 4, 'c1']), usual);
  const { clients, labels } = placeClientsOnSides(usual, sides);
  expect(labels.filter((label) => clients.some((at) => gapTo(label, at) === 0))).toEqual([]);
});

const SIX = ['c0', 'c1', 'c2', 'c3', 'c4', 'c5'];

it.each([
  ['a laptop', stageLayout(5, 6, 690, 340, 0, false, true)],
  ['a phone', stageLayout(5, 6, 374, 300, 0, false, true)],
])('gives six clients a figure each, and puts each on its side, on %s', (_, usual) => {
  const { cuts } = split([0, 3, 4, ...SIX.slice(0, 3)], [1, 2, ...SIX.slice(3)]);
  const sides = findClientSides({ cuts, clients: SIX.map((id) => ({ id })) }, usual);
  const moved = placeClientsOnSides(usual, sides);
  for (const { clients, clientRadius } of [usual, moved]) {
    const gaps = clients.flatMap((a, index) =>
      clients.slice(index + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
    );
    expect(clients).toHaveLength(6);
    expect(Math.min(...gaps)).toBeGreaterThan(2 * clientRadius);
  }
  for (const [client, { x, y }] of moved.clients.entries()) {
    const distances = moved.replicas.map((at) => Math.hypot(at.x - x, at.y - y));
    expect(sides[client]).toContain(distances.indexOf(Math.min(...distances)));
  }
});

it('moves all but the figure that stands for the rest of eight clients', () => {
  const ids = [...SIX, 'c6', 'c7'];
  const frame = { ...split([0, 1, ...ids], [2, 3]), clients: ids.map((id) => ({ id })) };
  const sides = findClientSides(frame, stageLayout(4, 8, 690, 340, 0, false, true));
  expect(sides).toEqual([...Array(5).fill([0, 1]), null]);
});

it('puts a client that pays through one replica on the side of that replica', async () => {
  const page = await sandbox('raft-log');
  await page.act([{ do: 'partition', groups: [[2], [0, 1]] }]);
  for (const to of [2, 0]) await page.act([{ do: 'pay', to }]);
  const { frame } = page.now();
  const sides = findClientSides(frame, stageLayout(3, frame.clients.length, 690, 340, 0, false, true));
  expect(sides.slice(-2)).toEqual([[2], [0, 1]]);
});

it('the clients that stay close their row below their name', () => {
  const usual = stageLayout(4, 3, 690, 340, 0, false, true);
  const [left, middle] = usual.clients;
  expect(placeClientsOnSides(usual, [[0], [1], null]).clients[2]).toEqual(middle);
  const [first, , third] = placeClientsOnSides(usual, [null, [1], null]).clients;
  expect([third.x - first.x, (first.x + third.x) / 2]).toEqual([middle.x - left.x, middle.x]);
});
