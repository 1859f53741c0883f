/**
 * Computes what a liar could change: the fields of a replica's next message of a type, or of a message in
 * flight, from the protocol's lie kit. Looking ahead may simulate more events, but does not change the run.
 */

import type { Effect } from '../../core/kernel/effect.ts';
import type { Endpoint, ReplicaId } from '../../core/kernel/ids.ts';
import type { LieField } from '../../core/kernel/lie.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import { findValueField } from '../../core/kernel/verdicts/values.ts';
import { formatText } from '../../core/text/fill.ts';
import { findEnvelope } from '../history/find-envelope.ts';
import { notSent } from '../inspection/inspect-message.ts';
import { limits } from '../limits.ts';
import { noSuchReplica, type Problem } from '../open/call.ts';
import type { PageRun } from '../run/page-run.ts';

/** What a liar could send instead of one of its messages. */
export interface LieOptions extends LieVote {
  /** The types that the replica sends from here on, in order; for a message in flight, only its own. */
  readonly types: readonly string[];
  /** The honest message in words. */
  readonly text: string;
  readonly to: readonly Endpoint[];
  /** Later votes for the same value, by any replica, ordered by replica. */
  readonly votes: readonly LieVote[];
}

/** A replica's next message of a type for the same value, view and slot. */
export interface LieVote {
  readonly replica: ReplicaId;
  readonly type: string;
  readonly view: number | null;
  readonly slot: number | null;
  readonly fields: readonly LieField[];
}

/** With a null `type`, the next message of any type. */
export async function lieSheet(
  run: PageRun,
  cursor: number,
  replica: ReplicaId,
  type: string | null,
): Promise<LieOptions | Problem> {
  const wrong = noSuchReplica(run, replica);
  if (wrong !== null) return wrong;
  const state = run.recording.pictureAt(cursor).replicas[replica];
  if (state?.status === 'crashed')
    return { problem: `R${replica} is down: it sends nothing, so it cannot lie` };
  await run.extend(() => run.length >= cursor + limits.lieAhead);
  const sent = sentFrom(run, cursor, replica);
  const types = [...new Set(sent.map(({ message }) => message.type))];
  const next = sent.find(({ message }) => type === null || message.type === type);
  if (next === undefined)
    return { problem: `R${replica} sends ${type === null ? 'nothing' : `no ${type}`} in what comes next` };
  const sheet = buildLieSheet(run, replica, next.message, next.to, next.cursor, types);
  return 'problem' in sheet ? sheet : { ...sheet, votes: votesAfter(run, next) };
}

/** For a message in flight: what its sender could have sent instead. */
export function alterSheet(run: PageRun, cursor: number, id: string): LieOptions | Problem {
  const found = findEnvelope(run.recording, cursor, id);
  if (found === null) return notSent(run, id);
  const { from, to, message } = found.envelope;
  if (typeof from !== 'number') return { problem: `${from} is a client: clients do not lie here` };
  return buildLieSheet(run, from, message, [to], cursor, [message.type]);
}

interface Sent {
  readonly message: Message;
  readonly to: readonly Endpoint[];
  /** The cursor just after sending. The sender's knowledge at this moment limits what it can change. */
  readonly cursor: number;
}

/** The replicas that later vote for the same value, with each type of vote once. */
function votesAfter(run: PageRun, { message, cursor }: Sent): readonly LieVote[] {
  const { assembly } = run;
  const value = assembly.manifest.summary(message);
  const votes: LieVote[] = [];
  if (value.digest === null) return votes;
  for (let replica = 0; replica < assembly.plan.replicas; replica++) {
    for (const sent of sentFrom(run, cursor, replica)) {
      const { type, view, slot, digest } = assembly.manifest.summary(sent.message);
      const isSame = view === value.view && slot === value.slot && digest === value.digest;
      if (!isSame || votes.some((vote) => vote.replica === replica && vote.type === type)) continue;
      const fields = editableFields(run, replica, sent.message, sent.cursor);
      if (fields !== null) votes.push({ replica, type, view, slot, fields });
    }
  }
  return votes;
}

function sentFrom(run: PageRun, cursor: number, replica: ReplicaId): readonly Sent[] {
  const sent: Sent[] = [];
  const idle = new Set(run.assembly.manifest.idleTypes);
  const end = Math.min(run.length, cursor + limits.lieAhead);
  for (let index = cursor; index < end; index++) {
    const event = run.recording.glance(index);
    if (event?.kind !== 'replica' || event.replica !== replica) continue;
    for (const outgoing of listSent(event, run.assembly.plan.replicas))
      if (!idle.has(outgoing.message.type)) sent.push(outgoing);
  }
  return sent;
}

function listSent({ effects, index, replica }: ReplicaEvent, replicas: number): readonly Sent[] {
  return effects.flatMap((effect: Effect): readonly Sent[] => {
    if (effect.kind === 'broadcast') {
      const others = Array.from({ length: replicas }, (_, id) => id).filter((id) => id !== replica);
      return [{ message: effect.message, to: others, cursor: index + 1 }];
    }
    if (effect.kind !== 'send' && effect.kind !== 'reply') return [];
    return [{ message: effect.message, to: [effect.to], cursor: index + 1 }];
  });
}

function buildLieSheet(
  run: PageRun,
  replica: ReplicaId,
  message: Message,
  to: readonly Endpoint[],
  cursor: number,
  types: readonly string[],
): LieOptions | Problem {
  const fields = editableFields(run, replica, message, cursor);
  if (fields === null) return { problem: `R${replica} sends nothing at this moment, so it cannot lie` };
  const { view, slot, text } = run.assembly.manifest.summary(message);
  return { replica, types, type: message.type, view, slot, text: formatText(text), to, fields, votes: [] };
}

/** Null when the protocol has no lies or the replica is down. */
function editableFields(
  run: PageRun,
  replica: ReplicaId,
  message: Message,
  cursor: number,
): readonly LieField[] | null {
  const { manifest } = run.assembly;
  const state = run.recording.stateAt(replica, cursor);
  if (state === null || manifest.lies === undefined) return null;
  const fields = manifest.lies.fields(message, state.protocol, run.contextOf(replica));
  const names = manifest.spec?.values;
  const shape = manifest.grammar?.types.find(({ type }) => type === message.type);
  return fields.map((field) =>
    names && field.field === findValueField(shape, names) ? byName(field, names) : field,
  );
}

/** The field of an input offers the names of the values, and not their numbers. */
function byName(field: LieField, names: readonly string[]): LieField {
  if (field.edit?.kind !== 'number') return field;
  const nameOf = (value: number): string => names[value] ?? 'no value';
  const choices = Array.from({ length: field.edit.most + 1 }, (_, value) => ({ value, text: nameOf(value) }));
  return { ...field, text: nameOf(Number(field.value)), edit: { kind: 'choice', choices } };
}
