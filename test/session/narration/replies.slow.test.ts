/**
 * A client collects replies: a wrong one loses or fools it, and missing ones are told, also in the report.
 */
import { describe, expect, it } from 'vitest';
import { chooseClient } from '../../../src/app/stage/payments/reply-seats.ts';
import { protocols } from '../../../src/assembly/protocols.ts';
import { fooledWords } from '../../../src/session/narration/sentences/replies.ts';
import { narrated } from '../../support/app/narrated.ts';
import { listSeats } from '../../support/app/reply-seats.ts';
import { Audit } from '../../support/narration/audit.ts';
import { checkCaptions, checkFacts, readDeliveries } from '../../support/narration/check.ts';
import { checkClients } from '../../support/narration/clients.ts';
import { scenarioFrom } from '../../support/pages.ts';
import { protocolIds } from '../../support/runs/budget.ts';
import { run } from '../../support/runs/pinned.ts';

const READ = { atMs: 1, do: 'read', account: 1, client: 0 };
const corrupt = (replica: number) => ({ atMs: 0, do: 'corrupt', replica, account: 1, delta: '1000' });
const withhold = (replica: number) => ({ atMs: 0, do: 'behave', replica, as: 'withhold', types: ['REPLY'] });

function scenarioWith(commands: readonly object[], id = 'pbft', replicas = 4) {
  const network = { delayMs: { min: 20, max: 20 } };
  return {
    version: 1,
    id: 'replies',
    protocol: { id, replicas },
    network,
    workload: { count: 1, clients: 2 },
    commands,
  };
}

/** Checks every caption, and finds the frames whose headline is about replies. */
async function watch(scenario: object, presses = 14) {
  const told = await narrated(scenario, presses);
  const deliveries = readDeliveries(told);
  const audit = new Audit();
  checkCaptions(told, deliveries, audit);
  checkFacts(told, audit);
  expect(audit.listFalsehoods()).toEqual([]);
  const frames = told.captions.map(({ frame }) => frame);
  const news = frames.filter(({ narration }) => narration.facts[0]?.kind === 'replies');
  return { audit, deliveries, frames, news };
}

it('shows no old answer while the caption is about a client that stands elsewhere', async () => {
  const { frames } = await watch(scenarioWith([{ ...READ, atMs: 500, client: 1 }]));
  const frame = frames.findLast(({ narration }) => narration.request?.client === 'c1');
  const column = { ...frame, clients: frame.clients.slice(0, 1) };
  expect(chooseClient(column, null).tally).toBeUndefined();
  expect(chooseClient(column, 'c0').tally).toMatchObject({ isAccepted: true });
});

describe('a wrong reply', () => {
  it.each([
    ['before', 0, ['loses 0', 'counts 1', 'counts 2']],
    ['after', 3, ['loses 3', 'counts 0', 'counts 1']],
  ])('loses if it comes %s the client has accepted', async (_, replica, seats) => {
    const { audit, frames, news } = await watch(scenarioWith([corrupt(replica), READ]));
    // The receipt of the deposit holds the wrong balance too.
    expect(news.map(listSeats)).toEqual([seats, seats]);
    expect(audit.countOf('client: not fooled')).toBe(2);
    const { inFlight } = frames[frames.indexOf(news[1]) - 1];
    expect(new Set(inFlight.flatMap(({ says }) => says ?? [])).size).toBe(2);
  });

  it('is seen to lose at the right client, although that has sent its next request', async () => {
    const read = { ...READ, atMs: 200, client: 1 };
    const { news } = await watch(scenarioWith([corrupt(3), read, read]));
    const frame = news.find(({ narration }) => narration.request.client === 'c1');
    expect([frame.narration.request.timestamp, frame.clients[1].request.timestamp]).toEqual([1, 2]);
    expect(listSeats(frame)).toContain('loses 3');
  });

  it('loses against one shared seat in a large cluster', async () => {
    const { news } = await watch(scenarioWith([corrupt(0), READ], 'pbft', 10));
    expect(listSeats(news[0])).toEqual(['loses 0', 'counts 1,2,3,4']);
  });

  it('fools a client that was changed to believe a single reply, and the caption has no blank', async () => {
    const protocol = { id: 'pbft', replicas: 4, options: { own: { replyThreshold: 1 } } };
    const { captions } = await narrated({ ...scenarioWith([corrupt(0), READ]), protocol }, 14);
    const reasons = captions.flatMap(({ frame }) => fooledWords(frame));
    expect(reasons).not.toEqual([]);
    expect(reasons.join()).not.toContain('undefined');
  });

  it('fools the client if too many agree on it', async () => {
    const { frames } = await watch(scenarioWith([corrupt(0), corrupt(1), READ]));
    expect(listSeats(frames.find(({ broken }) => broken))).toEqual(['fools 0', 'fools 1']);
  });
});

it('notices false sentences about replies', async () => {
  const { deliveries } = await watch(scenarioWith([corrupt(0), READ]));
  const sentences = [
    'Alice is not fooled by R1.',
    'Alice is fooled by R1 and R2.',
    'A client waits for three equal replies.',
    'Alice has one of the two replies that are needed.',
    'R3 has executed the request, but withholds its reply.',
  ];
  const audit = new Audit();
  checkClients({ ...deliveries.at(-1), sentences }, audit);
  expect(audit.listFalsehoods()).toHaveLength(sentences.length);
});

it('tells who withholds the replies, and not that their votes were no honest ones', async () => {
  const scenario = scenarioWith([1, 2, 3].map(withhold));
  const { frames, news } = await watch(scenario, 7);
  expect(listSeats(news[0])).toEqual(['counts 0', 'empty ']);
  expect(news).toContain(frames.at(-1));
  expect(frames.flatMap(({ narration }) => narration.facts.map(({ kind }) => kind))).not.toContain(
    'violation',
  );
  const { verdicts } = await run(scenarioFrom({ ...scenario, until: { ms: 2_000 } }));
  const { stall } = verdicts.find(({ property }) => property === 'progress');
  expect(stall.replies).toEqual({ client: 'c0', has: 1, needs: 2, withheldBy: [1, 2, 3] });
});

it('reports that tentative replies need a quorum', async () => {
  const late = { atMs: 0, do: 'drop-all', type: 'COMMIT', to: [0, 1] };
  const protocol = { id: 'pbft', replicas: 4, options: { tentative: true } };
  const scenario = { ...scenarioWith([late, withhold(2), withhold(3)]), protocol, until: { ms: 150 } };
  const { verdicts } = await run(scenarioFrom(scenario));
  const { stall } = verdicts.find(({ property }) => property === 'progress');
  expect(stall.replies).toEqual({ client: 'c0', has: 2, needs: 3, withheldBy: [2, 3] });
});

describe.each(protocolIds.filter((id) => !protocols[id].spec?.values))('under %s', (id) => {
  it('a client is fooled if all replicas are corrupted alike', async () => {
    const { audit } = await watch(
      scenarioWith([...[0, 1, 2, 3].map(corrupt), { ...READ, client: 1 }], id),
      150,
    );
    expect(audit.countOf('client: fooled')).toBeGreaterThan(0);
  });

  it('withheld replies do not end the run, and the report names them', async () => {
    const needsOne = protocols[id].cluster.replies(1, 4) === 1;
    const scenario = scenarioWith((needsOne ? [0, 1, 2, 3] : [1, 2, 3]).map(withhold), id);
    const report = await run(scenarioFrom({ ...scenario, until: { ms: 10_000 } }));
    expect(report.endedBecause).toBe('time');
    expect(report.verdicts.find(({ property }) => property === 'progress').stall.replies).toBeDefined();
  });
});
