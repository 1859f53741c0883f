/** Deliver says each thing once: it passes over old news, and rests when the run is stuck. */
import { expect, it } from 'vitest';
import { limits } from '../../../src/session/limits.ts';
import { deliveryEnd } from '../../../src/session/narration/deliveries.ts';
import { findBlockage } from '../../../src/session/narration/stuck.ts';
import { answer, playToChoice, takeLiar } from '../../support/app/liar.ts';
import { DELIVER } from '../../support/app/narrated.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { concurrent } from '../../support/narration/log-runs.ts';

async function listNarrations(page: Sandbox) {
  const narrations = [];
  while ((await page.play(1)) === 1) narrations.push(page.now().frame.narration);
  return narrations;
}

/** The stops until the run rests, with the fact of each headline. */
async function listStops(page: Sandbox) {
  const stops = [];
  while ((await page.play(1)) === 1) {
    const { cursor, choices, narration } = page.now().frame;
    stops.push({ cursor, hasChoice: choices !== undefined, ...narration.facts[0] });
  }
  return stops;
}

const isEcho = ({ kind, weight, isLate }) => kind === 'decision' && weight !== 'essential' && !isLate;

it('rests when no quorum is left, names every cause, and goes on after a cure', async () => {
  const page = await sandbox('pbft-log');
  await page.use('crash', 1);
  await page.use('drop', 2);
  expect(await page.play()).toBeLessThan(10);
  const { cursor } = page.now().frame;
  expect(new Set(page.caption().words.match(/R\d/g))).toEqual(new Set(['R1', 'R2']));
  await page.play(1);
  expect([page.now().frame.cursor, page.now().stopped]).toEqual([cursor, { kind: 'stuck' }]);
  await page.act([{ do: 'lift' }]);
  await page.play();
  expect(page.now().frame.clients[0].accepted).toBe(1);
});

it('tells each commit of a chain once, and marks a rule that the viewer has met', async () => {
  const page = await sandbox('hotstuff-log');
  for (const payment of concurrent(2)) await page.act([payment]);
  const commits = (await listNarrations(page)).filter(({ facts }) => facts[0]?.kind === 'decision');
  expect(commits.length).toBeGreaterThan(1);
  expect(commits.filter(({ facts }) => facts[0].weight !== 'essential')).toEqual([]);
  const [first, second] = commits;
  expect([first.knownRule, second.knownRule]).toEqual([undefined, second.sentences[1]]);
});

it('tells once that a follower which is cut off stands for election', async () => {
  const page = await sandbox('raft-log');
  await page.play(7);
  await page.use('partition', 0);
  const narrations = await listNarrations(page);
  expect(narrations.filter(({ facts }) => facts[0]?.kind === 'timeout')).toHaveLength(1);
  expect(page.now().stopped.kind).toBe('endless');
});

it('ends on the closing caption, and not on what a replica that is cut off waits for', async () => {
  const page = await sandbox('simplex-log');
  await page.use('partition', 0);
  await page.play();
  expect(['rests', 'done']).toContain(page.caption().said.kind);
});

it('rests in Gasper too, once an inactivity leak would have had its time', async () => {
  const page = await sandbox('gasper-log');
  for (const replica of [1, 2]) await page.use('crash', replica);
  expect(await page.play()).toBeLessThan(12);
  expect(page.now().stopped).toEqual({ kind: 'stuck' });
});

it('gives no reason that rests on a message which is dropped', async () => {
  const page = await sandbox('pbft-log');
  await page.use('lie', 3);
  await page.use('drop', 3);
  const narrations = await listNarrations(page);
  const lie = narrations.find(({ facts }) => facts[0]?.kind === 'equivocation');
  expect(lie.sentences.join()).toMatch(/drop/);
  expect(narrations.filter(({ sentences }) => /lie has failed/.test(sentences[0]))).toEqual([]);
});

it('rests when a run with a quorum goes round in circles, and lets time pass on request', async () => {
  const page = await sandbox('jolteon-first');
  await page.play(1);
  await page.act([{ do: 'drop-all', type: 'PROPOSE' }]);
  await page.play();
  const { frame, stopped } = page.now();
  expect([stopped.kind, frame.narration.facts]).toEqual(['stuck', []]);
  expect(page.caption().words).toMatch(/stuck.*dropped/);
  await page.play(1);
  expect(page.now().frame.cursor).toBe(frame.cursor);
  await page.press(page.engine.move(frame.cursor, { kind: 'wait', skipsRoutine: true }));
  expect(page.now().frame.at).toBeGreaterThan(frame.at + limits.waitTime);
  expect(page.now().stopped.kind).toBe('stuck');
});

