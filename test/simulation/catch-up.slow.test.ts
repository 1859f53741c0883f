/**
 * Every protocol with a log brings back a replica that has missed more than one answer can hold. It does so
 * whatever the others are doing, however far away the replica is, and without depending on one source.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { builtIn } from '../../src/assembly/protocols.ts';
import type { Envelope } from '../../src/core/kernel/trace.ts';
import { drive } from '../../src/core/run/drive.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { beginSession, quickOptions } from '../support/runs/sessions.ts';

const LATE = 3;
const OTHERS = [0, 1, 2];
const QUOTA = 2;
const MISSED_REQUESTS = 4 * QUOTA;
/**
 * Even an idle replica asks this often, and each answer must advance it. The verdict's bound grows with the
 * timeouts, so it would let a replica that hardly advances pass.
 */
const MS_PER_ANSWER = 2000;
/** More requests than can be served while it catches up. */
const STEADY_LOAD = 600;

const withLogs = Object.values(builtIn).filter(({ spec }) => (spec?.solves ?? 'log') === 'log');

/** A replica that was only cut off does not restart, so nothing tells it that it is behind. */
const absences = {
  crash: { leave: { do: 'crash', replica: LATE }, rejoin: { do: 'recover', replica: LATE } },
  partition: { leave: { do: 'partition', groups: [[LATE], OTHERS] }, rejoin: { do: 'heal' } },
};

async function begin(id: string, { commands, count = MISSED_REQUESTS, links = [], options = {} }) {
  const own = quickOptions[id];
  const source = {
    version: 1,
    id: 'catch-up',
    protocol: { id, replicas: 4, options: { quota: QUOTA, ...options, ...(own && { own }) } },
    network: { delayMs: 5, links },
    workload: { count, clients: 1, everyMs: 40 },
    commands,
    until: { quiet: false, ms: 120_000 },
  };
  const checked = validateScenario(source, known);
  if (!checked.ok) throw new Error(checked.problem);
  const { assembly, events } = await beginSession({ scenario: checked.value, commands: [], hashes: false });
  const { engine, host } = assembly;
  return {
    events,
    state: engine.state,
    nowMs: () => engine.state.now / 1000,
    slotOf: (replica: number) => engine.state.monitor.world.executedSlot(replica),
    until: (isDone: () => boolean) => drive(engine, host, () => !isDone()),
  };
}

/** Returns the messages that the late replica got until it had all that was decided before its return. */
async function expectToCatchUp(
  id: string,
  returnMs: number,
  { absence = 'crash', faults = [], ...settings } = {},
) {
  const { leave, rejoin } = absences[absence];
  const commands = [{ atMs: 0, ...leave }, { atMs: returnMs, ...rejoin }, ...faults];
  const run = await begin(id, { ...settings, commands });
  await run.until(() => run.nowMs() >= returnMs);
  const goal = Math.max(...OTHERS.map(run.slotOf));
  expect(goal, 'the slots that it has missed').toBeGreaterThan(2 * QUOTA);

  const deadlineMs = returnMs + MS_PER_ANSWER * Math.ceil(goal / QUOTA);
  await run.until(() => run.slotOf(LATE) >= goal || run.nowMs() > deadlineMs);
  expect(run.state.monitor.firstViolation()).toBeNull();
  expect(run.slotOf(LATE), 'the slot that it has reached').toBeGreaterThanOrEqual(goal);
  expect(run.state.counts.accepted, 'the load must outlast the run').toBeLessThan(STEADY_LOAD);
  const received = run.events.flatMap(({ replica, input }) => (replica === LATE && input?.envelope) || []);
  return received.filter(({ from }) => OTHERS.includes(from));
}

function linksOfLate(ends: readonly number[], delayMs: number) {
  return [
    { from: LATE, to: ends, delayMs },
    { from: ends, to: LATE, delayMs },
  ];
}

describe.each(withLogs)('$id catches up', ({ id, cluster }) => {
  /** When the others have served the missed requests, and when they have come to rest. */
  let servedMs: number;
  let idleMs: number;
  beforeAll(async () => {
    const run = await begin(id, { commands: [{ atMs: 0, ...absences.crash.leave }] });
    await run.until(() => run.state.counts.accepted === MISSED_REQUESTS);
    servedMs = Math.ceil(run.nowMs());
    idleMs = servedMs + 1000;
  });

  it('from many answers, if no snapshot covers its absence', () =>
    expectToCatchUp(id, idleMs, { options: { checkpointInterval: 64 } }));

  // Proof of work assumes that there is no partition.
  describe.each(cluster.timely ? ['crash'] : ['crash', 'partition'])('after a %s', (absence) => {
    it('while the others are idle', () => expectToCatchUp(id, idleMs, { absence }));

    it('while the others are busy', () => expectToCatchUp(id, servedMs, { count: STEADY_LOAD, absence }));

    it('while the others try to change the view, and lack a quorum without it', () => {
      const faults = [{ atMs: servedMs, do: 'crash', replica: 0 }];
      return expectToCatchUp(id, servedMs + 3000, { count: STEADY_LOAD, faults, absence });
    });
  });

  it('from far away under a steady load', () =>
    expectToCatchUp(id, servedMs, { count: STEADY_LOAD, links: linksOfLate(OTHERS, 150) }));

  describe('although its first source', () => {
    /** R0 is nearest, so its answers come first wherever all may answer. */
    const settings = { links: linksOfLate([0], 1), options: { checkpointInterval: 64 } };
    let firstAnswer: Envelope;
    beforeAll(async () => {
      const received = await expectToCatchUp(id, idleMs, settings);
      const { type } = received.at(-1).message;
      firstAnswer = received.find(({ message }) => message.type === type);
    });

    function expectToSurvive(fault: object, msAfterAnswer: number) {
      const atMs = Math.round(firstAnswer.sentAt + 1000 * msAfterAnswer) / 1000;
      const faults = [{ atMs, replica: firstAnswer.from, ...fault }];
      return expectToCatchUp(id, idleMs, { ...settings, faults });
    }

    const moments = [
      ['before', -0.5],
      ['after', 0.5],
    ] as const;

    it.each(moments)('crashes just %s its first answer', (_, ms) => expectToSurvive({ do: 'crash' }, ms));

    if (cluster.model === 'byzantine' || cluster.work)
      it.each(moments)('sends everything but answers from just %s its first one', (_, ms) =>
        expectToSurvive({ do: 'behave', as: 'withhold', types: [firstAnswer.message.type] }, ms),
      );
  });
});
