/**
 * Plays a changed script of the open run. The actions after the change are repeated one after the other, as a
 * user would repeat them, so each finds its own message or none.
 */
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import type { CommandEvent } from '../../../core/kernel/trace.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { type Scenario, type ScenarioCommand, toMicroseconds } from '../../../core/scenario/types.ts';
import { AFTER_ALL } from '../../../core/sim/instant.ts';
import { limits } from '../../limits.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { cursorAt } from '../../playback/moves.ts';
import { commandWords } from '../../run/command-words.ts';
import type { PageRun } from '../../run/page-run.ts';
import type { PageSession } from '../../run/page-session.ts';
import { isSameRun } from '../../run/session-data.ts';
import { type Intervention, type Place, placeCommand } from '../intervention.ts';
import {
  type Action,
  dependsOnRun,
  findNextWaiting,
  findSamePlace,
  type RepeatedAction,
  repeatAction,
} from './repeat-action.ts';

/** An action that the open run does not have. */
export interface NewAction {
  /** Where it would stand in the open run. */
  readonly place: Place;
  /** The playhead goes on to this action, if it is still to come. */
  readonly isShown?: boolean;
  /** Its commands, for the changed run as it is at that moment. */
  plan(run: PageRun, cursor: number): readonly Intervention[] | Promise<readonly Intervention[]>;
}

export type Step = Action | NewAction;

export interface Replay {
  /** All commands are among its interventions. */
  readonly run: PageRun;
  /** The commands that each step has become. */
  readonly commands: readonly (readonly ScenarioCommand[])[];
  /** The commands whose message is no longer in flight, in words. They are left out. */
  readonly unmatched: readonly string[];
  /** The commands that the simulator now refuses, in words. */
  readonly refused: readonly string[];
}

export function placeOf(step: Step): Place {
  return 'place' in step ? step.place : step[0];
}

/**
 * @param steps in order of time
 * @param changedAt no step before this time differs from the open run
 */
export async function replay(
  session: Pick<OpenSession, 'run' | 'begin'>,
  scenario: Scenario,
  steps: readonly Step[],
  changedAt: TimeUs,
): Promise<Replay> {
  // The scenario's commands are among the steps. An unchanged scenario lets both runs share their past.
  const bare = scenario.commands.length === 0 ? scenario : { ...scenario, commands: [] };
  const past = steps.flatMap((step) =>
    'place' in step || toMicroseconds(step[0].atMs) >= changedAt ? [] : [step],
  );
  const base = {
    ...session.run.session,
    scenario: bare,
    fromCatalogue: false,
    notes: [],
    interventions: past.flat(),
  };
  const repeated = await repeatSteps(session, base, steps.slice(past.length), changedAt);
  return { ...repeated, commands: [...past, ...repeated.commands] };
}

/** Adds the steps to a session that does not differ from the open run before `changedAt`. */
export async function repeatSteps(
  session: Pick<OpenSession, 'run' | 'begin'>,
  base: PageSession,
  steps: readonly Step[],
  changedAt: TimeUs,
): Promise<Replay> {
  const { run: open } = session;
  const commands: (readonly ScenarioCommand[])[] = [];
  const begin = (from: PageRun, at: TimeUs, tried: readonly ScenarioCommand[] = []): Promise<PageRun> => {
    const shared = isSameRun(from.session, base) ? { run: from, cursor: cursorAt(from, at - 1) } : null;
    const interventions = [...base.interventions, ...commands.flat(), ...tried];
    return session.begin({ ...base, interventions }, shared);
  };
  const unmatched: string[] = [];
  let run = await begin(open, changedAt);
  let lastAt = open.recording.log.commands.slice().at(-1)?.at ?? 0;
  while (commands.length < steps.length) {
    const step = steps[commands.length] as Step;
    const at = timeOf(step);
    const payments = await listLeadingPayments(steps.slice(commands.length), open);
    if (payments.length > 0) {
      // A long log has hundreds of them in a row, and one trial finds all their places.
      const last = toMicroseconds(payments.at(-1)?.atMs ?? 0);
      const trial = await begin(run, at, payments.map(toEndOfInstant));
      await trial.checkpointAt(last, open.length + limits.eventsToCompare);
      await reach(trial, last, open);
      commands.push(...placeAsTried(payments, trial).map((payment) => [payment]));
      lastAt = Math.max(lastAt, last);
      run = await begin(trial, last);
      continue;
    }
    const repeated = await takeStep(step, open, run);
    unmatched.push(...repeated.missing.map((message) => describeMissing(open, at, message)));
    commands.push(repeated.commands);
    lastAt = Math.max(lastAt, at);
    // A tool places its commands at the last instant before the step.
    run = await begin(run, Math.min(at, toMicroseconds(repeated.commands[0]?.atMs ?? at)));
  }
  // A planned action may lie beyond all that the user has seen.
  await reach(open, lastAt, run);
  await reach(run, lastAt, open);
  const refused = run.recording.log.commands.slice().filter((event) => isNewlyRefused(event, open));
  return { run, commands, unmatched, refused: refused.map((event) => commandWords(run, event)) };
}

