/** The run on Home with the real engine: what follows a lie or a crash, and when it draws no frames. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { byFocus } from '../../../src/app/stage/messages/in-focus.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { Demo, homeRun } from '../../../src/features/course/home/ui/demo.ts';
import { findStatus, nameReplica } from '../../../src/features/course/home/ui/demo-words.ts';
import { latestSlots, stateHash } from '../../../src/features/course/home/ui/latest-slots.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

async function openHome(deliveries = 0) {
  const engine = createEngine();
  const { store, actions, loop, pass } = pageOnFake({ engine });
  await actions.open(homeRun(0));
  for (let done = 0; done < deliveries; done++) await actions.move({ kind: 'round' });
  const demo = new Demo(store);
  demo.setSeen(true);
  let frames = 0;
  loop.paint(() => frames++);
  const countFrames = async (seconds) => {
    frames = 0;
    for (let second = 0; second < seconds; second++) {
      await vi.advanceTimersByTimeAsync(1000);
      await pass(1000);
    }
    return frames;
  };
  const playOut = async () => {
    for (let turns = 0; turns < 500 && demo.state.getState().isOn; turns++) await countFrames(1);
    await countFrames(1);
    expect(await countFrames(5)).toBe(0);
    const { replicas, clients } = store.getState().frame;
    const running = replicas.filter(({ status }) => status === 'up');
    return {
      view: Math.max(...running.map(({ glyph }) => glyph.view)),
      ledgers: new Set(running.map(({ root }) => root)).size,
      unanswered: clients[0].submitted - clients[0].accepted,
    };
  };
  const status = () => findStatus(engine, store.getState().landed, store.getState().info);
  const outcome = async () => (await status()).outcome;
  /** Executed payments are in capitals. */
  const ledgers = () =>
    [0, 1, 2, 3].map((id) =>
      latestSlots(store.getState().frame, id, demo.state.getState().beforeCrash)
        .map(({ letter = '', isExecuted }) => (isExecuted ? letter : letter.toLowerCase()))
        .join(''),
    );
  return { store, demo, countFrames, playOut, status, outcome, ledgers };
}

it('only the proposals for the slot that the caption names stand out', async () => {
  const { store, demo } = await openHome();
  await demo.chooseLiars(1);
  await store.getState().actions.move({ kind: 'round' });
  const { frame } = store.getState();
  const { pale, strong } = byFocus(frame.inFlight, { frame });
  const slotsOf = (marks) => [...new Set(marks.map(({ summary }) => summary.slot))];
  expect([slotsOf(strong), slotsOf(pale)]).toEqual([[1], [2]]);
});

it('one liar misleads R3, but all replicas end with the same ledger', async () => {
  const { store, demo, playOut, outcome, ledgers } = await openHome(7);
  await demo.chooseLiars(1);
  await store.getState().actions.move({ kind: 'round' });
  await store.getState().actions.move({ kind: 'round' });
  expect([await outcome(), ...ledgers()]).toEqual(['lying', 'ab', 'ab', 'ab', 'ba']);
  expect(await playOut()).toEqual({ view: 0, ledgers: 1, unanswered: 0 });
  expect([await outcome(), ...ledgers()]).toEqual(['lie-failed', 'AB', 'AB', 'AB', 'AB']);
});

it('a misled replica that crashes keeps the order that it has executed', async () => {
  const { demo, playOut, ledgers } = await openHome();
  await demo.chooseLiars(1);
  await playOut();
  await demo.toggle(3);
  await playOut();
  expect(ledgers().slice(2)).toEqual(['ABC', 'ab']);
});

it('a liar that crashes at once is down, and neither lies nor fails', async () => {
  const { demo, playOut, status, outcome } = await openHome();
  await demo.chooseLiars(1);
  await demo.toggle(0);
  expect(await outcome()).toBe('working');
  await playOut();
  expect(await outcome()).toBe('working');
  expect((await status()).text).toContain('R0');
});

it('two liars fork the ledger, and the run rests there until Play starts it again', async () => {
  const { store, demo, countFrames, playOut, outcome, ledgers } = await openHome();
  await demo.chooseLiars(2);
  expect(await playOut()).toMatchObject({ view: 0, ledgers: 2 });
  expect([await outcome(), ...ledgers().slice(2)]).toEqual(['forked', 'A', 'B']);
  const { cursor } = store.getState().frame;
  demo.setOn(true);
  await countFrames(1);
  expect(await outcome()).toBe('lying');
  await playOut();
  expect(store.getState().frame.cursor).toBe(cursor);
  await demo.chooseLiars(0);
  expect(await playOut()).toEqual({ view: 0, ledgers: 1, unanswered: 0 });
});

