/** One script under every protocol: the measures equal the papers' formulas, and a lack is said. */
import { describe, expect, it } from 'vitest';
import { logPacks } from '../../../assembly/logs.ts';
import { packs } from '../../../assembly/protocols.ts';
import { createEngine } from '../../../engine/engine.ts';
import { findMissingFeature } from '../model/contenders.ts';
import { countSignatures } from '../model/meter.ts';
import { findSuccessor, mergePhases, phasesWithin } from '../model/replay.ts';
import { type ComparedRun, isRun } from '../model/result.ts';
import {
  type CompareScript,
  crowd,
  cutMs,
  deltaMs,
  faultNames,
  fitScript,
  networkNames,
  timeoutMs,
} from '../model/script.ts';
import { compareProtocol, offer } from '../service.ts';
import { overtakingWords } from '../text/conclusion.ts';

const delay = 1000 * deltaMs.even;
const small: CompareScript = { replicas: 4, network: 'even', fault: 'none', seed: 42 };

function resultOf(id: string, changes: Partial<CompareScript> = {}, maxEvents = 100_000) {
  return compareProtocol(id, { ...small, ...changes }, { maxEvents, replays: true, probes: false });
}

async function runOf(
  id: string,
  changes: Partial<CompareScript> = {},
  maxEvents?: number,
): Promise<ComparedRun> {
  const result = await resultOf(id, changes, maxEvents);
  if ('problem' in result || !isRun(result))
    throw new Error(`expected a run, found ${JSON.stringify(result)}`);
  return result;
}

describe.each(logPacks.map((pack) => [pack.definition.id, pack] as const))('%s', (id, pack) => {
  const { formulas } = pack;

  it.runIf(typeof formulas?.delays === 'number').each([4, 7])(
    'costs what its paper says, n = %i',
    async (n) => {
      const { measures, proposals, paper } = await runOf(id, { replicas: n });
      expect(measures.latency.value).toBe(Number(paper?.delays) * delay);
      const onPaper = proposals * (formulas?.messagesAt(n) ?? 0);
      if (formulas?.besides === undefined) expect(measures.messages.value).toBe(onPaper);
      else expect(measures.messages.value).toBeGreaterThan(onPaper);
    },
  );

  it('answers on every network, and after every fault that it can have', async () => {
    const scripts = [
      ...networkNames.map((network) => ({ network })),
      ...faultNames.map((fault) => ({ fault })),
    ];
    for (const changes of scripts.slice(1)) {
      const lacks = findMissingFeature(pack, { ...small, ...changes });
      expect(await resultOf(id, changes)).toMatchObject(lacks === null ? { ending: 'answered' } : { lacks });
    }
  });
});

it('counts the bytes and signatures of the messages, and draws their phases', async () => {
  const { measures, replay } = await runOf('pbft');
  expect(measures).toMatchObject({ signatures: { value: 24 }, standstill: { value: 4 * delay } });
  expect(measures.bytes.value).toBeGreaterThan(24 * 64);
  expect(replay?.phases.map(({ type, messages }) => `${messages} ${type}`)).toEqual([
    '1 REQUEST',
    '3 PRE-PREPARE',
    '9 PREPARE',
    '12 COMMIT',
    '4 REPLY',
  ]);
  expect(replay?.executed).toEqual([0, 1, 2, 3].map(() => [4 * delay]));
});

it('puts all clients into the first city, also if they are more than the replicas', () => {
  const scripts = logPacks.map((pack) => fitScript({ ...small, network: 'world', clients: 6 }, pack));
  expect(scripts[0]?.scenario(0).network?.regions?.[0]?.clients).toEqual([0, 1, 2, 3, 4, 5]);
});

it('counts the signatures in a certificate, and not that of a client', () => {
  const vote = { replica: 1, signature: 'a' };
  expect(
    countSignatures({ ...vote, proof: { votes: [vote, vote] }, request: { client: 'c0', signature: 'b' } }),
  ).toBe(3);
});

it.each(faultNames)('a lane draws the span that its latency measures, with the fault %s', async (fault) => {
  const { measures, replay, span, victim } = await runOf('pbft', { fault });
  const phases = phasesWithin(replay, span);
  expect([phases[0].from, phases.at(-1).to]).toEqual([0, measures.latency.value]);
  if (fault === 'crash') expect(findSuccessor(replay, victim, span)?.leader).toBe(1);
});

