/** A protocol's rules of evidence can ask whether a quorum may have signed a vote. */
import { expect, it } from 'vitest';
import type {
  EvidenceRules,
  HasQuorum,
  SignedStatement,
} from '../../../src/core/kernel/verdicts/evidence.ts';
import { addStatement, type EvidencePool, emptyPool } from '../../../src/core/sim/world/evidence-pool.ts';
import { worldOfFour } from '../../support/replicas/four-world.ts';

const [a, b] = ['a', 'b'].map((digit) => digit.repeat(64)) as [string, string];

function vote(signer: number, view: number, digest: string): SignedStatement {
  return { signer, phase: 'VOTE', view, slot: 1, digest, message: { type: 'VOTE' } };
}

/** Files the votes, and returns the answer for this vote. */
function answer(
  votes: readonly SignedStatement[],
  asked: SignedStatement,
  since?: number,
): boolean | undefined {
  let found: boolean | undefined;
  const together = (_one: unknown, _other: unknown, _heightOf: unknown, hasQuorum: HasQuorum): null => {
    found = hasQuorum(asked, since);
    return null;
  };
  const rules = {
    seal: ({ signer, view, digest }: SignedStatement) => ({
      digest: digest ?? '',
      signature: `${signer} ${view}`,
    }),
    alone: () => null,
    compared: { VOTE: 'VOTE' },
    place: () => '',
    together,
  } as unknown as EvidenceRules;
  const pool: EvidencePool = emptyPool();
  const reader = { rules, world: worldOfFour(), verify: () => true };
  for (const statement of [...votes, vote(3, 1, a), vote(3, 2, a)]) addStatement(pool, statement, 0, reader);
  return found;
}

it('counts each signer once, for its own value only', () => {
  expect(answer([vote(0, 5, a), vote(1, 5, a)], vote(0, 5, a))).toBe(false);
  expect(answer([vote(0, 5, a), vote(1, 5, a), vote(2, 5, b)], vote(0, 5, a))).toBe(false);
  expect(answer([vote(0, 5, a), vote(1, 5, a), vote(2, 5, a)], vote(0, 5, a))).toBe(true);
});

it('counts a replica that voted twice for both values', () => {
  expect(answer([vote(0, 5, a), vote(1, 5, a), vote(2, 5, b), vote(2, 5, a)], vote(0, 5, a))).toBe(true);
});

it('looks for a quorum in any one view of a range, however long that is', () => {
  const far = vote(0, 1_000_000_000, a);
  expect(answer([vote(0, 5, a), vote(1, 5, a), vote(2, 5, a)], far, 5)).toBe(true);
  expect(answer([vote(0, 5, a), vote(1, 5, a), vote(2, 5, a)], far, 6)).toBe(false);
  expect(answer([vote(0, 5, a), vote(1, 5, a), vote(2, 6, a)], far, 5)).toBe(false);
});
