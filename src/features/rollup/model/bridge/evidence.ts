/**
 * What the ledger accepts as a proof: a transaction of a batch, the roots around it, and the part of the
 * state that it needs. It executes that one step itself.
 */
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { list, struct } from '../../../../core/ledger/bytes/composites.ts';
import { bytes, decode, h32, u64 } from '../../../../core/ledger/bytes/encoding.ts';
import { checkInclusion, treeLeaf } from '../../../../core/ledger/rfc6962.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { type BatchStep, dataRoot, entryCodec, readPayload } from '../execution/payload.ts';
import type { RollupProgram } from '../execution/program.ts';
import { onWitness } from '../execution/witness.ts';
import { type DisputedRange, getRollup, messages, type PendingBatch } from './book.ts';

/** One step for the judge. The entry is empty if the step is a message, which the ledger has itself. */
export const proofCodec = struct([
  ['entry', bytes],
  ['path', list(h32)],
  ['witness', bytes],
]);

/** A wrong step between two neighbours in the list of all state roots. */
export const wrongStepCodec = struct([
  ['step', u64],
  ['from', h32],
  ['fromPath', list(h32)],
  ['to', h32],
  ['toPath', list(h32)],
  ['proof', bytes],
]);

export function isWrongStep(
  state: StateReader,
  number: bigint,
  batch: PendingBatch,
  proof: Hex,
  judges: readonly RollupProgram[],
): boolean {
  const decoded = decode(wrongStepCodec, proof);
  if ('refused' in decoded) return false;
  const { step, from, fromPath, to, toPath, proof: shown } = decoded.ok;
  const steps = batch.messages + batch.transactions;
  if (step >= steps) return false;
  const [at, size] = [Number(step & 0xffffn), Number((steps + 1n) & 0xffffn)];
  const isThere = (root: Digest, place: number, path: readonly Digest[]) =>
    checkInclusion(treeLeaf(root), place, size, batch.traceRoot ?? '', path);
  if (!isThere(from, at, fromPath) || !isThere(to, at + 1, toPath)) return false;
  const after = rootAfter(state, number, batch, { low: step, from }, shown, judges);
  return after !== null && after !== to;
}

/** What the judge's program makes of a step; null if the proof does not suffice. */
export function rootAfter(
  state: StateReader,
  number: bigint,
  batch: PendingBatch,
  { low, from }: Pick<DisputedRange, 'low' | 'from'>,
  proof: Hex,
  judges: readonly RollupProgram[],
): Digest | null {
  const program = judges[getRollup(state).judge];
  const step = provenStep(state, batch, low, proof);
  if (program === undefined || step === null) return null;
  return onWitness(from, step.witness, (part) => program.run(part, step.step, number).hash);
}

export function isData({ dataRoot: root, transactions }: PendingBatch, data: Hex): boolean {
  const entries = readPayload(data);
  return entries !== null && BigInt(entries.length) === transactions && dataRoot(entries) === root;
}

/** The step of this number, and the part of the state that it needs. Null if the proof shows another step. */
function provenStep(state: StateReader, batch: PendingBatch, number: bigint, proof: Hex) {
  const decoded = decode(proofCodec, proof);
  if ('refused' in decoded) return null;
  const { entry, path, witness } = decoded.ok;
  if (number < batch.messages) {
    const step: BatchStep | undefined = messages.read(state, batch.taken + number + 1n)?.message;
    return step && entry === '' ? { step, witness } : null;
  }
  const read = decode(entryCodec, entry);
  const [index, size] = [number - batch.messages, batch.transactions].map((count) => Number(count & 0xffffn));
  const isThere = checkInclusion(treeLeaf(entry), index ?? 0, size ?? 0, batch.dataRoot, path);
  return 'ok' in read && isThere ? { step: read.ok, witness } : null;
}
