/**
 * Notes the turns in the life of each request that no state remembers: when it was sent, who has had it
 * since when, and what it met there. Of things that repeat, such as resends, only the first is noted.
 */
import { isRequest, requestDigest } from '../../core/kernel/crypto/signed.ts';
import type { Effect } from '../../core/kernel/effect.ts';
import type { Digest, Hex, ReplicaId, Slot, TimeUs } from '../../core/kernel/ids.ts';
import { type Request, sameRequest } from '../../core/kernel/message.ts';
import { listMessageStyles } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import {
  type ClientEvent,
  type CommandEvent,
  type Envelope,
  envelopeId,
  type ReplicaEvent,
} from '../../core/kernel/trace.ts';
import type { ReplicaState } from '../../core/replica/replica.ts';
import { requestName } from '../../core/replica/say/seen.ts';
import { isSameRequest, type RequestId } from '../frames/requests.ts';
import { requestsBefore, requestsFor } from './carried-values.ts';
import { lastReplyTo, listWaiting } from './client-records.ts';
import { SharedList } from './shared-list.ts';

type Turn =
  | { readonly kind: 'sent'; readonly onlyReplica: ReplicaId | undefined }
  | { readonly kind: 'resent' }
  | { readonly kind: 'answered'; readonly result: Hex }
  /** It has joined the waiting requests. `isResent`: the copy that brought it was not the client's first. */
  | { readonly kind: 'held'; readonly replica: ReplicaId; readonly isResent: boolean }
  /** Its first arrival since a restart. */
  | { readonly kind: 'received' | 'ignored'; readonly replica: ReplicaId }
  /** A resent or doubled request has changed nothing. `isAnswered`: it got the stored reply. */
  | { readonly kind: 'copy'; readonly replica: ReplicaId; readonly isAnswered: boolean }
  | {
      readonly kind: 'held-back';
      readonly replica: ReplicaId;
      readonly value: Digest | null;
      readonly messageId: string;
      /** Null if the proposal waits for a command. */
      readonly until: TimeUs | null;
    }
  /** Some replica has executed it in this slot. */
  | { readonly kind: 'executed'; readonly slot: Slot };

/** `cursor` is the one just after the event. */
export type RequestNote = Turn & { readonly cursor: number; readonly request: Request };

/** A replica has gone back or jumped to the state after `slot`. Null stands for a restart. */
interface Reset {
  readonly cursor: number;
  readonly replica: ReplicaId;
  readonly slot: Slot | null;
}

export class RequestLog {
  private notes = new SharedList<RequestNote>();
  private sent = new SharedList<RequestNote>();
  private resets = new SharedList<Reset>();
  /** By request: each position that one of its notes has in some branch. All branches share it. */
  private positions = new Map<string, readonly number[]>();
  private readonly manifest: Manifest;

  constructor(manifest: Manifest) {
    this.manifest = manifest;
  }

  addClientEvent({ client, action, index, sent }: ClientEvent): void {
    const cursor = index + 1;
    if (action.kind === 'received') {
      if (action.accepted === null) return;
      const [first] = this.notesOf({
        client,
        timestamp: Reflect.get(action.envelope.message, 'timestamp'),
      });
      if (first)
        this.push({ kind: 'answered', cursor, request: first.request, result: action.accepted.result });
      return;
    }
    const request = sent[0]?.message;
    if (!isRequest(request)) return;
    if (action.kind === 'submitted') {
      const note = { kind: 'sent', cursor, request, onlyReplica: action.to } as const;
      this.push(note);
      this.sent.push(note);
    } else if (action.attempt === 1) this.push({ kind: 'resent', cursor, request });
  }

  addCommand({ command, refused, index }: CommandEvent): void {
    if (command.do === 'recover' && refused === null)
      this.resets.push({ cursor: index + 1, replica: command.replica, slot: null });
  }

