/** What a trader's checks of a certificate say. */
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import { type CertificateCheck, claimWords, fraudWords } from '../../text/account-check.ts';

const says = goldenWords();
const usd = 1_000_000n;

describe('a claim', () => {
  const facts = ['issuer', 'age', 'account', 'records', 'margin', 'line'] as const;
  const sums = ['custody', 'sides', 'shortfall'] as const;
  const claims: readonly CertificateCheck[] = [true, false].flatMap((holds): CertificateCheck[] => [
    ...facts.map((name) => ({ name, holds })),
    { name: 'signatures', holds, signers: holds ? 3 : 2, replicas: 4, least: 3 },
    ...sums.map((name) => ({ name, holds, expected: 500n * usd, found: holds ? 500n * usd : 700n * usd })),
  ]);
  it.each(claims.map((claim) => [claim.name, claim.holds ? 'holds' : 'fails', claim] as const))(
    '%s %s',
    (_, __, claim) => says(claimWords(claim)),
  );
});

describe('a false clearing house', () => {
  it.each([
    ['nobody', []],
    ['one', [1004]],
    ['some', [1001, 1004]],
    ['everybody', [1001, 1002, 1004]],
  ])('noticed by %s', (_, noticed) => says(fraudWords(100n * usd, 40n * usd, noticed, 3)));
});

it('names no amount where the sums are not valid', () => {
  expect(claimWords({ name: 'sides', holds: false, expected: 0n, found: null })).not.toContain('USD');
});
