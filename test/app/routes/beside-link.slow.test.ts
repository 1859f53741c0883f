/** Two branches side by side travel in a link, with the tool that was open. On the real engine. */

import { describe, expect, it } from 'vitest';
import { hashNow } from '../../../src/app/routes/view-state.ts';
import { openAddress } from '../../../src/app/screens/sandbox/open-address.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { firstScenarios } from '../../support/app/sandbox.ts';
import { listSentences } from '../../support/app/sentences.ts';

async function page() {
  const engine = createEngine();
  const made = pageOnFake({ engine });
  made.store.setState({ catalogue: await engine.catalogue() });
  return { ...made, engine, getState: made.store.getState };
}

/** Something was done, seen, and done differently; both stand side by side. */
async function openTwoBranches() {
  const here = await page();
  const { actions, getState } = here;
  await actions.open({ kind: 'catalogue', id: 'fault-free' });
  await actions.move({ kind: 'round' });
  await actions.intervene({ do: 'cut', from: 0, to: 3 });
  const cursor = getState().frame?.cursor ?? 0;
  await actions.move({ kind: 'round' });
  await actions.intervene({ do: 'crash', replica: 3 });
  await actions.move({ kind: 'round' });
  await actions.move({ kind: 'event', target: cursor });
  await actions.intervene({ do: 'pause', replica: 2 });
  await actions.move({ kind: 'round' });
  await actions.standBeside(1);
  actions.showSide('branches');
  return here;
}

describe('a link to what the user follows', () => {
  it.each([{ replica: 3 }, { client: 'c0', timestamp: 1 }])('keeps %j and its caption', async (followed) => {
    const here = await page();
    await here.actions.open({ kind: 'catalogue', id: 'equivocating-primary' }, 30);
    await here.actions.follow(followed);
    const there = await page();
    await openAddress(there, await hashNow(here.getState()));
    expect(there.getState().frame.followed).toEqual(followed);
    expect(there.getState().frame).toEqual(here.getState().frame);
    await there.actions.follow(null);
    there.actions.select({ kind: 'replica', replica: 1 });
    expect(await hashNow(there.getState())).not.toContain('follow');
  });
});

describe('a link to what one replica knows', () => {
  it('opens in its seat', async () => {
    const here = await page();
    await here.actions.open({ kind: 'catalogue', id: 'equivocating-primary' }, 30);
    await here.actions.setLocalView(2);
    const hash = await hashNow(here.getState());
    expect(hash).toContain('seat=R2');
    const there = await page();
    await openAddress(there, hash ?? '');
    expect(there.getState().frame).toEqual(here.getState().frame);
    expect(there.getState().frame?.viewer).toBe(2);
    await there.actions.setLocalView(null);
    expect(await hashNow(there.getState())).not.toContain('seat');
  });

  it('opens with its seat beside what is true', async () => {
    const here = await page();
    await here.actions.open({ kind: 'catalogue', id: 'equivocating-primary' }, 30);
    await here.actions.setLocalViewBeside(2);
    const hash = await hashNow(here.getState());
    expect(hash).toContain('beside=R2');
    const there = await page();
    await openAddress(there, hash ?? '');
    expect(there.getState().frame?.viewer).toBeUndefined();
    expect(there.getState().beside?.viewer).toBe(2);
    expect(there.getState().beside?.way.at(-1)).toEqual(here.getState().beside?.way.at(-1));
  });
});

