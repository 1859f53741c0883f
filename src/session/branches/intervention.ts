/** Turns a user's act at the playhead into a command of the session, with the playhead's time and place. */
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import type { Recording } from '../history/recording.ts';
import { moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';

/** A user's intervention, worded like a scenario's command. The engine adds time and place. */
export type Intervention = { readonly do: string } & Readonly<Record<string, unknown>>;

/** When a command takes effect. */
export type Place = Pick<ScenarioCommand, 'atMs' | 'after'>;

/**
 * Places the command after the events of its instant that are done. The schema checks the rest.
 * @param now a time before the next event, if the clock has gone on since the last one
 */
export function placeCommand(
  { log: { index } }: Recording,
  cursor: number,
  intervention: Intervention,
  now = 0,
): ScenarioCommand {
  const last = index.timeOf(cursor - 1);
  const at = Math.max(last, now);
  const after = at > last ? 0 : cursor - index.cursorAt(at - 1);
  // The cast is unchecked: `intervention` can be any object until the schema has checked it.
  return { ...intervention, atMs: at / 1000, ...(after > 0 && { after }) } as ScenarioCommand;
}

/** True when `a` takes effect before `b`. */
export function isBefore(a: Place, b: Place): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && (a.after ?? 0) < (b.after ?? 0));
}

/** True for a liar's choice that the page has made. It is a command, but no act of the user. */
export function isPreselection(command: Intervention | ScenarioCommand): boolean {
  return command.do === 'choose' && command.preselected === true;
}

/** The cursor after an act at `cursor`: after the command and the request that it caused. */
export async function cursorAfterAct(run: PageRun, cursor: number): Promise<number> {
  // The parts that one command has expanded to share its place.
  const { atMs, after: place } = placeCommand(run.recording, cursor, { do: '' });
  const parts = run.session.interventions.filter((act) => act.atMs === atMs && act.after === place).length;
  if (parts > 1) {
    await run.extend(() => run.length > cursor + parts);
    return cursorAfterRequests(run, Math.min(run.length, cursor + parts), parts);
  }
  const { cursor: after } = await moveFrom(run, cursor, { kind: 'step' });
  return cursorAfterRequests(run, after, 1);
}

/** If the last event gave a client a request, moves on until the clients have sent theirs. */
async function cursorAfterRequests(run: PageRun, after: number, most: number): Promise<number> {
  const command = run.recording.event(after - 1);
  if (command?.kind !== 'command' || command.command.do !== 'submit') return after;
  await run.extend(() => run.length > after && run.assembly.engine.atRest);
  const next = run.recording.slice(after, Math.min(run.length, after + most));
  const other = next.findIndex(({ kind, at }) => kind !== 'client' || at !== command.at);
  return after + (other < 0 ? next.length : other);
}
