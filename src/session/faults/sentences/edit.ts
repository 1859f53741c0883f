/**
 * Adds, replaces or removes one fault of the open run, and replays all else that was done. That is one action
 * for undo, and makes no branch.
 */
import { affects } from '../../../core/kernel/commands/traits.ts';
import { isSameData } from '../../../core/kernel/crypto/canonical.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { type Scenario, type ScenarioCommand, toMicroseconds } from '../../../core/scenario/types.ts';
import { commandCursor } from '../../branches/carried.ts';
import { forkRun } from '../../branches/fork.ts';
import { isBefore, type Place, placeCommand } from '../../branches/intervention.ts';
import { sideEffectWords } from '../../branches/text/fault-names.ts';
import { type RunFault, withoutFellow } from '../../branches/without/faults.ts';
import { continuesAction, findSamePlace } from '../../branches/without/repeat-action.ts';
import {
  type NewAction,
  placeOf,
  type Replay,
  reach,
  replay,
  type Step,
} from '../../branches/without/replay.ts';
import { findFaults, readScript, type ScriptFault } from '../../branches/without/script-faults.ts';
import { movedTo } from '../../local-view/shown.ts';
import { type Moved, type Problem, withSideEffects } from '../../open/call.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { cursorAt, moveFrom } from '../../playback/moves.ts';
import type { PageRun } from '../../run/page-run.ts';
import { forkedAt, type PageSession, withInterventions, withScenario } from '../../run/page-session.ts';
import { findConflict } from './conflicts.ts';
import { createOwnTest } from './read.ts';

export interface Change {
  /** The session that is changed. It has the same events as the open run, as far as the user has seen. */
  readonly from: PageSession;
  /** Its script, to which the fault's commands belong. */
  readonly script: readonly SingleCommand[];
  /** Null if a fault is added. */
  readonly fault: RunFault | null;
  /** What takes the fault's place, beginning with its start. Empty if it is removed. */
  readonly actions: readonly NewAction[];
  /** The commands that go, if the rest of the fault stays. */
  readonly replaces?: readonly SingleCommand[] | undefined;
  /** What undo calls this change. */
  readonly words: string;
}

export interface PlannedChange {
  readonly changed: PageSession;
  /** A copy without workers that has the same events, and the playhead in it. */
  readonly run: PageRun;
  readonly cursor: number;
  /** Empty if all other actions are still possible. */
  readonly sideEffects: string;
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
  const planned = await planChange(session, cursor, change);
  if ('problem' in planned) return planned;
  const { changed, cursor: target, sideEffects } = planned;
  const next = await forkRun(session, changed, target);
  const act = { first: change.words, parts: 1, kind: 'edit' } as const;
  branches.act(next, { session: open.session, cursor, act }, false);
  branches.current.seen = 0;
  const moved = await movedTo(session, (await moveFrom(next, 0, { kind: 'event', target })).cursor);
  return withSideEffects(moved, sideEffects);
}

/** Works the change out on copies, so the open run stays as it is. */
export async function planChange(
  session: OpenSession,
  cursor: number,
  change: Change,
): Promise<PlannedChange | Problem> {
  const { from, fault, actions, replaces } = change;
  const original = await openOriginal(session, from);
  const steps = listSteps(original.run, change);
  const times = actions.map(({ place }) => toMicroseconds(place.atMs));
  const changedAt = Math.min(...times, ...(fault === null ? [] : [fault.at ?? 0]));
  const { scenario } = fault === null || replaces ? from : fault.remove();
  const bareSteps = steps.map(({ step }) => step);
  const replayed = await replay(original, scenario, bareSteps, changedAt);
  const changed = toSession(original.run, scenario, change, steps, replayed);
  if ('problem' in changed) return changed;
  const edited = typeof fault?.source === 'object' ? fault.source.causes[0] : undefined;
  const conflict = actions.length === 0 ? null : findConflict(change.script, edited, changed);
  if (conflict !== null) return { problem: conflict };
  const now = placeCommand(session.run.recording, cursor, { do: '' });
  const common =
    fault?.at === null && !replaces
      ? 0
      : findLastCommonCursor(original.run, change.script, readScript(changed));
  const withNotes = forkedAt({ ...changed, notes: session.run.session.notes }, common);
  const lostNotes = session.run.session.notes.length - withNotes.notes.length;
  return {
    changed: withNotes,
    run: replayed.run,
    cursor: await findPlayhead(original.run, replayed, now, steps, actions),
    sideEffects: sideEffectWords({ ...replayed, lostNotes }),
  };
}

