/**
 * Adds to the record of a run what only the page knows: letters, names, and the liars that the user plays.
 */
import { listControlled } from '../choices/control.ts';
import type { Outcome } from '../frames/outcome.ts';
import type { PlayedCopy } from './play-to-end.ts';
import { readRecord } from './record.ts';

export function readOutcome({ run, ending }: PlayedCopy): Outcome {
  const record = readRecord(run.assembly, ending);
  const { client } = record;
  return {
    ...record,
    requests: record.requests.map((request) => ({
      ...request,
      name: run.letterOfRequest(request.client, request.timestamp, run.length),
    })),
    playedLiars: [...listControlled(run, run.length)].sort((a, b) => a - b),
    client: client && { ...client, name: run.frame(run.length).names?.clients?.[client.id] },
  };
}