it.each([
  { down: [1, 2], unheard: [], cure: [1, 2], isOneEnough: true },
  { down: [1, 2], unheard: [1], cure: [2], isOneEnough: true },
  { down: [1, 2, 3], unheard: [], cure: [2, 3], isOneEnough: false },
])('asks for no more cures than a quorum needs: $down down, $unheard unheard', async (row) => {
  const page = await sandbox('pbft-log');
  for (const replica of row.unheard) await page.use('drop', replica);
  for (const replica of row.down) await page.use('crash', replica);
  await page.play();
  const { cure, isOneEnough } = findBlockage(page.session.run, page.now().frame.cursor);
  expect([cure.map(({ id }) => id), isOneEnough]).toEqual([row.cure, row.isOneEnough]);
  for (const { id } of isOneEnough ? cure.slice(0, 1) : cure)
    await page.act([{ do: 'recover', replica: id }]);
  await page.play();
  expect(page.now().frame.clients[0].accepted).toBe(1);
});

it('shows the caption of a stuck run again after a reload', async () => {
  const page = await sandbox('pbft-log');
  for (const replica of [1, 2]) await page.use('crash', replica);
  await page.play();
  const { frame, info } = page.now();
  const reloaded = await sandbox(info.session, frame.cursor);
  expect(reloaded.now().frame.narration).toEqual(frame.narration);
});

it('holds out no fork to liars that the protocol tolerates', async () => {
  const page = await sandbox('pbft-log');
  await page.press(page.engine.restart({ replicas: 7 }));
  for (const replica of [5, 6]) await page.use('lie', replica);
  await page.play();
  expect(page.caption().said).toMatchObject({ kind: 'rests', rest: { kind: 'no-request' } });
});

it('passes over old news while the user plays a liar, but tells the lie and its outcome', async () => {
  const page = await sandbox('jolteon-log');
  await takeLiar(page, 1);
  const stops = await listStops(page);
  const lie = stops.find(({ kind }) => kind === 'equivocation');
  expect(lie.hasChoice).toBe(true);
  expect(stops.some(({ kind, values }) => kind === 'decision' && values.includes(lie.values[0]))).toBe(true);
  expect(stops.filter(({ kind }) => kind === 'quorum')).toHaveLength(2);
});

it('tells the first quorum for a version of the user’s lie, although quorums are old news', async () => {
  const page = await sandbox('jolteon-log');
  for (let paid = 0; paid < 3; paid++) {
    await page.act([{ do: 'pay' }]);
    await page.play(1);
  }
  await takeLiar(page, 2);
  const stops = await listStops(page);
  const { values } = stops.find(({ kind }) => kind === 'equivocation');
  expect(stops.some(({ kind, because }) => kind === 'quorum' && values.includes(because.digest))).toBe(true);
});

it('shows the delivery that carries the user’s own choice, however often that recurs', async () => {
  const page = await sandbox('hotstuff-log');
  await page.use('crash', 3);
  await takeLiar(page, 0);
  for (let chosen = 0; chosen < 8; chosen++) {
    const choice = await playToChoice(page);
    if (chosen > 0) await answer(page, choice, { [choice.receivers[0].replica]: 'silence' });
    const from = page.now().frame.cursor;
    await page.play(1);
    const { run } = page.session;
    expect(page.now().frame.cursor).toBeLessThanOrEqual(deliveryEnd(run, from, run.length) ?? run.length);
  }
});

it('stops at the same choices of a liar on the way back, and on the way forward again', async () => {
  const page = await sandbox('hotstuff-log');
  for (const payment of concurrent(3)) {
    await page.act([payment]);
    await page.play(1);
  }
  await takeLiar(page, 2);
  const start = page.now().frame.cursor;
  const stops = await listStops(page);
  const cursors = stops.map(({ cursor }) => cursor);
  expect(stops.filter(({ hasChoice }) => hasChoice).length).toBeGreaterThan(1);
  const back = [];
  for (let cursor = cursors.at(-1); cursor > start; cursor = page.now().frame.cursor) {
    back.unshift(cursor);
    await page.press(page.engine.move(cursor, { ...DELIVER, back: true }));
  }
  expect(back).toEqual(cursors);
  expect((await listStops(page)).map(({ cursor }) => cursor)).toEqual(cursors);
});

it.each([
  ['a lie', 'lie'],
  ['a delay', 'delay'],
])('passes over the followers of a chain that commit a block after %s', async (_name, tool) => {
  const page = await sandbox('jolteon-log');
  await page.play(4);
  await page.use(tool, 3);
  expect((await listStops(page)).filter(isEcho)).toEqual([]);
});

it('tells the decision of a follower that has timed out while it waited for it', async () => {
  const page = await sandbox('tendermint-log');
  await page.use('delay', 3);
  await page.use('lie', 1);
  expect((await listStops(page)).filter(isEcho).map(({ who }) => who)).toEqual([[3]]);
});

it('tells the first secret block and the publication, but not each block in between', async () => {
  const page = await sandbox('nakamoto-log');
  await page.use('lie', 0);
  const race = (await listStops(page)).filter(({ kind, isKey }) => kind === 'proposal' && isKey);
  expect(race.map(({ because }) => because.case)).toEqual(['mined', 'due']);
});
