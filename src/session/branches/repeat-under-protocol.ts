/**
 * Repeats the user's actions under another protocol. Each tool is used again on the same target at the same
 * time, so a protocol plays the same run on either side of a comparison.
 */
import { retryWithAllLoaded } from '../../assembly/on-demand/load.ts';
import { affects } from '../../core/kernel/commands/traits.ts';
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import { SMALL_AMOUNT } from '../faults/payments.ts';
import { planSession } from '../faults/service.ts';
import type { FaultCommand } from '../frames/frame.ts';
import { limits } from '../limits.ts';
import type { Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { playToEnd, playUntil } from '../outcome/play-to-end.ts';
import { openingCursor } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { type PageSession, withInterventions } from '../run/page-session.ts';
import { isBeforeStart } from '../run/run-start.ts';
import { isSameRun } from '../run/session-data.ts';
import { cursorAfterAct, isBefore, placeCommand } from './intervention.ts';
import { findSameFault } from './same-fault.ts';
import { adaptCommands, listWrittenCommands, underProtocol } from './under-protocol.ts';
import type { UserAction } from './user-actions.ts';
import { caughtFlights, cursorOfPlace, findSamePlace } from './without/repeat-action.ts';

interface Repetition {
  readonly original: PageSession;
  /** The other protocol's session without any action. */
  readonly base: PageSession;
  readonly steps: readonly Step[];
}

interface Step extends Progress {
  readonly action: UserAction;
}

/** The other protocol's session after an action. */
interface Progress {
  readonly session: PageSession;
  /** Where the playhead would stand. */
  readonly cursor: number;
  /** The number of actions so far that were impossible there. */
  readonly refused: number;
}

/** How each session came about, so that a further action repeats no earlier one. */
const repetitions = new WeakMap<PageSession, Repetition>();

/** @param before an earlier result. It is returned if the user has done nothing since. */
export async function repeatUnderProtocol(
  open: OpenSession,
  id: string,
  before?: PageSession,
): Promise<PageSession | Problem> {
  const original = open.run.session;
  const adapted = await retryWithAllLoaded(() => underProtocol(original, id));
  if ('problem' in adapted) return adapted;
  const { actions, unplayed } = adapted;
  const earlier = before && repetitions.get(before);
  // An action may need a larger cluster than the earlier ones.
  const isSameBase =
    earlier !== undefined &&
    isSameRun(earlier.original, original) &&
    isSameData(earlier.base.scenario, adapted.session.scenario);
  const { base, steps: known } = isSameBase ? earlier : { base: adapted.session, steps: [] };
  const steps = keepUnchanged(known, actions);
  if (isSameBase && before && steps.length === Math.max(known.length, actions.length)) return before;

  const repeater = new Repeater(open, steps.at(-1) ?? { session: base, cursor: 0, refused: 0 });
  for (const action of actions.slice(steps.length)) {
    if (isCopied(action, steps)) repeater.copy(action);
    else await repeater.repeat(action);
    steps.push({ ...repeater.progress, action });
  }
  const others = unplayed.others + repeater.progress.refused;
  const session = { ...(await repeater.finish()), unplayed: { ...unplayed, others } };
  repetitions.set(session, { original, base, steps });
  return session;
}

/** Planning takes too long for a stream of payments. But after a lie, other clients and payers are free. */
function isCopied({ commands: [first] }: UserAction, earlier: readonly Step[]): boolean {
  if (first.do !== 'submit') return false;
  if (earlier.length >= limits.actionsToRepeat) return true;
  return first.row.amount === SMALL_AMOUNT && !earlier.some(({ action }) => action.kind === 'lie');
}

function keepUnchanged(steps: readonly Step[], actions: readonly UserAction[]): Step[] {
  const changed = steps.findIndex(({ action }, index) => !isSameData(action, actions[index] ?? null));
  return steps.slice(0, changed < 0 ? steps.length : changed);
}

/** It simulates only when an action needs that. */
class Repeater {
  progress: Progress;
  private readonly open: OpenSession;
  /** A copy of the open run, which must not show its future. */
  private original: PageRun | null = null;
  /** A run whose events are those of `progress` up to its cursor. */
  private past: PageRun | null = null;

  constructor(open: OpenSession, progress: Progress) {
    this.open = open;
    this.progress = progress;
  }

  /** The command goes to the start of its instant, or behind the earlier actions in it. */
  copy({ commands: [{ after: _after, ...command }] }: UserAction): void {
    const { session } = this.progress;
    const last = session.interventions.at(-1);
    const place = last?.atMs === command.atMs && last.after !== undefined && { after: last.after };
    const checked = withInterventions(session, [{ ...command, ...place }]);
    this.past = null;
    if ('problem' in checked) {
      this.refuse();
      return;
    }
    const interventions = [...session.interventions, ...checked.interventions];
    this.progress = { ...this.progress, session: { ...session, interventions } };
  }

  async repeat(action: UserAction): Promise<void> {
    const [first] = action.commands;
    const at = toMicroseconds(first.atMs);
    const playable = adaptCommands(this.progress.session, listWrittenCommands(action));
    if (action.kind === 'other' && playable.length === 0) return;
    const original = await this.simulateOriginal(at);
    const copy = await this.open.openCopy(this.progress.session, this.findPast());
    await playUntil(
      copy,
      this.progress.cursor,
      ({ assembly }) =>
        () =>
          assembly.engine.state.now > at || null,
    );
    const { run } = copy;
    const cursor = isBeforeStart(first) ? await openingCursor(run) : findSamePlace(first, original, run);
    const here = { run: original, cursor: cursorOfPlace(original, first) };
    // A form cuts a link only for the messages that are sent from then on.
    const sparesFlights =
      affects(first, 'links') && !caughtFlights(action.commands, original.frame(here.cursor));
    const fault = findSameFault(action, playable, here, { run, cursor });
    const planned =
      sparesFlights && 'commands' in fault
        ? placeAt(run, cursor, at, fault.commands)
        : await planSession(run, cursor, fault, at);
    if ('problem' in planned) return this.refuse();

    const { changed } = planned;
    // An action at the start may be placed before all events.
    const next = await this.open.openCopy(changed, { run, cursor: at === 0 ? 0 : cursor });
    const start = await openingCursor(next.run);
    await next.run.extend(() => next.run.length > cursor);
    const playhead = changed.interventions.every(isBeforeStart)
      ? start
      : await cursorAfterAct(next.run, cursor);
    this.past = next.run;
    this.progress = { ...this.progress, session: changed, cursor: playhead };
  }

  /** A played liar's later statements are preselected now, because nobody presses Deliver in this run. */
  async finish(): Promise<PageSession> {
    const { session, cursor } = this.progress;
    if (!session.interventions.some((command) => command.do === 'control')) return session;
    const run = this.past ?? (await this.open.openCopy(session, null)).run;
    await run.extend(() => run.length >= cursor);
    return (await playToEnd(this.open, session, { run, cursor })).run.session;
  }

  private refuse(): void {
    this.progress = { ...this.progress, refused: this.progress.refused + 1 };
  }

  private findPast(): { readonly run: PageRun; readonly cursor: number } | null {
    return this.past && { run: this.past, cursor: this.progress.cursor };
  }

  private async simulateOriginal(at: TimeUs): Promise<PageRun> {
    const { run } = this.open;
    if (run.assembly.engine.state.now > at) return run;
    const copy = this.original ?? (await this.open.openCopy(run.session, { run, cursor: run.length })).run;
    this.original = copy;
    await copy.extend(() => copy.assembly.engine.state.now > at);
    return copy;
  }
}

function placeAt(run: PageRun, cursor: number, at: TimeUs, commands: readonly FaultCommand[]) {
  const place = placeCommand(run.recording, cursor, { do: '' }, at);
  const kept = run.session.interventions.filter((other) => isBefore(other, place));
  const placed = commands.map((command) => placeCommand(run.recording, cursor, command, at));
  const changed = withInterventions(run.session, [...kept, ...placed]);
  return 'problem' in changed ? changed : { changed };
}
