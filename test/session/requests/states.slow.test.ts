/** What becomes of a request when a leader censors or stalls, a reply is lost, or a block is abandoned. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { withBoard } from '../../../src/session/board/board-of.ts';
import { whyNode } from '../../../src/session/board/graph/why-node.ts';
import { listHeld } from '../../../src/session/board/requests/held.ts';
import { listRequests } from '../../../src/session/board/requests/rows.ts';
import { createBoardSource } from '../../../src/session/board/source.ts';
import { whyBlock } from '../../../src/session/board/tree/why-block.ts';
import { whyCell } from '../../../src/session/board/why.ts';
import { visibleFrame } from '../../../src/session/local-view/visible.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';
import { loadFiles, template, unload } from '../../support/cli/custom-protocols.ts';
import { Audit } from '../../support/narration/audit.ts';
import { good, pageSession, runTo, scenarioFrom } from '../../support/pages.ts';
import { checkRequests } from '../../support/requests/check.ts';
import { callsOf } from '../../support/runs/work.ts';
import { isSoak } from '../../support/suite.ts';

const MS = 1_000;
const ALICE = { client: 'c0', timestamp: 1 } as const;
const opening = [1, 2, 3].map((account) => ({ account, asset: 'USD', amount: '100.00' }));

function pay(account: number, to: number, amount: string) {
  return { kind: 'transfer', account, to, asset: 'USD', amount };
}

/** Account 1 pays account 2, and every message takes 20 ms. */
function onePayment(id: string, commands: object[], replicas = 4) {
  const network = { delayMs: { min: 20, max: 20 } };
  const workload = { commands: [pay(1, 2, '25.00')], opening };
  return { version: 1, id: 'test', protocol: { id, replicas }, network, workload, commands };
}

function play(written: object, events = 300): Promise<PageRun> {
  return runTo(pageSession({ scenario: scenarioFrom(written), commands: [] }), events);
}

/** The frame after all events up to this time. */
function frameAt(run: PageRun, ms: number) {
  const cursor = run.recording.slice(0).filter(({ at }) => at <= ms * MS).length;
  return withBoard(run, run.frame(cursor));
}

function rowAt(run: PageRun, ms: number, client = 'c0') {
  return frameAt(run, ms).requests.rows.find((row) => row.client === client);
}

function localRows(run: PageRun, ms: number, replica: number, hidesLiar = false) {
  const view = { run, replica, hidesLiar, keepsLetters: false };
  return withBoard(run, visibleFrame(view, run.frame(frameAt(run, ms).cursor))).requests.rows;
}

/** The kinds and times of the notes at which the narrator may stop. */
function listTurns(run: PageRun, kinds: string[]) {
  const { requests, index } = run.recording.log;
  const notes = requests.notesOf(ALICE).filter(({ kind }) => kinds.includes(kind));
  return notes.map(({ kind, cursor }) => [kind, index.timeOf(cursor - 1) / MS]);
}

