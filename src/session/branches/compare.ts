/** Compares two branches: where their traces diverge, and which milestones differ after that. */

import type { Endpoint, TimeUs } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { Milestone, WhatDiffers } from '../frames/difference.ts';
import { explainEvent } from '../frames/text/explain.ts';
import { valueNameAt } from '../history/block-names.ts';
import { limits } from '../limits.ts';
import { cursorAt } from '../playback/moves.ts';
import { namedWording } from '../run/named-wording.ts';
import type { PageRun } from '../run/page-run.ts';
import { isSameProtocol, sharedEvents } from './beside.ts';
import { findDifferentStep } from './first-step.ts';
import { shareLetters } from './shared-letters.ts';

export interface BranchComparison {
  /** The number of events that both runs have in common, from the start. */
  readonly shared: number;
  /** The time up to which both runs are compared. */
  readonly until: TimeUs;
  /** In order of time, up to a limit. Between two branches, the first is where the traces diverge. */
  readonly differences: readonly BranchDifference[];
}

export interface BranchDifference {
  /** The earlier of the two times. */
  readonly at: TimeUs;
  /** The run in which it happens at that time; in the other it happens later or never. */
  readonly side: 'here' | 'there' | 'both';
  /** The cursors just after the event in each run; null where it did not happen. */
  readonly here: number | null;
  readonly there: number | null;
  /** The replica or client concerned. */
  readonly where: Endpoint | null;
  readonly what: WhatDiffers;
}

/** First simulates the shorter run further, so that a missing event is not reported too early. */
export async function compareRuns(here: PageRun, there: PageRun, upTo: TimeUs): Promise<BranchComparison> {
  await reachSameTime(here, there, upTo);
  shareLetters(here, there);
  const until = Math.min(knownUntil(here), knownUntil(there));
  const same = isSameProtocol(here, there);
  const shared = same ? sharedEvents(here, there) : 0;
  const first = same ? divergence(here, there, shared) : null;
  const milestones = milestoneDifferences(here, there, { shared, until, same });
  const all = [...(first === null ? [] : [first]), ...milestones];
  return { shared, until, differences: all.slice(0, limits.differences) };
}

/** The traces diverge at the fault's own command, so this comparison begins with its first effect. */
export async function compareWithout(here: PageRun, there: PageRun, upTo: TimeUs): Promise<BranchComparison> {
  const { shared, until, differences } = await compareRuns(here, there, upTo);
  const milestones = differences.filter(({ what }) => 'milestone' in what);
  const step = findDifferentStep(here, there, shared, Math.min(until, milestones[0]?.at ?? until));
  if (step === null) return { shared, until, differences: milestones };
  const { at, replica, what } = step;
  const cursors = { here: cursorAt(here, at), there: cursorAt(there, at) };
  // The open run may have no event at that time. Then only the clock can go there.
  const side = cursors.here > cursorAt(here, at - 1) ? 'both' : 'there';
  const first = { at, side, ...cursors, where: replica, what } as const;
  return { shared, until, differences: [first, ...milestones.filter((later) => later.at > at)] };
}

async function reachSameTime(here: PageRun, there: PageRun, upTo: TimeUs): Promise<void> {
  const goal = Math.max(endTime(here), endTime(there), upTo);
  for (const run of [here, there]) {
    const begun = run.length;
    await run.extend(
      () => run.assembly.engine.state.now > goal || run.length - begun >= limits.eventsToCompare,
    );
  }
}

function endTime({ recording }: PageRun): TimeUs {
  return recording.log.index.timeOf(recording.length - 1);
}

/** A run that has ended is known for all time; another one up to the current instant. */
function knownUntil({ ended, assembly }: PageRun): TimeUs {
  if (ended !== null) return Number.MAX_SAFE_INTEGER;
  const { atRest, state } = assembly.engine;
  return atRest ? state.now : state.now - 1;
}

function divergence(here: PageRun, there: PageRun, shared: number): BranchDifference | null {
  const ours = here.recording.event(shared);
  const theirs = there.recording.event(shared);
  if (ours === undefined || theirs === undefined) return null;
  const words = (event: TraceEvent, run: PageRun): string => explainEvent(event, namedWording(run)).sentence;
  const events = { here: words(ours, here), there: words(theirs, there) };
  const where = eventEndpoint(ours) ?? eventEndpoint(theirs);
  return { ...whichIsFirst(ours, theirs), here: shared + 1, there: shared + 1, where, what: { events } };
}

/** The run in which it does not happen is later than any. */
function whichIsFirst(ours?: { readonly at: TimeUs }, theirs?: { readonly at: TimeUs }) {
  const [here, there] = [ours?.at ?? Number.POSITIVE_INFINITY, theirs?.at ?? Number.POSITIVE_INFINITY];
  const side = here === there ? 'both' : here < there ? 'here' : 'there';
  return { at: Math.min(here, there), side } as const;
}

