/** Decides from the trace whether a replica belongs in a row of seats. */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { VoteCount } from '../../../src/core/kernel/shown/reason.ts';
import { fixtures } from '../fixtures.ts';
import type { Knowledge, Statement } from './knowledge.ts';
import { NIL, type Step } from './steps.ts';

type Labelled = Pick<VoteCount, 'label' | 'value'>;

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

export function readLabel({ label, value }: Labelled, { run }: Step): Wanted {
  const { messages, variants = [] } = run.assembly.manifest;
  const types = [...messages, ...variants].map(({ type }) => type);
  const words = label.toUpperCase().split(/[ ,]+/);
  const type = words.flatMap((word) => [word, word.replace(/S$/, '')]).find((word) => types.includes(word));
  const slot = /\bslot (\d+)/.exec(label)?.[1];
  const view = /\b(?:view|round|term|epoch|height|ballot) (\d+)/i.exec(label)?.[1];
  return {
    label,
    type,
    view: view && Number(view),
    slot: slot && Number(slot),
    value: /\bnil\b/.test(label) ? NIL : value,
  };
}

function isPlainVote({ type, view, slot, digest }: Statement, wanted: Wanted): boolean {
  return (
    (slot === null || slot === (wanted.slot ?? slot)) &&
    type === (wanted.type ?? type) &&
    view === (wanted.view ?? view) &&
    digest === (wanted.value ?? digest)
  );
}

/** True if the replica of the step may count `voter` by the end of that step. */
export function hasVoted(voter: ReplicaId, count: Labelled, step: Step, knowledge: Knowledge): boolean {
  const { keepsOwnVote } = fixtures[step.run.assembly.manifest.id].narration;
  // A liar may count a vote that it withholds.
  const needsNoMessage = voter === step.replica && (keepsOwnVote || !step.isHonest);
  return needsNoMessage || hasHeardVote(voter, count, step, knowledge);
}

/** True if the replica of the step has received or sent such a vote of `voter` by the end of that step. */
export function hasHeardVote(voter: ReplicaId, count: Labelled, step: Step, knowledge: Knowledge): boolean {
  const { isVote = isPlainVote, countsAs } = fixtures[step.run.assembly.manifest.id].narration;
  const wanted = readLabel(count, step);
  return knowledge
    .heard(step.replica, voter, step.index)
    .some((statement) => isVote(statement, wanted, step, knowledge) || countsAs?.(statement, wanted, step));
}
