/**
 * Answers a long call in parts. The call pauses after every so many simulated events, and goes on when the
 * page asks for its next part. Other calls are answered in between. The page gives a call up by asking no
 * more, or ends it early by asking for a last part.
 */
import { limits } from '../limits.ts';
import type { Pacer } from '../run/page-run.ts';
import type { Branches } from './branches.ts';

/** The answer to each part but the last. */
export interface Unfinished {
  /** The events of all parts so far. */
  readonly simulated: number;
}

interface LongCall {
  readonly answer: Promise<unknown>;
  /** The open run when the call began. */
  readonly run: unknown;
  simulated: number;
  /** The run without a fault when the call paused. */
  without?: unknown;
  resume?: (maySimulate: boolean) => void;
}

interface Part {
  readonly call: LongCall;
  readonly endsAt: number;
  readonly isLast: boolean;
  readonly end: () => void;
}

export class LongCalls implements Pacer {
  private readonly branches: Branches;
  private readonly paused = new Map<number, LongCall>();
  private part: Part | null = null;

  constructor(branches: Branches) {
    this.branches = branches;
  }

  /** An act that has replaced the open run can no longer be given up, so it does not pause. */
  get isDue(): boolean {
    const { part } = this;
    return part !== null && part.call.simulated >= part.endsAt && part.call.run === this.openRun;
  }

  private get openRun(): unknown {
    return this.branches.all.length === 0 ? null : this.branches.current.run;
  }

  countEvents(count: number): void {
    if (this.part !== null) this.part.call.simulated += count;
  }

  pause(): Promise<boolean> {
    const { part } = this;
    return new Promise((resume) => {
      if (part === null || part.isLast) return resume(part === null);
      Object.assign(part.call, { resume, without: this.branches.without });
      part.end();
    });
  }

  /**
   * @param ticket the same for all parts of one call
   * @param isLast the call simulates no more, and answers with what it has
   */
  async answerPart<T>(ticket: number, begin: () => Promise<T>, isLast = false): Promise<T | Unfinished> {
    const call = this.takePaused(ticket) ?? {
      answer: Promise.resolve().then(begin),
      run: this.openRun,
      simulated: 0,
    };
    const pausing = new Promise<Unfinished>((resolve) => {
      const end = (): void => {
        this.keepPaused(ticket, call);
        resolve({ simulated: call.simulated });
      };
      this.part = { call, endsAt: call.simulated + (isLast ? 0 : limits.eventsPerPart), isLast, end };
    });
    call.resume?.(!isLast);
    try {
      return await Promise.race([call.answer as Promise<T>, pausing]);
    } finally {
      this.part = null;
    }
  }

  /** A call begins again if its runs were replaced during the pause. */
  private takePaused(ticket: number): LongCall | null {
    const call = this.paused.get(ticket);
    this.paused.delete(ticket);
    return call?.run === this.openRun && call?.without === this.branches.without ? (call ?? null) : null;
  }

  /** The calls that the page has given up are the oldest. */
  private keepPaused(ticket: number, call: LongCall): void {
    this.paused.set(ticket, call);
    for (const oldest of [...this.paused.keys()].slice(0, -limits.pausedCalls)) this.paused.delete(oldest);
  }
}