describe('the run without a fault', () => {
  it('opens at its first difference, adds no branch, and travels in a link', async () => {
    const here = await page();
    await here.actions.open({ kind: 'catalogue', id: 'first-light' });
    await here.actions.intervene({ do: 'crash', replica: 0 });
    here.actions.showSide('events');
    for (let presses = 0; presses < 3; presses++) await here.actions.compareWithout('1');
    const mine = here.getState();
    expect([mine.side, mine.info?.branches.length, mine.info?.undoKind]).toEqual([null, 1, 'crash']);
    expect(mine.displayTime).toBe(mine.beside?.comparison?.differences[0]?.at);
    const there = await page();
    await openAddress(there, (await hashNow(mine)) ?? '');
    expect(there.getState().beside?.without).toEqual(mine.beside?.without);
    expect(there.getState().beside?.way.at(-1)?.replicas).toEqual(mine.beside?.way.at(-1)?.replicas);
    await there.actions.undo();
    expect(there.getState().beside).toBeNull();
  });

  it('plays to its end although the run with the fault has nothing left to do', async () => {
    const { actions, engine, getState } = await page();
    for (const id of firstScenarios) {
      await actions.open({ kind: 'catalogue', id });
      const { task, replicas } = getState().frame;
      // A client would go on sending its request.
      if (task === undefined) continue;
      await actions.applyFault({ commands: replicas.map(({ id: replica }) => ({ do: 'crash', replica })) });
      const fault = (await listSentences({ engine })).at(-1);
      await actions.compareWithout(fault.id);
      for (let before = -1; getState().displayTime > before;) {
        before = getState().displayTime;
        await actions.move({ kind: 'round' });
      }
      expect(
        getState().beside.landed.frame.replicas.some(({ decided }) => decided),
        id,
      ).toBe(true);
    }
  });
});

describe('a link to two branches', () => {
  it('opens both, at the same moments, with the tool that was open', async () => {
    const here = await openTwoBranches();
    const hash = await hashNow(here.getState());
    expect(hash).toContain('&tool=branches&beside=3.');
    const there = await page();
    await openAddress(there, hash ?? '');
    const [mine, theirs] = [here.getState(), there.getState()];
    expect(theirs.notices.address).toBeUndefined();
    expect(theirs.side).toBe('branches');
    expect(theirs.info?.session).toEqual(mine.info?.session);
    expect(theirs.frame?.replicas).toEqual(mine.frame?.replicas);
    expect(theirs.beside?.way.at(-1)?.replicas).toEqual(mine.beside?.way.at(-1)?.replicas);
    expect(theirs.beside?.way.at(-1)?.at).toBe(mine.beside?.way.at(-1)?.at);
    expect(theirs.beside?.comparison?.shared).toBe(mine.beside?.comparison?.shared);
    expect(await hashNow(theirs)).toBe(hash);
  });

  it('with the other branch open has the first one beside it', async () => {
    const here = await openTwoBranches();
    await here.actions.switchBranch(1);
    const there = await page();
    await openAddress(there, (await hashNow(here.getState())) ?? '');
    const commands = JSON.stringify(there.getState().info?.session);
    expect(commands).toContain('crash');
    expect(commands).not.toContain('pause');
    const other = there.getState().info?.branches.find(({ current }) => !current);
    expect(JSON.stringify(other?.acts)).toContain('pause');
  });

  it('goes without what stands alone', async () => {
    const here = await openTwoBranches();
    await here.actions.standBeside(null);
    here.actions.showSide(null);
    const hash = await hashNow(here.getState());
    expect(hash).not.toMatch(/beside|tool/);
  });

  it.each([
    ['damaged', 'beside=2.AAAAAAAA', 'branch beside this one is damaged'],
    ['of a newer kind', 'beside=9.AAAAAAAA', 'branch beside this one is damaged'],
    ['of a seat that nobody has', 'beside=R9', 'asks for the seat of R9, which does not exist here'],
    ['with a seat that nobody has', 'seat=R9', 'asks for the seat of R9, which does not exist here'],
    ['of a fault that is not there', 'beside=without-1', 'a fault that this run does not have'],
    ['nonsense', 'beside=(*)', 'expected "beside=" and a folded branch'],
    ['an unknown tool', 'tool=saw', 'expected "tool=" and one of search, branches'],
  ])('that is %s says so, and the session opens', async (_name, query, words) => {
    const there = await page();
    await openAddress(there, `#/pbft/first-light?at=9&${query}`);
    expect(there.getState().notices.address?.text).toContain(words);
    expect(there.getState().frame.cursor).toBe(9);
    expect(there.getState().beside).toBeNull();
  });

  it('whose acts make no sense in this scenario says so, and the session opens', async () => {
    const { encodeLink } = await import('../../../src/core/scenario/links/encoding.ts');
    const there = await page();
    const text = encodeLink([0, { atMs: 1, do: 'crash', replica: 8 }]);
    await openAddress(there, `#/pbft/first-light?at=9&beside=${text}`);
    expect(there.getState().notices.address?.text).toMatch(/branch beside it/);
    expect(there.getState().info?.branches).toHaveLength(1);
  });
});
