/**
 * Invariants of who acts: each nonce is used once, and nobody's money or positions change without a signature
 * or a rule that takes them.
 */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { type Breach, breach, firstOf } from './breach.ts';
import type { MarketRecord } from './raw-records.ts';
import { inKey, type RecordChange, recordAt } from './records.ts';
import type { TransactionStep } from './step.ts';
import type { RawTransaction } from './transaction.ts';

/** True if this is the signature of an account on a digest. */
export type VerifyAccount = (account: number, digest: Digest, signature: Hex) => boolean;

/**
 * Codes up to this one keep the nonce, because nobody proved to have signed. One of them also says that the
 * account at the other end does not exist.
 */
const lastUnsigned = 6;
const noAccount = 4;

export function checkNonce({ before, after, transaction, receipt, changes }: TransactionStep): Breach | null {
  const next = new Map<number, bigint>();
  const nextOf = (account: number) => next.get(account) ?? readNonce(before, account);
  if (transaction !== null && isSigned(before, transaction, receipt.code)) {
    for (const { account, nonce } of transaction.signers) {
      if (nonce === null) continue;
      const expected = nextOf(account);
      if (nonce !== expected) return breach('nonce-used', { account, nonce, expected });
      next.set(account, expected + 1n);
    }
  }
  const accounts = [...changes.values()].flatMap(
    (change) => (change.after ?? change.before)?.account?.number ?? [],
  );
  return firstOf([...next.keys(), ...accounts], (account) => {
    const [expected, found] = [nextOf(account), readNonce(after, account)];
    return found === expected ? null : breach('nonce-kept', { account, found, expected });
  });
}

function isSigned(state: Snapshot, { signers }: RawTransaction, code: number): boolean {
  if (code === noAccount) return signers.every(({ account }) => readAccount(state, account) !== undefined);
  return code === 0 || code > lastUnsigned;
}

function readNonce(state: Snapshot, account: number): bigint {
  return readAccount(state, account)?.nonce ?? 0n;
}

function readAccount(state: Snapshot, account: number): MarketRecord['account'] {
  return recordAt(state, `01${inKey(account, 4)}`)?.account;
}

/** Rules let these take from accounts that did not sign: settlement, defaults, and assigned sellers. */
const taking: readonly string[] = ['settle', 'check', 'close', 'terminate', 'exercise'];

export function createAuthorityCheck(verify: VerifyAccount): (step: TransactionStep) => Breach | null {
  return ({ transaction, receipt, changes }) => {
    const done = receipt.code === 0 ? transaction : null;
    const unsigned = done && checkSignatures(done, verify);
    if (unsigned !== null || (done !== null && taking.includes(done.kind))) return unsigned;
    const signers = done?.signers.map(({ account }) => account) ?? [];
    return firstOf(changes, ([key, change]) => {
      const account = parseInt(key.slice(2, 10), 16);
      const isOwn = key.length === 10 && (key.startsWith('01') || key.startsWith('02'));
      return isOwn && !signers.includes(account) && isPoorer(change) ? breach('taken', { account }) : null;
    });
  };
}

function checkSignatures({ signers, signatures, digest, kind }: RawTransaction, verify: VerifyAccount) {
  const missing = signers.find(
    ({ account }) =>
      !signatures.some((signed) => signed.account === account && verify(account, digest, signed.signature)),
  );
  return missing === undefined ? null : breach('unsigned', { kind, account: missing.account });
}

/** A balance is lower, or the positions differ. */
function isPoorer({ before, after }: RecordChange): boolean {
  const has = (record: MarketRecord | null, asset: number) =>
    record?.amounts.find((entry) => entry.asset === asset)?.amount ?? 0n;
  const held = (record: MarketRecord | null) =>
    (record?.positions ?? []).map(({ series, quantity }) => `${series} ${quantity}`).join();
  return (
    held(before) !== held(after) ||
    (before?.amounts ?? []).some(({ asset, amount }) => has(after, asset) < amount)
  );
}
