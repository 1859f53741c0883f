/**
 * Checkpoints and their certificates: the published one with real signatures, and ones that prove nothing.
 */
import { describe, expect, it } from 'vitest';
import { commitments } from '../../../../../test/support/vectors.ts';
import { decode } from '../../../../core/ledger/bytes/encoding.ts';
import { treeLeaf, treeRoot } from '../../../../core/ledger/rfc6962.ts';
import {
  type Certificate,
  certificateCodec,
  contradictors,
  headerCodec,
  headerHash,
  signersNeeded,
  signersOf,
  validatorSetHash,
} from '../../model/proofs/checkpoint.ts';
import { certify, publishedCertificate, validatorVerifier } from '../support/checkpoint.ts';

const { checkpoint: vector, transactions, merkle_sum } = commitments();
const published = publishedCertificate();
const { header } = published;

describe('the published checkpoint', () => {
  it('has the fields, the bytes and the hash of its header', () => {
    expect(headerCodec.write(header)).toBe(vector.header_hex);
    expect(vector.header_hex.length / 2).toBe(269);
    expect(headerHash(header)).toBe(vector.header_hash);
    expect(header).toMatchObject({
      transactionRoot: treeRoot(transactions.map(({ raw_hex }) => treeLeaf(raw_hex))),
      sumRoot: merkle_sum.sum_root,
      custodyReserve: BigInt(vector.reserve),
      guaranteeFund: BigInt(vector.gf),
      capital: BigInt(vector.sitg),
      validatorSet: vector.validator_set_hash,
    });
  });

  it('is signed by enough of its validators', () => {
    expect(validatorSetHash(vector.validators)).toBe(vector.validator_set_hash);
    expect(signersNeeded(published)).toBe(vector.quorum);
    expect(signersOf(published, validatorVerifier)).toEqual(
      vector.signatures.map(({ validator }) => validator),
    );
    expect(vector.signatures.map(({ pub }) => pub)).toEqual(
      vector.signatures.map(({ validator }) => vector.validators[validator]),
    );
  });

  it('keeps its bytes when it is read and written again', () => {
    const bytes = certificateCodec.write(published);
    expect(decode(certificateCodec, bytes)).toEqual({ ok: published });
  });
});

describe('a signature', () => {
  const signers = (signatures: Certificate['signatures'], changes: Partial<Certificate> = {}) =>
    signersOf({ ...published, ...changes, signatures }, validatorVerifier);
  const [first, second] = published.signatures;
  if (!first || !second) throw new Error('expected signatures in the vectors');

  it('counts once, however often it is there', () => {
    expect(signers([first, first, first])).toEqual([0]);
  });

  it('counts only for the validator who made it, and only for this header', () => {
    expect(signers([[2, first[1]], second])).toEqual([1]);
    expect(signers([[7, first[1]]])).toEqual([]);
    expect(signers(published.signatures, { header: { ...header, capital: 0n } })).toEqual([]);
  });
});

describe('how many must sign', () => {
  it.each([
    [1, 1],
    [3, 3],
    [4, 3],
    [5, 4],
    [6, 5],
    [7, 5],
    [9, 7],
    [10, 7],
  ])('of %i validators: %i', (size, minSigners) => {
    const validators = Array.from({ length: size }, () => '');
    expect(signersNeeded({ ...published, validators })).toBe(minSigners);
  });
});

describe('two certificates', () => {
  const other = { ...header, stateRoot: header.receiptRoot };
  const [first, two] = [certify(header, [0, 1, 2]), certify(other, [0, 2, 3])];

  it('that contradict each other name those who signed both', () => {
    expect(contradictors(first, two, validatorVerifier)).toEqual([0, 2]);
  });

  it('of one header, of two heights or of two ledgers do not contradict each other', () => {
    expect(contradictors(first, certify(header, [0, 1, 3]), validatorVerifier)).toEqual([]);
    for (const change of [{ height: 43n }, { chainId: 78 }])
      expect(contradictors(first, certify({ ...other, ...change }, [0, 2, 3]), validatorVerifier)).toEqual(
        [],
      );
  });

  it('accuse nobody with a signature that is not theirs', () => {
    const forged = { ...two, signatures: [...two.signatures, [1, first.signatures[1]?.[1] ?? ''] as const] };
    expect(contradictors(first, forged, validatorVerifier)).toEqual([0, 2]);
  });
});
