/** Asks the solver about the situation on display, and keeps each answer until the next one arrives. */
import { useEffect, useRef, useState } from 'react';
import { accept } from '../../../core/scenario/problem.ts';
import type { Inquiry } from '../model/link.ts';
import type { SituationResult } from '../model/situation.ts';
import { createSolverClient } from '../worker/client.ts';
import type { Findings } from '../worker/serve.ts';

/** The solver waits for a pause in the typing. */
const TYPING_MS = 120;
/** A fate comes last, because it takes several searches. */
const PARTS: readonly (keyof Findings)[] = ['report', 'leader', 'loss'];

const inquire = createSolverClient();

export interface Search {
  readonly status: 'searching' | 'done' | 'stopped' | 'failed';
  readonly reply: SituationResult<Findings> | null;
  /** The parts that have no answer yet. What the reply says about them belongs to an earlier inquiry. */
  readonly pending: readonly (keyof Findings)[];
  /** The number of plans that it has tried. */
  readonly tried: number;
  stop(): void;
  restart(): void;
}

interface Outcome extends Pick<Search, 'status' | 'reply' | 'pending'> {
  readonly key: string;
}

/** @param isPaused true while the table is not shown */
export function useFindings(inquiry: Inquiry, isPaused: boolean): Search {
  const [attempt, setAttempt] = useState(0);
  const [outcome, setOutcome] = useState<Outcome>({
    key: '',
    status: 'searching',
    reply: null,
    pending: PARTS,
  });
  const [tried, setTried] = useState(0);
  const controller = useRef<AbortController>(null);
  const key = JSON.stringify([inquiry, attempt, isPaused]);
  const end = (status: Search['status']): void =>
    setOutcome((before) => ({
      ...before,
      key,
      status,
      pending: before.key === key ? before.pending : PARTS,
    }));
  const search = async (signal: AbortSignal): Promise<void> => {
    for (const [index, part] of PARTS.entries()) {
      const reply = await inquire({ ...inquiry, part }, signal, setTried);
      if (reply === null) return;
      const pending = reply.ok ? PARTS.slice(index + 1) : [];
      const status = pending.length > 0 ? 'searching' : 'done';
      setOutcome((before) => ({ key, status, pending, reply: merge(before.reply, reply) }));
      if (status === 'done') return;
    }
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the inquiry.
  useEffect(() => {
    if (isPaused) return;
    const own = new AbortController();
    controller.current = own;
    setTried(0);
    const timer = setTimeout(
      () => search(own.signal).catch(() => own.signal.aborted || end('failed')),
      TYPING_MS,
    );
    return () => {
      clearTimeout(timer);
      own.abort();
    };
  }, [key]);
  const isCurrent = outcome.key === key;
  return {
    status: isCurrent ? outcome.status : 'searching',
    reply: outcome.reply,
    pending: isCurrent ? outcome.pending : PARTS,
    tried,
    stop(): void {
      controller.current?.abort();
      end('stopped');
    },
    restart: () => setAttempt(attempt + 1),
  };
}

/** Earlier answers stay until they are replaced, unless the new situation raises no questions. */
function merge(before: Search['reply'], reply: SituationResult<Findings>): SituationResult<Findings> {
  const keepsEarlier = before?.ok && reply.ok && reply.value.report.questions.length > 0;
  return keepsEarlier ? accept({ ...before.value, ...reply.value }) : reply;
}