  /** `before` and `after` are the states of the event's replica. */
  addStep(event: ReplicaEvent, before: ReplicaState | null, after: ReplicaState | null): void {
    const { input, effects, replica } = event;
    const cursor = event.index + 1;
    const isRestart = input.kind === 'recover';
    this.addHeld(event, isRestart ? null : before, after);
    if (input.kind === 'message') this.addArrival(event, input.envelope, before, after);
    for (const effect of effects) {
      if (effect.kind === 'restore' && !isRestart) this.resets.push({ cursor, replica, slot: effect.slot });
      if (effect.kind === 'send' && (effect.late || effect.held)) this.addHeldBack(event, effect);
      if (effect.kind !== 'commit') continue;
      const { slot } = effect;
      for (const request of effect.execute)
        if (!this.notesOf(request).some((note) => note.kind === 'executed' && note.slot === slot))
          this.push({ kind: 'executed', cursor, request, slot });
    }
  }

  /** The notes about one request up to a cursor, the oldest first. */
  notesOf(id: RequestId, cursor = Number.POSITIVE_INFINITY): readonly RequestNote[] {
    const notes: RequestNote[] = [];
    for (const position of this.positions.get(requestName(id)) ?? []) {
      const note = this.notes.at(position);
      if (note === undefined || note.cursor > cursor) break;
      if (isSameRequest(note.request, id)) notes.push(note);
    }
    return notes;
  }

  /** The cursor just after the client first sent this request; 0 if it has not. */
  sentAt(id: RequestId): number {
    for (const position of this.positions.get(requestName(id)) ?? []) {
      const note = this.notes.at(position);
      if (note !== undefined && isSameRequest(note.request, id)) return note.cursor;
    }
    return 0;
  }

  /** What the events `from` … `to` − 1 did to requests. */
  notesBetween(from: number, to: number): readonly RequestNote[] {
    return this.notes.slice(countUpTo(this.notes, from), countUpTo(this.notes, to));
  }

  /** The last requests that clients have sent, the newest first. */
  lastSent(cursor: number, count: number): readonly Request[] {
    const end = countUpTo(this.sent, cursor);
    return this.sent
      .slice(end - count, end)
      .map(({ request }) => request)
      .reverse();
  }

  /** The resets of one replica by the events `from` … `to` − 1. */
  resetsBetween(replica: ReplicaId, from: number, to = Number.POSITIVE_INFINITY): readonly Reset[] {
    const resets = this.resets.slice(countUpTo(this.resets, from), countUpTo(this.resets, to));
    return resets.filter((reset) => reset.replica === replica);
  }

  /** True if the replica has restarted after this note, and so has forgotten it. */
  isForgotten({ cursor: from }: Pick<RequestNote, 'cursor'>, replica: ReplicaId, cursor?: number): boolean {
    return this.resetsBetween(replica, from, cursor).some(({ slot }) => slot === null);
  }

  upTo(cursor: number): RequestLog {
    const copy = new RequestLog(this.manifest);
    copy.notes = this.notes.upTo(countUpTo(this.notes, cursor));
    copy.sent = this.sent.upTo(countUpTo(this.sent, cursor));
    copy.resets = this.resets.upTo(countUpTo(this.resets, cursor));
    copy.positions = this.positions;
    return copy;
  }

  private push(note: RequestNote): void {
    const name = requestName(note.request);
    const position = this.notes.length;
    this.notes.push(note);
    const known = this.positions.get(name) ?? [];
    const before = known.findLastIndex((other) => other <= position);
    if (known[before] !== position) this.positions.set(name, known.toSpliced(before + 1, 0, position));
  }

  private addHeld(event: ReplicaEvent, before: ReplicaState | null, after: ReplicaState | null): void {
    if (before?.protocol === after?.protocol) return;
    const waiting = listWaiting(this.manifest, after?.protocol);
    const waited = listWaiting(this.manifest, before?.protocol);
    if (waiting === waited || waiting.every((entry, position) => entry === waited[position])) return;
    const known = new Set(waited.map(({ request }) => requestDigest(request)));
    const { replica, index, input } = event;
    const isResent = input.kind === 'message' && input.envelope.resend && isRequest(input.envelope.message);
    for (const { request } of waiting)
      if (!known.has(requestDigest(request)))
        this.push({ kind: 'held', cursor: index + 1, request, replica, isResent });
  }

