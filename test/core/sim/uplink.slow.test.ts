/**
 * Uplinks and padded requests: what sending costs, with faults and checkpoints, and what the verdicts expect.
 */
import { describe, expect, it } from 'vitest';
import { findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { sizeOf } from '../../../src/core/kernel/crypto/hash.ts';
import { paddedSize } from '../../../src/core/kernel/message-size.ts';
import { reportGuarantees } from '../../../src/core/run/guarantees.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';
import { limits } from '../../../src/core/sim/limits.ts';
import { createReport } from '../../../src/core/sim/report.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { branchTo, good, pageSession, runTo, scenarioFrom } from '../../support/pages.ts';
import { logIds } from '../../support/runs/budget.ts';
import { sampleLogIds } from '../../support/runs/sample.ts';
import { quickOptions, runSession } from '../../support/runs/sessions.ts';

const requestBytes = 50_000;
const patient = { requestTimeoutMs: 60_000, clientRetryMs: 60_000 };

/** At 8 Mbit/s, a byte takes a microsecond. */
function written({ protocol, network, workload, ...rest } = {}) {
  return {
    version: 1,
    id: 'uplink',
    protocol: { id: 'pbft', replicas: 4, options: patient, ...protocol },
    network: { delayMs: 10, uplinkMbps: 8, ...network },
    workload: { count: 1, everyMs: 0, requestBytes, ...workload },
    ...rest,
  };
}

/** Each of these clients pays once, at the start. */
function payments(clients, size = requestBytes) {
  const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' };
  const commands = Array.from({ length: clients }, (_, client) => ({ atMs: 0, do: 'submit', client, row }));
  return { workload: { count: 0, clients, requestBytes: size }, commands };
}

async function run(changes) {
  const { events, assembly } = await runSession({ scenario: scenarioFrom(written(changes)), commands: [] });
  const report = createReport(assembly.engine, []);
  const open = report.verdicts.filter(({ verdict }) => verdict !== 'holds');
  const sent = events.flatMap((event) => event.sent);
  const sentOf = (type) => sent.filter(({ message }) => message.type === type);
  return {
    assembly,
    report,
    events,
    sent,
    sentOf,
    open: open.map(({ property, verdict }) => `${property} ${verdict}`),
  };
}

describe('an uplink', () => {
  it('sends the copies of a broadcast together, and each message after the one before', async () => {
    const { sentOf } = await run(payments(2));
    const proposals = sentOf('PRE-PREPARE');
    const [first, second] = [0, 3].map((at) => 3 * (sizeOf(proposals[at].message) + requestBytes));
    const one = { upload: { start: 10_000, end: 10_000 + first }, dueAt: 20_000 + first };
    const two = { upload: { start: one.upload.end }, dueAt: one.dueAt + second };
    expect(proposals).toMatchObject([one, one, one, two, two, two]);
    expect(sentOf('REQUEST')).toMatchObject([{ dueAt: 10_000 }, { dueAt: 10_000 }]);
  });

  it('comes before the bandwidth of a link', async () => {
    const [{ message, upload, dueAt }] = (await run({ network: { bandwidthMbps: 4 } })).sentOf('PRE-PREPARE');
    expect(dueAt).toBe(upload.end + 2 * (sizeOf(message) + requestBytes) + 10_000);
  });

  it('loses what would wait too long, and no protocol is blamed', async () => {
    const { sentOf, sent, open, report } = await run({ ...payments(8, 1_000_000), until: { ms: 11_000 } });
    const fates = sentOf('PRE-PREPARE').flatMap(({ to, resend, lost }) =>
      to === 1 && !resend ? [lost] : [],
    );
    expect(fates).toEqual([null, null, null, null, 'overflow', 'overflow', 'overflow', 'overflow']);
    expect(report.messages.overflowed).toBe(report.messages.dropped);
    const waits = sent.flatMap(({ upload, sentAt }) => (upload ? upload.start - sentAt : []));
    expect(Math.max(...waits)).toBeLessThanOrEqual(limits.queueTime);
    expect(open).toEqual(['progress pending']);
  });

  it('is emptied by a crash, even if the replica restarts at once', async () => {
    const { workload, commands } = payments(3);
    const restart = ['crash', 'recover'].map((name) => ({ atMs: 200, do: name, replica: 0 }));
    const { events, sent } = await run({
      workload,
      commands: [...commands, ...restart],
      until: { ms: 2_000 },
    });
    const unsent = events.filter(({ why }) => why === 'unsent').map(({ envelope }) => envelope.message);
    const slots = unsent.filter(({ type }) => type === 'PRE-PREPARE').map(({ slot }) => slot);
    expect(slots).toEqual([2, 2, 2, 3, 3, 3]);
    const next = sent.find(({ from, sentAt }) => from === 0 && sentAt >= 200_000);
    expect(next.upload.start).toBe(next.sentAt);
  });

  it('is paid once for copies that a cut loses or a rule delays', async () => {
    const commands = [
      { atMs: 0, do: 'cut', from: 0, to: 1 },
      { atMs: 0, do: 'delay-all', from: 0, to: 2, byMs: 5 },
    ];
    const { upload, dueAt } = (await run()).sentOf('PRE-PREPARE')[0];
    const copies = (await run({ commands, until: { ms: 50 } })).sentOf('PRE-PREPARE');
    expect(copies).toMatchObject([
      { upload, lost: 'cut' },
      { upload, dueAt: dueAt + 5_000 },
      { upload, dueAt },
    ]);
  });

  it('is not shortened by a GST, whose Δ begins when a message has left', async () => {
    const network = { delayMs: 500, gst: { atMs: 0, deltaMs: 10 } };
    const { sentOf, open } = await run({ network });
    expect(sentOf('PRE-PREPARE')[0].dueAt).toBe((await run()).sentOf('PRE-PREPARE')[0].dueAt);
    expect(open).toEqual([]);
  });

  it('is the same after a checkpoint, also with a crash', async () => {
    const workload = { count: 120, clients: 8 };
    const commands = [{ atMs: 9_000, do: 'crash', replica: 0 }];
    const scenario = scenarioFrom(written({ workload, commands }));
    const whole = await runTo(pageSession({ scenario, commands: [] }), 2_500);
    const crash = whole.recording.log.commands.at(0).index;
    expect(crash).toBeGreaterThan(1_100);
    const branch = await branchTo(whole, crash - 10, [], whole.length);
    expect(branch.assembly.engine.traceHash).toBe(whole.assembly.engine.traceHash);
  });
});

describe('the verdicts', () => {
  const slowSending = (id) =>
    run({ protocol: { id, options: {} }, ...payments(4, 500_000), until: { ms: 30_000 } });
  const voting = sampleLogIds.filter((id) => id !== 'nakamoto');

  it.each(voting)('wait for %s, although sending outlasts its timeouts', async (id) => {
    const { open } = await slowSending(id);
    expect(open.filter((verdict) => verdict.endsWith('violated'))).toEqual([]);
  });

  it.runIf(logIds.includes('nakamoto'))('blame slow sending for a fork between honest miners', async () => {
    const { open, report, assembly } = await slowSending('nakamoto');
    expect(open).toEqual(['agreement violated', 'prefix violated', 'progress pending', 'catch-up pending']);
    const { manifest, engine } = assembly;
    const { guarantees } = reportGuarantees(manifest, engine.state.monitor, report.verdicts);
    expect(guarantees.safety.broken.map(({ kind }) => kind)).toContain('delay');
  });

  it('still find a real stall', async () => {
    const { id: _id, expect: _expect, ...stalling } = findScenario('bug-nobody-joins', known);
    const slow = {
      ...stalling,
      network: { ...stalling.network, uplinkMbps: 25 },
      workload: { ...stalling.workload, requestBytes: 1_000 },
    };
    expect((await run(slow)).open).toEqual(['progress violated']);
    expect((await run({ ...slow, protocol: { ...slow.protocol, bugs: [] } })).open).toEqual([]);
  });
});

describe('padding', () => {
  it.each(logIds)('is counted wherever %s sends an operation', async (id) => {
    const protocol = { id, options: { own: quickOptions[id] ?? {} } };
    const commands = [
      { atMs: 25, do: 'crash', replica: 0 },
      { atMs: 1_500, do: 'recover', replica: 0 },
    ];
    const changes = { protocol, commands, network: { uplinkMbps: 1_000 }, until: { ms: 4_000 } };
    const { sent, report, events } = await run(changes);
    const { operation } = events.find(({ action }) => action?.kind === 'submitted').action;
    const copiesIn = (message) => JSON.stringify(message).split(operation).length - 1;
    const sizes = sent.map(({ message }) => sizeOf(message) + requestBytes * copiesIn(message));
    expect(sent.some(({ from, message }) => typeof from === 'number' && copiesIn(message) > 0)).toBe(true);
    expect(sent.map(({ message }) => paddedSize(message, requestBytes))).toEqual(sizes);
    expect(report.messages.bytes).toBe(sizes.reduce((sum, size) => sum + size));
  });
});

describe('the page', () => {
  it('keeps both settings at a restart, and can remove them', async () => {
    const engine = createEngine();
    good(await engine.open({ kind: 'json', value: written() }, 'inline', 0));
    expect(good(await engine.restart({ replicas: 7 }, 0)).info).toMatchObject({
      uplinkMbps: 8,
      requestBytes,
    });
    const { info } = good(await engine.restart({ uplinkMbps: null, requestBytes: null }, 0));
    expect([info.uplinkMbps, info.requestBytes]).toEqual([undefined, undefined]);
  });

  it('measures sizes and busy uplinks up to the playhead', async () => {
    const engine = createEngine();
    const commands = [{ atMs: 110, do: 'crash', replica: 0 }];
    const value = written({ commands: [...commands, { atMs: 200, do: 'heal' }] });
    const { frame } = good(await engine.open({ kind: 'json', value }, 'inline', 11));
    expect(frame.at).toBe(200_000);
    const { uplinks, byType } = await engine.metrics(frame.cursor);
    expect(uplinks).toEqual([0.5, 0, 0, 0]);
    expect(byType.find(({ type }) => type === 'PRE-PREPARE').bytes).toBeGreaterThan(3 * requestBytes);
    const message = await engine.message(frame.cursor, 'r0>1#1');
    expect(message).toMatchObject({ fate: { kind: 'unsent' }, upload: { start: 10_000 } });
    expect(message.bytes).toBeGreaterThan(requestBytes);
  });
});

it.each([
  [{ network: { topology: { kind: 'ring' } } }, '/network/topology/kind'],
  [{ protocol: { id: 'bracha' } }, '/workload/requestBytes'],
])('refuses %j', (changes, path) => {
  expect(validateScenario(written(changes), known).problem).toContain(path);
});
