/** "Try every lie": the groups of the table, and that each tile opens a run with its outcome. */
import { expect, it } from 'vitest';
import {
  countFewestHearers,
  groupLies,
  isLateForFewHearers,
} from '../../../src/session/every-lie/model/groups.ts';
import { listLies } from '../../../src/session/every-lie/model/lies.ts';
import { findHarm, hasKnownEnd } from '../../../src/session/frames/outcome.ts';
import { listDifferences } from '../../../src/session/outcome/model/aspects.ts';
import { listChoices, playToChoice, takeLiar } from '../../support/app/liar.ts';
import { findTable, tryLies } from '../../support/app/lie-table.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';

const cursorOf = (page: Sandbox) => page.now().frame.cursor;

async function lieAsLeader(id: string, leader: number, changes?: object): Promise<Sandbox> {
  const page = await sandbox(id);
  if (changes) await page.press(page.engine.restart(changes, cursorOf(page)));
  await takeLiar(page, leader);
  await playToChoice(page);
  return page;
}

async function tryAll(page: Sandbox) {
  const tried = await tryLies(page, findTable(page, { cover: 'lies' }));
  const groups = groupLies(tried);
  const sizes = Object.fromEntries(groups.map(({ kind, value, lies }) => [value ?? kind, lies.length]));
  return { tried, groups, sizes };
}

/** Opens each tile, delivers until Play stops, and takes the tile back with one undo. */
async function expectSameRuns(page: Sandbox, tried): Promise<void> {
  const { frame, info } = page.now();
  for (const { answer, outcome } of tried) {
    await page.press(page.engine.choose(frame.cursor, answer));
    expect(listChoices(page)).toEqual([]);
    if (outcome.ending !== 'unanswered') await page.play();
    expect(page.now().frame.broken?.kind === 'always').toBe(findHarm(outcome)?.kind === 'always');
    expect(listDifferences(outcome, (await page.engine.outcome()).outcome)).toEqual(
      hasKnownEnd(outcome) ? [] : ['unknown-end'],
    );
    await page.press(page.engine.undo());
    expect(page.now().info.interventions).toEqual(info.interventions);
    expect(listChoices(page)).toEqual(frame.choices);
  }
}

const LETTERS = new Map([
  ['a', 'A'],
  ['b', 'B'],
] as const);

it('finds no fork with one liar among four PBFT replicas, and two with a second liar', async () => {
  const page = await lieAsLeader('first-light', 0);
  const { interventions } = page.now().info;
  const one = await tryAll(page);
  expect(one.sizes).toEqual({ 'on-time': 8, convicted: 6, late: 13, violated: 0 });
  expect(countFewestHearers(one.tried, LETTERS)).toBe(2);
  expect([1, 2].map((needed) => isLateForFewHearers(one.groups, needed))).toEqual([false, true]);
  await expectSameRuns(page, one.tried);

  await page.press(page.engine.addLiar(cursorOf(page), 0, 1));
  const two = await tryAll(page);
  expect(two.groups[0].lies.map((lie) => [lie.answer.hears, lie.winners])).toEqual([
    [{ 2: 'a', 3: 'b' }, ['A', 'B']],
    [{ 2: 'b', 3: 'a' }, ['B', 'A']],
  ]);
  expect(two.sizes).toEqual({ violated: 2, invariant: 6, unanswered: 1 });
  expect(countFewestHearers(two.tried, LETTERS)).toBe(1);
  await expectSameRuns(page, two.tried);
  await page.press(page.engine.undo());
  expect(page.now().info.interventions).toEqual(interventions);
});

it.each([
  ['tendermint-payment', 0, { leader: 4, late: 13, violated: 0 }],
  ['raft-first', 2, { violated: 5 }],
  ['generals-honest', 0, { attack: 7, retreat: 20, violated: 0 }],
])('groups the lies in %s, and opens the runs that it has tried', async (id, leader, sizes) => {
  const page = await lieAsLeader(id, leader);
  expect(page.now().info.protocol.offersEveryLie).toBe(true);
  const table = await tryAll(page);
  expect(table.sizes).toMatchObject(sizes);
  await expectSameRuns(
    page,
    table.groups.flatMap(({ lies }) => lies.slice(0, 2)),
  );
});

it('names the rivals of the lie while an earlier payment is under way', async () => {
  const page = await sandbox('first-light', 18);
  await takeLiar(page, 0);
  await playToChoice(page, 'PRE-PREPARE');
  const { tried, sizes } = await tryAll(page);
  expect(new Set(tried.flatMap(({ winners }) => winners))).toEqual(new Set(['B', 'C']));
  expect(sizes.late).toBe(13);
});

