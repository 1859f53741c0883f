/**
 * A trader's own check of an account. It knows the bytes of the statement and the replicas' keys, and
 * calculates prices and margin itself.
 */
import { verifyEd25519 } from '../../../../core/kernel/crypto/ed25519.ts';
import { decode } from '../../../../core/ledger/bytes/encoding.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import { type AccountCheck, type Age, checkAccount } from '../../model/proofs/account-check.ts';
import { type AccountStatement, bundleCodec } from '../../model/proofs/bundle.ts';
import { marketSums } from '../../model/proofs/market-sums.ts';
import type { CertificateCheck } from '../../text/account-check.ts';

export interface CheckedStatement {
  readonly claims: readonly CertificateCheck[];
  /** What the certificate is about, for the next check. */
  readonly age: Age;
}

/** Null if the bytes are no statement. */
export function checkStatement(
  { bundle, chainId, validatorSet }: AccountStatement,
  account: number,
  last: Age,
): CheckedStatement | null {
  const decoded = decode(bundleCodec, bundle);
  if ('refused' in decoded) return null;
  const { header, validators } = decoded.ok.certificate;
  const checks = checkAccount(
    decoded.ok,
    { account, chainId, validatorSet, ...last },
    marketSums(createPricer()),
    { verify: ({ key, digest, signature }) => verifyEd25519(key, digest, signature) },
  );
  return {
    claims: checks.map((check) => claimOf(check, validators.length)),
    age: { height: header.height, time: header.time },
  };
}

function claimOf(check: AccountCheck, replicas: number): CertificateCheck {
  const { name, holds } = check;
  switch (name) {
    case 'signatures':
      return { name, holds, signers: check.found?.length ?? 0, replicas, least: check.expected };
    case 'custody':
    case 'sides':
    case 'shortfall':
      return { name, holds, expected: check.expected, found: check.found };
    default:
      return { name, holds };
  }
}
