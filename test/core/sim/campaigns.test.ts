/** When the record of campaigns shows bad luck. */
import { expect, it } from 'vitest';
import { explainByChance } from '../../../src/core/run/stall/chance.ts';
import { hadRival, withCampaign } from '../../../src/core/sim/world/campaigns.ts';

it.each([
  [89, false],
  [90, true],
  [130, true],
  [131, false],
])('with a delay of 10, a campaign at %i is a rival of one at 100: %s', (at, isRival) => {
  const own = { replica: 0, at: 100 };
  expect(hadRival(own, [own, { replica: 1, at }], 10)).toBe(isRival);
});

it('past campaignsKept, the oldest campaign is forgotten', () => {
  const all = Array.from({ length: 513 }, (_, at) => ({ replica: 0, at }));
  expect(all.reduce(withCampaign, [])).toEqual(all.slice(1));
});

it.each([
  ['are no bad luck', {}, undefined],
  ['do not count if it cannot win', { winners: [1] }, 'chance'],
  ['do not count before the measured wait', { measuredFrom: 1000 }, 'chance'],
  ['leave too few if the wait began later still', { measuredFrom: 1011 }, undefined],
])('four lone campaigns of R0 before many split votes %s', (_, { winners = [0, 1], measuredFrom }, kind) => {
  const lone = [0, 100, 200, 300].map((at) => ({ replica: 0, at }));
  const split = Array.from({ length: 20 }, (_, index) => ({ replica: index % 2, at: 1000 + index }));
  const cause = explainByChance({
    manifest: { badLuck: () => 'votes split', canElect: (_, id = 1) => winners.includes(id) },
    config: { options: {} },
    bugs: [],
    wait: { replicas: [0, 1], limit: 'passed', measuredFrom },
    world: {
      replicas: 2,
      cluster: { campaignRule: 'campaign' },
      spec: { assumes: [] },
      hasLied: () => false,
      campaigns: () => [...lone, ...split],
      longestDelay: () => 10,
    },
    stateOf: () => ({ draws: { election: 1 } }),
    waitingOf: () => ({}),
  });
  expect(cause?.kind).toBe(kind);
});