function timeOf(step: Step): TimeUs {
  return toMicroseconds(placeOf(step).atMs);
}

/** The payments with which these steps begin, as long as each stands at one end of its instant. */
async function listLeadingPayments(steps: readonly Step[], open: PageRun): Promise<readonly SingleCommand[]> {
  const payments: SingleCommand[] = [];
  for (const step of steps) {
    if ('place' in step || step.length > 1 || step[0].do !== 'submit') break;
    const [payment] = step;
    if (payment.after !== undefined) {
      const isReached = await reach(open, timeOf(step), open);
      if (!isReached || findNextWaiting(payment, open) !== undefined) break;
    }
    payments.push(payment);
  }
  return payments;
}

function toEndOfInstant(payment: SingleCommand): SingleCommand {
  return payment.after === undefined ? payment : { ...payment, after: AFTER_ALL };
}

/** A payment that the trial has not reached keeps its place. */
function placeAsTried(
  payments: readonly SingleCommand[],
  { recording }: PageRun,
): readonly ScenarioCommand[] {
  const submitted = recording.log.commands.slice().filter(({ command }) => command.do === 'submit');
  const eventsAt = groupBy(submitted, ({ at }) => at);
  return [...groupBy(payments, ({ atMs }) => toMicroseconds(atMs))].flatMap(([at, together]) => {
    const events = eventsAt.get(at)?.slice(-together.length) ?? [];
    return together.map((payment, number) => {
      const event = events[number];
      const { after, ...unplaced } = payment;
      if (event === undefined || after === undefined) return payment;
      return placeCommand(recording, event.index, unplaced, at);
    });
  });
}

async function takeStep(step: Step, open: PageRun, run: PageRun): Promise<RepeatedAction> {
  if (!('place' in step) && !dependsOnRun(step)) return { commands: step, missing: [] };
  const at = timeOf(step);
  await run.checkpointAt(at, open.length + limits.eventsToCompare);
  const isReached = (await reach(open, at, open)) && (await reach(run, at, open));
  if ('place' in step) {
    const cursor = findSamePlace(step.place, open, run);
    const parts = await step.plan(run, cursor);
    const commands = parts.map((part, index) => {
      // A tool has placed and checked its commands.
      if ('atMs' in part) return part as ScenarioCommand;
      return placeCommand(run.recording, cursor, index > 0 ? { ...part, joins: true } : part, at);
    });
    return { commands, missing: [] };
  }
  if (isReached) return repeatAction(step, open, run);
  // Without the moment, the id of a message could hit another one.
  const missing = step.flatMap((command) => (affects(command, 'message') ? command.message : []));
  return { commands: step.filter((command) => !affects(command, 'message')), missing };
}

/** Simulates a run beyond an instant. False if that takes far more events than the open run has. */
export async function reach(run: PageRun, at: TimeUs, open: PageRun): Promise<boolean> {
  const limit = open.length + limits.eventsToCompare;
  const isBeyond = (): boolean => run.assembly.engine.state.now > at;
  await run.extend(() => isBeyond() || run.length >= limit);
  return isBeyond() || run.ended !== null;
}

function commandsAt(run: PageRun, at: TimeUs): readonly CommandEvent[] {
  return run.recording.log.commands.slice().filter((event) => event.at === at);
}

/** The open run may be too long to reach the command. */
function describeMissing(open: PageRun, at: TimeUs, message: string): string {
  const event = commandsAt(open, at).find(
    ({ command }) => affects(command, 'message') && command.message === message,
  );
  return event ? commandWords(open, event) : `a message is changed at ${inMs(at)}`;
}

function isNewlyRefused({ at, command, refused }: CommandEvent, open: PageRun): boolean {
  if (refused === null) return false;
  return !commandsAt(open, at).some((event) => event.refused !== null && event.command.do === command.do);
}
