/** A liar that the user plays by hand: where the run stops, what can be chosen, and what is then sent. */
import { describe, expect, it } from 'vitest';
import { chooseFaults } from '../../../src/app/controls/settings/replica-count.tsx';
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { answer, heardFrom, listChoices, optionFor, playToChoice, takeLiar } from '../../support/app/liar.ts';
import { sandbox } from '../../support/app/sandbox.ts';

const commandsOf = (page) => page.now().info.session.session.commands;
const cursorOf = (page) => page.now().frame.cursor;
const move = (page, goal) => page.press(page.engine.move(cursorOf(page), goal));
const selection = (choice) => choice.receivers.map(({ hears }) => hears);

/** PBFT, at the moment when these liars' leader is about to propose. */
async function atProposal(liars = [0]) {
  const page = await sandbox('first-light');
  for (const liar of liars) await takeLiar(page, liar);
  await page.play(1);
  return { page, choice: listChoices(page)[0] };
}

describe('the first choice', () => {
  it('comes after one Deliver, and has the textbook lie selected', async () => {
    const { page, choice } = await atProposal();
    expect(choice).toMatchObject({ liar: 0, kind: 'proposal', about: { type: 'PRE-PREPARE', slot: 1 } });
    expect(choice.options.map(({ value }) => page.now().frame.letters[value])).toEqual(['A', 'B', undefined]);
    expect(heardFrom(page, 0, 'PRE-PREPARE')).toEqual({ 1: 'A', 2: 'A', 3: 'B' });
    expect(page.now().frame.replicas.map(({ isControlled }) => isControlled ?? false)).toEqual([
      true,
      false,
      false,
      false,
    ]);
  });

  it('needs no command if it is sent as it is, and the run is that of the Lie tool', async () => {
    const { page } = await atProposal([0, 1]);
    const plain = await sandbox('first-light');
    await plain.use('lie', 0);
    await plain.use('lie', 1);
    await Promise.all([page.play(), plain.play()]);
    expect(commandsOf(page).filter((command) => command.do === 'choose')).toEqual([]);
    const roots = (shown) => shown.now().frame.replicas.map(({ root }) => root);
    expect([roots(page), page.now().frame.at]).toEqual([roots(plain), plain.now().frame.at]);
  });

  it.each([
    [
      { 1: 'B', 2: 'B', 3: 'B' },
      { 1: 'B', 2: 'B', 3: 'B' },
    ],
    [
      { 1: 'B', 3: 'A' },
      { 1: 'B', 2: 'A', 3: 'A' },
    ],
    [{ 1: 'silence', 2: 'silence', 3: 'silence' }, {}],
  ])('%o is sent, and both values keep their letters', async (names, heard) => {
    const { page, choice } = await atProposal();
    const { letters } = page.now().frame;
    await answer(page, choice, names);
    expect(heardFrom(page, 0, 'PRE-PREPARE')).toEqual(heard);
    expect(page.now().frame.letters).toMatchObject(letters);
    expect(listChoices(page)[0].options).toEqual(choice.options);
  });

  it('keeps one command however often it is changed, and undo takes back one click', async () => {
    const { page, choice } = await atProposal();
    await answer(page, choice, { 1: 'B' });
    await answer(page, choice, { 2: 'silence' });
    expect(commandsOf(page).filter((command) => command.do === 'choose')).toHaveLength(1);
    expect(page.now().info.branches).toHaveLength(1);
    await page.press(page.engine.undo());
    expect(heardFrom(page, 0, 'PRE-PREPARE')).toEqual({ 1: 'B', 2: 'A', 3: 'B' });
  });

  it('is the same after a reload', async () => {
    const { page, choice } = await atProposal();
    await answer(page, choice, { 1: 'silence', 2: 'B' });
    const { frame, info } = page.now();
    await page.press(page.engine.open({ kind: 'json', value: info.session }, 'inline', frame.cursor));
    expect(listChoices(page)).toEqual(frame.choices);
  });
});

