/**
 * A simulated validity proof: provers execute a batch again, and sign a receipt for its result. With the
 * receipt, the batch is final at once. This is sound only while at most one of the three provers lies. A real
 * validity proof is sound against everybody.
 */
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { map, variant } from '../../../../core/ledger/bytes/composites.ts';
import { decode, fixedBytes, u32, u64 } from '../../../../core/ledger/bytes/encoding.ts';
import { createTaggedHash } from '../../../../core/ledger/bytes/hashing.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import type { SignatureVerifier } from '../../../../core/ledger/keys.ts';
import {
  defineOperation,
  type LedgerOperation,
  type MissingAmount,
} from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { readAccount } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { endBatch } from './batches.ts';
import { batches, getRollup, needsProof, pendingBatch } from './book.ts';
import { codes } from './codes.ts';
import { short } from './money.ts';
import { attesting } from './rows/batches.ts';

export const provers: readonly number[] = [701, 702, 703];
const needed = 2;

/** Signatures by prover. A map holds each prover once. */
export const receiptCodec = map(u32, fixedBytes(64));

/** The tag names the program that the provers run. */
const statementHash = createTaggedHash('clr/executed/1');

/** What a prover signs: these messages and transactions lead from this root to that one. */
export function statementOf(state: StateReader, number: bigint): Digest {
  const { from, taken, messages, dataRoot, root } = batches.get(state, number);
  return statementHash([number, taken, messages].map(u64.write).join('') + from + dataRoot + root);
}

export function attesterOf(verifier: SignatureVerifier): LedgerOperation {
  const signersOf = (state: StateReader, digest: Digest, receipt: Hex): number => {
    const read = decode(receiptCodec, receipt);
    return ('ok' in read ? read.ok : []).filter(([account, signature]) => {
      if (!provers.includes(account)) return false;
      const { scheme, key } = readAccount(state, account);
      return verifier.verify({ scheme, account, key, digest, signature });
    }).length;
  };
  return defineOperation(attesting, {
    event: variant(46, 'attested', [['batch', u64]]),
    check(state, { batch, proof }) {
      if (pendingBatch(state, batch) === null) return codes.E_BATCH;
      if (!needsProof(state)) return codes.E_TURN;
      const before = BigInt(getRollup(state).pending.indexOf(batch));
      const missing = BigInt(needed - signersOf(state, statementOf(state, batch), proof));
      return firstBroken<Code | MissingAmount>([
        [short(codes.E_EARLIER, before), before === 0n],
        [short(codes.E_PROVERS, missing), missing <= 0n],
      ]);
    },
    execute: (state, { batch }) => ({ batch: endBatch(state, batch).batch }),
  });
}