it.each([1, 2])(
  'tells its own slot if the rival is an old payment: Lie after %i deliveries',
  async (deliveries) => {
    const page = await sandbox('pbft-log');
    await page.play(deliveries);
    await takeLiar(page, 0);
    if (deliveries > 1) await page.play();
    await page.act([{ do: 'pay' }]);
    const { about, options } = await playToChoice(page, 'PRE-PREPARE');
    const letters = new Map(options.map(({ id, value }) => [id, page.now().frame.letters[value] ?? null]));
    expect([about.slot, letters.get('b')]).toEqual([2, 'A']);
    const { tried } = await tryAll(page);
    const findTile = (id: string) =>
      tried.find(({ answer }) => Object.values(answer.hears).every((one) => one === id));
    expect(findTile('a')).toMatchObject({ winners: [letters.get('a')], group: 'on-time' });
    expect(findTile('b')).toMatchObject({ winners: ['A'], group: 'late' });
    expect(tried.filter(({ outcome, isLate }) => outcome.leaderChanges > 0 && !isLate)).toEqual([]);
    expect(countFewestHearers(tried, letters)).toBe(2);

    await page.press(page.engine.addLiar(cursorOf(page), 0, 1));
    expect(findTable(page, { cover: 'lies' }).about).toEqual(about);
    expect((await tryAll(page)).sizes.violated).toBe(2);
  },
);

it('tries fewer lies in a large cluster, and none in a hopeless one', async () => {
  const [choice] = listChoices(await lieAsLeader('first-light', 0));
  const countLies = (length: number) =>
    listLies({ ...choice, receivers: Array.from({ length }, (_, id) => ({ replica: id + 1 })) }, 1).answers
      .length;
  expect([15, 40, 127].map(countLies)).toEqual([81, 12, 0]);
});

it.each([
  ['a smaller quorum', { own: { prepareQuorum: 2, commitQuorum: 2 } }],
  ['two changed rules', { bugs: ['short-prepare-quorum', 'short-commit-quorum'] }],
])('finds forks of a single liar after %s', async (_name, changes) => {
  const { sizes } = await tryAll(await lieAsLeader('first-light', 0, changes));
  expect(sizes.violated).toBeGreaterThan(0);
});

it('takes a seeded sample of more than 81 lies, and keeps other faults when a liar is added', async () => {
  const page = await lieAsLeader('first-light', 0, { replicas: 7 });
  const [choice] = listChoices(page);
  const { answers, isSample } = listLies(choice, 1);
  expect([isSample, new Set(answers.map(({ hears }) => JSON.stringify(hears))).size]).toEqual([true, 81]);
  expect(new Set(Object.values(answers[0].hears))).toEqual(new Set(['a']));
  expect(listLies(choice, 1).answers).toEqual(answers);
  expect(listLies(choice, 2).answers).not.toEqual(answers);
  expect(listLies({ ...choice, receivers: choice.receivers.slice(2) }, 1).isSample).toBe(false);

  await page.use('crash', 6);
  for (const added of [1, 2]) await page.press(page.engine.addLiar(cursorOf(page), 0, added));
  expect(listChoices(page)[0].receivers.map(({ replica }) => replica)).toEqual([3, 4, 5, 6]);
  expect(page.now().info.interventions.filter(({ kind }) => kind === 'crash')).toHaveLength(1);
});

it('is offered only for a proposal, in the sandbox, and where the protocol says so', async () => {
  const page = await lieAsLeader('first-light', 0);
  const isOffered = (more = {}) => findTable(page, more) !== null;
  expect(isOffered()).toBe(true);
  const afterHarm = { frame: { ...page.now().frame, broken: { property: 'agreement' } } };
  for (const more of [{ offersChoices: false }, { info: { protocol: {} } }, afterHarm])
    expect(isOffered(more)).toBe(false);
  await playToChoice(page, 'COMMIT');
  expect(isOffered()).toBe(false);
});

it('reveals nothing in a local view', async () => {
  const page = await lieAsLeader('first-light', 0);
  const [answer] = listLies(listChoices(page)[0], 1).answers;
  await page.engine.setLocalView(1, cursorOf(page));
  expect(await page.engine.tryLie(cursorOf(page), answer)).toHaveProperty('problem');
});