it('a crash costs two timeouts and a view change once, and a cut its whole length', async () => {
  const { measures, median, baseline, replay } = await runOf('pbft', { fault: 'crash' });
  expect(measures.standstill.value).toBe(2_000 * timeoutMs('even') + 5 * delay);
  expect(measures.latency.value).toBe(2_000 * timeoutMs('even') + 6 * delay);
  expect([median, baseline]).toEqual([5 * delay, 5 * delay]);
  expect(replay?.leaders.map(({ leader }) => leader)).toEqual([0, 1]);
  expect(mergePhases(replay?.phases ?? []).map(({ type }) => type)).toEqual(
    expect.arrayContaining([null, 'VIEW-CHANGE', 'NEW-VIEW']),
  );
  const cut = await runOf('pbft', { fault: 'cut' });
  expect(cut.measures.standstill.value).toBeGreaterThan(1000 * cutMs('even'));
});

it('each number opens its run at its moment', async () => {
  const { session, measures } = await runOf('pbft', { fault: 'crash' });
  const timeAt = async (cursor: number) => {
    const opened = await createEngine().open({ kind: 'json', value: session }, 'inline', cursor);
    return 'frame' in opened ? opened.frame.at : opened;
  };
  expect(await timeAt(measures.messages.cursor)).toBe(0);
  expect(await timeAt(measures.standstill.cursor)).toBe(measures.standstill.value);
});

const [chain, graph] = ['tree', 'graph'].map(
  (kind) =>
    logPacks.find(
      ({ definition, formulas }) => definition.board?.kind === kind && typeof formulas?.delays === 'number',
    )?.definition.id ?? '',
);

it.runIf(chain && graph)('where every replica proposes, a crowd loses less on narrow links', async () => {
  const runWithCrowd = async (id: string) => {
    const [wide, narrow] = [
      await runOf(id, { clients: crowd }),
      await runOf(id, { clients: crowd, network: 'narrow' }),
    ];
    expect([wide.answers.length, narrow.answers.length]).toEqual([crowd, crowd]);
    return {
      lost: Number(narrow.measures.latency.value) - Number(wide.measures.latency.value),
      link: narrow.busiestLink,
    };
  };
  const [leader, all] = await Promise.all([runWithCrowd(chain), runWithCrowd(graph)]);
  expect([2 * all.lost < leader.lost, 2 * all.link < leader.link]).toEqual([true, true]);
});

it('a run that is given up has no numbers for a payment', async () => {
  expect(await runOf('pbft', {}, 20)).toMatchObject({
    ending: 'too-long',
    measures: { latency: { value: null }, messages: { value: null } },
  });
});

it('a protocol that lacks something is not run', async () => {
  for (const pack of packs) {
    const { id, cluster } = pack.definition;
    const lacks = !logPacks.includes(pack) ? 'log' : cluster.work ? 'leader' : 'liars';
    if (lacks === 'liars' && cluster.model === 'byzantine') continue;
    expect(await resultOf(id, { fault: 'liar' })).toMatchObject({ lacks });
  }
  expect(await resultOf('pbft', { replicas: 3 })).toMatchObject({ lacks: 'replicas' });
  expect(await resultOf('atlantis')).toEqual({ problem: expect.stringContaining('"atlantis"') });
  expect(offer.all.map(({ id }) => id)).toEqual(expect.arrayContaining([...offer.usual]));
});

it('names the size from which one protocol stays below another', async () => {
  const run = await runOf('pbft');
  const series = (title: string, values: readonly number[]) =>
    values.map((value, index) => ({
      ...run,
      protocol: { ...run.protocol, title },
      script: { ...small, replicas: 4 + 3 * index },
      measures: { ...run.measures, messages: { value, cursor: 0 } },
    }));
  const said = overtakingWords([series('Mesh', [24, 84, 180]), series('Star', [24, 48, 72])], 'messages');
  expect(said).toEqual([expect.stringMatching(/n = 7\b.*Star.*Mesh/)]);
});

it('answers a long run in parts as it does at once', async () => {
  const engine = createEngine();
  const script = { ...small, replicas: 16, fault: 'crash' };
  const asked = ['compare', 'run', ['pbft', script, { replays: true, probes: false }]];
  let parts = 1;
  let answer = await engine.answerPart(0, 'feature', asked);
  for (; 'simulated' in answer; parts++) answer = await engine.answerPart(0, 'feature', asked);
  expect(parts).toBeGreaterThan(1);
  expect(answer).toEqual(await engine.feature(...asked));
});