it('two liars fail if one of them crashes before it has lied', async () => {
  const { demo, playOut, outcome } = await openHome();
  await demo.chooseLiars(2);
  await demo.toggle(1);
  expect(await playOut()).toMatchObject({ ledgers: 1, unanswered: 0 });
  expect(await outcome()).toBe('lie-failed');
});

it('a crashed replica shows the hash to which it has gone back', async () => {
  const { store, demo, ledgers } = await openHome();
  const hashOfR1 = () => stateHash(store.getState().frame, 1);
  const atStart = store.getState().frame.replicas[1].root;
  for (let done = 0; done < 5; done++) await store.getState().actions.move({ kind: 'round' });
  expect([ledgers()[1], hashOfR1()]).toEqual(['A', store.getState().frame.replicas[1].root]);
  expect(hashOfR1()).not.toBe(atStart);
  await demo.toggle(1);
  expect([ledgers()[1], hashOfR1()]).toEqual(['a', atStart]);
});

it('a crashed replica keeps the letters of its payments, and its name stays short', async () => {
  const { store, demo, playOut, ledgers } = await openHome(5);
  expect(ledgers()[1]).toBe('A');
  await demo.toggle(1);
  await playOut();
  expect(ledgers().slice(0, 2)).toEqual([expect.stringMatching(/^AB/), 'a']);
  for (const replica of store.getState().frame.replicas)
    expect(nameReplica(replica).split(' ').length).toBeLessThan(10);
  for (let turn = 0; turn < 3; turn++) {
    await demo.toggle(1);
    await playOut();
  }
  expect(ledgers()).toEqual(['DEF', 'DEF', 'DEF', 'DEF']);
});

it.each([0, 2, 4, 5, 7, 9, 10])('crashes after %i deliveries have their consequences', async (deliveries) => {
  const backup = await openHome(deliveries);
  await backup.demo.toggle(2);
  expect(await backup.playOut()).toEqual({ view: 0, ledgers: 1, unanswered: 0 });

  const leader = await openHome(deliveries);
  await leader.demo.toggle(0);
  expect(await leader.playOut()).toEqual({ view: 1, ledgers: 1, unanswered: 0 });
  await leader.demo.toggle(0);
  expect(await leader.playOut()).toMatchObject({ ledgers: 1, unanswered: 0 });

  const two = await openHome(deliveries);
  await Promise.all([two.demo.toggle(0), two.demo.toggle(3)]);
  expect(await two.playOut()).toMatchObject({ unanswered: 1 });
  await two.demo.toggle(3);
  expect(await two.playOut()).toMatchObject({ ledgers: 1, unanswered: 0 });
});

it('tells from the record that a leader or a quorum is missing, while a payment waits', async () => {
  const { demo, playOut, status } = await openHome(7);
  const told = [];
  for (const replica of [0, 3, 3]) {
    await demo.toggle(replica);
    told.push(await status());
    await playOut();
  }
  told.push(await status());
  says(told.map(({ text }) => text).join(' | '));
  expect(told.map(({ outcome }) => outcome)).toEqual(['working', 'stuck', 'working', 'working']);
});

it('recovers after all replicas have crashed', async () => {
  const { demo, playOut } = await openHome(7);
  for (const unanswered of [1, 0]) {
    await Promise.all([0, 1, 2, 3].map((replica) => demo.toggle(replica)));
    expect(await playOut()).toMatchObject({ unanswered });
  }
});

it('draws no frames while it is unseen, or after it has repeated untouched', async () => {
  const { demo, countFrames, playOut } = await openHome();
  const startAgain = vi.spyOn(demo, 'startAgain');
  demo.setOn(true);
  expect(await countFrames(3)).toBeGreaterThan(0);
  demo.setSeen(false);
  await countFrames(2);
  expect(await countFrames(10)).toBe(0);
  demo.setSeen(true);
  expect(await countFrames(3)).toBeGreaterThan(0);
  await playOut();
  expect(startAgain).toHaveBeenCalledOnce();
});

it('leaves the store paused for the next screen', async () => {
  const { store, demo, countFrames } = await openHome();
  await demo.toggle(1);
  demo.close();
  await countFrames(1);
  expect(await countFrames(5)).toBe(0);
  expect(store.getState()).toMatchObject({ speed: 1, skipsRoutine: false });
});
