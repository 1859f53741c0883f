/** A student's earlier attempts at a practice round, as Gradescope's submission_metadata.json lists them. */
import * as v from 'valibot';

export interface Attempt {
  readonly title: string;
  /** The share of the points that it earned. */
  readonly share: number;
}

/** The autograder marks a real attempt with this, because a wrong file gets 0 too. */
export const ATTEMPT_MARK = { isAttempt: true } as const;

const metadata = v.object({ previous_submissions: v.array(v.unknown()) });

const submission = v.object({
  submission_time: v.fallback(v.string(), ''),
  results: v.object({ tests: v.array(v.unknown()) }),
});

const points = v.pipe(v.union([v.number(), v.pipe(v.string(), v.decimal())]), v.transform(Number));

const test = v.object({
  name: v.string(),
  score: points,
  max_score: v.pipe(points, v.gtValue(0)),
  extra_data: v.optional(v.unknown()),
});

const mark = v.object({ isAttempt: v.literal(true) });

/** The oldest comes first. A run of the autograder that failed has no results, and is no attempt. */
export function readAttempts(json: unknown): readonly Attempt[] {
  const previous = v.is(metadata, json) ? json.previous_submissions : [];
  return keepValid(submission, previous)
    .sort((a, b) => (a.submission_time < b.submission_time ? -1 : 1))
    .flatMap(({ results }) => keepValid(test, results.tests))
    .filter(({ score, extra_data }) => score > 0 || v.is(mark, extra_data))
    .map(({ name, score, max_score }) => ({ title: name, share: score / max_score }));
}

function keepValid<Output>(schema: v.GenericSchema<unknown, Output>, items: readonly unknown[]): Output[] {
  return items.flatMap((item) => {
    const read = v.safeParse(schema, item);
    return read.success ? [read.output] : [];
  });
}
