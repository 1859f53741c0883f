/** Writes numbers as the paper does, for the sentences of rules. */
import { createCache, quorum, type ReplicaId } from '../../kit/index.ts';
import {
  type Cluster,
  checkpointsNeeded,
  commitsNeeded,
  preparesNeeded,
  viewChangesNeeded,
} from '../turn.ts';

/** The CHECKPOINTs that confirm a state: "2f + 1 = 3", or "q = 4" where n is not 3f + 1. */
export function checkpointsText(cluster: Cluster): string {
  return needText(cluster, checkpointsNeeded(cluster));
}

/** The same for COMMITs. */
export function commitsText(cluster: Cluster): string {
  return needText(cluster, commitsNeeded(cluster));
}

/** The same for VIEW-CHANGEs. */
export function viewChangesText(cluster: Cluster): string {
  return needText(cluster, viewChangesNeeded(cluster));
}

/** The same for PREPAREs, including the primary's PRE-PREPARE: the paper's 2f and one, as the rings count. */
export function preparesText(cluster: Cluster): string {
  return needText(cluster, preparesNeeded(cluster) + 1);
}

/** A planted bug or the option changes the number, but not the paper's formula: "2, not 2f + 1 = 3". */
function needText(cluster: Cluster, needed: number): string {
  const { replicas, faults } = cluster;
  const key = (replicas * 256 + faults) * 256 + needed;
  let text = needTexts.get(key);
  if (text === undefined) {
    const right = quorum(replicas, faults);
    const rule = `${replicas === 3 * faults + 1 ? '2f + 1' : 'q'} = ${right}`;
    text = needed === right ? rule : `${needed}, not ${rule}`;
    needTexts.set(key, text);
  }
  return text;
}

/** By the numbers in them, because every counted vote needs one. */
const needTexts = createCache<number, string>();

/** "2 so far with R0’s PRE-PREPARE (needed: 2f + 1 = 3)". Without a matching one, `primary` is null. */
export function heldText(cluster: Cluster, primary: ReplicaId | null, count: number): string {
  const needed = preparesText(cluster);
  const key = count * 256 + (primary ?? 255);
  const known = heldTexts.get(key);
  if (known?.needed === needed) return known.text;
  const held = primary === null ? `${count} so far` : `${count + 1} so far with R${primary}’s PRE-PREPARE`;
  const text = `${held} (needed: ${needed})`;
  heldTexts.set(key, { needed, text });
  return text;
}

const heldTexts = createCache<number, { readonly needed: string; readonly text: string }>();

const strings = createCache<string, string>();

/** Returns one object for equal strings. The history keeps one per vote; copies would take 35 bytes each. */
export function intern(words: string): string {
  const known = strings.get(words);
  if (known !== undefined) return known;
  strings.set(words, words);
  return words;
}

/** Marks this replica among the signers: "R2 (its own)". */
export function markSelf(signers: readonly ReplicaId[], self: ReplicaId): readonly (string | number)[] {
  return signers.map((replica) => (replica === self ? `R${replica} (its own)` : replica));
}

/** The parts of a list such as "slots 1, 2 and 3". */
export function slotWords(slots: readonly number[]): readonly string[] {
  if (slots.length === 0) return ['nothing'];
  const noun = slots.length === 1 ? 'slot' : 'slots';
  return slots.map((slot, at) => (at === 0 ? `${noun} ${slot}` : String(slot)));
}
