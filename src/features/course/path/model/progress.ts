/** What a learner has done in the lessons, in practice and in the workshop. */
import * as v from 'valibot';

/** From the least to the best. `seen` means that the step was run without a prediction. */
export const OUTCOMES = ['seen', 'wrong', 'right'] as const;
export type StepOutcome = (typeof OUTCOMES)[number];

/** Outcomes by the id of the step. */
export type StepOutcomes = Readonly<Record<string, StepOutcome>>;
/** By lesson, the one that was played last at the end. Another n or seed counts separately. */
export type LessonProgress = Readonly<Record<string, StepOutcomes>>;

const step = v.pipe(v.string(), v.regex(/^\d{1,3}$/, 'the number of a step'));
const outcome = v.picklist(OUTCOMES, '"right", "wrong" or "seen"');
export const stepOutcomesSchema = v.record(step, outcome, 'the steps of a lesson');

/** Keeps only the valid entries of whatever was stored. */
export function readProgress(stored: unknown): LessonProgress {
  const isValid = ([number, result]: [string, unknown]) => v.is(step, number) && v.is(outcome, result);
  const lessons = storedEntries(stored);
  // The filter has checked the steps.
  return Object.fromEntries(
    lessons.map(([name, steps]) => [
      name,
      Object.fromEntries(storedEntries(steps).filter(isValid)) as StepOutcomes,
    ]),
  );
}

function storedEntries(stored: unknown): [string, unknown][] {
  return typeof stored === 'object' && stored !== null && !Array.isArray(stored)
    ? Object.entries(stored)
    : [];
}

/** Every step of both, with the better outcome. The lessons of `later` come last. */
export function mergeProgress(earlier: LessonProgress, later: LessonProgress): LessonProgress {
  const all = new Map(Object.entries(earlier));
  for (const [name, steps] of Object.entries(later)) {
    const best = new Map(Object.entries(all.get(name) ?? {}));
    for (const [number, result] of Object.entries(steps))
      if (OUTCOMES.indexOf(result) >= OUTCOMES.indexOf(best.get(number) ?? 'seen')) best.set(number, result);
    all.delete(name);
    all.set(name, Object.fromEntries(best));
  }
  return Object.fromEntries(all);
}

const count = v.message(v.pipe(v.number(), v.safeInteger(), v.minValue(0)), 'a number of answers');

/** The answers to one rule in practice. It is missed if the last one was wrong. */
export const ruleRecordSchema = v.object(
  {
    id: v.message(v.pipe(v.string(), v.regex(/^[\w-]{1,60}\/[\w-]{1,60}$/)), 'the id of a rule'),
    right: count,
    wrong: count,
    isMissed: v.boolean('true or false'),
  },
  'the answers to a rule',
);

export type RuleRecord = v.InferOutput<typeof ruleRecordSchema>;

export const MAX_EARLIER_DRAFTS = 50;

/** Whether one edit removes so much that it may be a slip: 200 characters, or 10 and most of the text. */
export function isLargeDeletion(before: string, after: string): boolean {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  return before.length - start - end >= Math.min(200, Math.max(10, before.length / 2));
}

/** The code for one stage of the workshop. `passed` is the last code that passed. */
export const stageDraftSchema = v.message(
  v.object({
    code: v.string(),
    isTyped: v.boolean(),
    passed: v.nullable(v.string()),
    earlier: v.array(v.string()),
    /** When the code last changed, in ms of wall-clock time. Releases up to 0.8.0 did not record it. */
    editedAt: v.optional(v.number()),
    /** The teacher's stage that the code was written for. The fourth release did not record it. */
    stage: v.optional(v.object({ id: v.string(), title: v.string() })),
    /** A hash of that stage's text. A pass holds only for this version. */
    version: v.optional(v.string()),
  }),
  'a draft',
);

export type StageDraft = v.InferOutput<typeof stageDraftSchema>;
