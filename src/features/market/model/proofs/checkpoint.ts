/**
 * Checkpoints: what the replicas certify about one state of the ledger. Who knows the keys of the validators
 * needs nothing else to check a proof. Signatures must be real ones: a keyed digest convinces only those who
 * hold the key.
 */
import { moreThanTwoThirds } from '../../../../core/kernel/cluster.ts';
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { list, map, struct } from '../../../../core/ledger/bytes/composites.ts';
import {
  type Codec,
  fixedBytes,
  h32,
  refine,
  u8,
  u32,
  u64,
  u128,
} from '../../../../core/ledger/bytes/encoding.ts';
import { createTaggedHash } from '../../../../core/ledger/bytes/hashing.ts';

/** Amounts are in the smallest unit of USD. */
export interface Header {
  readonly version: number;
  readonly chainId: number;
  /** The slot after which the ledger had this state. */
  readonly height: bigint;
  readonly view: bigint;
  /** The hash of the header before. */
  readonly previous: Digest;
  readonly transactionRoot: Digest;
  readonly receiptRoot: Digest;
  readonly stateRoot: Digest;
  readonly sumRoot: Digest;
  /** Deposits minus withdrawals. */
  readonly custodyReserve: bigint;
  readonly guaranteeFund: bigint;
  /** The clearing house's own money. */
  readonly capital: bigint;
  readonly validatorSet: Digest;
  /** In seconds of the ledger's time. */
  readonly time: bigint;
}

export interface Certificate {
  readonly header: Header;
  /** The public keys of all validators, in their order. */
  readonly validators: readonly Hex[];
  /** Ascending by validator. */
  readonly signatures: readonly (readonly [validator: number, signature: Hex])[];
}

/** A signature with everything that a verifier needs. */
export interface ValidatorSignature {
  readonly validator: number;
  readonly key: Hex;
  readonly digest: Digest;
  /** 64 bytes. */
  readonly signature: Hex;
}

/** Pure and total. */
export interface ValidatorVerifier {
  verify(signature: ValidatorSignature): boolean;
}

export const headerCodec: Codec<Header> = struct([
  ['version', refine(u8, 'version 1', (version) => version === 1)],
  ['chainId', u32],
  ['height', u64],
  ['view', u64],
  ['previous', h32],
  ['transactionRoot', h32],
  ['receiptRoot', h32],
  ['stateRoot', h32],
  ['sumRoot', h32],
  ['custodyReserve', u128],
  ['guaranteeFund', u128],
  ['capital', u128],
  ['validatorSet', h32],
  ['time', u64],
]);

export const certificateCodec: Codec<Certificate> = struct([
  ['header', headerCodec],
  ['validators', list(h32, u8)],
  ['signatures', map(u8, fixedBytes(64))],
]);

/** The digest that every validator signs. */
export function headerHash(header: Header): Digest {
  return headerTag(headerCodec.write(header));
}

/** Each validator has one vote. */
export function validatorSetHash(keys: readonly Hex[]): Digest {
  return setTag(setCodec.write(keys.map((key) => ({ key, votes: 1n }))));
}

/** The validators whose signature is valid, each once. */
export function signersOf(certificate: Certificate, verifier: ValidatorVerifier): readonly number[] {
  const { header, validators, signatures } = certificate;
  const digest = headerHash(header);
  return [...validators.entries()]
    .filter(([validator, key]) =>
      signatures.some(
        ([signer, signature]) =>
          signer === validator && verifier.verify({ validator, key, digest, signature }),
      ),
    )
    .map(([validator]) => validator);
}

export function signersNeeded({ validators }: Certificate): number {
  return moreThanTwoThirds(validators.length);
}

/**
 * The validators who signed both certificates although these contradict each other: same height, different
 * headers. If both are valid, these are more than a third of all, and none of them is honest.
 */
export function contradictors(
  a: Certificate,
  b: Certificate,
  verifier: ValidatorVerifier,
): readonly number[] {
  const isOneChain = a.header.chainId === b.header.chainId && a.header.height === b.header.height;
  if (!isOneChain || headerHash(a.header) === headerHash(b.header)) return [];
  const others = signersOf(b, verifier).map((validator) => b.validators[validator]);
  return signersOf(a, verifier).filter((validator) => others.includes(a.validators[validator]));
}

const headerTag = createTaggedHash('clr/ckpt/1');
const setTag = createTaggedHash('clr/valset/1');
const setCodec = list(
  struct([
    ['key', h32],
    ['votes', u64],
  ]),
);