describe('a value that the lie does not send by itself', () => {
  /** The leader's second copy has no quorum of PREPAREs, so the lie has no COMMIT for R3. */
  async function atCommit() {
    const { page } = await atProposal();
    return { page, choice: await playToChoice(page, 'COMMIT') };
  }
  const reload = (page) =>
    page.press(page.engine.open({ kind: 'json', value: page.now().info.session }, 'inline', cursorOf(page)));

  it('is preselected, also after a reload, and one liar still does not fork the log', async () => {
    const { page, choice } = await atCommit();
    expect(heardFrom(page, 0, 'COMMIT')).toEqual({ 1: 'A', 2: 'A', 3: 'B' });
    await reload(page);
    expect(listChoices(page)).toEqual([choice]);
    await page.play();
    expect(page.now().frame.broken).toBeUndefined();
  });

  it.each([false, true])('costs no press of undo (reloaded: %s)', async (isReloaded) => {
    const { page } = await atCommit();
    if (isReloaded) await reload(page);
    await page.press(page.engine.undo());
    expect([commandsOf(page), page.now().info.canUndo]).toEqual([[], false]);
  });

  it('gives way to an answer, and returns with undo', async () => {
    const { page, choice } = await atCommit();
    await answer(page, choice, { 3: 'silence' });
    expect(heardFrom(page, 0, 'COMMIT')).toEqual({ 1: 'A', 2: 'A' });
    await page.press(page.engine.undo());
    expect(listChoices(page)).toEqual([choice]);
  });

  it('is sent by a choice that stands', async () => {
    const { page, choice } = await atCommit();
    await answer(page, choice, {}, { stands: true });
    expect(heardFrom(page, 0, 'COMMIT')).toEqual({ 1: 'A', 2: 'A', 3: 'B' });
  });

  it('is not preselected after the user has put everybody on one side', async () => {
    const { page, choice } = await atProposal();
    await answer(page, choice, { 3: 'A' });
    await playToChoice(page, 'COMMIT');
    expect(heardFrom(page, 0, 'COMMIT')).toEqual({ 1: 'A', 2: 'A', 3: 'A' });
  });

  it('makes no branch if the user pauses on the way to it, and acts', async () => {
    const { page } = await atProposal();
    await page.play(1);
    const paused = cursorOf(page);
    await page.play(1);
    expect(commandsOf(page).at(-1)).toMatchObject({ type: 'COMMIT', preselected: true });
    await page.engine.pausedAt(paused);
    await page.press(page.engine.intervene(paused, { do: 'crash', replica: 3 }));
    expect(page.now().info.branches).toHaveLength(1);
  });
});

describe('moves', () => {
  const moves = [
    { kind: 'commit' },
    { kind: 'quiet' },
    { kind: 'event', target: 60 },
    { kind: 'time', target: 500_000 },
  ];

  it.each(moves)('%o stops at a choice, and does not send it', async (goal) => {
    const page = await sandbox('first-light');
    await takeLiar(page, 0);
    for (let times = 0; times < 2; times++) {
      await move(page, goal);
      expect([page.now().stopped, listChoices(page)[0].about.type]).toEqual([
        { kind: 'choice' },
        'PRE-PREPARE',
      ]);
    }
  });

  it('after a rewind, the run passes what was sent and stops at the open choice', async () => {
    const { page, choice } = await atProposal();
    await answer(page, choice, { 3: 'A' });
    await answer(page, await playToChoice(page, 'COMMIT'), { 1: 'silence' });
    const open = listChoices(page);
    await move(page, { kind: 'start', back: true });
    await move(page, { kind: 'quiet' });
    expect(listChoices(page)).toEqual(open);
  });
});

it('the votes that are selected follow the proposal, and a vote for the other value can be signed', async () => {
  const { page, choice } = await atProposal();
  await answer(page, choice, { 1: 'A', 2: 'B', 3: 'B' });
  const commit = await playToChoice(page, 'COMMIT');
  expect(heardFrom(page, 0, 'COMMIT')).toEqual({ 1: 'A', 2: 'B', 3: 'B' });
  await answer(page, commit, { 2: 'A' });
  expect(heardFrom(page, 0, 'COMMIT')).toEqual({ 1: 'A', 2: 'A', 3: 'B' });
  await page.play();
  expect(page.now().frame.broken).toBeUndefined();
});

