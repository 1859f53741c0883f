/**
 * Chooses what the guide says and what its button does from the state of the run, not from a count of
 * presses, so that it also fits after free play. This file covers the first payment and crashed replicas;
 * liars.ts covers the rest.
 */

import { isAllDone } from '../../../app/store/playback/move-shown.ts';
import { OPENING } from '../../../app/store/state/opening.ts';
import { surelyCorrect } from '../../../core/kernel/cluster.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { areEqual, weightOf } from '../../../core/kernel/members.ts';
import type { ClientFrame, Flight, Frame } from '../../../session/frames/frame.ts';
import { whyAt } from '../../../session/frames/why.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { GuideAct } from '../model/moment.ts';
import { leadersIn } from './acts.ts';
import { askedFor } from './camps.ts';
import { liarStep } from './liars.ts';
import type { GuideStep } from './types.ts';

/**
 * The step for a moment, or null if the guide has nothing to add.
 * @param storyHolds true if the scenario's story describes this run, with unchanged parameters
 */
export function guideAt(frame: Frame, info: RunInfo, storyHolds = true): GuideStep | null {
  const down = downIn(frame);
  const [client] = frame.clients;
  // The guide's lessons count replicas, not weights.
  const isPlain = frame.members?.history.every(areEqual) ?? true;
  const lies = isPlain && hasLiars(info) ? liarStep(frame, info) : null;
  if (lies !== null) return lies;
  // The alarm describes a broken promise, and the guide's sentences would be wrong.
  if (client === undefined || frame.broken !== undefined) return null;
  // Longer loads, lies and planned acts belong to other lessons. There it only describes what is in flight.
  const isFirstLesson =
    isPlain &&
    (info.load?.count ?? 1) <= 1 &&
    frame.faulty.now.length <= down.length &&
    (info.planned ?? 0) <= frame.at;
  const done = isAllDone(frame, info) ? allDone(frame) : null;
  if (!isFirstLesson) return opening(frame, info, storyHolds) ?? done ?? underWay(frame, info, client, down);
  const leap = skipToAnswer(frame, info, client, down);
  if (leap !== null) return leap;
  const waits = client.request !== null && client.request.state === 'waiting';
  if (down.length > info.faults) return waits ? stuck(frame, info, client, down) : done;
  if (client.request === null || waits || client.accepted === 0) return underWay(frame, info, client, down);
  return answered(frame, info, client, down);
}

/** The story of the liars needs one leader for all slots, which only a view change replaces. */
function hasLiars({ scenario, protocol }: RunInfo): boolean {
  return scenario.id === OPENING.id && protocol.tellsChanges === true;
}

const ROUND: GuideAct = { kind: 'round' };
const TO_ANSWER: GuideAct = { kind: 'until-answer' };

function opening(frame: Frame, info: RunInfo, storyHolds: boolean): GuideStep | null {
  const requests = info.load?.count ?? 1;
  if (frame.at > 0) return null;
  const [sentence] = storyHolds ? info.scenario.story : [];
  if (sentence !== undefined) return { said: { kind: 'story', sentence }, act: ROUND };
  if (requests <= 1) return null;
  return { said: { kind: 'requests', replicas: info.replicas, requests }, act: ROUND };
}

type Down = readonly ReplicaId[];

/** After a fault the client may wait through many idle rounds, so one press leads to its answer. */
function skipToAnswer(frame: Frame, info: RunInfo, client: ClientFrame, down: Down): GuideStep | null {
  const quiet = frame.inFlight.every((flight) => flight.idle);
  const waits = client.request?.state === 'waiting' && weightOf(frame.faulty, down) <= frame.faulty.limit;
  if (!quiet || !waits || faultsSoFar(frame, info) === 0) return null;
  return { said: { kind: 'only-idle', down }, act: TO_ANSWER };
}

/** The end of a run: its result, and what the visitor can do next. */
function allDone({ clients }: Frame): GuideStep {
  const accepted = clients.reduce((sum, client) => sum + client.accepted, 0);
  const canAsk = clients[0]?.request?.operation != null;
  return { said: { kind: 'all-done', answered: accepted }, act: { kind: canAsk ? 'send' : 'leave' } };
}

