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
  ['a lab', stageLayout(4, 2, 500, 300)],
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
  const usual = stageLayout(5, 2, 374, 260);
  const sides = findClientSides(split([2, 3, 'c0'], [0, 1, 4, 'c1']), usual);
  const { clients, labels } = placeClientsOnSides(usual, sides);
  expect(labels.filter((label) => clients.some((at) => gapTo(label, at) === 0))).toEqual([]);
});

it('moves nobody where a list shows the payments', () => {
  const listed = stageLayout(4, 2, 690, 340, 0, false, true);
  expect(findClientSides(split([0, 1, 'c0'], [2, 3, 'c1']), listed)).toEqual([]);
});

it('puts a client that pays through one replica on the side of that replica', async () => {
  const page = await sandbox('raft-log');
  await page.act([{ do: 'partition', groups: [[2], [0, 1]] }]);
  for (const to of [2, 0]) await page.act([{ do: 'pay', to }]);
  const { frame } = page.now();
  const sides = findClientSides(frame, {
    ...stageLayout(3, frame.clients.length, 690, 340),
    showsReplies: true,
  });
  expect(sides.slice(-2)).toEqual([[2], [0, 1]]);
});
