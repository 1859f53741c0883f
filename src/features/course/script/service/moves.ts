/** Moves a run for a file: an act at a cursor, and waiting until a claim holds. */
import type { TimeUs } from '../../../../core/kernel/ids.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { type Intervention, placeCommand } from '../../../../session/branches/intervention.ts';
import { cursorAt, moveFrom } from '../../../../session/playback/moves.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { type PageSession, withInterventions } from '../../../../session/run/page-session.ts';
import { limits } from '../model/limits.ts';
import { expectedError, Mistake, NotNow } from '../model/mistake.ts';
import type { Spend } from './budget.ts';
import { type ExpressionContext, parseClaim } from './expressions.ts';
import { parseNumber } from './phrase.ts';
import { msAt } from './reading.ts';

export interface RunPosition {
  readonly run: PageRun;
  readonly cursor: number;
  /** The clock of a challenge, which goes on between events. Acts happen at this time. */
  readonly now?: TimeUs | undefined;
}

/** A new run with the commands at the cursor, at the end of that instant. The old run stays as it is. */
export async function afterCommands(
  place: RunPosition,
  commands: readonly Intervention[],
): Promise<RunPosition> {
  const { session, recording } = place.run;
  const added = commands.map((command) => placeCommand(recording, place.cursor, command, place.now));
  const changed = withInterventions(session, [...session.interventions, ...added]);
  if ('problem' in changed)
    throw new Mistake(changed.problem.replace(/, at \/commands\/\d+(\/|$)/, ', at /'));
  return afterChange(place, changed);
}

/** The same for a session that differs from the run's own from the cursor on. */
export async function afterChange(place: RunPosition, changed: PageSession): Promise<RunPosition> {
  const run = await PageRun.begin(changed, null, place);
  const cursor = await afterInstant(run, place.cursor);
  for (const event of run.recording.slice(place.cursor, cursor))
    if (event.kind === 'command' && event.refused !== null)
      throw new NotNow(`expected an action that is possible now, found that ${event.refused}`);
  return { run, cursor };
}

/** The cursor at which the claim first holds. Claims are asked only between instants. */
export async function findCursorWhere(
  text: string,
  context: ExpressionContext,
  from: number,
  spend: Spend,
): Promise<number> {
  const { run } = context;
  const deliveries = /^(\d+) deliver(?:y|ies)$/.exec(text)?.[1];
  if (deliveries !== undefined) return afterDeliveries(run, from, parseNumber(deliveries), spend);
  const claim = parseClaim(text, context);
  await run.extend(() => run.length > from);
  let [last, to] = [from, from];
  while (!claim({ run, from, to })) {
    const waited = Math.round(msAt(run, to) - msAt(run, from));
    if (to === run.length)
      throw new Mistake(`expected a moment at which '${text}', found none in ${waited} ms of the run`);
    if (to - from > limits.waitEvents || waited > limits.waitMs) {
      const limit =
        waited > limits.waitMs
          ? `${groupDigits(limits.waitMs)} ms`
          : `${groupDigits(limits.waitEvents)} events`;
      const step = Math.max(1, Math.floor(msAt(run, last) - msAt(run, from)));
      throw new Mistake(
        `expected a moment at which '${text}' within the limit of ${limit} for one "until:", ` +
          `found none so far (if it comes later, put 'until: ${step} ms pass' above this line)`,
      );
    }
    [last, to] = [to, await afterInstant(run, to)];
    spend(to - last);
  }
  return to;
}

async function afterDeliveries(run: PageRun, from: number, count: number, spend: Spend): Promise<number> {
  if (count > limits.deliveries) throw expectedError(`at most ${limits.deliveries} deliveries`, count);
  let cursor = from;
  for (let done = 0; done < count; done++) {
    const before = cursor;
    ({ cursor } = await moveFrom(run, cursor, { kind: 'round', asInFiles: true }));
    if (cursor === before) throw expectedError(`${count} deliveries until nothing is left`, done);
    spend(cursor - before);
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
