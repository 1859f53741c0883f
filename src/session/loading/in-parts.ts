/** Lets a long run open in parts, so that the page can show the progress, stop it, and make other calls. */
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { Arrival, PlayheadMove } from '../playback/move.ts';
import { moveFrom } from '../playback/moves.ts';
import { isSpent } from '../playback/outlook.ts';
import type { PageRun } from '../run/page-run.ts';

/** How far a run has got that is not open yet. */
export interface Opening {
  readonly events: number;
  readonly at: TimeUs;
}

/** Moves to an event or a time. */
export type Reach = (run: PageRun, goal: PlayheadMove) => Promise<Arrival>;

/** Simulates at most so many more events, or all without a number. After 0, each move ends where it is. */
export type NextPart<Answer> = (atMost?: number) => Promise<Answer | Opening>;

/** The work begins with the first part, and waits within `reach` for each later one. */
export function splitIntoParts<Answer>(work: (reach: Reach) => Promise<Answer>): NextPart<Answer> {
  let size: number | undefined;
  let answer: Promise<Answer> | undefined;
  let endPart = (_opening: Opening): void => {};
  let resume = (): void => {};
  const reach: Reach = async (run, goal) => {
    const begun = run.length;
    while (size !== 0) {
      const arrival = await moveFrom(run, 0, { ...goal, ...(size !== undefined && { atMost: size }) });
      if (!arrival.unfinished || isSpent(run, goal, begun)) return arrival;
      await new Promise<void>((resolve) => {
        resume = resolve;
        endPart({ events: run.length, at: run.assembly.engine.state.now });
      });
    }
    return { cursor: run.length, stopped: null };
  };
  return (atMost) =>
    new Promise((resolve, reject) => {
      size = atMost;
      endPart = resolve;
      resume();
      answer ??= work(reach);
      answer.then(resolve, reject);
    });
}
