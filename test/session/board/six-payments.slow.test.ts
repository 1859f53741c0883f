/** Six presses of Pay, with a crash or a partition between them, in each protocol with a ledger. */
import { describe, expect, it } from 'vitest';
import { packs } from '../../../src/assembly/protocols.ts';
import { engineForSession } from '../../../src/engine/engine.ts';
import { createSession } from '../../../src/engine/first-calls.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { limits } from '../../../src/session/limits.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';
import { good } from '../../support/pages.ts';
import { everyNth } from '../../support/suite.ts';

const openings = packs.flatMap(({ opensOn, lookAlike }) => (lookAlike === undefined ? [] : [opensOn]));

/** Their replicas pass no request on, so one that only R0 has would wait for its next turn to lead. */
const WITHOUT_FORWARDING = ['hotstuff-log', 'jolteon-log'];

const FAULTS = {
  crash: () => [
    { do: 'crash', replica: 0 },
    { do: 'recover', replica: 0 },
  ],
  partition: (ids: number[]) => [
    { do: 'partition', groups: [ids.slice(0, 1), ids.slice(1)] },
    { do: 'heal' },
  ],
};

async function playSixPayments(id: string, fault: keyof typeof FAULTS, seed: number) {
  const session = createSession(null, limits);
  const engine = engineForSession(session);
  let { frame } = good(await engine.open({ kind: 'catalogue', id, seed }, 'inline'));
  const act = async (...acts) => {
    for (const one of acts) ({ frame } = good(await engine.intervene(frame.cursor, one)));
  };
  const wait = async (ms: number) => {
    ({ frame } = good(await engine.move(frame.cursor, { kind: 'time', target: frame.at + 1000 * ms })));
  };
  const [begin, end] = FAULTS[fault](frame.replicas.map((replica) => replica.id));
  for (const ms of [300, 300]) {
    await wait(ms);
    await act({ do: 'pay' });
  }
  await wait(50);
  // The first of these is stranded with R0 while the later ones go ahead.
  const stranded = WITHOUT_FORWARDING.includes(id) ? {} : { to: 0 };
  await act(begin, { do: 'pay', ...stranded }, { do: 'pay' }, { do: 'pay' }, { do: 'pay' });
  await wait(1000);
  await act(end);
  ({ frame } = good(await engine.move(frame.cursor, { kind: 'quiet' })));
  return { frame, run: session.run };
}

/** By replica: the digest that it last committed in each slot. */
function readTrace(run: PageRun, { cursor, replicas }: Frame) {
  const logs = replicas.map(() => new Map<number, string | null>());
  for (const event of run.recording.slice(0, cursor))
    for (const effect of event.kind === 'replica' ? event.effects : [])
      if (effect.kind === 'commit') logs[event.replica].set(effect.slot, effect.digest);
  return logs;
}

/** The decided slots in each row. A slot without a payment has no letter. */
function readBoard(frame: Frame) {
  const { kind, rows, columns } = frame.board.strip ?? frame.board;
  const fromCells = ({ cells }) =>
    cells.flatMap(({ form, letter, past }, index) =>
      form === 'final' || past ? { slot: columns[index].slot, letter: letter ?? past } : [],
    );
  // A graph shows the end of its log, in which only the blocks with payments have slots.
  const fromBlocks = ({ log, replicas: [replica] }) =>
    log
      .filter(({ letter }) => letter !== undefined)
      .toReversed()
      .map(({ letter }, back) => ({ slot: frame.replicas[replica].glyph.executedSlot - back, letter }));
  return rows.flatMap((row) => {
    const entries = kind === 'graph' ? fromBlocks(row) : fromCells(row);
    return row.replicas.flatMap((replica) =>
      entries.map(({ slot, letter }) => ({ replica, slot, letter: /^[A-Z]/.test(letter) ? letter : null })),
    );
  });
}

describe.each(everyNth(openings, 3))('%s', (id) => {
  it.each([
    ['crash', 1],
    ['partition', 2],
  ] as const)('pays all after a %s, with seed %i, and shows the logs of the trace', async (fault, seed) => {
    const { frame, run } = await playSixPayments(id, fault, seed);
    const total = (key) => frame.clients.reduce((sum, client) => sum + client[key], 0);
    // The run opens with a payment of its own.
    expect([total('accepted'), total('rejected')]).toEqual([7, 0]);
    const logs = readTrace(run, frame);
    const letterOf = (digest) => (digest && run.recording.log.values.letterAt(digest, frame.cursor)) ?? null;
    const shown = readBoard(frame);
    // A replica that has fetched a state has committed nothing in the slots before it.
    const known = shown.filter(({ replica, slot }) => logs[replica].has(slot));
    expect(known).toEqual(known.map((at) => ({ ...at, letter: letterOf(logs[at.replica].get(at.slot)) })));
    for (const [replica, log] of logs.entries())
      expect(known).toContainEqual(expect.objectContaining({ replica, slot: Math.max(...log.keys()) }));
    expect(new Set(frame.board.rows.map(({ end }) => end.root)).size).toBe(1);
  });
});
