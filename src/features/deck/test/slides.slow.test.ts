/** A slide shows what was recorded, in every protocol and however it is reached. */
import { expect, it } from 'vitest';
import { describeScreen, type Page, sandboxPage } from '../../../../test/support/app/deck.ts';
import { firstScenarios } from '../../../../test/support/app/sandbox.ts';
import { everyNth, isSoak } from '../../../../test/support/suite.ts';
import { faultStatus } from '../../../app/guarantees/status.ts';
import { hashNow } from '../../../app/routes/view-state.ts';
import { openAddress } from '../../../app/screens/sandbox/open-address.ts';
import { nextOption, selectOpenChoice } from '../../../app/store/state/choosing.ts';
import { findCatalogueEntry } from '../../../session/loading/load-session.ts';
import { addMoment, revealFuture, showSlide, walk } from '../ui/actions.ts';
import { editSlide, getOpenDeck, openDeck } from '../ui/decks.ts';
import { linkForClass } from '../ui/moment.ts';

const RUNS = Number(process.env.RUNS ?? (isSoak ? 5 : 1));
const SEEDS = Array.from({ length: RUNS }, (_, index) => Number(process.env.SEED ?? 1) + index);
const MOMENTS = 10;

function createRandom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 16) % below;
  };
}

/**
 * Does what a lecturer might do between two slides. The first run has a crash. In the second, a replica has
 * a name, and one lies by itself or is played.
 */
async function improvise({ store, actions }: Page, step: number, random: (below: number) => number) {
  const replica = random(store.getState().info.replicas);
  const use = (tool, more = {}) =>
    actions.applyFault({ tool, target: { kind: 'replica', replica }, ...more });
  if (step === 1) await use('crash');
  if (step === 4) {
    await actions.restart({ names: { replicas: { [replica]: 'Ada' } } });
    await use('lie', random(4) > 0 ? { byHand: true } : {});
  }
  if (step === 6) await actions.intervene({ do: 'pay' });
  const deliveries = step === MOMENTS - 1 ? 12 : random(4);
  for (let done = 0; done < deliveries; done++) await actions.move({ kind: 'round' });
  const choice = selectOpenChoice(store.getState());
  if (choice !== null && choice.receivers.length > 0) {
    const receiver = choice.receivers[random(choice.receivers.length)].replica;
    const hears = { [receiver]: nextOption(choice, receiver) };
    await actions.choose({ liar: choice.liar, about: choice.about, hears });
  }
  const views = [
    () => actions.move({ kind: 'round', back: true }),
    () => actions.move({ kind: 'step' }),
    () => actions.select({ kind: 'replica', replica }),
    () => actions.enlarge(store.getState().enlarged === null ? 'board' : null),
    () => actions.setSwapped(!store.getState().swapped),
    () => actions.closeChoice(),
    () => actions.showWait(),
    () => actions.follow({ replica }),
    () => actions.setLocalView(store.getState().frame.viewer === undefined ? replica : null),
  ];
  await views[random(views.length + 3)]?.();
}

it('covers every protocol', () => {
  expect(firstScenarios.length).toBeGreaterThanOrEqual(15);
});

const DECKS = SEEDS.flatMap((seed) => everyNth(firstScenarios, 3).map((id) => [id, seed] as const));

it.each(DECKS)('the slides of %s show what was recorded, with seed %i', async (id, seed) => {
  const random = createRandom(seed * 100 + firstScenarios.indexOf(id));
  const page = sandboxPage();
  const recorded = [];
  openDeck();
  for (let step = 0; step < MOMENTS; step++) {
    if (step === 0 || step === 4) await page.actions.open({ kind: 'catalogue', id });
    await improvise(page, step, random);
    await addMoment(page);
    recorded.push(await describeScreen(page));
  }
  expect(getOpenDeck().slides).toHaveLength(MOMENTS);

  await showSlide(page, 0);
  for (const [index, screen] of recorded.entries()) {
    expect(await describeScreen(page), `forwards to ${index + 1}`).toEqual(screen);
    const reloaded = sandboxPage();
    await openAddress(reloaded, await hashNow(page.store.getState()));
    expect(await describeScreen(reloaded), `reload of ${index + 1}`).toEqual(screen);
    await walk(page, false);
  }
  for (const [index, screen] of [...recorded.entries()].reverse()) {
    expect(await describeScreen(page), `backwards to ${index + 1}`).toEqual(screen);
    await walk(page, true);
  }
});

