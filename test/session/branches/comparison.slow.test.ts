/** The headline above two protocols tells every difference between their records, or offers it. */
import { expect, it } from 'vitest';
import { protocols } from '../../../src/assembly/protocols.ts';
import { listDifferences } from '../../../src/session/outcome/model/aspects.ts';
import { compareOutcomes } from '../../../src/session/outcome/text/comparison.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';
import { good } from '../../support/pages.ts';

const says = goldenWords();
const SIDES = { here: 'Here', there: 'There' };
const has = (...ids: string[]) => ids.every((id) => id in protocols);

async function compareWith(page: Sandbox, protocol: string) {
  const { info } = good(await page.engine.keepProtocol(page.now().frame.cursor, protocol));
  const { id } = info.branches.at(-1);
  const outcomes = good(await page.engine.outcomesBeside(id));
  const summary = compareOutcomes(outcomes, SIDES);
  says([summary.result, ...summary.told].join(' '));
  return { id, outcomes, summary };
}

it.runIf(has('streamlet', 'jolteon'))('a crash has the same two outcomes from either side', async () => {
  const pairs = [];
  for (const [from, to] of [
    ['streamlet', 'jolteon'],
    ['jolteon', 'streamlet'],
  ]) {
    const page = await sandbox(`${from}-payment`);
    await page.use('crash', 1);
    pairs.push((await compareWith(page, to)).outcomes);
  }
  expect(listDifferences(pairs[0].here, pairs[1].there)).toEqual([]);
  expect(listDifferences(pairs[0].there, pairs[1].here)).toEqual([]);
});

it.runIf(has('dolev-strong', 'bracha'))('two broadcasts differ in their decisions', async () => {
  const page = await sandbox('dolev-strong-first');
  const { id, outcomes } = await compareWith(page, 'bracha');
  expect(listDifferences(outcomes.here, outcomes.there)).toContain('delay');
  expect([outcomes.here.ending, outcomes.there.ending]).toEqual(['finished', 'finished']);
  expect(good(await page.engine.compare(id, 1_000_000)).differences).not.toEqual([]);
});

it.runIf(has('hotstuff'))('a request that only a liar got is given as the reason', async () => {
  const page = await sandbox('pbft-log');
  await page.choose(3, 'silent');
  await page.act([{ do: 'pay', to: 3 }]);
  const { outcomes, summary } = await compareWith(page, 'hotstuff');
  const open = outcomes.there.requests.filter(({ wait }) => wait === null);
  expect(open.map(({ onlyTo }) => onlyTo)).toEqual([3]);
  const askAll = (outcome) => ({
    ...outcome,
    requests: outcome.requests.map((one) => ({ ...one, onlyTo: null })),
  });
  const unexplained = compareOutcomes({ here: askAll(outcomes.here), there: askAll(outcomes.there) }, SIDES);
  expect(summary.result.length).toBeGreaterThan(unexplained.result.length);
});

it('tells three differences and offers the rest, and none only if there is none', async () => {
  const { outcome: there } = await (await sandbox('first-light')).engine.outcome();
  const changes = [{}, { state: 'corrupted' }, { isBehind: true }, { state: 'repaired' }];
  const replicas = there.replicas.map((replica, id) => ({ ...replica, ...changes[id] }));
  const here = { ...there, replicas, convicted: [0], next: { kind: 'unsure' } };
  for (const pair of [
    { here, there },
    { here: there, there: here },
  ]) {
    const { result, told, rest } = compareOutcomes(pair, SIDES);
    expect([told.length, rest.length]).toEqual([3, 2]);
    expect(result).not.toBe(compareOutcomes({ here: there, there }, SIDES).result);
  }
  says(compareOutcomes({ here: there, there }, SIDES).result);
});
