/**
 * Judges the schedules of the exhaustive search with the verdicts of every other run. It writes their
 * remembered steps as a trace, so no replica has to run again.
 */

import type { CommandBody } from '../../core/kernel/commands/types.ts';
import type { Effect } from '../../core/kernel/effect.ts';
import type { Endpoint, ReplicaId } from '../../core/kernel/ids.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { Envelope, TraceEvent } from '../../core/kernel/trace.ts';
import type { HostParts } from '../../core/run/replica-process.ts';
import { endingViolation } from '../../core/sim/monitor.ts';
import { withReplicaState } from '../../core/sim/problems/event-details.ts';
import { limits } from './limits.ts';
import { required } from './local-states.ts';
import type { PathStep, SchedulePath } from './model.ts';

export function violates({ start, steps }: SchedulePath): boolean {
  const monitor = start.engine.monitor.clone();
  let index = start.engine.events;
  for (const step of steps) {
    const events = toTraceEvents(step, index, start.harness.parts);
    for (const event of events) monitor.observe(event);
    index += events.length;
  }
  start.harness.reach?.judged(monitor.withdrawn(), start.harness.parts.manifest.source?.findWrongReason());
  return endingViolation(monitor, start.harness.parts.plan.until) !== null;
}

function toTraceEvents(
  { move, offer, step, isForged }: PathStep,
  first: number,
  parts: HostParts,
): readonly TraceEvent[] {
  const [{ replicas }, { spec }] = [parts.plan, parts.manifest];
  const { replica } = step.to;
  const { effects, applied, root } = step.outcome;
  const at = first;
  const events: TraceEvent[] = [];
  const command = (body: CommandBody, sent: readonly Envelope[] = []): void => {
    const [index, done] = [first + events.length, { refused: null, note: null, root: null }];
    events.push({ kind: 'command', index, at, cause: -1, sent, command: { at, ...body }, ...done });
  };
  const input =
    move.kind === 'message'
      ? { kind: move.kind, envelope: createEnvelope(move.from, replica, move.message, at) }
      : move;
  if (input.kind === 'recover') {
    command({ do: 'crash', replica });
    command({ do: 'recover', replica });
  } else if (input.kind === 'message' && offer?.edits) {
    command({ do: 'alter', message: '', edits: offer.edits }, [input.envelope]);
  } else if (input.kind === 'message' && isForged) {
    const { from, message } = input.envelope;
    command({ do: 'say', replica: Number(from), to: [replica], content: { ...message } }, [input.envelope]);
  }
  const sent: Envelope[] = [];
  for (const effect of effects) {
    if (!('message' in effect)) continue;
    for (const to of receiversOf(effect, replica, replicas))
      sent.push(createEnvelope(replica, to, effect.message, at));
  }
  const index = first + events.length;
  const event = {
    kind: 'replica',
    index,
    at,
    cause: -1,
    sent,
    replica,
    input,
    effects,
    applied,
    root,
  } as const;
  events.push(
    spec === undefined ? event : withReplicaState(spec, event, { state: required(step.to.saved.state) }),
  );
  return events;
}

function receiversOf(effect: Effect, sender: ReplicaId, replicas: number): readonly Endpoint[] {
  if ('to' in effect) return [effect.to];
  const others: ReplicaId[] = [];
  for (let to = 0; to < replicas; to++) if (to !== sender) others.push(to);
  return others;
}

function createEnvelope(from: Endpoint, to: Endpoint, message: Message, sentAt: number): Envelope {
  const dueAt = sentAt + 1000 * limits.delayMs;
  return {
    from,
    to,
    number: 1,
    message,
    sentAt,
    dueAt,
    cause: -1,
    resend: false,
    duplicate: false,
    lost: null,
  };
}
