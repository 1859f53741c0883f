/** What the page and the workshop's two workers send each other, and the limits of that exchange. */
import type { JudgeRequest, StageJudgement } from '../model/judgement.ts';

/** The compiler's answer to the text of a draft. */
export type CompiledDraft = { readonly code: string } | { readonly mistake: StageJudgement };

/** A job for the judge's worker. It answers with heartbeats, and with judgements as JSON. */
export interface JudgeTask {
  readonly code: string;
  readonly request: JudgeRequest;
  /** A part of the search, or null for the stored attacks. All jobs of a worker are about one draft. */
  readonly part: number | null;
}

export const HEARTBEAT = '';

export const workerLimits = {
  /** The worker sends a heartbeat, or a new count of runs, at most this often. */
  reportMs: 250,
  /** The characters of one judgement. */
  characters: 6_000_000,
  /** The page takes this many messages at once, and this many more in each second. */
  messages: 200,
  messagesPerSecond: 20,
  /** Without a heartbeat. Most loops are stopped by a count, with their lines. */
  silentSeconds: 10,
  /** For the frame to start, for the compiler to answer, and between two judgements. */
  answerSeconds: 60,
  totalSeconds: 1_800,
} as const;

/** A browser has only real time, so the end of a wait says nothing sure about the code. */
export function timedOut(expected: string, seconds: number): StageJudgement {
  const advice = 'This is no verdict. If your computer was busy, try again.';
  return unjudged(`Expected ${expected}, found no end after ${seconds} seconds. ${advice}`);
}

/** The judgement of code that cannot be judged. */
export function unjudged(summary: string, line: number | null = null): StageJudgement {
  return { status: 'mistake', summary, line, checks: [], runs: 0 };
}