describe('a leader that ignores a client', () => {
  const censored = onePayment('pbft', [
    { atMs: 0, do: 'behave', replica: 0, as: 'drop-client', client: 'c0' },
  ]);

  it('leaves the payment without a letter, until the backups have held it and replaced the leader', async () => {
    const run = await play(censored);
    expect(rowAt(run, 0)).toMatchObject({
      account: 1,
      payee: 2,
      amount: '25 USD',
      state: { kind: 'on-its-way' },
    });
    expect(rowAt(run, 20)).toMatchObject({ state: { kind: 'ignored', since: 20 * MS }, replicas: [0] });
    const waiting = rowAt(run, 500);
    const held = { kind: 'held', since: 320 * MS };
    expect(waiting.states).toEqual([{ kind: 'ignored', since: 20 * MS }, held, held, held]);
    expect(waiting).toMatchObject({ state: held, replicas: [1, 2, 3], resentAt: 300 * MS });
    expect(waiting.letter).toBeUndefined();
    expect(rowAt(run, 900)).toMatchObject({ letter: 'A', state: { kind: 'answered', place: { number: 1 } } });
    // At a backup, the first resend is news and no copy.
    const turns = listTurns(run, ['ignored', 'resent', 'copy']);
    expect(turns.slice(0, 2)).toEqual([
      ['ignored', 20],
      ['resent', 300],
    ]);
    expect(turns.slice(2).every(([kind, ms]) => kind === 'copy' && ms > 320)).toBe(true);
  });

  it('lists the payment beside the log of each backup, from the resend until it has a slot', async () => {
    const run = await play(censored);
    const heldAt = (frame) =>
      frame.board.held?.map(({ replica, overdue }) => [replica, overdue[0].heldFor / MS]);
    expect(heldAt(frameAt(run, 300))).toBeUndefined();
    expect(heldAt(frameAt(run, 320))).toEqual([1, 2, 3].map((replica) => [replica, 0]));
    expect(heldAt(frameAt(run, 620))).toEqual([1, 2, 3].map((replica) => [replica, 300]));
    expect(heldAt(frameAt(run, 900))).toBeUndefined();
    const view = { run, replica: 1, hidesLiar: false, keepsLetters: false };
    const local = withBoard(run, visibleFrame(view, run.frame(frameAt(run, 620).cursor)));
    expect(heldAt(local)).toEqual([[1, 300]]);
  });

  it('shows a replica only what has reached it, and does not give a hidden liar away', async () => {
    const run = await play(censored);
    expect(localRows(run, 100, 1)).toEqual([]);
    const held = { kind: 'held', since: 320 * MS };
    expect(localRows(run, 500, 1)).toMatchObject([{ state: held, states: [null, held, null, null] }]);
    expect(localRows(run, 100, 0)).toMatchObject([{ state: { kind: 'ignored' } }]);
    expect(localRows(run, 100, 0, true)).toEqual([]);
  });
});

it('says until when a slow leader holds its proposal back', async () => {
  const run = await play(onePayment('pbft', [{ atMs: 0, do: 'behave', replica: 0, as: 'slow-primary' }]));
  expect(rowAt(run, 300).state).toEqual({ kind: 'held-back', since: 20 * MS, until: 320 * MS });
  expect(rowAt(run, 340).state.kind).toBe('proposed');
  expect(listTurns(run, ['held-back', 'resent', 'copy'])).toEqual([
    ['held-back', 20],
    ['resent', 300],
    ['copy', 320],
  ]);
});

it('does not take a first arrival for a copy where a replica only keeps the request', async () => {
  const run = await play(
    onePayment('nakamoto', [
      { atMs: 0, do: 'drop-all', type: 'REQUEST' },
      { atMs: 100, do: 'lift' },
    ]),
    40,
  );
  expect(listTurns(run, ['resent', 'copy'])).toEqual([
    ['resent', 300],
    ['copy', 620],
  ]);
});

it('tells a request that a crashed leader has taken from one that is lost', async () => {
  const cut = { atMs: 0, do: 'partition', groups: [[0], [1, 2, 3]] };
  const taken = await play(onePayment('pbft', [cut, { atMs: 30, do: 'crash', replica: 0 }]));
  expect(rowAt(taken, 100)).toMatchObject({ state: { kind: 'down' }, replicas: [0] });
  const missed = await play(onePayment('pbft', [{ atMs: 10, do: 'crash', replica: 0 }]));
  expect(rowAt(missed, 10).state.kind).toBe('on-its-way');
  expect(rowAt(missed, 100).state.kind).toBe('lost');
});

