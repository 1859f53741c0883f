/**
 * Every letter that a caption, a fault's line or a tile names is on the picture, in seeded runs of every
 * protocol with a ledger. `COUNTS=1` prints how many letters were checked.
 */
import { expect, it } from 'vitest';
import {
  listShownLetters,
  nameByPayer,
  reportWithShownLetters,
} from '../../../src/app/format/shown-letters.ts';
import { carriedLetters, createLetterLookup, letterOfMessage } from '../../../src/app/format/values.ts';
import { actsAsLeader } from '../../../src/app/stage/glyphs/roles.ts';
import { nameOptions } from '../../../src/app/stage/liar-choice/options.ts';
import { nameTile } from '../../../src/app/tools/every-lie/tile-words.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { decodeLink } from '../../../src/core/scenario/links/encoding.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import { optionLabels } from '../../../src/session/choices/text/options.ts';
import { listLies } from '../../../src/session/every-lie/model/lies.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import type { OutcomeReport } from '../../../src/session/frames/outcome-report.ts';
import { splitAtValues } from '../../../src/session/narration/text/values.ts';
import {
  describeEffect,
  summariseOutcome,
  summariseReport,
} from '../../../src/session/outcome/text/report.ts';
import { takeLiar } from '../../support/app/liar.ts';
import { findTable, tryLies } from '../../support/app/lie-table.ts';
import { LAPTOP, layOutWithList } from '../../support/app/payments.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';
import { countRuns, listSeeds } from '../../support/runs/budget.ts';
import { everyNth, isSoak } from '../../support/suite.ts';

const SEEDS = listSeeds(countRuns(isSoak ? 12 : 1));
const STOPS = isSoak ? 40 : 16;
const TILES = isSoak ? 64 : 8;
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

/** The answer to "How does it end?" and the line of each fault. */
function listLines(report: OutcomeReport): readonly string[] {
  const { result, told, rest } = summariseReport(report);
  return [result, ...told, ...rest, ...report.effects.map((effect) => describeEffect(effect, report))];
}

function listLinesAt(frame: Frame, report: OutcomeReport): readonly string[] {
  return listLines(reportWithShownLetters(report, listShownLetters(frame)));
}

function listMissing(frame: Frame, sentences: readonly string[]): readonly string[] {
  const shown = listShown(frame);
  return listNamed(sentences).filter((letter) => !shown.has(letter));
}

it.each(everyNth(scenarios, 2))('%s', async (id) => {
  const missing = [];
  let checked = 0;
  for (const seed of SEEDS) {
    const rng = createRng(seed * scenarios.length + scenarios.indexOf(id));
    const page = await sandbox(id);
    const { length } = page.now().frame.replicas;
    const faultAt = rng.whole('moment', 0, 5);
    const frames: Frame[] = [];
    for (let stop = 0; stop < STOPS; stop++) {
      if (stop < 8 && rng.chance('pays', 0.5)) await page.act([{ do: 'pay' }]);
      if (stop === faultAt) {
        const tools = page.now().info.cluster.model === 'crash' ? ['partition'] : ['partition', 'lie', 'lie'];
        await page.use(rng.pick('tool', ['crash', ...tools]), rng.whole('replica', 0, length - 1));
      }
      await page.play(1);
      const { frame } = page.now();
      if (stop >= 8) frames.push(frame);
      const shown = listShown(frame);
      const named = listNamed(frame.narration?.sentences ?? []);
      checked += named.length;
      if (named.some((letter) => !shown.has(letter)))
        missing.push(`seed ${seed}, event ${frame.cursor}: ${frame.narration.sentences.join(' ')}`);
    }
    // A fault's line tells of another run, but must call each payment as the open run does.
    const report = good(await page.engine.outcome());
    const { outcome, effects } = report;
    const letters = new Map(outcome.requests.map(({ key, name }) => [key, name]));
    for (const { key, name } of effects.flatMap(({ without }) => without.requests))
      if (name !== null && name !== letters.get(key))
        missing.push(`seed ${seed}: a fault's line has ${name}`);
    // The answer stays while the playhead moves.
    for (const frame of frames)
      for (const letter of listMissing(frame, listLinesAt(frame, report)))
        missing.push(`seed ${seed}, event ${frame.cursor}: the outcome has ${letter}`);
  }
  if (process.env.COUNTS) console.log(id, checked, missing.length);
  expect(missing).toEqual([]);
  expect(checked).toBeGreaterThan(0);
});

