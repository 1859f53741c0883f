/**
 * Adds to the record of a run what only the page knows: letters, names, and the liars that the user plays.
 */
import { listControlled } from '../choices/control.ts';
import type { Outcome, RequestOutcome } from '../frames/outcome.ts';
import type { PageRun } from '../run/page-run.ts';
import { readRecord } from './record.ts';

export function readOutcome({ run, ending }: { run: PageRun; ending: Outcome['ending'] }): Outcome {
  return nameRecord(run, readRecord(run.assembly, ending));
}

export function nameRecord(run: PageRun, record: Outcome): Outcome {
  const { client } = record;
  return {
    ...record,
    requests: record.requests.map((request) => ({ ...request, name: findLetter(run, request) })),
    playedLiars: [...listControlled(run, run.length)].sort((a, b) => a - b),
    client: client && { ...client, name: run.frame(run.length).names?.clients?.[client.id] },
  };
}

/** Only recent values are searched, so an answered request is looked up at the time of its answer. */
function findLetter(run: PageRun, { client, timestamp, sentAt, wait }: RequestOutcome): string | null {
  const answered = sentAt === null || wait === null ? null : run.recording.log.index.cursorAt(sentAt + wait);
  return run.letterOfRequest(client, timestamp, answered ?? run.length);
}