it('follows a payment out of an abandoned block and into a later one', async () => {
  const commands = [
    { atMs: 0, do: 'partition', groups: [[2], [0, 1]] },
    { atMs: 10, do: 'submit', client: 2, newClient: true, to: 2, row: pay(3, 1, '5.00') },
    { atMs: 5400, do: 'heal' },
  ];
  const run = await play(onePayment('nakamoto', commands, 3), 600);
  expect(rowAt(run, 6_040, 'c2')).toMatchObject({
    state: { kind: 'discarded', heldSince: 30 * MS },
    blockName: 'block 1′',
    replicas: [2],
  });
  const { state, blockName } = rowAt(run, 8_470, 'c2');
  expect([state.kind, state.hasReturned, blockName]).toEqual(['proposed', true, 'block 7']);
  const frame = frameAt(run, 8_470);
  expect(whyBlock(createBoardSource(run, frame), state.place.value).requests).toMatchObject([
    { client: 'c2', returnedFrom: 'block 1′' },
  ]);
  // The first payment of the abandoned block is also in the winning one, so the block names the other.
  const words = '5\u00a0USD to account\u00a01';
  expect(frame.board.blocks.flatMap(({ name, notable }) => (notable ? { name, ...notable } : []))).toEqual([
    { name: 'block 1′', words, refused: 0, others: 1 },
    { name: 'block 7', words, returnedFrom: 'block\u00a01′', refused: 0, others: 0 },
  ]);
  expect(frameAt(run, 6_040).board.held).toMatchObject([{ replica: 2, overdue: [{ client: 'c2' }] }]);
});

it('marks the refused payment of a block, and only that one', async () => {
  const overdraft = { atMs: 0, do: 'submit', client: 1, newClient: true, row: pay(2, 1, '500.00') };
  const run = await play(onePayment('nakamoto', [overdraft]), 600);
  const frame = withBoard(run, run.frame(run.length));
  const { states, answer, state } = frame.requests.rows.find(({ client }) => client === 'c1');
  expect(states.map(({ kind }) => kind)).toEqual(['refused', 'refused', 'refused', 'refused']);
  expect(answer.isRefusal).toBe(true);
  const { notable } = frame.board.blocks.find(({ id }) => id === state.place.value);
  expect(notable).toEqual({ words: '500\u00a0USD to account\u00a01', refused: 1, others: 1 });
  const listed = whyBlock(createBoardSource(run, frame), state.place.value).requests;
  expect(listed.map(({ client, refusal }) => [client, refusal])).toEqual([
    ['c0', undefined],
    ['c1', states[0].reason],
  ]);
});

describe('an overdraft that follows two good payments', () => {
  const later = [pay(3, 1, '5.00'), pay(2, 1, '500.00')].map((row, index) => {
    return { atMs: 1, do: 'submit', client: index + 1, newClient: true, row };
  });
  const listRefusals = ({ requests }) =>
    requests.map(({ client, refusal }) => [client, refusal !== undefined]);

  it('marks the slot of its batch, which lists both payments', async () => {
    const run = await play(onePayment('hotstuff', later), 120);
    await run.extend(() => run.recording.log.work.acceptances.length >= 3);
    const frame = withBoard(run, run.frame(run.length));
    const source = createBoardSource(run, frame);
    expect(listRefusals(whyCell(source, source.holders[0], { name: 'slot 2', slot: 2 }))).toEqual([
      ['c1', false],
      ['c2', true],
    ]);
    const gasper = await play(onePayment('gasper', later), 300);
    const [first, batch] = withBoard(gasper, gasper.frame(300)).board.strip.rows[0].cells;
    expect([first.hasRefusal, batch.hasRefusal, batch.isRefused]).toEqual([undefined, true, undefined]);
  });

  it('marks its block in a graph, and no other', async () => {
    const run = await play(onePayment('mysticeti', later), 90);
    const frame = withBoard(run, run.frame(90));
    const marked = frame.board.blocks.filter(({ hasRefusal }) => hasRefusal);
    const source = createBoardSource(run, frame);
    expect(marked.map(({ id }) => listRefusals(whyNode(source, id)))).toEqual([[['c2', true]]]);
  });
});

it('lists no payment beside a log while it is on its usual way', async () => {
  const run = await play(onePayment('tendermint', []), 40);
  const frames = Array.from({ length: run.length }, (_, cursor) => withBoard(run, run.frame(cursor)));
  const isHeld = ({ states }) => states.some(({ kind }) => kind === 'held');
  expect(frames.some(({ requests }) => requests.rows.some(isHeld))).toBe(true);
  expect(frames.flatMap(({ board }) => board.held ?? [])).toEqual([]);
});

