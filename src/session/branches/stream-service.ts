/** The call behind "Keep paying". Play asks for one more payment before each delivery. */

import { independentPayment } from '../faults/independent-payment.ts';
import { listWaitingPayers } from '../faults/payable.ts';
import { SMALL_AMOUNT } from '../faults/payments.ts';
import { limits } from '../limits.ts';
import { defineCall, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';
import { type PageSession, withInterventions } from '../run/page-session.ts';
import { forkRun } from './fork.ts';
import { cursorAfterAct, isBefore, placeCommand } from './intervention.ts';
import { describeIntervention } from './intervention-words.ts';
import { keepLaterActs } from './later-acts.ts';

export interface Streamed {
  /** Where the run goes on: after the new request, or at the playhead if there is none. */
  readonly cursor: number;
  /** Names the later acts that no longer apply. */
  readonly sideEffects?: string;
}

export function streamService(session: OpenSession) {
  // A payment that follows this session continues its stream, and Undo takes both back together.
  let lastStreamed: PageSession | null = null;
  return {
    /** Sends no payment while the playhead is in the past. A problem says why the stream must end. */
    streamPayment: defineCall({
      async full(playhead: number): Promise<Streamed | Problem> {
        const cursor = session.within(playhead);
        const streamed = await streamPayment(session, cursor, session.run.session === lastStreamed);
        if ('cursor' in streamed && streamed.cursor > cursor) lastStreamed = session.run.session;
        return streamed;
      },
      local: 'same',
    }),
  };
}

async function streamPayment(
  session: OpenSession,
  cursor: number,
  joins: boolean,
): Promise<Streamed | Problem> {
  const { run, branches } = session;
  if (cursor < branches.current.seen) return { cursor };
  const limit = findLimit(run);
  if (limit !== null) return { problem: `Keep paying has stopped, because ${limit}.` };
  const { clients } = run.frame(cursor);
  const waiting = clients.filter(({ request }) => request?.state === 'waiting').length;
  if (waiting >= limits.streamedAtOnce) return { cursor };
  const payment = independentPayment(run, cursor, [SMALL_AMOUNT]);
  if (payment === null) {
    const isBusy = listWaitingPayers(run, cursor).some((payers) => payers.length > 0);
    return isBusy ? { cursor } : { problem: 'Keep paying has stopped, because nobody can pay.' };
  }
  // Checking only the new command keeps a payment cheap in a long stream.
  const command = placeCommand(run.recording, cursor, { ...payment, ...(joins && { joins }) });
  const checked = withInterventions(run.session, [command]);
  if ('problem' in checked) return checked;
  const past = run.session.interventions.filter((other) => isBefore(other, command));
  const changed = { ...checked, interventions: [...past, ...checked.interventions] };
  const whole = await keepLaterActs(run, cursor, changed);
  if ('problem' in whole) return whole;
  const next = await forkRun(session, whole.session, cursor);
  const act = { first: describeIntervention(next, past.length, cursor), parts: 1 };
  const visit = { session: run.session, cursor, act };
  if (joins) branches.join(next, visit);
  else branches.act(next, visit, false);
  const { sideEffects } = whole;
  return { cursor: await cursorAfterAct(next, cursor), ...(sideEffects && { sideEffects }) };
}

function findLimit({ length, session }: PageRun): string | null {
  const format = (count: number): string => count.toLocaleString('en');
  if (length >= limits.eventsOfStream) return `the run has reached ${format(limits.eventsOfStream)} events`;
  if (session.interventions.length >= limits.actsOfStream)
    return `the run has ${format(limits.actsOfStream)} payments and faults`;
  return null;
}
