/**
 * Every letter that a caption or a fault's line names is on the picture, in seeded runs of every protocol
 * with a ledger. `COUNTS=1` prints how many letters were checked.
 */
import { expect, it } from 'vitest';
import { carriedLetters, createLetterLookup, letterOfMessage } from '../../../src/app/format/values.ts';
import { nameOptions } from '../../../src/app/stage/liar-choice/options.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { splitAtValues } from '../../../src/session/narration/text/values.ts';
import { LAPTOP, layOutWithList } from '../../support/app/payments.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';
import { countRuns, listSeeds } from '../../support/runs/budget.ts';
import { isSoak } from '../../support/suite.ts';

const SEEDS = listSeeds(countRuns(isSoak ? 12 : 1));
const STOPS = isSoak ? 40 : 16;
const scenarios = packs.flatMap(({ definition, opensOn }) => (definition.spec?.values ? [] : opensOn));

/** The letters in the list, on the board, on the messages and in the pickers of a liar. */
function listShown(frame: Frame): ReadonlySet<string> {
  const { board, inFlight, fates, choices = [] } = frame;
  const lookup = createLetterLookup(frame);
  const cells = [board, board.strip].flatMap((part) => part?.rows.flatMap((row) => row.cells ?? []) ?? []);
  const notes = board.key.filter(({ isUnknown, skipped, refusedAt }) => isUnknown || skipped || refusedAt);
  const drawn = [
    ...layOutWithList(frame, ...LAPTOP).list.rows.map(({ request }) => request),
    ...cells,
    ...notes,
    ...(board.blocks ?? []),
    ...choices.flatMap((choice) => nameOptions(choice, frame)),
  ];
  const onMessages = [...inFlight, ...fates].flatMap(({ summary }) => [
    letterOfMessage(frame, lookup, summary),
    ...carriedLetters(frame, summary),
  ]);
  return new Set([...drawn.map(({ letter }) => letter), ...onMessages]);
}

function listNamed(sentences: readonly string[]): readonly string[] {
  return sentences.flatMap((sentence) => splitAtValues(sentence).filter((_, index) => index % 2 === 1));
}

it.each(scenarios)('%s', async (id) => {
  const missing = [];
  let checked = 0;
  for (const seed of SEEDS) {
    const rng = createRng(seed * scenarios.length + scenarios.indexOf(id));
    const page = await sandbox(id);
    const { length } = page.now().frame.replicas;
    const faultAt = rng.whole('moment', 0, 5);
    for (let stop = 0; stop < STOPS; stop++) {
      if (stop < 8 && rng.chance('pays', 0.5)) await page.act([{ do: 'pay' }]);
      if (stop === faultAt) {
        const tools = page.now().info.cluster.model === 'crash' ? ['partition'] : ['partition', 'lie', 'lie'];
        await page.use(rng.pick('tool', ['crash', ...tools]), rng.whole('replica', 0, length - 1));
      }
      await page.play(1);
      const { frame } = page.now();
      const shown = listShown(frame);
      const named = listNamed(frame.narration?.sentences ?? []);
      checked += named.length;
      if (named.some((letter) => !shown.has(letter)))
        missing.push(`seed ${seed}, event ${frame.cursor}: ${frame.narration.sentences.join(' ')}`);
    }
    // A fault's line tells of another run, but must call each payment as the open run does.
    const { outcome, effects } = good(await page.engine.outcome());
    const letters = new Map(outcome.requests.map(({ key, name }) => [key, name]));
    for (const { key, name } of effects.flatMap(({ without }) => without.requests))
      if (name !== null && name !== letters.get(key))
        missing.push(`seed ${seed}: a fault's line has ${name}`);
  }
  if (process.env.COUNTS) console.log(id, checked, missing.length);
  expect(missing).toEqual([]);
  expect(checked).toBeGreaterThan(0);
});
