/**
 * Replaces or removes one fault of the open run, and replays all else that was done. That is one action for
 * undo, and makes no branch.
 */
import { affects } from '../../../core/kernel/commands/traits.ts';
import { isSameData } from '../../../core/kernel/crypto/canonical.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { type Scenario, type ScenarioCommand, toMicroseconds } from '../../../core/scenario/types.ts';
import { formatCount } from '../../../core/text/names.ts';
import { forkRun } from '../../branches/fork.ts';
import { isBefore, type Place, placeCommand } from '../../branches/intervention.ts';
import { type RunFault, withoutFellow } from '../../branches/without/faults.ts';
import { findSamePlace } from '../../branches/without/repeat-action.ts';
import {
  type NewAction,
  placeOf,
  type Replay,
  reach,
  replay,
  type Step,
} from '../../branches/without/replay.ts';
import { findFaults, type ScriptFault } from '../../branches/without/script-faults.ts';
import { movedTo } from '../../local-view/shown.ts';
import type { Moved, Problem } from '../../open/call.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { cursorAt, moveFrom } from '../../playback/moves.ts';
import type { PageRun } from '../../run/page-run.ts';
import { forkedAt, type PageSession, withInterventions, withScenario } from '../../run/page-session.ts';
import { createOwnTest } from './read.ts';

export interface Change {
  /** The script of the open run, to which the fault's commands belong. */
  readonly script: readonly SingleCommand[];
  readonly fault: RunFault;
  /** What takes the fault's place, beginning with its start. Empty if it is removed. */
  readonly actions: readonly NewAction[];
  /** What undo calls this change. */
  readonly words: string;
}

/** A step, and whether it belongs to the user or to the scenario. */
interface OwnedStep {
  readonly step: Step;
  readonly isOwn: boolean;
}

export async function changeFault(
  session: OpenSession,
  cursor: number,
  change: Change,
): Promise<Moved | Problem> {
  const { run: open, branches } = session;
  const { fault, actions } = change;
  const steps = listSteps(open, change);
  const changedAt = Math.min(fault.at ?? 0, ...actions.map(({ place }) => toMicroseconds(place.atMs)));
  const { scenario } = fault.remove();
  const replayed = await replay(
    session,
    scenario,
    steps.map(({ step }) => step),
    changedAt,
  );
  const changed = toSession(open, scenario, change, steps, replayed);
  if ('problem' in changed) return changed;

  const now = placeCommand(open.recording, cursor, { do: '' });
  const target = await findPlayhead(open, replayed, now, steps, actions);
  const next = await forkRun(session, forkedAt(changed, cursorAt(open, changedAt - 1)), target);
  const act = { first: change.words, parts: 1, kind: 'edit' } as const;
  branches.act(next, { session: open.session, cursor, act }, false);
  branches.current.seen = 0;
  const moved = movedTo(session, (await moveFrom(next, 0, { kind: 'event', target })).cursor);
  const sideEffects = describeSideEffects(replayed);
  return sideEffects === '' ? moved : { ...moved, sideEffects };
}

/** The changed script in order of time. The fault keeps its position among the commands of its moment. */
function listSteps(open: PageRun, { script, fault: { source }, actions }: Change): readonly OwnedStep[] {
  const isOwn = createOwnTest(open);
  const first = typeof source === 'string' ? null : source.causes[0];
  const removed = new Set(typeof source === 'string' ? [] : listRemoved(script, source, actions));
  const steps: OwnedStep[] = [];
  for (const original of script) {
    if (original === first) steps.push(...actions.map((step) => ({ step, isOwn: isOwn(original) })));
    if (removed.has(original)) continue;
    const command = first?.do === 'behave' ? withoutFellow(original, first.replica) : original;
    const last = steps.at(-1);
    const action = last?.isOwn === isOwn(original) && !('place' in last.step) ? last.step : null;
    if (action === null || isBefore(action[0], command))
      steps.push({ step: [command], isOwn: isOwn(original) });
    else steps.splice(-1, 1, { step: [...action, command], isOwn: isOwn(original) });
  }
  return steps.sort((a, b) => comparePlaces(placeOf(a.step), placeOf(b.step)));
}

function comparePlaces(a: Place, b: Place): number {
  return Number(isBefore(b, a)) - Number(isBefore(a, b));
}

/** The payments that the Lie tool has added go with its lie, unless another liar may need them. */
function listRemoved(
  script: readonly SingleCommand[],
  { causes, dependents }: ScriptFault,
  actions: readonly NewAction[],
): readonly SingleCommand[] {
  const [first] = causes;
  const isOnlyLie = findFaults(script).filter((other) => other.causes[0].do === 'behave').length === 1;
  const isPlannedAgain = actions.length === 0 || dependents.some((command) => command.do === 'control');
  if (first.do !== 'behave' || !isOnlyLie || !isPlannedAgain) return [...causes, ...dependents];
  const following = script.slice(script.indexOf(first) + 1);
  const end = following.findIndex((command) => !command.joins || command.atMs !== first.atMs);
  const payments = following.slice(0, end < 0 ? undefined : end).filter((part) => affects(part, 'client'));
  return [...causes, ...dependents, ...payments];
}

/** A scenario whose commands have stayed the same is kept, so that a link can still name it by its id. */
function toSession(
  open: PageRun,
  scenario: Scenario,
  { script }: Change,
  steps: readonly OwnedStep[],
  replayed: Replay,
): PageSession | Problem {
  const commandsOf = (isOwn: boolean): readonly ScenarioCommand[] =>
    replayed.commands.filter((_, index) => steps[index]?.isOwn === isOwn).flat();
  const isOwn = createOwnTest(open);
  const prepared = commandsOf(false);
  const wasPrepared = script.filter((command) => !isOwn(command));
  const isSame = scenario === open.session.scenario && isSameData(prepared, wasPrepared);
  const session = isSame ? open.session : withScenario(open.session, { ...scenario, commands: prepared });
  return 'problem' in session ? session : withInterventions(session, commandsOf(true));
}

/**
 * The playhead keeps its moment. It follows a fault that has moved beyond it, and stands just behind the
 * commands of the change if they are given at that moment.
 */
async function findPlayhead(
  open: PageRun,
  { run, commands }: Replay,
  now: Place,
  steps: readonly OwnedStep[],
  actions: readonly NewAction[],
): Promise<number> {
  const start = actions[0]?.place;
  const hasMoved = start?.after === Number.MAX_SAFE_INTEGER && isBefore(now, start);
  const place = hasMoved ? start : now;
  const at = toMicroseconds(place.atMs);
  await reach(open, at, open);
  await reach(run, at, open);
  const last = steps.findLastIndex(({ step }) => !isBefore(place, placeOf(step)));
  const [first, ...parts] = commands[last] ?? [];
  const isHere = actions.some((action) => action === steps[last]?.step && !isBefore(action.place, place));
  if (!isHere || first?.after === undefined) return findSamePlace(place, open, run);
  return cursorAt(run, at - 1) + first.after + 1 + parts.length;
}

/** Empty if all other actions are still possible. */
function describeSideEffects({ unmatched, refused }: Replay): string {
  const describe = (words: readonly string[], one: string, many: string): string[] => {
    if (words.length === 0) return [];
    if (words.length === 1) return [`One later action ${one}: ${words[0]}.`];
    return [`${formatCount(words.length, 'later action')} ${many}. The first is that ${words[0]}.`];
  };
  return [
    ...describe(
      unmatched,
      'no longer finds its message, so it is removed',
      'no longer find their messages, so they are removed',
    ),
    ...describe(refused, 'now has no effect', 'now have no effect'),
  ].join(' ');
}
