/** Puts commands before a liar's step, and runs its instant again. */
import type { Choice } from '../../core/kernel/choice.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { forkRun } from '../branches/fork.ts';
import { type Intervention, isBefore, isPreselection, placeCommand } from '../branches/intervention.ts';
import { type KeptActs, keepLaterActs, listLaterActs } from '../branches/later-acts.ts';
import type { OpenSession } from '../open/open-session.ts';
import { moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { forkedAt, withInterventions } from '../run/page-session.ts';
import type { Problem } from '../run/problem.ts';

interface Rerun extends Pick<KeptActs, 'sideEffects'> {
  /** It is not the open run yet. */
  readonly run: PageRun;
  /** The same moment as the playhead's, in the new run. */
  readonly cursor: number;
  /** The position of the first new command. */
  readonly first: number;
}

/** @param event the liar's step, which is in the playhead's instant */
export async function runWithCommands(
  session: OpenSession,
  cursor: number,
  event: number,
  parts: readonly Intervention[],
): Promise<Rerun | Problem> {
  const inserted = await insertCommands(session.run, cursor, event, parts);
  if ('problem' in inserted) return inserted;
  const { session: changed, first, added, sideEffects } = inserted;
  const start = session.run.recording.log.index.instantStart(event);
  const run = await forkRun(session, forkedAt(changed, start), start);
  // The parts may move the playhead's events, but none of the liar's messages arrives in this instant.
  const arrival = await moveFrom(run, start, { kind: 'event', target: cursor + added });
  return { run, cursor: arrival.cursor, first, sideEffects };
}

/** A choice that stands, and the end of a lie, also replace the answers to the liar's other open choices. */
function replaces(part: Intervention, { type, view, slot }: Choice): boolean {
  if (part.do !== 'choose' || part.stands === true) return true;
  return part.type === type && part.view === view && part.slot === slot;
}

interface Inserted extends KeptActs {
  /** The position of the first new command. */
  readonly first: number;
  /** By how many commands the session has grown before the playhead. */
  readonly added: number;
}

/**
 * The parts go to the start of the event's instant, but behind the user's earlier acts in it. They replace
 * earlier answers to the same choices. Later acts of this instant count the new commands as events.
 */
export async function insertCommands(
  run: PageRun,
  cursor: number,
  event: number,
  parts: readonly Intervention[],
): Promise<Inserted | Problem> {
  const now = placeCommand(run.recording, cursor, { do: '' });
  const step = placeCommand(run.recording, event + 1, { do: '' });
  const past = run.session.interventions.filter((act) => isBefore(act, now));
  // A preselection follows from the user's answers. So it goes behind them, and a new answer removes it.
  const isAnswer = !parts.some(isPreselection);
  const isReplaced = (act: ScenarioCommand): boolean =>
    isAnswer &&
    act.do === 'choose' &&
    act.atMs === now.atMs &&
    (isPreselection(act) || parts.some((part) => part.replica === act.replica && replaces(part, act)));
  const kept = past.filter((act) => !isReplaced(act));
  const isEarlierAct = (act: ScenarioCommand): boolean =>
    act.atMs < now.atMs || (isBefore(act, step) && !(isAnswer && act.do === 'choose'));
  const first = kept.findLastIndex(isEarlierAct) + 1;
  const last = kept[first - 1];
  const place = { atMs: now.atMs, ...(last?.atMs === now.atMs && last.after && { after: last.after }) };
  const added = parts.length + kept.length - past.length;
  const later = kept
    .slice(first)
    .map((act) => (isBefore(act, step) ? act : { ...act, after: (act.after ?? 0) + added }));
  // The schema checks the new commands.
  const placed = parts.map(
    (part, index) => ({ ...part, ...place, ...(index > 0 && { joins: true }) }) as ScenarioCommand,
  );
  const changed = withInterventions(run.session, [...kept.slice(0, first), ...placed, ...later]);
  if ('problem' in changed) return changed;
  // The answers to later choices belong to the old lie.
  const planned = listLaterActs(run, cursor).filter((act) => act.do !== 'choose');
  const whole = await keepLaterActs(run, cursor, changed, planned);
  return 'problem' in whole ? whole : { ...whole, first, added };
}
