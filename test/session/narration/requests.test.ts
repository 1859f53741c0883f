/** Deliver stops for what does not happen: a request that is ignored or held back, a resend, and a copy. */
import { expect, it } from 'vitest';
import { DELIVER } from '../../support/app/narrated.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { checkTold, concurrent, deliverAll, openLog, queued } from '../../support/narration/log-runs.ts';
import { findInventions } from '../../support/narration.ts';

const censor = { do: 'behave', replica: 0, as: 'drop-client', client: 'c0' };
const slow = { do: 'behave', replica: 0, as: 'slow-primary' };

const listFacts = (captions) => captions.flatMap(({ facts }) => facts);
const listHeadlines = (captions) => captions.map(({ facts }) => facts[0]?.kind);

it('tells an ignored payment by its payer, stops at the resend, and blames no timeout on a lie', async () => {
  const log = await openLog('pbft-log', [censor]);
  const captions = await deliverAll(log);
  expect(listHeadlines(captions).slice(0, 4)).toEqual(['ignored', 'retry', 'sent', 'timeout']);
  const [ignored, , , timeout] = captions.map(({ frame }) => frame.narration);
  expect(ignored.facts[0]).toMatchObject({ who: [0], request: { client: 'c0', timestamp: 1 } });
  expect(ignored.sentences[0]).toContain('c0’s payment');
  expect(timeout.sentences[1]).toContain('R0');
  expect(timeout.sentences.join(' ')).not.toMatch(/liar|lies/);
  expect(checkTold(log, captions)).toEqual([]);
});

it('stops for a slow leader, the resend and its copy only once, and Back finds these stops', async () => {
  const log = await openLog('pbft-log', [slow, ...concurrent(1), ...queued(2)]);
  const captions = await deliverAll(log);
  const kinds = ['held-back', 'retry', 'copy'];
  expect(listHeadlines(captions).filter((kind) => kinds.includes(kind))).toEqual(kinds);
  expect(captions.slice(0, 3).map(({ frame }) => frame.at)).toEqual([20_000, 300_000, 320_000]);
  const told = captions.slice(0, 3).map((one) => ({ ...one, text: one.frame.narration.sentences.join(' ') }));
  expect(findInventions(log.session.run, told)).toEqual([]);
  expect(checkTold(log, captions)).toEqual([]);
  for (const { from } of captions.slice(1).toReversed()) {
    await log.move({ ...DELIVER, back: true });
    expect(log.now().frame.cursor).toBe(from);
  }
});

it('stops at the resend of an executed payment, although the lack of replies is known', async () => {
  const log = await openLog('pbft-log');
  await deliverAll(log, 4);
  await log.act(...[1, 2, 3].map((replica) => ({ do: 'drop', message: `r${replica}>c0#1` })));
  const captions = await deliverAll(log);
  expect(captions.map(({ frame }) => frame.at)).toEqual([100_000, 300_000, 320_000, 340_000]);
  expect(checkTold(log, captions)).toEqual([]);
});

it('adds no stop for a resend that only waits for a new leader', async () => {
  const captions = await deliverAll(await openLog('pbft-log', [{ do: 'crash', replica: 0 }]));
  expect(listFacts(captions).filter(({ request }) => request)).toEqual([]);
});

it('says why a doubled acknowledgement changes nothing', async () => {
  const page = await sandbox('raft-log');
  await page.play(5);
  const { id, from, to } = page.now().frame.inFlight[0];
  await page.act([{ do: 'duplicate', message: id }]);
  expect(page.caption().words).toContain(`APPENDED from R${from} to R${to}`);
  await page.play(1);
  const { facts, sentences } = page.now().frame.narration;
  expect(facts).toMatchObject([{ kind: 'decision' }, { kind: 'copy', who: [to], others: [from] }]);
  expect(sentences.at(-1)).toContain('matchIndex');
});

it('says that a vote for nil starts the timer, and that an earlier vote does not', async () => {
  const log = await openLog('tendermint-log', [
    { do: 'crash', replica: 2 },
    { do: 'drop-all', type: 'PROPOSAL', view: 0, to: [1] },
  ]);
  const arrivals = (await deliverAll(log, 5)).filter(({ facts }) => facts[0].kind === 'received');
  const said = arrivals.map(({ facts, frame }) => [
    facts[0].message.forNone === true,
    /starts a timer/.test(frame.narration.sentences[1]),
  ]);
  expect(said).toEqual([
    [false, false],
    [true, true],
  ]);
  expect(arrivals[1].frame.narration.sentences[1]).toMatch(/3 PREVOTEs\D+2 /);
  expect(checkTold(log, arrivals)).toEqual([]);
});