it('two liars are played together, and fork the log along the chosen sides', async () => {
  const { page, choice } = await atProposal([0, 1]);
  expect(choice.receivers.map(({ replica }) => replica)).toEqual([2, 3]);
  await answer(page, choice, { 2: 'B', 3: 'A' });
  await playToChoice(page, 'PREPARE');
  expect(heardFrom(page, 1, 'PREPARE')).toMatchObject({ 2: 'B', 3: 'A' });
  await playToChoice(page, 'COMMIT');
  expect(listChoices(page).map(({ liar }) => liar)).toEqual([0, 1]);
  await page.play();
  await page.play(1);
  expect(page.now().frame.broken?.property).toBe('agreement');
});

it('after a reload, undo takes back a choice of two liars as a whole', async () => {
  const { page, choice } = await atProposal([0, 1]);
  await answer(page, choice, { 2: 'B', 3: 'A' });
  const { frame, info } = page.now();
  await page.press(page.engine.open({ kind: 'json', value: info.session }, 'inline', frame.cursor));
  await page.press(page.engine.undo());
  expect(commandsOf(page).filter((command) => command.do === 'choose')).toEqual([]);
});

it('the caption of a chosen silence also tells what the others get', async () => {
  const { page, choice } = await atProposal();
  await answer(page, choice, { 3: 'silence' });
  expect(page.now().frame.narration.facts[0]).toMatchObject({
    message: { type: 'PRE-PREPARE' },
    others: [1, 2],
    because: { to: [3] },
  });
});

it.each([
  ['first-light', 'raft', 'equivocate'],
  ['raft-first', 'pbft', 'twin'],
])('beside %s, %s plays its own lie without the choices', async (id, protocol, lie) => {
  const page = await sandbox(id);
  await takeLiar(page, 0);
  await answer(page, await playToChoice(page), { 1: 'silence' });
  await page.press(page.engine.keepProtocol(cursorOf(page), protocol));
  const other = page.now().info.branches.at(-1).id;
  const { frames } = await page.engine.wayBeside(other, 0, cursorOf(page), 1);
  expect(frames.at(-1).replicas[0].behaviour).toBe(lie);
});

it('a restart with fewer replicas takes the missing ones out of the choices of a scenario', async () => {
  const source = findSource('first-light', known);
  const choice = { atMs: 20, do: 'choose', replica: 0, type: 'PRE-PREPARE', view: 0, slot: 1 };
  const versions = [
    { to: [1, 4], side: 'a' },
    { to: [5], side: 'b' },
  ];
  const commands = [
    { atMs: 0, do: 'behave', replica: 0, as: 'twin' },
    { ...choice, versions, nothing: [2, 6] },
  ];
  const value = { ...source, id: 'seven', protocol: { ...source.protocol, replicas: 7 }, commands };
  const page = await sandbox('first-light');
  await page.press(page.engine.open({ kind: 'json', value }, 'inline'));
  await page.press(page.engine.restart({ replicas: 4, faults: 1 }, 0));
  await page.play(1);
  expect(heardFrom(page, 0, 'PRE-PREPARE')).toEqual({ 1: 'A', 3: 'A' });
});

it('a choice that stands ends the stops, and its silence lasts until the user takes control again', async () => {
  const { page, choice } = await atProposal();
  await answer(page, choice, { 3: 'silence' }, { stands: true });
  const receivers = new Set();
  for (let left = 6; left > 0; left--) {
    expect(listChoices(page)).toEqual([]);
    for (const { from, to } of page.now().frame.inFlight) if (from === 0) receivers.add(to);
    await page.play(1);
  }
  expect([receivers.has(1), receivers.has(3)]).toEqual([true, false]);
  await page.act([{ do: 'control', replica: 0 }]);
  expect((await playToChoice(page)).liar).toBe(0);
});