it('calls a payment of Gasper by its letter once that is on the picture, and by its payer before', async () => {
  const link = [
    'Cpf4rVm7DsIwEPshFhIhwdwRJL4BFthAiIW_x3YeOsq1TaVsbdSm7iV3PjstH7hd4Ou-wGo6Nmqbf7d-STGlgr6UdcVtEGJw6pDv',
    'lHBOg4q9uBYKMBAKvJ1WKAA_CWW7N7sHU_vtr9lsPy8ARH99MIZvevUYTJoWtP_Khs_Y0kxNswlZ1cRqCfFPoUYmZ3fykC4j8sBX',
    'Esvv942TLBoRU2gLVw9AcyngA5rLhBiJMMX2_oCcHy3j-_OUXX86D8dKzuFQ2JlXuUakVBd7Ur_ydJwMrOXVKGVyHb_KFkEPCqsY',
    'Fh3LhoBhkF1BqjkgjS8',
  ].join('');
  const page = await sandbox(good(decodeLink(3, link)).session, 426);
  const report = good(await page.engine.outcome());
  const { frame } = page.now();
  expect(listLinesAt(frame, report)).toEqual(listLines(report));
  expect(listMissing(frame, listLines(report))).toEqual([]);
  expect(listNamed(listLines(report))).toContain('C');

  await page.press(page.engine.move(frame.cursor, { kind: 'event', target: 1 }));
  const early = page.now().frame;
  const lines = listLinesAt(early, report);
  expect(listMissing(early, listLines(report))).toContain('C');
  expect(listMissing(early, lines)).toEqual([]);
  const payment = report.outcome.requests.find(({ name }) => name === 'C');
  expect(lines.at(-1)).toContain(nameByPayer(payment, report.outcome));
});

const withTiles = packs.flatMap(({ definition, opensOn }) =>
  definition.offersEveryLie && !definition.spec?.values ? opensOn : [],
);

it.each(withTiles)('the tiles of %s', async (id) => {
  const page = await sandbox(id);
  // Further payments get their letters only after the lie.
  await page.act([{ do: 'pay' }, { do: 'pay' }]);
  const findLeader = () => page.now().frame.replicas.find(actsAsLeader);
  for (let left = STOPS; left > 0 && !findLeader(); left--) await page.play(1);
  await takeLiar(page, findLeader().id);
  for (let left = STOPS; left > 0 && !findTable(page); left--) await page.play(1);
  const { frame } = page.now();
  const choice = findTable(page);
  const picks = createRng(1).shuffled('tiles', listLies(choice, 1).answers.length).slice(0, TILES);
  const lies = await tryLies(page, choice, picks);
  const listOnTiles = (letters: readonly string[]) =>
    lies.flatMap((lie) => {
      const { outcome, winners } = nameTile(lie, letters);
      const { result, told } = summariseOutcome(outcome, null);
      const chips = winners.filter(({ name, byPayer }) => !byPayer && name !== optionLabels.noOp);
      return [...chips.map(({ name }) => name), ...listNamed([result, ...told])];
    });
  const shown = listShown(frame);
  const named = listOnTiles(listShownLetters(frame));
  expect(named.filter((letter) => !shown.has(letter))).toEqual([]);
  expect(named.length).toBeGreaterThan(0);
  expect(listOnTiles([])).toEqual([]);
});
