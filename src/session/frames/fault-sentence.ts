/** The faults of a run as sentences in which some words can be chosen. Plain data. */
import type { Endpoint, ReplicaId } from '../../core/kernel/ids.ts';
import type { FaultTool } from './fault-tools.ts';
import type { ListedFault } from './way.ts';

export interface FaultSentence extends ListedFault {
  /** Tells it from a fault that has taken its number. */
  readonly key: string;
  /** The index of its first command's event. It orders the fault among the events of the same instant. */
  readonly event: number;
  /** The tool that causes such a fault, if any. */
  readonly tool: FaultTool | null;
  readonly parts: readonly (string | SentenceChoice)[];
}

export interface SentenceChoice {
  /** What is chosen: "Receivers". No two choices of a sentence have the same name. */
  readonly name: string;
  readonly text: string;
}

export interface FaultOptions {
  /** What the fault affects now. */
  readonly affected: Affected;
  readonly options: readonly SentenceOption[];
  /** Present if the user may also type a number. */
  readonly entry?: NumberEntry;
}

export interface NumberEntry {
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly decimals: number;
  readonly unit: string;
}

export interface SentenceOption {
  readonly label: string;
  readonly isSelected: boolean;
  /** It adds a member to a set or takes one away, so the user may want to choose another. */
  readonly isToggle: boolean;
  /** What the fault affects once this option is chosen. */
  readonly affected: Affected;
}

export interface Affected {
  readonly messages: readonly string[];
  readonly links: readonly (readonly [Endpoint, Endpoint])[];
  readonly replicas: readonly ReplicaId[];
}

export interface FaultGroup {
  readonly sentences: readonly FaultSentence[];
  /** Counts the commands that have no sentence. Null if there are none. */
  readonly summary: string | null;
}

export interface FaultSentences {
  readonly own: FaultGroup;
  /** Those of the scenario. Its sentences are empty unless they were asked for. */
  readonly prepared: FaultGroup;
}

export const NO_SENTENCES: FaultSentences = {
  own: { sentences: [], summary: null },
  prepared: { sentences: [], summary: null },
};

/** The option with this label, or a typed number, in one choice of one fault. */
export type FaultEdit = { readonly id: string; readonly choice: string } & (
  | { readonly label: string }
  | { readonly value: number }
);

/** The words of a sentence, as they stand now. */
export function sentenceText(parts: FaultSentence['parts']): string {
  return parts.map((part) => (typeof part === 'string' ? part : part.text)).join('');
}
