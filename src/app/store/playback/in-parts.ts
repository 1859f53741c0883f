/** The page's end of a long call, which the engine answers in parts (src/session/open/long-calls.ts). */
import type { EngineApi } from '../../../engine/engine.ts';
import type { Problem } from '../../../session/open/call.ts';
import type { Unfinished } from '../../../session/open/long-calls.ts';
import { formatCount } from '../../format/names.ts';

export interface CallObserver {
  /** Called after each part, once the call has taken a while. */
  progress(events: number): void;
  isStopped(): boolean;
  /** A stopped call answers with what it has simulated so far. Otherwise it answers with a problem. */
  readonly endsEarly?: boolean;
}

/** Time before progress is shown, ms. */
export const SHOWN_AFTER_MS = 250;

let tickets = 0;

/** The same engine, for calls that may simulate a long run. */
export function inParts(engine: EngineApi, observer: CallObserver): EngineApi {
  const ask = async (name: string, asked: unknown[]): Promise<unknown> => {
    const ticket = tickets++;
    const begun = performance.now();
    for (let isLast = false; ;) {
      const answer = await engine.answerPart(ticket, name, asked, isLast);
      if (!isUnfinished(answer)) return answer;
      if (!observer.isStopped() && performance.now() - begun > SHOWN_AFTER_MS)
        observer.progress(answer.simulated);
      isLast = observer.isStopped();
      if (isLast && !observer.endsEarly) return describeStop(answer);
    }
  };
  return new Proxy(engine, {
    get:
      (_, name: string) =>
      (...asked: unknown[]) =>
        ask(name, asked),
  });
}

function isUnfinished(answer: unknown): answer is Unfinished {
  return typeof answer === 'object' && answer !== null && 'simulated' in answer;
}

function describeStop({ simulated }: Unfinished): Problem {
  return { problem: `Stopped after ${formatCount(simulated, 'event')}. The run stays as it was.` };
}
