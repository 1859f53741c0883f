/** Votes whose value is a number are judged, but a promise that the author never made fails no file. */
import { afterAll, expect, it } from 'vitest';
import { judgedBy } from '../../src/assembly/custom/demands.ts';
import { setCustomProtocols } from '../../src/assembly/known.ts';
import { getManifest } from '../../src/assembly/loaded.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { summariseCoverage } from '../../src/explore/attack/covered-of.ts';
import { defaultBound } from '../../src/protocols/kit/promises.ts';
import { unload } from '../support/cli/custom-protocols.ts';
import { parseQuestion } from '../support/search/question.ts';
import { runSearch } from '../support/search/searches.ts';
import { scenarioFor, singleShot } from '../support/slips/files.ts';

afterAll(unload);

const both = ['no-equivocation', 'evidence'];
const named = ({ verdicts }, wanted) =>
  verdicts.filter(({ verdict }) => verdict === wanted).map(({ property }) => property);
/** A correct protocol whose replicas also sign a message for both values, from this view on. */
const signingBoth = (view: number) =>
  singleShot
    .replace(/const COMMIT = .*/, (line) => `${line}\n${line.replaceAll('COMMIT', 'SEEN')}`)
    .replace('CHANGE, DONE]', 'CHANGE, DONE, SEEN]')
    .replace('receive: {', '$& SEEN() {},')
    .replace(
      'set(turn, { began: view });',
      `$& if (view >= ${view}) for (const bit of [0, 1])
        q.broadcast(turn, q.sign(turn.ctx, SEEN, { view, bit }));`,
    );

it('judges both verdicts, and convicts a liar', async () => {
  const say = (bit) => ({
    atMs: 1,
    do: 'say',
    replica: 3,
    to: [bit],
    content: { type: 'COMMIT', view: 0, bit },
  });
  const commands = [{ atMs: 0, do: 'behave', replica: 3, as: 'silent' }, say(0), say(1)];
  const report = await runScenario(await scenarioFor(singleShot, { commands }), []);
  expect(named(report, 'holds')).toEqual(expect.arrayContaining(both));
  expect(report.accused).toMatchObject([{ replica: 3 }]);
});

it('lists them as not promised after an honest double vote, unless a grader demands them', async () => {
  const scenario = await scenarioFor(signingBoth(0));
  const report = await runScenario(scenario, []);
  expect([named(report, 'violated'), report.accused]).toEqual([[], []]);
  expect(named(report, 'holds')).toEqual(['agreement', 'validity', 'integrity', 'termination']);
  expect(Object.keys(report.notPromised)).toEqual(expect.arrayContaining(both));
  setCustomProtocols(judgedBy(getManifest('shot'), { must: both }, defaultBound));
  expect(named(await runScenario(scenario, []), 'violated')).toEqual(both);
});

it.each(['guided', 'walk'])(
  'the %s search passes the file, and says what it did not judge',
  async (method) => {
    await scenarioFor(signingBoth(1));
    const query = `protocol=shot&method=${method}&replicas=4`;
    const { found, progress } = await runSearch(query, 30);
    const { judged, notPromised } = await summariseCoverage(parseQuestion(query), progress.reached);
    expect([found, both.filter((name) => judged.includes(name))]).toEqual([null, []]);
    expect(Object.keys(notPromised)).toEqual(expect.arrayContaining(both));
  },
  120_000,
);
