/** A stage of the workshop: what a student reads, what the code must achieve, and what attacks it. */

export const stageVerdicts = ['agreement', 'validity', 'termination', 'totality', 'integrity'] as const;
export type StageVerdict = (typeof stageVerdicts)[number];

export interface WorkshopStage {
  /** Names the stage in addresses, drafts and `grade --stage`. */
  readonly id: string;
  /** A few words: "How many votes?" */
  readonly title: string;
  /** The language of the file's texts. Undefined for English. */
  readonly language?: string | undefined;
  /** What is wrong with the starting code, in one line. */
  readonly headline: string;
  /** Paragraphs. Here and in the hints, code stands between backticks. */
  readonly task: readonly string[];
  readonly hints: readonly string[];
  /** What the student has learnt. It begins the summary of a pass. */
  readonly success: string;
  /** The id of the lesson that teaches the idea. */
  readonly lesson: string | null;
  /** The code that the editor begins with. */
  readonly start: string;
  readonly solution: string | null;
  /** A sentence for each verdict that the code must keep. */
  readonly demands: readonly string[];
  /** A sentence for each power of the adversary. */
  readonly powers: readonly string[];
  /** The stored attacks, in the order in which they run. */
  readonly attacks: readonly StoredAttack[];
  /** The fields that the code must declare, by type. A field is a kind such as `view`, or `[TYPE]`. */
  readonly messages: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly verdicts: readonly StageVerdict[];
  /** In a broadcast, R0 is the sender. */
  readonly solves: 'decision' | 'broadcast';
  readonly replicas: number;
  /** With 0, replicas only crash, and a quorum is a majority. */
  readonly liars: number;
  /** False: no timer runs out early in the search. */
  readonly hasTimeouts: boolean;
  /** The types that the search's liar cannot make up or change. */
  readonly trusted: readonly string[];
  /** The runs of the search. With 0, the stage has no search. */
  readonly budget: number;
  /** The stage's file. The judge takes this text. */
  readonly text: string;
}

/** It names no time and no single message, so it fits code that is written in different ways. */
export interface StoredAttack {
  readonly title: string;
  /** It runs once for each entry, which has an input for each replica. 0 is A, and 1 is B. */
  readonly inputs: readonly (readonly number[])[];
  readonly liar: number | null;
  /** The time that a message takes, in lengths of the code's first timer. Null for a fast network. */
  readonly delay: number | null;
  /** Every honest replica must decide after the steps. */
  readonly needsProgress: boolean;
  readonly steps: readonly AttackStep[];
}

export type AttackStep =
  | { readonly kind: 'crash' | 'timeout'; readonly replicas: readonly number[] }
  | { readonly kind: 'deliver' | 'drop' | 'lie'; readonly message: WrittenMessage };

/** `PREPARE A view 0 from R1 to R2 R3`. Null stands for a part that is left out. */
export interface WrittenMessage {
  readonly type: string | null;
  /** 0 is A, 1 is B, and 2 is the empty value. */
  readonly value: number | null;
  readonly view: number | null;
  /** Other fields by name, as in `last=-1`. */
  readonly fields?: Readonly<Record<string, number>>;
  readonly from: readonly number[] | null;
  readonly to: readonly number[] | null;
  readonly carries: readonly WrittenMessage[];
}
