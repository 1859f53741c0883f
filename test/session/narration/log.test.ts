/** The narrator tells the life of a log, and the trace bears out every sentence. */
import { expect, it } from 'vitest';
import { DELIVER } from '../../support/app/narrated.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { listPassedSlots } from '../../support/narration/log.ts';
import {
  auditTold,
  concurrent,
  cutOff,
  deliverAll,
  openLog,
  queued,
} from '../../support/narration/log-runs.ts';

const headlines = (captions) => captions.map(({ facts }) => facts[0]?.kind);
const toldKinds = (captions) => captions.flatMap(({ facts }) => facts.map(({ kind }) => kind));

function expectTrueClaims(log, captions, names: readonly string[]): void {
  const audit = auditTold(log, captions);
  expect(audit.listFalsehoods()).toEqual([]);
  expect(names.filter((name) => audit.countOf(`caption: ${name}`) === 0)).toEqual([]);
}

it('tells three concurrent slots in one sentence', async () => {
  const log = await openLog('pbft-log', concurrent(2));
  const captions = await deliverAll(log);
  const audit = auditTold(log, captions);
  expect(audit.listFalsehoods()).toEqual([]);
  expect(['proposes', 'decides'].map((verb) => audit.countOf(`caption: ${verb}`))).toEqual([3, 3]);
  const decided = captions.find(({ facts }) => facts[0].kind === 'decision');
  expect(decided.frame.narration.sentences).toHaveLength(2);
});

it('passes repeated slots up to a missed checkpoint, and then tells the state transfer', async () => {
  const log = await openLog('pbft-log', [cutOff(3), ...queued(3)]);
  const apart = await deliverAll(log, 6);
  expect(headlines(apart)).toEqual(['proposal', 'step', 'quorum', 'decision', 'answer', 'checkpoint']);
  expect(listPassedSlots(apart.at(-1).frame.narration.passed)).toEqual([2, 3, 4]);
  await log.move({ ...DELIVER, back: true });
  expect(log.now().frame.cursor).toBe(apart.at(-1).from);
  await log.move(DELIVER);
  await log.act({ do: 'heal' });
  const healed = await deliverAll(log);
  expect(headlines(healed)).toEqual(['transfer', 'step', 'restored']);
  expectTrueClaims(log, [...apart, ...healed], ['passed slots', 'missed checkpoint', 'state transfer']);
});

it('tells a slot step by step again when the user pays', async () => {
  const log = await openLog('pbft-log');
  const first = await deliverAll(log);
  await log.act(...concurrent(1));
  expect(headlines(await deliverAll(log)).slice(-5)).toEqual(headlines(first));
});

it.each(['raft-log', 'paxos-log'])('tells snapshots and their installation in %s', async (id) => {
  const log = await openLog(id);
  await deliverAll(log);
  await log.act({ do: 'crash', replica: 1 }, ...queued(8));
  const down = await deliverAll(log);
  await log.act({ do: 'recover', replica: 1 });
  const up = await deliverAll(log);
  expect(toldKinds(down)).toContain('checkpoint');
  expectTrueClaims(log, [...down, ...up], ['passed slots', 'state transfer']);
});

it('says when a follower has caught up from the log', async () => {
  const log = await openLog('raft-log');
  await deliverAll(log);
  await log.act(cutOff(1, 3), ...concurrent(1));
  const apart = await deliverAll(log, 4);
  await log.act({ do: 'heal' });
  expectTrueClaims(log, [...apart, ...(await deliverAll(log))], ['caught up']);
});

it('tells the no-op that fills a gap', async () => {
  const log = await openLog('pbft-log', concurrent(1));
  await log.move(DELIVER);
  const first = log.now().frame.inFlight.filter(({ summary }) => summary.slot === 1);
  await log.act(...first.map(({ id }) => ({ do: 'drop', message: id })), { do: 'crash', replica: 0 });
  expectTrueClaims(log, await deliverAll(log), ['held-up slot', 'filled gap']);
});

it('tells a held-up slot beside an earlier one that is executed', async () => {
  const log = await openLog('pbft-log', concurrent(2));
  await log.move(DELIVER);
  const second = log.now().frame.inFlight.filter(({ summary }) => summary.slot === 2);
  await log.act(...second.map(({ id }) => ({ do: 'drop', message: id })), { do: 'crash', replica: 0 });
  expectTrueClaims(log, await deliverAll(log, 3), ['held-up slot']);
});

it('no longer calls a sender out of reach once the network has healed', async () => {
  const log = await openLog('pbft-log', [cutOff(3), ...queued(1)]);
  await deliverAll(log, 2);
  await log.act({ do: 'heal' });
  await deliverAll(log, 1);
  const reason = await log.engine.reasonOf(log.now().frame.cursor, 3, true);
  const causes = reason.parts.flatMap(({ missing = [] }) => missing.map(({ cause }) => cause));
  expect(causes).toContain('lost');
  expect(causes).not.toContain('cut');
});

it('does not say that a replica leads a round before it is in it', async () => {
  const log = await openLog('tendermint-hidden-lock');
  expectTrueClaims(log, await deliverAll(log, 10), ['leader behind']);
});

it('stops at the slot in which the ledger refuses the rival of a lie', async () => {
  const page = await sandbox('pbft-log');
  await page.use('lie', 0);
  const isRefused = () => page.now().frame.board.key.some(({ refused }) => refused);
  while (!isRefused() && (await page.play(1)) > 0);
  expect(page.now().frame.narration.facts[0]).toMatchObject({ kind: 'decision', slot: 2 });
});
