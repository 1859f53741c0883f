/**
 * The start of a run for the page: all events of time 0 are done, so the first requests are in flight. A run
 * opens here, "to the start" leads here, and backward moves end here.
 */
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import type { PageRun } from './page-run.ts';

/** True for a command that takes effect before any replica has started. */
export function isBeforeStart({ atMs, after = 0 }: Pick<ScenarioCommand, 'atMs' | 'after'>): boolean {
  return atMs === 0 && after === 0;
}

/** The cursor after the events of time 0, or before the user's first act at that time. */
export function startCursor({ recording: { log } }: PageRun): number {
  const start = log.index.cursorAt(0);
  const commands = log.commands.slice(
    0,
    log.commands.countUpTo(({ index }) => index, start - 1),
  );
  // The scenario's own commands come first in their instant.
  const act = commands.find(
    ({ index }) => index > 0 && !commands.some((before) => before.index === index - 1),
  );
  return act?.index ?? start;
}
