/** A protocol plays the same run and ends alike, whether it is the open one or stands beside another. */
import { expect, it } from 'vitest';
import { packs } from '../../../src/assembly/protocols.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import { isPreselection } from '../../../src/session/branches/intervention.ts';
import { listCures } from '../../../src/session/frames/cures.ts';
import { partitionOff } from '../../../src/session/frames/fault-tools.ts';
import { listDifferences } from '../../../src/session/outcome/model/aspects.ts';
import { takeLiar } from '../../support/app/liar.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';
import { everyNth } from '../../support/suite.ts';

type Use = (page: Sandbox, replica: number) => Promise<void>;

const apply = (page: Sandbox, commands) =>
  page.press(page.engine.applyFault(page.now().frame.cursor, { commands }));
const click =
  (tool: string): Use =>
  (page, replica) =>
    page.use(tool, replica);
const partition: Use = (page, replica) => apply(page, [partitionOff([replica], page.now().frame)]);
const pay: Use = (page) => page.act([{ do: 'pay' }]);
const lieToo: Use = (page, replica) => takeLiar(page, (replica + 1) % 3);
const cure: Use = (page) => apply(page, listCures(page.now().frame)[0].commands);

const SCRIPTS: Readonly<Record<string, readonly Use[]>> = {
  crash: [click('crash'), cure],
  partition: [partition, cure],
  'played lie': [takeLiar],
  lie: [click('lie')],
  'two liars': [takeLiar, lieToo],
  drop: [click('drop')],
  delay: [click('delay'), cure],
  corrupt: [pay, click('corrupt')],
  repair: [click('corrupt'), cure],
  'payments around a lie': [pay, takeLiar, pay],
};

const problemOf = (pack) => pack.definition.spec?.solves ?? 'log';
const findPack = (id: string) => packs.find(({ definition }) => definition.id === id);

async function open(protocol: string, least: number): Promise<Sandbox> {
  const { opensOn, scenarios } = findPack(protocol);
  const page = await sandbox(opensOn ?? scenarios[0].id);
  if (page.now().info.replicas < least) await page.press(page.engine.restart({ replicas: least }));
  return page;
}

/** The user acts at an event, so both pages deliver until they stand at the same time. False if they miss. */
async function deliverTogether(pages: readonly Sandbox[]): Promise<boolean> {
  const timeOf = (page: Sandbox): number => page.now().frame.at;
  for (let left = 8; left > 0; left--) {
    await pages.toSorted((a, b) => timeOf(a) - timeOf(b))[0].play(1);
    if (timeOf(pages[0]) === timeOf(pages[1])) return true;
  }
  return false;
}

/** Letters depend on which run is the open one. A repeated action may stand alone instead of joining one. */
function describeRun({ session }, { requests, ...outcome }) {
  return {
    commands: session.interventions
      .filter((command) => !isPreselection(command))
      .map(({ joins: _, ...rest }) => rest),
    requests: requests.map(({ name: _, ...request }) => request),
    ending: outcome.ending,
    replicas: outcome.replicas,
    violations: outcome.violations,
  };
}

/** Both runs as one page shows them, the open one first. */
async function compareWith(page: Sandbox, branch: number) {
  const { here, there } = good(await page.engine.outcomesBeside(branch));
  return [describeRun(page.session.run, here), describeRun(page.session.branches.findRun(branch), there)];
}

async function keep(page: Sandbox, protocol: string): Promise<number> {
  const { info } = good(await page.engine.keepProtocol(page.now().frame.cursor, protocol));
  return info.branches.at(-1).id;
}

/** One page has the other protocol beside it from the start, and the other gets it after the actions. */
async function expectSameFromEitherSide(one: string, other: string, script: string, seed: number) {
  const rng = createRng(seed);
  const least = script === 'two liars' ? 4 : 0;
  const pages = [await open(one, least), await open(other, least)];
  const early = await keep(pages[0], other);
  const replica = seed === 0 ? 0 : rng.whole('replica', 0, 2);
  for (const [index, use] of SCRIPTS[script].entries()) {
    const isApart = seed > 0 && rng.chance('delivers', 0.6) && !(await deliverTogether(pages));
    if (isApart && index === 0) return expectSameFromEitherSide(one, other, script, 0);
    if (isApart) break;
    for (const page of pages) await use(page, replica);
    good(await pages[0].engine.wayBeside(early, 0, pages[0].now().frame.cursor, 1));
  }
  const fromOne = await compareWith(pages[0], early);
  const fromOther = await compareWith(pages[1], await keep(pages[1], one));
  expect(fromOne).toEqual(fromOther.toReversed());
  return fromOne;
}

const pairs = packs.flatMap((one, index) =>
  packs
    .slice(index + 1)
    .filter((other) => problemOf(other) === problemOf(one))
    .map((other) => [one.definition.id, other.definition.id]),
);
const needsLedger = (script: string): boolean => SCRIPTS[script].includes(pay) || script === 'repair';
const cases = pairs
  .flatMap((pair) => Object.keys(SCRIPTS).map((script) => [...pair, script]))
  .filter(([id, , script]) => problemOf(findPack(id)) === 'log' || !needsLedger(script))
  .map((one, index) => [...one, index + 1]);

it.each(everyNth(cases, 61))('%s and %s play alike from either side: %s, seed %i', async (...given) => {
  await expectSameFromEitherSide(...given);
});

it.each(
  [
    ['raft', 'played lie', ['finished', 'violated']],
    ['hotstuff', 'two liars', ['violated', expect.any(String)]],
  ].filter(([id]) => findPack(id)),
)('PBFT beside %s: %s from the start', async (other, script, endings) => {
  const runs = await expectSameFromEitherSide('pbft', other, script, 0);
  expect(runs.map(({ ending }) => ending)).toEqual(endings);
});

it.runIf(findPack('hotstuff'))('does not count another payer as another result', async () => {
  const page = await open('pbft', 0);
  await page.play();
  await pay(page, 0);
  const { here, there } = good(await page.engine.outcomesBeside(await keep(page, 'hotstuff')));
  // HotStuff has not answered the first payer yet.
  expect([here, there].map(({ requests }) => requests[1].client)).toEqual(['c0', 'c1']);
  expect(listDifferences(here, there)).toEqual(['delay']);
});
