/**
 * The ten checks by which a trader verifies an account. They need only the certificate of a checkpoint and
 * the bundle, and trust neither the operator nor any single replica. Each check judges one claim and takes
 * the others for granted, so only all ten together are an answer.
 */
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { accountKey } from '../../../../core/ledger/state/state-keys.ts';
import { followProof } from '../../../../core/ledger/trie/trie-proof.ts';
import { type Bundle, recordReads, type SumsIn } from './bundle.ts';
import {
  type Certificate,
  type Header,
  signersNeeded,
  signersOf,
  type ValidatorVerifier,
  validatorSetHash,
} from './checkpoint.ts';
import { areSame, climbSums, lineNode, type Sums, sumRoot } from './sum-tree.ts';

/** What the trader knows before. */
export interface TraderKnowledge extends Age {
  readonly account: number;
  readonly chainId: number;
  /** The hash of the validators' keys. */
  readonly validatorSet: Digest;
}

export interface Age {
  readonly height: bigint;
  readonly time: bigint;
}

export interface Issuer {
  readonly chainId: number;
  /** The validators that the header names, and those whose keys the certificate lists. */
  readonly named: Digest;
  readonly listed: Digest;
}

/** `found` is null if the bundle does not say it. */
interface Check<Name extends string, Expected, Found = Expected> {
  readonly name: Name;
  readonly holds: boolean;
  readonly expected: Expected;
  readonly found: Found | null;
}

export type AccountCheck =
  /** The certificate is about the trader's ledger and comes from its validators. */
  | Check<'issuer', Issuer>
  /** At least the expected number of them signed. */
  | Check<'signatures', number, readonly number[]>
  /** The checkpoint is not older than what the trader expects. */
  | Check<'age', Age>
  /** The account's record is in the certified state. */
  | Check<'account', Digest>
  /** So are the other records from which the trader's sums follow, given by their keys. */
  | Check<'records', readonly Hex[]>
  /** The trader's line says what follows from the records. */
  | Check<'margin', Sums>
  /** That line is in the certified sum tree. */
  | Check<'line', Digest>
  /** The money in custody is the cash of all accounts, the guarantee fund and the capital. */
  | Check<'custody', bigint>
  /** The options that were sold are worth as much as those that were bought. */
  | Check<'sides', bigint>
  /** The guarantee fund is at least the margin that is missing in all accounts. */
  | Check<'shortfall', bigint>;

/**
 * What the checks do not prove: that custody really holds the money, that the sum tree is right about others,
 * that the price of the oracles is right, that the state follows from the transactions, that no newer
 * checkpoint exists, and that bitcoin is covered, because the sums are in USD.
 */
export const unproved = ['custody', 'others', 'price', 'history', 'newest', 'bitcoin'] as const;

export function checkAccount(
  bundle: Bundle,
  trader: TraderKnowledge,
  sumsIn: SumsIn,
  verifier: ValidatorVerifier,
): readonly AccountCheck[] {
  const { certificate, salt, sums, place } = bundle;
  const { header } = certificate;
  const root = climbSums(lineNode({ account: trader.account, salt, sums }), place);
  return [
    ...certificateChecks(certificate, trader, verifier),
    ...recordChecks(bundle, trader.account, sumsIn),
    equal('line', header.sumRoot, root && sumRoot(place.size, root)),
    ...solvencyChecks(header, root?.sums ?? null),
  ];
}

function certificateChecks(
  certificate: Certificate,
  { chainId, validatorSet, height, time }: TraderKnowledge,
  verifier: ValidatorVerifier,
): readonly AccountCheck[] {
  const { header, validators } = certificate;
  const listed = validatorSetHash(validators);
  const isIssuer = [header.validatorSet, listed].every((set) => set === validatorSet);
  const [minSigners, signers] = [signersNeeded(certificate), signersOf(certificate, verifier)];
  return [
    {
      name: 'issuer',
      holds: isIssuer && header.chainId === chainId,
      expected: { chainId, named: validatorSet, listed: validatorSet },
      found: { chainId: header.chainId, named: header.validatorSet, listed },
    },
    { name: 'signatures', holds: signers.length >= minSigners, expected: minSigners, found: signers },
    {
      name: 'age',
      holds: header.height >= height && header.time >= time,
      expected: { height, time },
      found: { height: header.height, time: header.time },
    },
  ];
}

/** Repeats the calculation of the trader's sums with the records that the bundle shows. */
function recordChecks(
  { certificate, records, sums }: Bundle,
  account: number,
  sumsIn: SumsIn,
): readonly AccountCheck[] {
  const { stateRoot } = certificate.header;
  const shown = new Map(records.map(({ key, proof }) => [key, followProof(key, proof)]));
  const reads = recordReads((key) => shown.get(key)?.value ?? null);
  const found = resultOf(() => sumsIn(reads.state, account));
  const own = accountKey(account);
  const needed = reads.keys().filter((key) => key !== own);
  const proven = needed.filter((key) => shown.get(key)?.root === stateRoot);
  const record = shown.get(own);
  return [
    equal('account', stateRoot, record && record.value !== null ? record.root : null),
    { name: 'records', holds: proven.length === needed.length, expected: needed, found: proven },
    { name: 'margin', holds: found !== null && areSame(found, sums), expected: sums, found },
  ];
}

/** `all` holds the sums of all accounts, or null if they are out of range. */
function solvencyChecks(
  { custodyReserve, guaranteeFund, capital }: Header,
  all: Sums | null,
): readonly AccountCheck[] {
  return [
    equal('custody', custodyReserve, all && all.cash + guaranteeFund + capital),
    equal('sides', all?.long ?? 0n, all?.short ?? null),
    {
      name: 'shortfall',
      holds: all !== null && all.shortfall <= guaranteeFund,
      expected: guaranteeFund,
      found: all?.shortfall ?? null,
    },
  ];
}

function equal<Name extends string, T>(name: Name, expected: T, found: T | null) {
  return { name, holds: found === expected, expected, found };
}

/** Null if the records of a bundle are not what the calculation needs. */
function resultOf(calculate: () => Sums): Sums | null {
  try {
    return calculate();
  } catch {
    return null;
  }
}
