/** Moves a run for a file: an act at a cursor, and waiting until a claim holds. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { type Intervention, placed } from '../../../session/branches/intervention.ts';
import { cursorAt, moveFrom } from '../../../session/playback/moves.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { withInterventions } from '../../../session/run/page-session.ts';
import { limits } from '../model/limits.ts';
import { expected, Mistake, NotNow } from '../model/mistake.ts';
import { type Context, claimOf } from './expressions.ts';
import { numberIn } from './phrase.ts';
import { msAt } from './reading.ts';

export interface Place {
  readonly run: PageRun;
  readonly cursor: number;
  /** The clock of a challenge, which goes on between events. Acts happen at this time. */
  readonly now?: TimeUs | undefined;
}

/** A new run with the commands at the cursor, at the end of that instant. The old run stays as it is. */
export async function afterCommands(place: Place, commands: readonly Intervention[]): Promise<Place> {
  const { session, recording } = place.run;
  const added = commands.map((command) => placed(recording, place.cursor, command, place.now));
  const changed = withInterventions(session, [...session.interventions, ...added]);
  if ('problem' in changed)
    throw new Mistake(changed.problem.replace(/, at \/commands\/\d+(\/|$)/, ', at /'));
  const run = await PageRun.begin(changed, null, place);
  const cursor = await afterInstant(run, place.cursor);
  for (const event of run.recording.slice(place.cursor, cursor))
    if (event.kind === 'command' && event.refused !== null)
      throw new NotNow(`expected an act that is possible now, found that ${event.refused}`);
  return { run, cursor };
}

/** The cursor at which the claim first holds. Claims are asked only between instants. */
export async function reach(text: string, context: Context, from: number): Promise<number> {
  const { run } = context;
  const deliveries = /^(\d+) deliver(?:y|ies)$/.exec(text)?.[1];
  if (deliveries !== undefined) return afterDeliveries(run, from, numberIn(deliveries));
  const claim = claimOf(text, context);
  await run.extend(() => run.length > from);
  let to = from;
  while (!claim({ run, from, to })) {
    const waited = Math.round(msAt(run, to) - msAt(run, from));
    if (to === run.length || to - from > limits.waitEvents || waited > limits.waitMs)
      throw new Mistake(`expected a moment at which '${text}', found none in ${waited} ms of the run`);
    to = await afterInstant(run, to);
  }
  return to;
}

async function afterDeliveries(run: PageRun, from: number, count: number): Promise<number> {
  if (count > limits.deliveries) throw expected(`at most ${limits.deliveries} deliveries`, count);
  let cursor = from;
  for (let done = 0; done < count; done++) {
    const before = cursor;
    ({ cursor } = await moveFrom(run, cursor, { kind: 'round', asInFiles: true }));
    if (cursor === before) throw expected(`${count} deliveries until nothing is left`, done);
  }
  return cursor;
}

/** The end of the instant of the event at the cursor. One later event is simulated, if there is one. */
async function afterInstant(run: PageRun, cursor: number): Promise<number> {
  await run.extend(() => run.length > cursor);
  if (run.length <= cursor) return run.length;
  const { index } = run.recording.log;
  await run.extend(() => index.timeOf(run.length - 1) > index.timeOf(cursor));
  return cursorAt(run, index.timeOf(cursor));
}
