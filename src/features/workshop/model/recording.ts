/**
 * What the code did in each step of the run on display. It leaves the worker that runs a student's code, so
 * the page checks it against this schema. Each value is stored once, and is named by its index.
 */
import * as v from 'valibot';

export const recordingLimits = {
  steps: 400,
  notes: 1_000,
  values: 100_000,
  parts: 41,
  text: 400,
  /** No further step is recorded after this many characters, or after this many values were read. */
  characters: 1_200_000,
  work: 500_000,
} as const;

const text = v.pipe(v.string(), v.maxLength(recordingLimits.text));
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(1e9));
const { parts } = recordingLimits;

const valueSchema = v.object({
  /** A summary in one line. Here and in the sentences of a step, A and B are marked as values. */
  text,
  parts: v.pipe(v.array(v.tuple([text, count])), v.maxLength(parts)),
});

const noteSchema = v.object({
  kind: v.picklist(['enter', 'condition', 'call', 'value', 'return']),
  line: count,
  depth: count,
  /** An index into the step's `calls`. */
  call: count,
  code: text,
  value: count,
  /** A comparison with the values of its sides: "2 < 3". Otherwise it is empty. */
  compared: text,
  isTrue: v.boolean(),
});

const lines = v.pipe(v.array(count), v.maxLength(recordingLimits.notes));

const stepSchema = v.object({
  /** The index in the trace. */
  event: count,
  at: count,
  replica: count,
  /** "R1 receives PREPARE A in view 0 from R2." */
  cause: text,
  /** "It decides A." */
  effect: text,
  /** It sends or decides something. */
  acts: v.boolean(),
  message: v.nullable(count),
  state: v.pipe(
    v.array(v.object({ name: text, before: count, after: count, isChanged: v.boolean() })),
    v.maxLength(parts),
  ),
  /** The replica's messages after the step, in groups that say the same. */
  received: v.pipe(v.array(count), v.maxLength(parts)),
  lines,
  /** The calls of handlers and helpers, in the order in which they began, each with the lines that it ran. */
  calls: v.pipe(v.array(v.object({ name: text, lines })), v.maxLength(recordingLimits.notes)),
  notes: v.pipe(v.array(noteSchema), v.maxLength(recordingLimits.notes)),
  logs: v.pipe(v.array(v.object({ line: count, text })), v.maxLength(parts)),
  omittedLogs: count,
  isCut: v.boolean(),
});

export const recordingSchema = v.object({
  /** The steps of the honest replicas, in the order of the diagram. */
  steps: v.pipe(v.array(stepSchema), v.maxLength(recordingLimits.steps)),
  omittedSteps: count,
  values: v.pipe(v.array(valueSchema), v.maxLength(recordingLimits.values)),
});

export type RunRecording = v.InferOutput<typeof recordingSchema>;
export type ShownStep = v.InferOutput<typeof stepSchema>;
export type ShownNote = v.InferOutput<typeof noteSchema>;
export type ShownValue = v.InferOutput<typeof valueSchema>;
