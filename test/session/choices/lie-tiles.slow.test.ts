/**
 * Compares the tiles of "Try every lie" with the raw traces of the runs that they open. The leader begins to
 * lie before, during or after an earlier payment. The soak opens all tiles, `RUNS=20` sets its number of
 * seeds, and `COUNTS=1` prints what was checked.
 */
import { expect, it } from 'vitest';
import { actsAsLeader } from '../../../src/app/stage/glyphs/roles.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { createRng, type Rng } from '../../../src/explore/swarm/draw/rng.ts';
import { groupLies } from '../../../src/session/every-lie/model/groups.ts';
import { listLies } from '../../../src/session/every-lie/model/lies.ts';
import { lieLimits } from '../../../src/session/every-lie/model/limits.ts';
import { isSide, type LiarChoice } from '../../../src/session/frames/liar-choice.ts';
import { takeLiar } from '../../support/app/liar.ts';
import { findTable, readScenario, readWinners, tryLies } from '../../support/app/lie-table.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { Audit } from '../../support/narration/audit.ts';
import { everyNth, isSoak } from '../../support/suite.ts';
import { listBehind, listOpen } from '../../support/summaries/claims.ts';
import { readTruth, type Truth } from '../../support/summaries/truth.ts';

const { RUNS, COUNTS } = process.env;
const SEEDS = Number(RUNS ?? (isSoak ? 4 : 1));
const isWhole = isSoak || RUNS !== undefined;
const TILES = isWhole ? lieLimits.lies : 3;
const TABLES = 2;
const FEW_DELIVERIES = 8;
const MAX_DELIVERIES = 60;

type Moment = 'before' | 'during' | 'after';

const cases = packs
  .filter(({ definition }) => definition.offersEveryLie)
  .flatMap(({ definition, opensOn }) => {
    // A protocol with inputs has no payments, and its sender proposes at the start.
    const moments: Moment[] = definition.spec?.values ? ['before'] : ['before', 'during', 'after'];
    return moments.map((moment) => [opensOn, moment] as const);
  });

const cursorOf = (page: Sandbox) => page.now().frame.cursor;
const isIdle = (page: Sandbox) =>
  page.now().frame.clients.every(({ request }) => request?.state !== 'waiting');

it.each(
  everyNth(
    cases.map((one, index) => [...one, index]),
    2,
  ),
)(
  'each tile tells the run that it opens: %s, with Lie %s a payment',
  async (id, moment, index) => {
    const audit = new Audit();
    for (let seed = 0; seed < SEEDS; seed++) {
      const rng = createRng(seed * cases.length + index);
      const page = await sandbox(id);
      audit.source = `seed ${seed}`;
      await playToMoment(page, moment, rng);
      const { replicas, task } = page.now().frame;
      await takeLiar(page, task?.sender ?? replicas.find(actsAsLeader).id);
      if (moment === 'during' && seed % 2 === 0) await pay(page, 1);
      for (let tables = 0; tables < TABLES; tables++) {
        const choice = await playToTable(page, rng);
        if (choice === null) break;
        await checkTable(page, choice, rng, audit);
        if (choice.receivers.length > 2 && (isWhole || tables === 0))
          await checkSecondLiar(page, choice, rng, audit);
        await page.play(1);
      }
    }
    if (COUNTS) console.log(id, moment, Object.fromEntries([...audit.counts].sort()));
    expect(audit.listFalsehoods()).toEqual([]);
    expect(audit.countOf('tables')).toBeGreaterThanOrEqual(SEEDS);
  },
  120_000 * SEEDS,
);

async function playToMoment(page: Sandbox, moment: Moment, rng: Rng): Promise<void> {
  const isProposed = () => page.session.run.recording.log.values.names.countAt(cursorOf(page)) > 0;
  const hasLeader = () => page.now().frame.task || page.now().frame.replicas.some(actsAsLeader);
  const isReached = { before: hasLeader, during: isProposed, after: () => isProposed() && isIdle(page) }[
    moment
  ];
  for (let left = MAX_DELIVERIES; left > 0 && !isReached(); left--) await page.play(1);
  if (moment === 'during') await page.play(rng.whole('deliveries', 0, 2));
}

async function pay(page: Sandbox, times: number): Promise<void> {
  for (let left = times; left > 0; left--) await page.act([{ do: 'pay' }]);
}

/** Presses Deliver, and Pay whenever nobody waits. Null if no further table is offered. */
async function playToTable(page: Sandbox, rng: Rng): Promise<LiarChoice | null> {
  for (let left = MAX_DELIVERIES; left > 0; left--) {
    const { choices = [], task, broken } = page.now().frame;
    const [choice] = choices.flatMap((_, index) => findTable(page, { choosing: { index } }) ?? []);
    if (choice !== undefined) return choice;
    if (broken !== undefined) break;
    // A liar that cannot repeat an old payment needs several new ones.
    const payments = left > MAX_DELIVERIES - FEW_DELIVERIES ? rng.whole('payments', 1, 2) : 3;
    if (!task && choices.length === 0 && isIdle(page)) await pay(page, payments);
    await page.play(1);
  }
  return null;
}

