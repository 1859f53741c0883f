/** Says what a request asks for, in parts that the page puts together. */
import type { Application } from '../../../core/kernel/application.ts';
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { isRead, readAccount } from '../../../core/kernel/reads.ts';
import type { RequestLabel } from '../../frames/requests.ts';
import { valuesInWords } from '../../history/text/values.ts';
import type { PageRun } from '../../run/page-run.ts';
import type { BoardSource } from '../source.ts';

/**
 * In a local view it has no letter, because the letters of the run count values that the viewer never saw.
 */
export function labelRequest({ run, frame }: BoardSource, request: Request): RequestLabel {
  const content = getOrInsert(contents, request, () => readContent(run.assembly.application, request));
  const letter = frame.viewer === undefined && findLetter(run, request, frame.cursor);
  return letter ? { ...content, letter } : content;
}

/** Decoding is the dearest part of a row, and a request is in many frames. */
const contents = new WeakMap<Request, RequestLabel>();

function readContent({ readOperation }: Application, request: Request): RequestLabel {
  const { client, timestamp, operation } = request;
  const reading = readOperation(operation);
  const words = valuesInWords([{ digest: requestDigest(request), requests: [request] }], () => reading)[0];
  const label = { client, timestamp, words: words ?? '' };
  if (isRead(operation)) return { ...label, kind: 'read', account: readAccount(operation) };
  if (reading === null) return { ...label, kind: 'other' };
  const { account, row } = reading;
  if (row.kind !== 'transfer') return { ...label, kind: 'other', account };
  const amount = `${String(row.amount).replace(/\.0+$/, '')} ${String(row.asset)}`;
  return { ...label, kind: 'payment', account, payee: Number(row.to), amount };
}

/** The run looks only at its recent values, so an old request has the letter that it had when executed. */
function findLetter(run: PageRun, request: Request, cursor: number): string | null {
  const { client, timestamp } = request;
  const letter = run.letterOfRequest(client, timestamp, cursor);
  if (letter !== null) return letter;
  const executed = run.recording.log.requests
    .notesOf(request, cursor)
    .find(({ kind }) => kind === 'executed');
  return executed ? run.letterOfRequest(client, timestamp, executed.cursor) : null;
}
