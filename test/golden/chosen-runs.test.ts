/** The few scenarios that reach the most of each protocol, and how runs are chosen and limited. */
import { describe, expect, it } from 'vitest';
import { packs } from '../../src/assembly/protocols.ts';
import { unmetExpectations } from '../../src/core/scenario/expect.ts';
import { protocolIds } from '../support/runs/budget.ts';
import { scenarioOf } from '../support/runs/catalogue.ts';
import { chooseRuns, listBranches } from '../support/runs/coverage.ts';
import { untilEvents } from '../support/runs/events.ts';
import { expectPinned, getChosenRuns, run } from '../support/runs/pinned.ts';
import { samplePacks } from '../support/runs/sample.ts';

describe.each(protocolIds)('%s', (protocol) => {
  it.each(getChosenRuns(protocol).scenarios)('%s has its hash, and ends as it says', async (id) => {
    const scenario = scenarioOf(id);
    const report = await run(scenario);
    expectPinned(id, report);
    expect(unmetExpectations(scenario.expect, report)).toEqual([]);
  });
});

it('the sample of protocols has every kind of board', () => {
  const listKinds = (some) => new Set(some.map(({ definition }) => definition.board?.kind));
  expect(listKinds(samplePacks)).toEqual(listKinds(packs));
});

it('chooses cheap runs first, and none that adds nothing or exceeds the budget', () => {
  const runs = [
    { name: 'long', events: 90, branches: ['a', 'b', 'c', 'd'] },
    { name: 'other', events: 20, branches: ['c'] },
    { name: 'short', events: 10, branches: ['a', 'b'] },
    { name: 'repeated', events: 10, branches: ['a'] },
  ];
  expect(chooseRuns(runs, 100).map(({ name }) => name)).toEqual(['short', 'other']);
  expect(chooseRuns(runs, 100, runs.slice(1)).map(({ name }) => name)).toEqual(['long']);
});

it('counts a block that V8 left out as reached, if the block around it was', () => {
  const whole = { startOffset: 0, endOffset: 9, count: 1 };
  const missed = { startOffset: 4, endOffset: 6, count: 0 };
  const coverages = [[whole], [whole, missed]].map((ranges) => [{ url: 'a', functions: [{ ranges }] }]);
  expect(listBranches(coverages)).toEqual([['a:0:0', 'a:0:4'], ['a:0:0']]);
});

it('a sweep ends with the run that uses up its events', async () => {
  const scenario = scenarioOf('first-light');
  const { events } = await run(scenario);
  const taken = [];
  for (const seed of untilEvents(events + 1, [1, 2, 3])) {
    await run(scenario);
    taken.push(seed);
  }
  expect(taken).toEqual([1, 2]);
});