it('shows a read that a leader keeps outside its log', async () => {
  const commands = [
    { atMs: 2_000, do: 'drop-all', type: 'CONFIRM' },
    { atMs: 2_000, do: 'read', account: 1 },
  ];
  const run = await play(onePayment('raft', commands, 3), 600);
  const frame = frameAt(run, 2_100);
  const [row] = frame.requests.rows;
  const { leaders } = frame.replicas[0].glyph;
  expect(row).toMatchObject({ kind: 'read', account: 1, state: { kind: 'held' }, replicas: leaders });
});

it('gives a row to the request that the user follows, however old it is', async () => {
  const engine = createEngine();
  const value = {
    version: 1,
    id: 'test',
    protocol: { id: 'pbft', replicas: 4 },
    workload: { clients: 1, count: 80 },
  };
  const { frame } = good(await engine.open({ kind: 'json', value }, 'inline', 2_700));
  expect(frame.requests.rows.map(({ timestamp }) => timestamp).every((number) => number > 64)).toBe(true);
  const followed = await engine.follow(ALICE, frame.cursor);
  expect(followed.requests.rows[0]).toMatchObject({ ...ALICE, letter: 'A' });
  expect(followed.requests.more).toEqual(frame.requests.more);
});

describe('a user’s protocol', () => {
  const busy = { workload: { clients: 3, count: 9 }, network: { delayMs: { min: 20, max: 40 } } };

  async function audit(text: string): Promise<Audit> {
    onTestFinished(unload);
    const { id } = await loadFiles({ 'mine.ts': text });
    const found = new Audit();
    checkRequests(await play({ ...busy, protocol: { id, replicas: 4 } }, 200), found, 3);
    expect(found.listFalsehoods()).toEqual([]);
    return found;
  }

  it('gets its states without declaring anything', async () => {
    const found = await audit(template);
    for (const kind of ['on-its-way', 'proposed', 'executed'])
      expect(found.countOf(`is ${kind}`)).toBeGreaterThan(0);
  });

  it('gets fewer states if it keeps no waiting requests and marks no proposal', async () => {
    onTestFinished(unload);
    const bare = template
      .replace('q.keepWaiting(turn, request, 0);', '')
      .replace("hue: 'proposal'", "hue: 'neutral'");
    const { id } = await loadFiles({ 'mine.ts': bare });
    const run = await play(onePayment(id, []));
    const kinds = [0, 20, 60, 80].map((ms) => rowAt(run, ms).state.kind);
    expect(kinds).toEqual(['on-its-way', 'received', 'executed', 'answered']);
  });
});

it('decodes a payment and its receipt only once, however many frames name them', async () => {
  const run = await play(onePayment('pbft', []), 40);
  const { readOperation, readReceipt } = run.assembly.application;
  const { commands, receipts } = run.recording.log.work.executions.at(0);
  expect(readOperation(commands[0].operation)).toBe(readOperation(commands[0].operation));
  expect(readReceipt(receipts[0])).toBe(readReceipt(receipts[0]));
});

// Raft needs the fewest events for a payment.
it.each(isSoak ? ['raft', 'pbft', 'hotstuff'] : ['raft'])(
  'lists the requests of %s with no more work after many than after ten',
  async (id) => {
    const many = isSoak ? 1_000 : 200;
    const run = await play(
      {
        protocol: { id, replicas: id === 'raft' ? 3 : 4 },
        workload: { clients: 4, count: many + 20, everyMs: 0 },
      },
      1,
    );
    const countWork = async (answered: number): Promise<number> => {
      await run.extend(() => run.recording.log.work.acceptances.length >= answered);
      const source = createBoardSource(run, withBoard(run, run.frame(run.length)));
      return callsOf(() => [listRequests(source), listHeld(source)]);
    };
    const early = await countWork(10);
    const late = await countWork(many);
    // Searching a longer list by halves takes a few more steps.
    expect(late).toBeLessThan(1.1 * early);
  },
  120_000,
);