it('a liar that stops lying at a choice sends only the honest message', async () => {
  const { page, choice } = await atProposal();
  await answer(page, choice, { 1: 'B' });
  await page.press(page.engine.stopLying(cursorOf(page), 0));
  const first = page.now().frame.inFlight.filter(({ from, summary }) => from === 0 && summary.slot === 1);
  expect([first.length, new Set(first.map(({ summary }) => summary.digest)).size]).toEqual([3, 1]);
  expect(listChoices(page)).toEqual([]);
});

it('in a view change, the liar shows or hides its certificate', async () => {
  const { page, choice } = await atProposal();
  await answer(page, choice, { 3: 'A' });
  await answer(page, await playToChoice(page, 'COMMIT'), { 1: 'silence', 2: 'silence', 3: 'silence' });
  await page.press(
    page.engine.applyFault(cursorOf(page), { commands: [{ do: 'drop-all', type: 'COMMIT' }] }),
  );
  const report = await playToChoice(page, 'VIEW-CHANGE');
  await answer(page, report, { 1: 'Hide', 2: 'Show', 3: 'silence' });
  expect(heardFrom(page, 0, 'VIEW-CHANGE')).toEqual({ 1: '-', 2: 'A' });
});

it('a certificate that the liar has not seen cannot be shown', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 0);
  await takeLiar(page, 2);
  const report = await playToChoice(page, 'VIEW-CHANGE');
  const { cannot } = report.options.find(({ id }) => id === optionFor(page, report, 'Show'));
  expect(cannot).toContain('R2');
  await expect(answer(page, report, { 1: 'Show' })).rejects.toThrow(cannot);
});

it('an edited message goes only to those who were chosen for it', async () => {
  const { page, choice } = await atProposal();
  await answer(page, choice, {}, { hears: { 2: 'edited' }, edits: { slot: 5 } });
  const slots = page
    .now()
    .frame.inFlight.flatMap(({ from, to, summary }) => (from === 0 ? [[to, summary.slot]] : []));
  expect(Object.fromEntries(slots)).toEqual({ 1: 1, 2: 5, 3: 1 });
  expect(selection(listChoices(page)[0])).toEqual(['a', 'edited', 'b']);
});

it('an invented value takes the letter of neither payment', async () => {
  const { page, choice } = await atProposal();
  const { letters } = page.now().frame;
  await answer(page, choice, {}, { hears: { 1: 'edited' }, edits: { digest: 'invented' } });
  expect(page.now().frame.letters).toMatchObject(letters);
  expect(heardFrom(page, 0, 'PRE-PREPARE')).toEqual({ 1: 'C', 2: 'A', 3: 'B' });
  expect(page.now().frame.contested.find(({ letter }) => letter === 'B').asks).toContain('account 0');
});

it('among three generals, a lieutenant makes the other one disobey the commander', async () => {
  const page = await sandbox('generals-first');
  await page.press(page.engine.restart({ replicas: 3, faults: chooseFaults(page.now().info, 3) }, 0));
  await takeLiar(page, 2);
  await playToChoice(page, 'RELAY');
  expect(heardFrom(page, 2, 'RELAY')).toEqual({ 1: 'retreat' });
  await page.play();
  expect(page.now().frame.broken?.property).toBe('validity');
});

it('a general is asked in every round', async () => {
  const page = await sandbox('generals-first');
  await page.press(page.engine.restart({ replicas: 7, faults: null }, 0));
  await page.act([{ do: 'control', replica: 3 }]);
  await answer(page, await playToChoice(page), { 1: 'silence' });
  await page.play(1);
  await answer(page, await playToChoice(page), { 1: 'attack' });
  expect(heardFrom(page, 3, 'RELAY')[1]).toMatch(/^(attack)+$/);
});

it.each([
  [{ do: 'control', replica: 1 }, 'R1 is honest'],
  [{ do: 'choose', replica: 0, type: 'COMMIT', versions: [{ to: [1] }], nothing: [1] }, 'nothing'],
  [{ do: 'choose', replica: 0, type: 'VOTE', versions: [] }, 'VOTE'],
])('%o is refused', async (command, named) => {
  const page = await sandbox('first-light');
  const result = await page.engine.intervene(cursorOf(page), command);
  expect(result.problem ?? result.frame.line.sentence).toContain(named);
});
