/** What the provers of a simulated validity proof do with a batch (validity.ts). */
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { batches } from '../bridge/book.ts';
import { provers, receiptCodec, statementOf } from '../bridge/validity.ts';
import { dataRoot } from '../execution/payload.ts';
import type { LocalLedger } from './local-ledger.ts';
import type { ExecutedBatch } from './runs.ts';

/** How long the provers need. */
export const provingTicks = 5n;

/**
 * The row that hands in all signatures that the sequencer gets.
 * @param truth the batch as the honest provers executed it
 * @param liars how many provers sign whatever they are shown
 */
export function attestation(localLedger: LocalLedger, truth: ExecutedBatch, liars = 0): OperationRow {
  const state = createTrieView(localLedger.view.ledger);
  const batch = batches.get(state, truth.batch);
  const isTrue =
    truth.states.at(-1)?.hash === batch.root && dataRoot(truth.entries, 'unsigned') === batch.dataRoot;
  const signers = isTrue && isAllSigned(truth) ? provers : provers.slice(0, liars);
  const statement = statementOf(state, truth.batch);
  const proof = receiptCodec.write(signers.map((prover) => [prover, localLedger.signAs(prover, statement)]));
  return { kind: 'attest', account: batch.poster, batch: Number(truth.batch & 0xffff_ffffn), proof };
}

/** Readers of the batch see no signatures, so each transfer must have a true one. Then it uses a nonce. */
function isAllSigned({ steps, states }: ExecutedBatch): boolean {
  return steps.every(({ kind }, at) => kind !== 'transfer' || states[at]?.hash !== states[at + 1]?.hash);
}