it('a prepared run keeps its captions on a slide with other names', async () => {
  const page = sandboxPage();
  openDeck();
  await page.actions.open({ kind: 'catalogue', id: 'generals-first' }, 12);
  await page.actions.restart({ names: { replicas: { 3: 'Ada' } } });
  await addMoment(page);
  const recorded = await describeScreen(page);
  await showSlide(page, 0);
  expect(page.store.getState().frame.caption).toBeDefined();
  expect(await describeScreen(page)).toEqual(recorded);
});

it('Page Down plays on in the same run, cuts to another, and never shows its goal first', async () => {
  const page = sandboxPage();
  const cursors = [];
  openDeck();
  for (const [id, at] of [
    ['first-light', 9],
    ['first-light', 20],
    ['fault-free', 40],
  ] as const) {
    await page.actions.open({ kind: 'catalogue', id }, at);
    if (at === 20) await page.actions.intervene({ do: 'crash', replica: 3 });
    await addMoment(page);
  }
  await showSlide(page, 0);
  page.store.subscribe(({ frame }, before) => frame === before.frame || cursors.push(frame.cursor));
  await walk(page, false);
  expect(cursors.splice(0)).toEqual([9, 21]);
  await walk(page, false);
  expect(cursors).toEqual([40]);
});

it('Reveal waits for a slide that is still opening, and plays on from it', async () => {
  const page = sandboxPage();
  openDeck();
  await page.actions.open({ kind: 'catalogue', id: 'first-light' }, 9);
  await addMoment(page);
  editSlide('the prediction', 0, { hide: true });
  await Promise.all([showSlide(page, 0), revealFuture(page)]);
  expect(page.store.getState()).toMatchObject({ hidesFuture: false, mode: 'playing' });
  page.actions.pause();
});

it.each(['first-light', 'primary-crash'])('the class gets %s without what a slide hides', async (id) => {
  const page = sandboxPage();
  await page.actions.open({ kind: 'catalogue', id }, 9);
  await page.actions.intervene({ do: 'pause', replica: 2 });
  await page.actions.move({ kind: 'round' });
  const { cursor } = page.store.getState().frame;
  await page.actions.intervene({ do: 'crash', replica: 3 });
  await page.actions.jumpTo(cursor);
  const openForClass = async () => {
    const phone = sandboxPage();
    expect(await openAddress(phone, await linkForClass(page))).toBeNull();
    expect((await describeScreen(phone)).traceHash).toBe(await page.engine.traceHash(cursor));
    return phone.store.getState().info;
  };
  expect((await openForClass()).session.session.commands).toHaveLength(2);
  page.actions.setHidesFuture(true);
  const hidden = await openForClass();
  expect(hidden.session.session.commands).toMatchObject([{ do: 'pause' }]);
  expect(hidden.hasFaults.prepared).toBe(false);
});

it('the indicator of faults does not announce those that a slide hides', async () => {
  const { store, actions } = sandboxPage();
  await actions.open({ kind: 'catalogue', id: 'first-light' }, 9);
  const describeFaults = (hidesFuture: boolean) => faultStatus({ ...store.getState(), hidesFuture }).text;
  const withoutFault = describeFaults(false);
  await actions.move({ kind: 'round' });
  await actions.intervene({ do: 'crash', replica: 3 });
  await actions.jumpTo(9);
  expect(describeFaults(false)).not.toBe(withoutFault);
  expect(describeFaults(true)).toBe(withoutFault);
});

it('the class gets no text that tells how a run ends', async () => {
  const page = sandboxPage();
  await page.actions.open({ kind: 'catalogue', id: 'fork-two-colluders' }, 9);
  const { title, story } = page.store.getState().info.scenario;
  const captions = [{ on: 'decided', say: 'They fork.' }];
  const scenario = { ...findCatalogueEntry('fork-two-colluders').scenario, captions, conclusion: 'A fork.' };
  for (const source of [
    { kind: 'catalogue', id: scenario.id },
    { kind: 'json', value: { ...scenario, id: 'my-own' } },
  ]) {
    expect(await page.actions.open(source, 9)).toBe(true);
    page.actions.setHidesFuture(true);
    const phone = sandboxPage();
    await openAddress(phone, await linkForClass(page));
    const { session, scenario: shown } = phone.store.getState().info;
    for (const text of [title, ...story, captions[0].say, scenario.conclusion])
      expect(JSON.stringify([session, shown])).not.toContain(text);
    expect((await describeScreen(phone)).traceHash).toBe(await page.engine.traceHash(9));
  }
});
