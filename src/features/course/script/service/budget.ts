/**
 * Counts the work of all that a file plays, so that the sum has a limit too. To reach that limit takes
 * minutes, so a file is refused as soon as its first waits show that it will.
 */
import { groupDigits } from '../../../../core/text/names.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { limits } from '../model/limits.ts';
import type { ScriptLine } from '../model/lines.ts';
import { Mistake } from '../model/mistake.ts';

/** Adds events to the count. Throws a `Mistake` at the limit. */
export type Spend = (events: number) => void;

export interface Budget {
  readonly spend: Spend;
  /** Throws a `Mistake` if the waits after this line would meet the limit, at the rate of those before. */
  checkRate(line: ScriptLine): void;
}

const BUDGETS = {
  lesson: ['fileEvents', 'the whole lesson'],
  scene: ['fileEvents', 'the scene and the actions'],
  check: ['checkEvents', 'the solution and all misconceptions'],
} as const;

/** @param lines those that will be played, in their order */
export function createBudget(kind: keyof typeof BUDGETS, lines: readonly ScriptLine[] = []): Budget {
  const [limit, where] = BUDGETS[kind];
  const max = limits[limit];
  const exceeded = (found: string): Mistake =>
    new Mistake(
      `expected at most ${groupDigits(max)} events in ${where}, found ${found} ` +
        `(use fewer replicas or less time)`,
    );
  const waitsAfter = countWaitsAfter(lines);
  const work = { run: { events: 0, waits: 0 }, file: { events: 0, waits: 0 } };
  return {
    spend(events) {
      work.run.events += events;
      work.file.events += events;
      if (work.file.events > max) throw exceeded('more');
    },
    checkRate(line) {
      if (line.key === 'scenario') work.run = { events: 0, waits: 0 };
      if (line.key !== 'until') return;
      for (const part of ['run', 'file'] as const) {
        const [{ events }, waits] = [work[part], ++work[part].waits];
        const left = waitsAfter.get(line)?.[part] ?? 0;
        if (events > limits[`${part}Sample`] && events + (left * events) / waits > max)
          throw exceeded(
            `${groupDigits(events)} in only ${groupDigits(waits)} of ${groupDigits(waits + left)} waits`,
          );
      }
    },
  };
}

/** For each line, the waits that follow it in its run and in the file. */
function countWaitsAfter(
  lines: readonly ScriptLine[],
): ReadonlyMap<ScriptLine, Record<'run' | 'file', number>> {
  const counts = new Map<ScriptLine, Record<'run' | 'file', number>>();
  let [run, file] = [0, 0];
  for (const line of lines.toReversed()) {
    counts.set(line, { run, file });
    if (line.key === 'scenario') run = 0;
    if (line.key === 'until') [run, file] = [run + 1, file + 1];
  }
  return counts;
}

/** What a line `scenario:` or `do:` counts as, besides its events. */
export function costOfStart({ assembly }: PageRun): number {
  return limits.eventsPerReplica * assembly.plan.replicas;
}

/** Allows this many events for each line. */
export function createLineBudget(max: number): Budget {
  let spent = 0;
  return {
    spend(events) {
      spent += events;
      if (spent > max) throw new Mistake(`expected at most ${max} events for this line, found more`);
    },
    checkRate() {
      spent = 0;
    },
  };
}
