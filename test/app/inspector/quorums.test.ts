import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { quorumSentence, weightedQuorumSentence } from '../../../src/app/format/quorums.ts';
import {
  intersectCertificates,
  signersOf,
  votedValue,
} from '../../../src/app/inspector/certificates/quorums.ts';
import type { CertificateInspection } from '../../../src/session/inspection/inspect-certificate.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

interface Shape {
  readonly signers: readonly number[];
  readonly value?: string;
  readonly view?: number;
  readonly slot?: number;
}

function certificate({ signers, value = 'aa', view = 0, slot = 1 }: Shape): CertificateInspection {
  const votes = signers.map((signer) => ({ signer, phase: 'COMMIT', view, slot, digest: value }));
  const across = 'it must have reported it to the later view';
  return { column: 'committed', slot, view, across, segments: [], votes, threshold: 3, reached: true };
}

describe('two certificates', () => {
  it('share the replicas that signed both, and the sum says why they must', () => {
    const found = intersectCertificates(
      certificate({ signers: [0, 1, 2] }),
      certificate({ signers: [0, 2, 3] }),
      4,
      1,
    );
    expect(found.both).toEqual([0, 2]);
    expect(found.sum).toBe('3 + 3 − 4 = 2 ≥ f + 1 = 2');
    expect(found.conclusion).toContain('R0 and R2');
  });

  it('prove nothing when they share no more than may lie', () => {
    const found = intersectCertificates(
      certificate({ signers: [0, 1] }),
      certificate({ signers: [1, 2] }),
      4,
      1,
    );
    expect(found.sum).toContain('<');
    expect(found.conclusion).toContain('proves nothing');
  });

  it.each([
    ['one value', {}, 'vouches for both'],
    ['two values in one view', { value: 'bb' }, 'more than 1 lied'],
    ['two values in two views', { value: 'bb', view: 1 }, 'reported it to the later view'],
    ['two slots', { slot: 2 }, 'different slots'],
  ] as const)('conclude from %s what follows', (_, change, words) => {
    const [first, second] = [
      certificate({ signers: [0, 1, 2] }),
      certificate({ signers: [1, 2, 3], ...change }),
    ];
    expect(intersectCertificates(first, second, 4, 1).conclusion).toContain(words);
  });

  it('conclude in the words of the protocol', () => {
    const [first, second] = [
      certificate({ signers: [0, 1, 2] }),
      certificate({ signers: [1, 2, 3], value: 'bb' }),
    ];
    expect(intersectCertificates(first, second, 4, 1, 'epoch').conclusion).toContain('in one epoch');
  });

  it('really share at least the sum, whoever signed', async () => {
    const sets = fc.integer({ min: 4, max: 16 }).chain((n) => {
      const ids = Array.from({ length: n }, (_, id) => id);
      return fc.tuple(fc.constant(n), fc.subarray(ids), fc.subarray(ids));
    });
    await fc.assert(
      fc.property(sets, ([n, a, b]) => {
        const found = intersectCertificates(
          certificate({ signers: a }),
          certificate({ signers: b }),
          n,
          Math.floor((n - 1) / 3),
        );
        expect(found.both.length).toBeGreaterThanOrEqual(found.minShared);
      }),
    );
  });
});

describe('one certificate', () => {
  it('counts each signer once and reads its value by majority', () => {
    const twice = certificate({ signers: [2, 0, 2] });
    expect(signersOf(twice)).toEqual([0, 2]);
    const votes = [
      ...certificate({ signers: [0, 1] }).votes,
      ...certificate({ signers: [2], value: 'bb' }).votes,
    ];
    expect(votedValue({ ...twice, votes })).toBe('aa');
    expect(votedValue(certificate({ signers: [] }))).toBeNull();
  });

  it('says what its size proves', () => {
    says(quorumSentence(3, 4, 1));
    says(quorumSentence(2, 4, 1));
    expect(quorumSentence(1, 4, 1)).toContain('proves nothing');
  });

  it.each([11_969, 5_985, 5_984])('says what %i votes prove among members with weights', (votes) => {
    says(weightedQuorumSentence(votes, { total: 17_953, faults: 5_984 }));
  });
});
