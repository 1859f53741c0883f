/**
 * What somebody knows who executes the batches of a rollup: all states, the next batch, and the proof of each
 * step.
 */

import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { inclusionProof, treeLeaf } from '../../../../core/ledger/rfc6962.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import type { Trie } from '../../../../core/ledger/trie/trie.ts';
import { getRollup, messages, needsProof, tipOf } from '../bridge/book.ts';
import { proofCodec, wrongStepCodec } from '../bridge/evidence.ts';
import {
  type BatchEntry,
  type BatchStep,
  dataRoot,
  entryCodec,
  leavesOf,
  payloadCodec,
  unsignedCodec,
} from '../execution/payload.ts';
import type { RollupProgram } from '../execution/program.ts';
import { witnessOf } from '../execution/witness.ts';

/** A batch as an actor executed it: the state before its first step, and after each one. */
export interface ExecutedBatch {
  readonly batch: bigint;
  readonly entries: readonly BatchEntry[];
  readonly steps: readonly BatchStep[];
  readonly states: readonly Trie[];
  /** The roots that were posted with it, if they were. */
  readonly claimed?: readonly Digest[];
}

export interface Actor {
  readonly account: number;
  readonly program: RollupProgram;
  /** The batches whose data it knows. */
  readonly runs: readonly ExecutedBatch[];
  /** It never shows the data of its batches. */
  readonly hidesData?: boolean;
}

/**
 * The state with this root, which an actor has seen at the end of a batch. Else the last one that it knows.
 */
export function stateAt({ runs, program }: Actor, root?: Digest): Trie {
  const ends = [program.genesis, ...runs.flatMap(({ states }) => states.slice(-1))];
  return ends.find(({ hash }) => hash === root) ?? ends.at(-1) ?? program.genesis;
}

/** Executes the steps of a batch. Messages come before the transactions. */
function runOf(
  { program }: Actor,
  before: Trie,
  batch: bigint,
  taken: readonly BatchStep[],
  entries: readonly BatchEntry[],
): ExecutedBatch {
  const steps = [...taken, ...entries];
  const states = [before];
  for (const step of steps) states.push(program.run(states.at(-1) ?? before, step, batch));
  return { batch, entries, steps, states };
}

/** The messages after the first `taken` ones. */
function readMessages(ledger: Trie, taken: bigint, count: bigint): readonly BatchStep[] {
  const state = createTrieView(ledger);
  const numbers = Array.from({ length: Number(count & 0xffffn) }, (_, index) => taken + BigInt(index) + 1n);
  return numbers.flatMap((number) => messages.read(state, number)?.message ?? []);
}

/**
 * The next batch of a sequencer: the row that posts it, and what it knows of the batch then.
 * @param count the messages that it takes; absent: all that wait
 */
export function nextBatch(
  self: Actor,
  ledger: Trie,
  entries: readonly BatchEntry[],
  count?: bigint,
): { readonly row: OperationRow; readonly run: ExecutedBatch } {
  const state = createTrieView(ledger);
  const rollup = getRollup(state);
  const { root, taken } = tipOf(state, rollup);
  const messages = readMessages(ledger, taken, count ?? rollup.messages - taken);
  const run = runOf(self, stateAt(self, root), rollup.batches + 1n, messages, entries);
  const row = {
    kind: 'batch',
    account: self.account,
    messages: messages.length,
    transactions: entries.length,
    root: run.states.at(-1)?.hash ?? '',
    data:
      rollup.type === 1
        ? dataRoot(entries)
        : (needsProof(state) ? unsignedCodec : payloadCodec).write(entries),
  };
  return { row, run };
}

/** The actor after it has executed the same batch with its own program. */
export function replayBatch(self: Actor, { batch, steps, entries, states }: ExecutedBatch): Actor {
  const taken = steps.slice(0, steps.length - entries.length);
  const claimed = states.map(({ hash }) => hash);
  const run = runOf(self, stateAt(self, claimed[0]), batch, taken, entries);
  return { ...self, runs: [...self.runs, { ...run, claimed }] };
}

/** The root after each step of a batch, for a row that posts them all. */
export function traceOf({ states }: ExecutedBatch): Hex {
  const [, ...after] = states;
  return after.map(({ hash }) => hash).join('');
}

/** Shows the first step after which the posted roots are wrong. */
export function wrongStepOf(self: Actor, run: ExecutedBatch, claimed: readonly Digest[]): Hex {
  const wrong = claimed.findIndex((root, place) => root !== run.states[place]?.hash);
  const [at, leaves] = [wrong > 0 ? wrong - 1 : 0, claimed.map(treeLeaf)];
  return wrongStepCodec.write({
    step: BigInt(at),
    from: claimed[at] ?? '',
    fromPath: inclusionProof(leaves, at),
    to: claimed[at + 1] ?? '',
    toPath: inclusionProof(leaves, at + 1),
    proof: proofOf(self, run, at),
  });
}

/** Shows one step to the judge: the transaction, and all records that it reads. */
export function proofOf(
  { program }: Actor,
  { batch, entries, steps, states }: ExecutedBatch,
  place: number,
): Hex {
  const [step, state] = [steps[place], states[place]];
  if (step === undefined || state === undefined) return '';
  const index = place - (steps.length - entries.length);
  const entry = entries[index];
  return proofCodec.write({
    entry: entry === undefined ? '' : entryCodec.write(entry),
    path: entry === undefined ? [] : inclusionProof(leavesOf(entries), index),
    witness: witnessOf(state, (seen) => program.run(seen, step, batch)),
  });
}