export function eventEndpoint(event: TraceEvent): Endpoint | null {
  if (event.kind === 'replica') return event.replica;
  if (event.kind === 'client') return event.client;
  if (event.kind === 'lost') return event.envelope.to;
  return 'replica' in event.command ? event.command.replica : null;
}

interface MilestoneHit {
  readonly key: string;
  readonly where: Endpoint | null;
  readonly milestone: Milestone;
  readonly outcome: string;
  readonly at: TimeUs;
  readonly cursor: number;
}

/** The events after the common ones, up to the time that both runs have reached. */
interface CompareRange {
  readonly shared: number;
  readonly until: TimeUs;
  /** True if one protocol runs in both. Otherwise only answers, decisions and violations are compared. */
  readonly same: boolean;
}

function milestoneDifferences(here: PageRun, there: PageRun, range: CompareRange): BranchDifference[] {
  const ours = milestonesFrom(here, range);
  const theirs = milestonesFrom(there, range);
  const differences: BranchDifference[] = [];
  for (const key of new Set([...ours.keys(), ...theirs.keys()])) {
    const difference = describeDifference(ours.get(key), theirs.get(key));
    if (difference !== null) differences.push(difference);
  }
  const place = ({ here, there }: BranchDifference): number => here ?? there ?? 0;
  return differences.sort((a, b) => a.at - b.at || place(a) - place(b));
}

function describeDifference(
  ours: MilestoneHit | undefined,
  theirs: MilestoneHit | undefined,
): BranchDifference | null {
  const known = ours ?? theirs;
  if (known === undefined || (ours?.at === theirs?.at && ours?.outcome === theirs?.outcome)) return null;
  const isSame = ours === undefined || theirs === undefined || ours.outcome === theirs.outcome;
  return {
    ...whichIsFirst(ours, theirs),
    here: ours?.cursor ?? null,
    there: theirs?.cursor ?? null,
    where: known.where,
    what: {
      milestone: known.milestone,
      here: ours?.at ?? null,
      there: theirs?.at ?? null,
      ...(!isSame && { outcomes: { here: ours.outcome, there: theirs.outcome } }),
    },
  };
}

/** Keeps the first milestone of each key: a replica executes a slot once and enters a view once. */
function milestonesFrom(run: PageRun, { shared, until, same }: CompareRange): Map<string, MilestoneHit> {
  const found = new Map<string, MilestoneHit>();
  for (const milestone of collectMilestones(run, shared, same).sort((a, b) => a.cursor - b.cursor)) {
    if (milestone.at > until) break;
    if (!found.has(milestone.key)) found.set(milestone.key, milestone);
  }
  return found;
}

/** Executions, results, views and violations after the first `shared` events. */
function collectMilestones(run: PageRun, shared: number, same: boolean): MilestoneHit[] {
  const { log } = run.recording;
  const { work, viewChanges } = log;
  const { viewWord, spec } = run.assembly.manifest;
  const at = (cursor: number) => ({ cursor, at: log.index.timeOf(cursor - 1) });
  const executed = work.executions.slice(work.executionsUpTo(shared)).flatMap((execution) => {
    const { replica, slot, digest, cursor } = execution;
    if (digest === undefined) return [];
    const outcome = (digest && valueNameAt(run, digest, cursor)) ?? 'no request';
    const milestone = { does: 'executes', replica, slot } as const;
    return [{ ...at(cursor), key: `executed ${replica} ${slot}`, where: replica, milestone, outcome }];
  });
  const accepted = work.acceptances.slice(work.acceptancesUpTo(shared)).map((acceptance) => {
    const { client, timestamp, cursor } = acceptance;
    const milestone = { does: 'accepts', client, request: timestamp } as const;
    return { ...at(cursor), key: `accepted ${client} ${timestamp}`, where: client, milestone, outcome: '' };
  });
  const entered = viewChanges
    .slice(viewChanges.countUpTo((change) => change.cursor, shared))
    .map(({ replica, view, cursor }) => {
      const milestone = {
        does: 'enters',
        replica,
        view,
        ...(viewWord !== undefined && { viewWord }),
      } as const;
      return { ...at(cursor), key: `view ${replica} ${view}`, where: replica, milestone, outcome: '' };
    });
  const violated = log.marks.flatMap(({ broken, cursor }) => {
    if (broken === undefined || cursor <= shared) return [];
    const milestone = { does: 'violates', property: broken.property } as const;
    return [{ ...at(cursor), key: `violated ${broken.property}`, where: null, milestone, outcome: '' }];
  });
  const results = spec?.values ? executed : accepted;
  return [...(same ? [...executed, ...accepted, ...entered] : results), ...violated];
}
