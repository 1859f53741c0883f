/** Runs the day that a visitor has chosen, and reads the books at the end of each phase. */
import { invariant } from '../../../../core/kernel/assert.ts';
import type { ClientAcceptance } from '../../../../session/history/work-log.ts';
import { limits } from '../../../../session/limits.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { readSession, withInterventions } from '../../../../session/run/page-session.ts';
import { sessionFile } from '../../../../session/run/session-data.ts';
import { type Day, type Phase, phases } from '../../model/day.ts';
import type { Moment, PlayedDay } from '../../model/outcome.ts';
import { type DayPlan, planOf } from '../../scenarios/one-default.ts';
import { maxEvents } from '../played.ts';
import { readMoment } from './moment.ts';

/** A day that has been run to the end of some phase. */
export interface DaySoFar {
  readonly run: PageRun;
  readonly moments: readonly Moment[];
  readonly latest: Moment;
}

export async function playDay(day: Day): Promise<PlayedDay | Problem> {
  const played = await runDay(day);
  if ('problem' in played) return played;
  const { verdict } = played.latest;
  const correct =
    verdict === 'wrong' || verdict === 'forked' ? await runDay({ ...day, fault: 'none' }) : null;
  if (correct !== null && 'problem' in correct) return correct;
  const session = sessionFile(played.run.session);
  return { day, session, moments: played.moments, withoutFault: correct?.latest ?? null };
}

async function runDay(day: Day): Promise<DaySoFar | Problem> {
  const opening = await runOpening(day);
  if ('problem' in opening) return opening;
  const checked = await runUntil('call', planOf(day), opening);
  if ('problem' in checked) return checked;
  // The bidders read the auction's limits in the books, so their bids can only be planned now.
  return runUntil('waterfall', planOf(day, checked.latest.market.defaults[0]), checked);
}

/** At most one for each fund and fault. Every price branches off it. */
const openings = new Map<string, DaySoFar>();

/** Runs the phases before the jump. */
export async function runOpening(day: Day): Promise<DaySoFar | Problem> {
  const key = `${day.fund} ${day.fault}`;
  const opening = openings.get(key) ?? (await runUntil('margin', planOf(day), null));
  if (!('problem' in opening)) openings.set(key, opening);
  return opening;
}

async function runUntil(last: Phase, plan: DayPlan, before: DaySoFar | null): Promise<DaySoFar | Problem> {
  const { scenario, night, sentBy } = plan;
  // An earlier checkpoint would repair a wrong replica before it shows its own result.
  const protocol = { id: 'pbft', replicas: 4, options: { checkpointInterval: sentBy('waterfall') } };
  const opening = before?.run.session ?? readSession({ kind: 'json', value: { ...scenario, protocol } });
  const session = 'problem' in opening ? opening : withInterventions(opening, night);
  if ('problem' in session) return session;

  const from = before && { run: before.run, cursor: before.latest.cursor };
  const run = await PageRun.begin(session, null, from, { ...limits, eventsPerCheckpoint: 30 });
  const listAnswers = (): ClientAcceptance[] =>
    run.recording.log.work.acceptances.slice().filter(({ client }) => client === 'c0');
  await run.extend(() => run.length > maxEvents || listAnswers().length >= sentBy(last));

  const moments = [...(before?.moments ?? [])];
  for (const phase of phases.slice(moments.length, phases.indexOf(last) + 1)) {
    const answer = listAnswers()[sentBy(phase) - 1];
    invariant(answer, `expected an answer to each row of the phase "${phase}"`);
    moments.push(readMoment(run, phase, answer.cursor, moments.at(-1)?.cursor ?? answer.cursor));
  }
  const latest = moments.at(-1);
  invariant(latest, 'expected at least one phase');
  return { run, moments, latest };
}
