/**
 * The acts in an opened session, in the form that undo needs: the session before each act, and the cursor
 * where it was done. So the user can undo what the author of a link did. The commands mark the parts that
 * belong to one act.
 */

import { countCommonStart } from '../../core/kernel/crypto/canonical.ts';
import { type ScenarioCommand, toMicroseconds } from '../../core/scenario/types.ts';
import { kindAt } from '../faults/repairs.ts';
import { limits } from '../limits.ts';
import type { Visit } from '../open/branches.ts';
import type { ActSummary } from '../open/text/acts.ts';
import { cursorAt, moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { isPreselection, type Place } from './intervention.ts';
import { describeIntervention } from './intervention-words.ts';

/** One visit per act, oldest first. Empty when the run does not reach the last act. */
export async function actsInSession(run: PageRun): Promise<readonly Visit[]> {
  const { session } = run;
  const { interventions } = session;
  const last = interventions.at(-1);
  if (last === undefined) return [];
  await moveFrom(run, 0, { kind: 'time', target: toMicroseconds(last.atMs) });
  if (commandCursor(run, last) > run.length) return [];
  const firsts = interventions.flatMap((_, index) => (joinsBefore(interventions, index) ? [] : [index]));
  const acts = firsts
    .map((from, number) => ({ from, to: firsts[number + 1] ?? interventions.length }))
    .filter(({ from }) => !isPreselection(interventions[from] ?? last));
  return acts.slice(-limits.undoDepth).map(({ from, to }) => ({
    session: { ...session, interventions: interventions.slice(0, from) },
    // `after` in a file may exceed the number of events.
    cursor: Math.min(run.length, commandCursor(run, interventions[from] ?? last)),
    act: doneBetween(run, from, to),
    branch: null,
  }));
}

/**
 * True for a further part of the previous act. A file may set `joins` wrongly, so times must match, except in
 * a stream of payments.
 */
function joinsBefore(commands: readonly ScenarioCommand[], index: number): boolean {
  const command = commands[index];
  const before = commands[index - 1];
  if (command?.joins !== true || before === undefined) return false;
  return before.atMs === command.atMs || (before.do === 'submit' && command.do === 'submit');
}

/** The commands from … to − 1 as one act. */
function doneBetween(run: PageRun, from: number, to: number): ActSummary {
  const parts = run.session.interventions.slice(from, Math.min(to, from + 2));
  const [first = '', second] = parts.map((command, part) =>
    describeIntervention(run, from + part, commandCursor(run, command)),
  );
  return {
    first,
    ...(second !== undefined && { second }),
    parts: to - from,
    kind: parts[0] && kindAt(run, commandCursor(run, parts[0]), parts[0]),
  };
}

/** The first cursor at which this run and one with other acts differ, as far as this run is simulated. */
export async function firstDifference(run: PageRun, acts: readonly ScenarioCommand[]): Promise<number> {
  const mine = run.session.interventions;
  const first = countCommonStart(mine, acts);
  const divergent = [mine[first], acts[first]].filter((act) => act !== undefined);
  if (divergent.length === 0) return run.length;
  const soonest = Math.min(...divergent.map(({ atMs }) => atMs));
  await moveFrom(run, 0, { kind: 'time', target: toMicroseconds(soonest) });
  return Math.min(run.length, ...divergent.map((act) => commandCursor(run, act)));
}

/** The playhead position at which a command was given: the inverse of `placeCommand()`. */
export function commandCursor(run: PageRun, { atMs, after = 0 }: Place): number {
  return cursorAt(run, toMicroseconds(atMs) - 1) + after;
}