async function checkSecondLiar(page: Sandbox, { liar, receivers }: LiarChoice, rng: Rng, audit: Audit) {
  await page.press(page.engine.addLiar(cursorOf(page), liar, receivers[0].replica));
  const choice = findTable(page, { cover: 'lies' });
  audit.claim('the table stays open with a second liar', choice !== null, `at ${cursorOf(page)}`);
  if (choice !== null) await checkTable(page, choice, rng, audit);
  await page.press(page.engine.undo());
}

async function checkTable(page: Sandbox, choice: LiarChoice, rng: Rng, audit: Audit): Promise<void> {
  const { frame, info } = page.now();
  const picks = rng.shuffled('tiles', listLies(choice, 1).answers.length).slice(0, TILES);
  const tried = await tryLies(page, choice, picks);
  const slack = lieLimits.slackInDelays * info.delayMs.max * 1000;
  const honest = await readHonestRun(page, choice);
  const offered = await readOffered(page, choice);
  const findAnswer = (run: Truth) => findFirstAnswer(run, offered, choice.about.slot);
  audit.count('tables');
  for (const { kind, lies } of groupLies(tried))
    for (const lie of lies) {
      await page.press(page.engine.choose(frame.cursor, lie.answer));
      const truth = await readTruth(readScenario(page));
      const winners = await readWinners(page, choice, truth);
      const group = findGroup(truth, honest, findAnswer(truth) > findAnswer(honest) + slack);
      const shown = `${lie.winners.toSorted()} wins, ${kind}`;
      const real = `${winners} wins, ${group}`;
      const where = `slot ${choice.about.slot} ${JSON.stringify(lie.answer.hears)}: ${shown}, but ${real}`;
      audit.claim('tiles', shown === real, where);
      audit.count(`tiles ${group}`);
      await page.press(page.engine.undo());
    }
}

/** The run after Stop lying, for every liar. */
async function readHonestRun(page: Sandbox, { liar }: LiarChoice): Promise<Truth> {
  const fellows = page.now().frame.replicas.filter(({ id, isControlled }) => isControlled && id !== liar);
  await page.press(page.engine.stopLying(cursorOf(page), liar));
  const scenario = readScenario(page);
  await page.press(page.engine.undo());
  const stop = scenario.commands.findLast(({ as }) => as === 'honest');
  const stops = [stop, ...fellows.map(({ id }) => ({ ...stop, replica: id }))];
  return readTruth({
    ...scenario,
    commands: scenario.commands.flatMap((one) => (one === stop ? stops : one)),
  });
}

/** The requests of the two proposals, as they leave the liar if everybody is to hear the same. */
async function readOffered(page: Sandbox, choice: LiarChoice): Promise<readonly string[]> {
  const { liar, about, options, receivers } = choice;
  const offered = [];
  for (const { id, value } of options.filter(isSide)) {
    const hears = Object.fromEntries(receivers.map(({ replica }) => [replica, id]));
    await page.press(page.engine.choose(cursorOf(page), { liar, about, hears, stands: true }));
    await page.play(2);
    offered.push(...(page.session.run.recording.log.values.names.find(value).requests ?? []));
    await page.press(page.engine.undo());
  }
  return offered.map(({ client, timestamp }) => `${client} ${timestamp}`);
}

/** When the first of these requests is answered that no earlier slot holds. */
function findFirstAnswer({ requests, commits }: Truth, offered: readonly string[], slot: number): number {
  const earlier = commits.filter((commit) => commit.slot < slot).flatMap((commit) => commit.requests);
  const contested = requests.filter(({ key }) => offered.includes(key) && !earlier.includes(key));
  return Math.min(...contested.map(({ at }) => at ?? Number.POSITIVE_INFINITY));
}

function findGroup(own: Truth, honest: Truth, isLate: boolean): string {
  const isNew = (read: (run: Truth) => readonly unknown[]) =>
    read(own).length > 0 && `${read(own)}` !== `${read(honest)}`;
  if (own.harms.length > 0) return 'violated';
  if (!own.takesRequests) return 'decided';
  if (listOpen(own).length > 0) return 'unanswered';
  if (own.invariants.length > 0) return 'invariant';
  if (isNew(listBehind)) return 'behind';
  if (isLate) return 'late';
  if (isNew(({ leaders }) => leaders.map(({ replica }) => replica))) return 'leader';
  return isNew(({ convicted }) => convicted) ? 'convicted' : 'on-time';
}