/** The notes up to this cursor are about events that both scripts share. */
function findLastCommonCursor(
  run: PageRun,
  one: readonly SingleCommand[],
  other: readonly SingleCommand[],
): number {
  let same = 0;
  while (same < Math.min(one.length, other.length) && isSameData(one[same], other[same])) same++;
  const differing = [...one.slice(same, same + 1), ...other.slice(same, same + 1)];
  return Math.min(...differing.map((command) => commandCursor(run, command)));
}

/** The last copy, because a drag plans many changes of the same session. */
const originals = new WeakMap<OpenSession, OpenSession>();

async function openOriginal(session: OpenSession, from: PageSession): Promise<OpenSession> {
  const known = originals.get(session);
  if (known?.run.session === from) return known;
  const { run, seen } = session.branches.current;
  const cursor = Math.min(seen, run.length);
  const original = await session.openCopy(from, { run, cursor });
  await original.run.extend(() => original.run.length >= cursor);
  originals.set(session, original);
  return original;
}

/** The changed script in order of time. The fault keeps its position among the commands of its moment. */
function listSteps(open: PageRun, { script, fault, actions, replaces }: Change): readonly OwnedStep[] {
  const isOwn = createOwnTest(open);
  const source = typeof fault?.source === 'object' ? fault.source : null;
  const [first] = replaces ?? source?.causes ?? [];
  const removed = new Set(replaces ?? (source === null ? [] : listRemoved(script, source, actions)));
  const steps: OwnedStep[] = [];
  for (const original of script) {
    if (original === first) steps.push(...actions.map((step) => ({ step, isOwn: isOwn(original) })));
    if (removed.has(original)) continue;
    const command = first?.do === 'behave' && !replaces ? withoutFellow(original, first.replica) : original;
    const last = steps.at(-1);
    const action = last?.isOwn === isOwn(original) && !('place' in last.step) ? last.step : null;
    if (action === null || !continuesAction(action, command))
      steps.push({ step: [command], isOwn: isOwn(original) });
    else steps.splice(-1, 1, { step: [...action, command], isOwn: isOwn(original) });
  }
  if (first === undefined) steps.push(...actions.map((step) => ({ step, isOwn: true })));
  return steps.sort((a, b) => comparePlaces(placeOf(a.step), placeOf(b.step)));
}

function comparePlaces(a: Place, b: Place): number {
  return Number(isBefore(b, a)) - Number(isBefore(a, b));
}

/** The payments that the Lie tool has added go with its lie, unless a liar or a command needs them. */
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
  const removed = [...causes, ...dependents, ...payments];
  const staying = script.filter((command) => !removed.includes(command));
  const isNeeded = payments.some((payment) => staying.some((command) => namesClientOf(payment, command)));
  // A lie that is planned again brings its clients back.
  return isNeeded && actions.length === 0 ? [...causes, ...dependents] : removed;
}

/** True if the command names a client that exists only because of this payment. */
function namesClientOf(payment: SingleCommand, command: SingleCommand): boolean {
  if (payment.do !== 'submit' || !payment.newClient) return false;
  if ('client' in command && command.client === payment.client) return !('newClient' in command);
  return Object.values(command).flat(2).includes(`c${payment.client}`);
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
  const [start] = actions;
  const place = start?.isShown && isBefore(now, start.place) ? start.place : now;
  const at = toMicroseconds(place.atMs);
  await reach(open, at, open);
  await reach(run, at, open);
  const last = steps.findLastIndex(({ step }) => !isBefore(place, placeOf(step)));
  const [first, ...parts] = commands[last] ?? [];
  const isHere = actions.some((action) => action === steps[last]?.step && !isBefore(action.place, place));
  if (!isHere || first?.after === undefined) return findSamePlace(place, open, run);
  return cursorAt(run, at - 1) + first.after + 1 + parts.length;
}
