/**
 * What the learner sees at one moment of a run. Values have the letters that the page gives them in that run.
 */

import type { Digest } from '../../../core/kernel/ids.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import { letterOfNumber } from '../../../core/text/letters.ts';
import { RunLog } from '../../../session/history/run-log.ts';
import { limits } from '../model/limits.ts';
import { distinct } from '../model/pack/parts.ts';
import type { PackPractice } from '../model/pack/practice.ts';
import type { EarlierMessage, SeatInput, SeatView } from '../model/round.ts';
import { assumptionText, receivedText, sentText, timerInput } from '../text/seat.ts';
import type { PracticeRun } from './run.ts';
import type { SeatContext } from './seat.ts';
import { describeMessage, type SeatSituation } from './situations.ts';

/** A value that no message of the run names gets the next free letter. */
export function createLetters({ assembly, events }: PracticeRun): (digest: Digest) => string {
  const log = new RunLog(assembly.manifest, assembly.plan.replicas);
  log.values.namesEmptyRivals = true;
  for (const event of events) log.add(event, null);
  const { names } = log.values;
  return (digest) => {
    names.add({ digest, requests: null }, events.length);
    return letterOfNumber(names.find(digest)?.number ?? 0);
  };
}

export function createSeatView(
  { practice, events }: PracticeRun,
  event: ReplicaEvent,
  seat: SeatContext,
  { showState, note }: SeatSituation,
): SeatView {
  const { self, replicas, faults } = seat;
  const own = events
    .slice(0, event.index)
    .filter((past): past is ReplicaEvent => past.kind === 'replica' && past.replica === self);
  // A restart loses the timers and the messages.
  const past = own.slice(
    Math.max(
      0,
      own.findLastIndex(({ input }) => input.kind === 'recover'),
    ),
  );
  const running = listTimers([...past, { ...event, effects: [] }]);
  return {
    self,
    replicas,
    assumption: assumptionText(replicas, faults, practice.runs.lies.length > 0) + (note ? ` ${note}` : ''),
    input: describeInput(practice, event, seat),
    ...showState(),
    timers: practice.timers.filter((timer) => running.has(timer)),
    earlier: listEarlier(practice, past, seat),
  };
}

function describeInput(practice: PackPractice, { input }: ReplicaEvent, seat: SeatContext): SeatInput {
  if (input.kind !== 'message') return timerInput(input.kind === 'timer' ? input.timer : input.kind);
  const { message, from } = input.envelope;
  return { title: message.type, from: Number(from), text: '', ...describeMessage(practice, seat, message) };
}

function listTimers(events: readonly ReplicaEvent[]): ReadonlySet<string> {
  const running = new Set<string>();
  for (const { input, effects } of events) {
    if (input.kind === 'timer') running.delete(input.timer);
    for (const effect of effects) {
      if (effect.kind === 'arm') running.add(effect.timer);
      else if (effect.kind === 'disarm') running.delete(effect.timer);
    }
  }
  return running;
}

/** Equal messages of one sender are one line, at the place of the last. */
function listEarlier(
  practice: PackPractice,
  past: readonly ReplicaEvent[],
  seat: SeatContext,
): readonly EarlierMessage[] {
  const lines = new Map<string, EarlierMessage>();
  const envelopes = past.flatMap(({ input, sent }) =>
    input.kind === 'message' ? [input.envelope, ...sent] : sent,
  );
  for (const { message, from, to: receiver } of envelopes) {
    const content = describeMessage(practice, seat, message);
    if (content === null || typeof from !== 'number' || typeof receiver !== 'number') continue;
    const { value, text } = content;
    const key = [message.type, from, value, text].join();
    const to = distinct([...(lines.get(key)?.to ?? []), receiver]);
    const head = from === seat.self ? sentText(message, to, seat.replicas) : receivedText(message, from);
    lines.delete(key);
    lines.set(key, { from, to, ...(value && { value }), text: `${head}: ${text}` });
  }
  return [...lines.values()].slice(-limits.earlier);
}
