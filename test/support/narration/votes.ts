/** Decides from the trace whether a replica belongs in a row of seats. */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { VoteCount } from '../../../src/core/kernel/shown/reason.ts';
import { fixtures } from '../fixtures.ts';
import type { Knowledge, Statement } from './knowledge.ts';
import { NIL, type Step } from './steps.ts';

/** What the label and the value of a count say about its votes. */
export interface Wanted {
  /** Undefined if the label names no type of message. */
  readonly type: string | undefined;
  readonly view: number | undefined;
  readonly slot: number | undefined;
  readonly value: string | undefined;
  readonly label: string;
}

export function weigh({ weights }: Pick<VoteCount, 'weights'>, replicas: readonly ReplicaId[]): number {
  return replicas.reduce((sum, id) => sum + (weights?.[id] ?? 1), 0);
}

export function readLabel({ label, value }: Pick<VoteCount, 'label' | 'value'>, { run }: Step): Wanted {
  const { messages, variants = [] } = run.assembly.manifest;
  const words = label.toUpperCase().split(/[ ,]+/);
  const style = [...messages, ...variants].find(
    ({ type }) => words.includes(type) || words.includes(`${type}S`),
  );
  const slot = /\bslot (\d+)/.exec(label)?.[1];
  const view = /\b(?:view|round|term|epoch|height|ballot) (\d+)/i.exec(label)?.[1];
  return { label, type: style?.type, view: view && Number(view),
 slot: slot && Number(slot), value: /\bnil\b/.test(label) ? NIL : value };
}

function isPlainVote({ type, view, slot, digest }: Statement, wanted: Wanted): boolean {
  return ((slot === null || slot === (wanted.slot ?? slot)) &&
    type === (wanted.type ?? type) && view === (wanted.view ?? view) && digest === (wanted.value ?? digest)
  );
}

/** True if such a vote of `voter` had reached the replica of the step by the end of that step. */
export function hasVoted(
  voter: ReplicaId,
  count: Pick<VoteCount, 'label' | 'value'>,
  step: Step,
  knowledge: Knowledge,
  index = step.index,
): boolean {
  const { isVote = isPlainVote, countsAs, keepsOwnVote } = fixtures[step.run.assembly.manifest.id].narration;
  // A liar may count a vote that it withholds.
  if (voter === step.replica && (keepsOwnVote || !step.isHonest)) return true;
  const wanted = readLabel(count, step);
  return knowledge
    .heard(step.replica, voter, index)
    .some((statement) => isVote(statement, wanted, step, knowledge) || countsAs?.(statement, wanted, step));
}