function underWay(frame: Frame, info: RunInfo, client: ClientFrame, down: Down): GuideStep {
  // After the first payment the visitor knows the rounds, so the button leads to the answer.
  const act =
    down.length > 0 && weightOf(frame.faulty, down) <= frame.faulty.limit && client.accepted > 0
      ? TO_ANSWER
      : ROUND;
  if (frame.at === 0 && down.length === 0) {
    const { replicas, faults, cluster } = info;
    const asked = client.request && askedFor(client.request);
    const said = {
      kind: 'first-request',
      replicas,
      faults,
      model: cluster.byWork ? 'work' : cluster.model,
      asked,
    } as const;
    return { said, act, lessons: true };
  }
  if (frame.inFlight.length === 0) {
    const timer = whyAt(frame, frame.at, null).timers.find(({ next }) => next) ?? null;
    return { said: { kind: 'nothing-sent', timer, down }, act };
  }
  return { said: { kind: 'messages', ...mostFrequent(frame, info), down }, act };
}

function answered(frame: Frame, info: RunInfo, client: ClientFrame, down: Down): GuideStep | null {
  const outcome = client.request?.outcome ?? '';
  const replica = lastBackup(frame);
  if (replica === null) return null;
  if (down.length > 0 && !answeredSince(frame, info))
    return { said: { kind: 'after-fault', down }, act: { kind: 'send' } };
  const max = maxDown(frame, info);
  if (down.length > 0 && max > info.faults) {
    return hasLiars(info)
      ? { said: { kind: 'crashes-over', down: max }, act: { kind: 'lie', liars: 1 } }
      : { said: { kind: 'yours', outcome }, act: { kind: 'leave' }, lessons: true };
  }
  const act = { kind: 'crash-and-send', replica } as const;
  if (down.length < info.faults) return { said: { kind: 'answered', outcome, down }, act };
  return { said: { kind: 'still-answered', outcome, replicas: info.replicas, down }, act };
}

/** Number of faults before the playhead. */
function faultsSoFar(frame: Frame, info: RunInfo): number {
  return info.marks.filter((mark) => mark.kind === 'fault' && mark.cursor <= frame.cursor).length;
}

/** The most replicas that were down at the same time, before the playhead. */
function maxDown(frame: Frame, info: RunInfo): number {
  const before = info.marks.filter(({ cursor }) => cursor <= frame.cursor);
  return before.reduce((max, { down = 0 }) => Math.max(max, down), 0);
}

/** True if a client was answered after the last fault, both before the playhead. */
function answeredSince(frame: Frame, info: RunInfo): boolean {
  const last = (kind: 'fault' | 'accepted') =>
    info.marks.findLast((mark) => mark.kind === kind && mark.cursor <= frame.cursor)?.cursor ?? 0;
  return last('accepted') > last('fault');
}

function stuck(frame: Frame, info: RunInfo, client: ClientFrame, down: Down): GuideStep {
  const [waits] = frame.replicas.flatMap(({ id, status, waiting }) =>
    status === 'up' && waiting !== null ? [{ replica: id, waiting }] : [],
  );
  if (waits === undefined || frame.inFlight.length > 0) return underWay(frame, info, client, down);
  const said = { kind: 'stuck', ...waits, needed: surelyCorrect(info.replicas, info.faults) } as const;
  return { said, act: { kind: 'recover', replica: down.at(-1) ?? 0 } };
}

/** Types that only relay messages count only if nothing else is in flight. */
function mostFrequent(frame: Frame, { protocol: { messages } }: RunInfo) {
  const moving = frame.inFlight.filter((flight) => !flight.idle);
  const small = messages.filter((style) => style.small === true).map(({ type }) => type);
  const first = moving.filter(({ summary }) => !small.includes(summary.type));
  const flights = first.length > 0 ? first : moving;
  const type = mostCommon(flights);
  return {
    flights: flights.filter(({ summary }) => summary.type === type),
    style: messages.find((entry) => entry.type === type),
    isNew: frame.clients.every(({ accepted }) => accepted === 0),
  };
}

function mostCommon(flights: readonly Flight[]): string | null {
  const counts = new Map<string, number>();
  for (const { summary } of flights) counts.set(summary.type, (counts.get(summary.type) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? null;
}

/** The running backup with the highest number. */
function lastBackup(frame: Frame): number | null {
  const leaders = leadersIn(frame);
  return frame.replicas.findLast(({ id, status }) => status === 'up' && !leaders.includes(id))?.id ?? null;
}

function downIn({ replicas }: Frame): Down {
  return replicas.filter(({ status }) => status === 'crashed').map(({ id }) => id);
}