  private addArrival(
    { replica, index, effects }: ReplicaEvent,
    { message: request, resend, duplicate }: Envelope,
    before: ReplicaState | null,
    after: ReplicaState | null,
  ): void {
    if (!isRequest(request)) return;
    const notes = this.notesOf(request);
    // A liar may pass on a request that no client has signed.
    if (!sameRequest(request, notes[0]?.request) || notes[0]?.request.signature !== request.signature) return;
    const cursor = index + 1;
    const last = findContact(notes, replica);
    const earlier = last && !this.isForgotten(last, replica) ? last.kind : null;
    const isExecuted = (lastReplyTo(before?.protocol, request.client)?.timestamp ?? 0) >= request.timestamp;
    const keepsState = before?.protocol === after?.protocol;
    if (isExecuted || earlier === 'held' || earlier === 'received') {
      const isIdleCopy = (resend || duplicate) && keepsState && effects.every(changesNothing);
      const isAnswered = effects.some(({ kind }) => kind === 'reply');
      if (isIdleCopy && !notes.some((note) => note.kind === 'copy' && note.isAnswered === isAnswered))
        this.push({ kind: 'copy', cursor, request, replica, isAnswered });
      return;
    }
    const isPutOff = after?.behaviour?.kept?.requests?.some((kept) => sameRequest(kept, request)) === true;
    const isIgnored = !isPutOff && keepsState && effects.length === 0 && hasSameMemory(before, after);
    const kind = isIgnored ? 'ignored' : 'received';
    if (kind !== earlier) this.push({ kind, cursor, request, replica });
  }

  private addHeldBack(
    { replica, index, at, sent }: ReplicaEvent,
    { message, to, late = 0, held }: Extract<Effect, { kind: 'send' }>,
  ): void {
    const { type, digest: value } = this.manifest.summary(message);
    if (listMessageStyles(this.manifest).find((style) => style.type === type)?.hue !== 'proposal') return;
    const envelope = sent.find((copy) => copy.message === message && copy.to === to);
    if (envelope === undefined || envelope.lost !== null) return;
    // The network limits how late a message can be.
    const until = held ? null : Math.min(at + late, envelope.dueAt);
    const turn = { kind: 'held-back', replica, value, messageId: envelopeId(envelope), until } as const;
    const isSame = (note: RequestNote): boolean =>
      note.kind === 'held-back' && note.replica === replica && note.value === value;
    for (const request of [...requestsBefore(value, message), ...requestsFor(value, message)]) {
      const notes = request === null ? [] : this.notesOf(request);
      if (notes[0] && !notes.some(isSame))
        this.push({ ...turn, cursor: index + 1, request: notes[0].request });
    }
  }
}

/** The last note that says whether this replica has had the request. */
export function findContact(notes: readonly RequestNote[], replica: ReplicaId): RequestNote | undefined {
  return notes.findLast(
    (note) =>
      (note.kind === 'held' || note.kind === 'received' || note.kind === 'ignored') &&
      note.replica === replica,
  );
}

/**
 * A liar may keep a request in its memory, as a twin does for its second copy. One with several lies has a
 * new list of their memories after every step.
 */
function hasSameMemory(before: ReplicaState | null, after: ReplicaState | null): boolean {
  const earlier = [before?.behaviour?.memory].flat();
  const later = [after?.behaviour?.memory].flat();
  return later.every((memory, position) => (memory ?? null) === (earlier[position] ?? null));
}

export function changesNothing(effect: Effect): boolean {
  return effect.kind === 'cite' || effect.kind === 'refuse' || (effect.kind === 'reply' && !!effect.resend);
}

function countUpTo<T extends { readonly cursor: number }>(list: SharedList<T>, cursor: number): number {
  return list.countUpTo((item) => item.cursor, cursor);
}
