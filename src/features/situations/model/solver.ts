/**
 * What a pack provides to answer questions about situations. Its solver plans over whole elections, ballots
 * or views, and turns a plan into a script. A script can only give commands and read states, so the real
 * replicas decide whether the plan works.
 */
import type { Numbering, ReplicaId } from '../../../core/kernel/ids.ts';
import type { Envelope, TraceEvent } from '../../../core/kernel/trace.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import type { ScenarioCommandBody } from '../../../core/scenario/types.ts';
import type { Notation, Row } from './notation.ts';
import type { StatedOutcome } from './outcomes.ts';
import type { Explanation, FollowUp, Place, Situation, SituationForm, SituationReport } from './situation.ts';

/** `S` is the state of one replica. */
export interface Solver<S = unknown> {
  readonly form: SituationForm;
  readonly notation: Notation;
  /** The planted bugs that its arguments allow for. A situation with any other gets no answer. */
  readonly supportedBugs: readonly string[];
  /** The quorum that its arguments assume. A situation that states another one gets no answer. */
  quorumOf(replicas: number): number;
  /** For an outcome that can hold although no replica knows it: do the cells make it true, or may they? */
  implies?(situation: Situation, outcome: StatedOutcome): Explanation['answer'];
  /** True if `solve` reads this one of the situation's sentences itself, although it is no outcome. */
  usesSentence?(situation: Situation, sentence: string): boolean;
  /** A long search calls `onProgress` now and then, with the number of plans that it has tried. */
  solve(situation: Situation, onProgress: (tried: number) => void): Solution<S> | CellMistake;
}

export interface RowMistake {
  readonly expected: string;
  /** The user's own text. */
  readonly found: string;
}

export interface CellMistake extends RowMistake {
  readonly place: Place;
}

export interface Solution<S> extends Pick<SituationReport, 'notes' | 'facts'> {
  readonly reachable: Claim<S>;
  readonly questions: readonly Question<S>[];
  /** The rows that may lie without being named, and how many of them at most. Absent: none. */
  readonly suspects?: { readonly rows: readonly ReplicaId[]; readonly max: number };
  /** It is tried if `reachable` is unknown. */
  readonly amendment?: Amendment | undefined;
}

export function withoutQuestions<S>(reachable: Explanation): Solution<S> {
  return { reachable, notes: [], facts: {}, questions: [] };
}

/** The closest state that our replicas can reach. */
export interface Amendment {
  readonly situation: Situation;
  /** Continues "Yes, if", and says how it differs from the user's state. Absent: the answer stays unknown. */
  readonly condition?: string;
  /** The stated fact that it gives up. */
  readonly leftOut: string;
  readonly reason: string;
}

export interface Question<S> extends FollowUp {
  solve(): Claim<S>;
  /** Every question about a loss has these further ones about the same entry or value. */
  readonly fate?: FateQuestions<S>;
}

export interface FateQuestions<S> {
  /** "Can A still be committed?" */
  readonly commit: FateQuestion<S>;
  /** "May A already have been executed?" */
  readonly executed: FateQuestion<S>;
  /** "Can any acceptor still accept A?" */
  readonly accept?: FateQuestion<S>;
  /** Can it be lost if these suspects lie, too? What their rows say is then only what they claim. */
  loseWith?(liars: readonly ReplicaId[]): Claim<S>;
}

export interface FateQuestion<S> {
  readonly text: string;
  solve(): Claim<S>;
}

/** An answer before the engine has confirmed it. A "yes" without a script that works becomes "unknown". */
export interface Claim<S> extends Explanation {
  readonly script?: RunScript<S>;
}

/**
 * The user's names and numbers, which the page puts into all text of a run. A script's captions must
 * therefore use the simulator's own, with each number right after its noun: "R0", "view 0", "slots 1 to 3".
 */
export interface RunNames extends Numbering {
  /** By replica of the run. Absent: the situation's names, in the order of its rows. */
  readonly replicas?: readonly string[];
}

export interface RunScript<S> {
  /** Needed only if the solver shifts numbers or reorders the rows. */
  readonly names?: RunNames;
  /** The text of its button. */
  readonly label: string;
  /** Timeouts must outlast the script, but still let the user go on afterwards. */
  readonly options: NonNullable<ScenarioSource['protocol']['options']>;
  /** Further keys of the scenario, such as a `workload` with enough clients. */
  readonly scenario?: Partial<Omit<ScenarioSource, 'protocol'>>;
  /** Plays from the start of the run. It should leave no message in flight, and no link cut. */
  play(driver: RunDriver<S>): void;
  /** Checks the claim at the end of a fresh run of the recorded commands. */
  confirm(run: RunView<S>): boolean;
  /** Reads a replica at the end of the run, to be compared with all that the user stated. */
  observe(run: RunView<S>, replica: ReplicaId): ObservedRow;
}

/** A row in the user's numbers. Its detail `LEADS` lists the turns that the replica led. */
export interface ObservedRow extends Row {
  /** By column: further cells that are true as well, such as "uncommitted" for "prepared A". */
  readonly implied?: readonly (readonly string[])[];
  /** Where the replicas lead in turn: it leads again after this many turns. */
  readonly leadsEvery?: number;
}

export interface RunView<S> {
  state(replica: ReplicaId): S;
  readonly events: readonly TraceEvent[];
}

/** A message that is held waits until a later round delivers or drops it. */
export type MessageFate = (envelope: Envelope) => 'deliver' | 'drop' | 'hold';

/** The delay of every message, and so the length of a round. */
export const ROUND_MS = 10;

export interface RunDriver<S> extends RunView<S> {
  /** Executes commands at one instant. If the engine refuses one, the script has failed. */
  give(...commands: readonly ScenarioCommandBody[]): void;
  /** Shows a caption with the next command. */
  say(text: string): void;
  /** Includes the messages that are held. */
  inFlight(): readonly Envelope[];
  /** Decides what happens to each message in flight. Their answers are then in flight. */
  round(fate: MessageFate): void;
  /** Plays rounds until only held messages are left. */
  settle(fate: MessageFate): void;
  /** In the script of a follow-up question, marks the moment at which the situation is reached. */
  markStart(): void;
}
