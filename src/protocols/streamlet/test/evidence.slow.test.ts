/** What two signed statements of Streamlet prove: two votes in one epoch, and a vote on a shorter chain. */
import { describe, expect, it } from 'vitest';
import { worldOfFour } from '../../../../test/support/replicas/four-world.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { EvidenceRules } from '../../../core/kernel/verdicts/evidence.ts';
import {
  addStatement,
  copyPool,
  type EvidencePool,
  emptyPool,
} from '../../../core/sim/world/evidence-pool.ts';
import { KnownBlocks } from '../../../core/sim/world/known-blocks.ts';
import { streamlet } from '../index.ts';
import type { Propose } from '../messages.ts';
import { authenticator, block, makeVote, vote } from './replica.ts';

const evidence = streamlet.evidence as EvidenceRules;
const longChain = 5_000;
const worldOf = remembered((_pool: EvidencePool) => worldOfFour());

function hold(pool: EvidencePool, ...messages: readonly Message[]): readonly string[] {
  const reader = { rules: evidence, world: worldOf(pool), verify: authenticator.verify };
  for (const message of messages) {
    for (const carried of evidence.blocks?.(message) ?? []) pool.blocks.add(carried);
    for (const statement of evidence.statements(message)) addStatement(pool, statement, 1, reader);
  }
  return pool.accusations.map(({ replica, because }) => `R${replica} ${because}`);
}

const a = block(1, null);
const b = block(2, a);
const c = block(3, b);
const short = block(4, a);

describe('votes of one replica', () => {
  it('convict it if the later one is on a shorter chain, in whatever order they are found', () => {
    const guilty = ['R2 voted on a chain of 2 in epoch 3, and on one of 1 in epoch 4'];
    expect(hold(emptyPool(), a, b, c, short, vote(2, c), vote(2, short))).toEqual(guilty);
    expect(hold(emptyPool(), a, b, c, short, vote(2, short), vote(2, c))).toEqual(guilty);
  });

  it('on chains of one length, or longer ones, prove nothing', () => {
    expect(hold(emptyPool(), a, b, c, vote(2, b), vote(2, c))).toEqual([]);
    const beside = block(3, a);
    expect(hold(emptyPool(), a, b, beside, vote(2, b), vote(2, beside))).toEqual([]);
  });

  it('that came after a copy was made convict nobody there', () => {
    const pool = emptyPool();
    hold(pool, a, b, c, short, vote(2, b));
    const copy = copyPool(pool);
    expect(hold(pool, vote(2, c), vote(2, short))).toHaveLength(1);
    expect(hold(copy, vote(2, short))).toEqual([]);
  });

  it('of two replicas prove nothing against each other', () => {
    expect(hold(emptyPool(), a, b, c, short, vote(2, c), vote(1, short))).toEqual([]);
  });

  it('prove nothing while a block of either chain is missing', () => {
    const pool = emptyPool();
    expect(hold(pool, a, c, short, vote(2, c), vote(2, short))).toEqual([]);
    expect(hold(pool, b, vote(2, block(5, a)), block(5, a))).toEqual([]);
    const later = block(6, a);
    expect(hold(pool, later, vote(2, later))).toContainEqual(expect.stringMatching(/R2.*epoch 3.*epoch 6/));
  });

  it('on a long chain without a beginning prove nothing, and are not followed far', () => {
    const pool = emptyPool();
    const digest = (number: number) => number.toString(16).padStart(64, 'f');
    for (let number = 1; number <= longChain; number++)
      pool.blocks.add({ digest: digest(number), parent: digest(number - 1) });
    const signer = { self: 2, sign: (text: string) => authenticator.sign(2, text) };
    const top = longChain;
    for (let epoch = 1; epoch <= 100; epoch++)
      expect(hold(pool, makeVote(signer, epoch, digest(top - epoch)))).toEqual([]);
  });

  it('in one epoch for two blocks convict it, and the place is an epoch', () => {
    const forged = { ...vote(1, b), signature: '' };
    expect(hold(emptyPool(), a, b, vote(1, a), forged)).toEqual([]);
    const twice = makeVote(
      { self: 1, sign: (digest) => authenticator.sign(1, digest) },
      1,
      vote(1, b).digest,
    );
    expect(hold(emptyPool(), a, vote(1, a), twice)).toEqual([
      expect.stringMatching(/R1.*two VOTEs.*epoch 1/),
    ]);
  });
});

describe('the blocks of an evidence pool', () => {
  const firstNamedBlock = (message: Propose) =>
    evidence.blocks?.(message)?.[0] ?? { digest: '', parent: null };
  it('have heights once all before them are here, in whatever order they came', () => {
    const blocks = new KnownBlocks();
    for (const message of [c, b]) blocks.add(firstNamedBlock(message));
    expect(blocks.heightOf(firstNamedBlock(c).digest)).toBe(null);
    blocks.add(firstNamedBlock(a));
    expect(blocks.heightOf(firstNamedBlock(c).digest)).toBe(3);
    expect(blocks.heightOf('nobody knows it')).toBe(null);
  });

  it('are never forgotten, and get their heights even if a long chain comes backwards', () => {
    const blocks = new KnownBlocks();
    for (let i = longChain; i >= 1; i--)
      blocks.add({ digest: `b${i}`, parent: i === 1 ? null : `b${i - 1}` });
    expect(blocks.heightOf(`b${longChain}`)).toBe(longChain);
    expect(blocks.heightOf('b1')).toBe(1);
  });

  it('stay what they were in a copy', () => {
    const pool = emptyPool();
    hold(pool, a);
    const copy = copyPool(pool);
    hold(copy, b);
    expect([pool, copy].map((version) => version.blocks.heightOf(firstNamedBlock(b).digest))).toEqual([
      null,
      2,
    ]);
  });
});
