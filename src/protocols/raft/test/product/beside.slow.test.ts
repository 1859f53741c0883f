/** Raft and PBFT side by side, in the session and on the page. */

import { describe, expect, it } from 'vitest';
import { pageOnFake } from '../../../../../test/support/app/page-on-fake.ts';
import { good } from '../../../../../test/support/pages.ts';
import { besideOf, openScenario } from '../../../../../test/support/runs/beside.ts';
import { hashNow } from '../../../../app/routes/view-state.ts';
import { createEngine, type EngineApi } from '../../../../engine/engine.ts';

it('gives a protocol the replicas that it needs, so PBFT withstands the liar that breaks Raft', async () => {
  const engine: EngineApi = createEngine();
  const raft = good(await engine.open({ kind: 'catalogue', id: 'raft-double-vote' }, 'inline'));
  const kept = good(await engine.keepProtocol(raft.frame.cursor, 'pbft'));
  const other = kept.info.branches.at(-1)?.id ?? 0;
  const { differences } = good(await engine.compare(other, 2_000_000));
  const milestone = { does: 'violates', property: 'agreement' };
  expect(differences.map(({ what }) => what)).toContainEqual({ milestone, here: 440_000, there: null });
  const broken = good(await engine.move(kept.frame.cursor, { kind: 'event', target: 1_000 }));
  expect(broken.frame.broken).toBeDefined();
  const beside = good(await engine.switchBranch(other, 0));
  expect(beside.info).toMatchObject({ protocol: { id: 'pbft' }, replicas: 4 });
  const held = good(await engine.move(0, { kind: 'event', target: 1_000 }));
  expect(held.frame.broken).toBeUndefined();
  expect(held.frame.faulty.now).toEqual([2]);
  expect(held.frame.clients.map(({ accepted }) => accepted)).toEqual([1, 1]);
});

it('lets a liar say nothing whose lie the other protocol does not have, and names the lie', async () => {
  const engine = await openScenario('raft-term-bomb');
  const { unplayed, session } = await besideOf(engine, good(await engine.keepProtocol(10, 'pbft')));
  expect(session).toMatchObject({
    session: { scenario: { commands: [{ do: 'behave', replica: 2, as: 'silent' }] } },
  });
  expect(unplayed).toMatchObject({
    lies: [{ liars: [2], lie: { as: 'term-bomb' }, instead: null }],
    messages: 0,
    rules: [],
  });
});

it('names lies that mean something else there, acts on single messages and removed rules', async () => {
  const lies = await openScenario('raft-double-vote');
  const { unplayed: other } = await besideOf(lies, good(await lies.keepProtocol(10, 'pbft')));
  expect(other?.lies).toMatchObject([
    { liars: [2], lie: { as: 'double-vote' }, instead: expect.any(String) },
  ]);
  const bugs = await openScenario('bug-gaps-unfilled');
  const { unplayed } = await besideOf(bugs, good(await bugs.keepProtocol(10, 'raft')));
  expect(unplayed).toMatchObject({ lies: [], messages: 3, rules: [expect.stringContaining('PB7')] });
});

async function page() {
  const engine = createEngine();
  const made = pageOnFake({ engine });
  made.store.setState({ catalogue: await engine.catalogue() });
  return { ...made, engine, getState: made.store.getState };
}

describe('two protocols side by side', () => {
  it('travel in a link, but not from the side that plays a part of the script only', async () => {
    const here = await page();
    await here.actions.open({ kind: 'catalogue', id: 'raft-term-bomb' });
    await here.actions.compareProtocol('pbft');
    expect(await hashNow(here.getState())).toContain('beside=pbft');
    await here.actions.switchBranch(here.getState().beside?.branch ?? 0);
    expect(here.getState().info?.protocol.id).toBe('pbft');
    expect(here.getState().beside).not.toBeNull();
    expect(await hashNow(here.getState())).not.toContain('beside');
  });
});
