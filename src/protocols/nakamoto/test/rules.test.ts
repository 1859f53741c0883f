/** The longest chain: how blocks come, which chain wins, and what a longer one undoes. */
import { describe, expect, it } from 'vitest';
import { LoneReplica } from '../../../../test/support/replicas/lone-replica.ts';
import { runSource } from '../../../../test/support/runs/lie-runs.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import { nakamoto } from '../index.ts';
import { type Block, blockDigest, createNonceHasher, genesisDigest, hasWork } from '../messages.ts';
import { cutLongestChain, nakamotoFirst } from '../scenarios/nakamoto.ts';

function blockOn(parent: Pick<Block, 'height'> | null, replica: number): Block {
  const height = (parent?.height ?? 0) + 1;
  const digest = parent === null ? genesisDigest : blockDigest(parent as Block);
  const template = { height, parent: digest, payload: [], replica };
  const digestAt = createNonceHasher(template);
  let nonce = 0;
  while (!hasWork(digestAt(nonce))) nonce++;
  return { type: 'BLOCK', ...template, nonce };
}

describe('a miner', () => {
  const [a, b] = [blockOn(null, 1), blockOn(null, 2)];

  it('keeps the first chain at a tie, and changes to a longer one', () => {
    const replica = new LoneReplica(nakamoto);
    const tip = () => replica.state.tip.digest;
    replica.hear(1, a);
    replica.hear(2, b);
    expect(tip()).toBe(blockDigest(a));
    const longer = blockOn(b, 2);
    replica.hear(2, longer);
    expect(tip()).toBe(blockDigest(longer));
  });

  it('asks for a missing parent, and counts the chain once it is there', () => {
    const replica = new LoneReplica(nakamoto);
    const second = blockOn(a, 1);
    expect(replica.hear(1, second)).toContainEqual({
      kind: 'send',
      to: 1,
      message: { type: 'FETCH-BLOCK', digest: blockDigest(a) },
    });
    expect(replica.state.tip.length).toBe(0);
    replica.hear(1, a);
    expect(replica.state.tip.digest).toBe(blockDigest(second));
  });

  it('refuses a block without work, or with a wrong height', () => {
    const replica = new LoneReplica(nakamoto);
    const whyOf = (block: Block) =>
      replica.hear(1, block).flatMap((effect) => (effect.kind === 'refuse' ? effect.why : []));
    expect(whyOf({ ...a, nonce: a.nonce + 1 })).toEqual(['no-work']);
    replica.hear(1, a);
    expect(whyOf(blockOn({ ...a, height: 5 }, 1))).toEqual([]);
    expect(replica.state.tip.length).toBe(1);
  });

  it('names the block with the wrong height, if that came before its parent or is on its disk', () => {
    const wrong = { ...blockOn(a, 1), height: 5 };
    const digestAt = createNonceHasher(wrong);
    for (wrong.nonce = 0; !hasWork(digestAt(wrong.nonce));) wrong.nonce++;
    const refusals = (effects: readonly Effect[]) => effects.filter(({ kind }) => kind === 'refuse');
    const [early, late] = [new LoneReplica(nakamoto), new LoneReplica(nakamoto)];
    const named = [{ why: 'wrong-height', kept: wrong }];
    expect(refusals(early.hear(1, wrong, a))).toMatchObject(named);
    expect(refusals(early.take({ kind: 'recover', stable: early.disk }))).toMatchObject(named);
    expect(refusals(late.hear(1, a, wrong))).toEqual([
      { kind: 'refuse', why: 'wrong-height', because: { height: 5, length: 2 } },
    ]);
  });
});

const found = (events: readonly TraceEvent[]) =>
  events.filter(
    (event) => event.kind === 'replica' && event.input.kind === 'timer' && event.input.timer === 'mining',
  );

it('finds blocks at random times that forget the past, in the time that the option says', async () => {
  const { protocol } = nakamotoFirst;
  const own = { always: true, confirmations: 100 };
  const { events } = await runSource({
    ...nakamotoFirst,
    protocol: { ...protocol, options: { ...protocol.options, own } },
    until: { ms: 400_000 },
    expect: { verdicts: {} },
  });
  const times = found(events).map(({ at }) => at / 1e6);
  const gaps = times.map((at, i) => at - (times[i - 1] ?? 0));
  const shareAbove = (seconds: number) => gaps.filter((gap) => gap > seconds).length / gaps.length;
  expect(gaps.length / 400).toBeCloseTo(1, 1);
  for (const seconds of [0.5, 1, 2])
    expect(Math.abs(shareAbove(seconds) - Math.exp(-seconds))).toBeLessThan(0.06);
});

it.each([4, 7, 10, 13])('sends n − 1 messages for a block: n = %i', async (replicas) => {
  const { protocol } = nakamotoFirst;
  const { events, sent } = await runSource({ ...nakamotoFirst, protocol: { ...protocol, replicas } });
  const blocks = sent.filter(({ message, resend }) => message.type === 'BLOCK' && !resend);
  expect(blocks).toHaveLength(found(events).length * (replicas - 1));
});

// In the second one, a replica confirms a block of its own side while it still asks for the other chain.
it.each([42, 3])('pays on both sides of a cut, and undoes one of the payments: seed %i', async (seed) => {
  const { report, events } = await runSource({
    ...cutLongestChain,
    seed,
    until: { ms: 40_000, violated: 'ledger/conservation' },
    expect: { verdicts: {} },
  });
  expect(report.clients.accepted).toBe(2);
  const back = events.flatMap((event) =>
    event.kind === 'replica' && event.effects.some(({ kind }) => kind === 'restore') ? event.replica : [],
  );
  // Only one side goes back, and both halves of the cluster are equal in the end.
  expect([...new Set(back)].sort()).toEqual([2, 3]);
  expect(new Set(report.replicas.map(({ stateRoot }) => stateRoot)).size).toBe(1);
  // The refused payment is executed once more, but nothing of the first time is left.
  const once = report.verdicts.find(({ property }) => property === 'exactly-once');
  expect(once?.verdict).toBe('holds');
});
