/**
 * What the judge is asked and what it answers, as plain data. The answer leaves the worker that runs a
 * student's code, so the page checks it against these schemas.
 */
import * as v from 'valibot';
import { recordingSchema } from './recording.ts';
import { stageVerdicts } from './stage.ts';

export interface JudgeRequest {
  /** The text of the stage's file. */
  readonly stage: string;
  /** False: only the stored attacks run. */
  readonly search: boolean;
  /**
   * Plays only the stored attack with this index, and records it. Otherwise the first failure is recorded.
   */
  readonly record?: number;
}

export const judgementLimits = {
  text: 1_000,
  lines: 40,
  drawn: 600,
  checks: 41,
  carried: 16,
  parts: 500,
} as const;

const text = v.pipe(v.string(), v.maxLength(judgementLimits.text));
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(1e9));
const replica = v.pipe(count, v.maxValue(9));
const value = v.nullable(v.picklist(['A', 'B']));
/** A line of the student's file, counted from 1. */
const line = v.nullable(count);
/** An index into the `calls` of a recorded step. */
const call = v.nullable(count);
/** A place on the diagram's axis, from 0 to `end`. It keeps the order of events, but not their distances. */
const moment = v.pipe(count, v.maxValue(10_000));

function list<Item extends v.GenericSchema>(item: Item, max: number) {
  return v.pipe(v.array(item), v.maxLength(max));
}

const arrowSchema = v.object({
  from: replica,
  to: replica,
  sent: moment,
  /** Null if the message does not arrive within the diagram. */
  arrived: v.nullable(moment),
  /** The index of its arrival in the trace. */
  event: v.optional(count),
  type: text,
  view: v.nullable(count),
  value,
  /** "PREPARE for A in view 0" */
  label: text,
  /** The lists of votes inside it, at any depth, with the number of their different signers. */
  carries: list(v.object({ value, view: v.nullable(count), signers: count }), judgementLimits.carried),
  /** A liar sent it. */
  isLie: v.boolean(),
  /** The outcome depends on it. */
  matters: v.boolean(),
  /** The line that sent it. */
  line,
});

const markSchema = v.object({
  /** `view`: the replica enters a view. `waits`: it ends the run without the decision that it owes. */
  kind: v.picklist(['decide', 'timeout', 'view', 'crash', 'waits']),
  replica,
  at: moment,
  value,
  /** The equal votes with which the replica decides or waits. Its own vote is among them. */
  votes: v.optional(count),
  /** "decides", "view 1" */
  label: text,
  line,
});

const entrySchema = v.object({
  replica,
  column: count,
  event: count,
  at: moment,
  kind: v.picklist(['proposal', 'vote', 'message', 'lock', 'decision', 'fault', 'other']),
  label: text,
  value: v.nullable(text),
  detail: text,
  isFatal: v.boolean(),
  sentence: v.exactOptional(text),
});

const role = v.picklist(['honest', 'liar', 'crashed']);

/** An `AttackTable` whose entries also have a moment. */
const tableSchema = v.object({
  columns: list(text, judgementLimits.lines),
  replicas: list(v.object({ role, input: v.nullable(text) }), 10),
  entries: list(entrySchema, judgementLimits.drawn),
  notes: list(text, judgementLimits.lines),
});

const replaySchema = v.object({
  replicas: list(v.object({ role, input: value }), 10),
  end: moment,
  arrows: list(arrowSchema, judgementLimits.drawn),
  marks: list(markSchema, judgementLimits.drawn),
  table: tableSchema,
  /** The steps that lead back from the violation to the first that went wrong. `event` is a trace index. */
  trail: list(v.object({ at: moment, event: count, replica, text, line, call }), judgementLimits.lines),
  /** The line at which the trail ends. Unless it is the cause, it is only where the failure showed. */
  fatal: v.nullable(v.object({ line: count, text, isCause: v.boolean(), isTypo: v.optional(v.boolean()) })),
});

const checkSchema = v.object({
  kind: v.picklist(['stored', 'search']),
  title: text,
  /** The search is skipped after a stored attack has succeeded, and so is an attack on missing messages. */
  status: v.picklist(['waiting', 'passed', 'failed', 'skipped']),
  /** The verdict that the run violates. */
  verdict: v.nullable(v.picklist(stageVerdicts)),
  /** "Agreement is violated" */
  headline: text,
  /** Every stored attack that ran has one. The search has one if it found an attack. */
  replay: v.nullable(replaySchema),
});

export const judgementSchema = v.object({
  /** `mistake`: the code cannot be judged, and `summary` says why. */
  status: v.picklist(['running', 'passed', 'failed', 'mistake']),
  /** For a pass: what was tried, and that it is no proof. */
  summary: text,
  /** The line of a mistake. */
  line,
  /** The stored attacks, and then the search. */
  checks: list(checkSchema, judgementLimits.checks),
  /** The runs of the search so far, out of the stage's budget. */
  runs: count,
  /**
   * The number of parts of the search, if the code has passed the stored attacks and must still face them.
   */
  parts: v.optional(v.pipe(count, v.maxValue(judgementLimits.parts))),
  recording: v.optional(recordingSchema),
});

export type StageJudgement = v.InferOutput<typeof judgementSchema>;
export type StageCheck = v.InferOutput<typeof checkSchema>;
export type StageReplay = v.InferOutput<typeof replaySchema>;
export type ReplayArrow = v.InferOutput<typeof arrowSchema>;
export type ReplayMark = v.InferOutput<typeof markSchema>;
