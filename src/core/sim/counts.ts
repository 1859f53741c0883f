/** Counts messages, slots and latencies of a run, from the trace and event by event. */

import type { WorkRules } from '../kernel/cluster.ts';
import type { ClientId, Digest, ReplicaId, Slot, TimeUs } from '../kernel/ids.ts';
import { type IntMap, lookUp, type Owner, valuesOf, withEntry } from '../kernel/maps/int-map.ts';
import type { Message, Reply } from '../kernel/message.ts';
import { paddedSize } from '../kernel/message-size.ts';
import { countMined, noBlocks } from '../kernel/mined-blocks.ts';
import type { Envelope, TraceEvent } from '../kernel/trace.ts';
import type { World } from '../kernel/verdicts/property.ts';

export interface CommitCount {
  readonly slot: Slot;
  readonly digest: Digest | null;
  readonly replicas: readonly ReplicaId[];
  readonly firstAt: TimeUs;
  readonly lastAt: TimeUs;
}

/** A request whose result its client accepted. */
export interface AcceptedRequest {
  readonly client: ClientId;
  readonly timestamp: number;
  /** When the client accepted it. */
  readonly at: TimeUs;
  /** Measured from when it was sent. */
  readonly latency: TimeUs;
  /** Measured from when it was due. */
  readonly sinceDue: TimeUs;
}

interface FirstDecision {
  readonly digest: Digest | null;
  readonly at: TimeUs;
}

export class Counts {
  sent = 0;
  delivered = 0;
  dropped = 0;
  overflowed = 0;
  refused = 0;
  resent = 0;
  bytes = 0;
  /** What links carried, relayed copies included. Counted only with a topology or a bandwidth. */
  transmissions = 0;
  transmittedBytes = 0;
  byType = new Map<string, number>();
  /** Only in a protocol with miners. */
  blocks = noBlocks;
  resentBlocks = 0;
  /** Slots with a request that at least one correct replica executed. */
  decided = 0;
  submitted = 0;
  accepted = 0;

  /** By slot, and by number of the accepted result. Copies share what neither of them changes. */
  private slots: IntMap<readonly CommitCount[]> | undefined;
  private accepts: IntMap<AcceptedRequest> | undefined;
  /** By replica. */
  private firstDecisions: IntMap<FirstDecision> | undefined;
  private owner: Owner = {};
  private readonly requestBytes: number;
  private readonly work: WorkRules | undefined;

  constructor(requestBytes = 0, work?: WorkRules) {
    this.work = work;
    this.requestBytes = requestBytes;
  }

  /** All decided slots, in order. After a fork, a slot has one entry for each value. */
  get commits(): readonly CommitCount[] {
    return valuesOf(this.slots).flat();
  }

  /** In the order of acceptance. */
  get acceptedRequests(): readonly AcceptedRequest[] {
    return valuesOf(this.accepts);
  }

  firstDecisionOf(replica: ReplicaId): FirstDecision | undefined {
    return lookUp(this.firstDecisions, replica);
  }

  observe(event: TraceEvent, world: World): void {
    const isSaidAnew = event.kind === 'command' && event.command.do === 'alter';
    if (event.sent.length > 0 && !isSaidAnew) this.observeSent(event.sent);
    switch (event.kind) {
      case 'replica':
        if (event.input.kind === 'message') this.delivered++;
        if (event.effects.length > 0) this.observeEffects(event, world);
        return;
      case 'lost':
        this.dropped++;
        return;
      case 'command':
        if (event.command.do === 'drop' && event.refused === null) this.dropped++;
        return;
      case 'client':
        this.observeClient(event);
    }
  }

  clone(): Counts {
    const copy = Object.assign(Object.create(Counts.prototype) as Counts, this);
    copy.byType = new Map(this.byType);
    this.owner = {};
    copy.owner = {};
    return copy;
  }

  /** All copies of one broadcast share one message object, so its size is computed once per event. */
  private observeSent(sent: readonly Envelope[]): void {
    for (let first = 0, next = 0; first < sent.length; first = next) {
      const { message } = sent[first] as Envelope;
      let copies = 0;
      let transmissions = 0;
      for (; next < sent.length && sent[next]?.message === message; next++) {
        const envelope = sent[next] as Envelope;
        if (envelope.lost !== null) this.dropped++;
        if (envelope.lost === 'overflow') this.overflowed++;
        if (envelope.duplicate) continue;
        copies++;
        transmissions += envelope.transmissions ?? 0;
        if (!envelope.resend) continue;
        this.resent++;
        if (message.type === this.work?.blocks?.type) this.resentBlocks++;
      }
      if (copies > 0) this.observeCopies(message, copies, transmissions);
    }
  }

  private observeCopies(message: Message, copies: number, transmissions: number): void {
    const bytes = paddedSize(message, this.requestBytes);
    this.sent += copies;
    this.bytes += copies * bytes;
    this.transmissions += transmissions;
    this.transmittedBytes += transmissions * bytes;
    this.byType.set(message.type, (this.byType.get(message.type) ?? 0) + copies);
  }

  private observeEffects(event: TraceEvent & { kind: 'replica' }, world: World): void {
    if (this.work !== undefined) this.blocks = countMined(this.blocks, event, this.work);
    for (const effect of event.effects) {
      if (effect.kind === 'refuse') this.refused++;
      if (effect.kind !== 'commit') continue;
      const { replica, at } = event;
      const { slot, digest } = effect;
      if (world.isCorrect(replica)) this.observeCommit(slot, digest, replica, at);
      if (this.firstDecisionOf(replica) === undefined)
        this.firstDecisions = withEntry(this.firstDecisions, replica, { digest, at }, this.owner);
    }
  }

  private observeCommit(slot: Slot, digest: Digest | null, replica: ReplicaId, at: TimeUs): void {
    const values = lookUp(this.slots, slot) ?? [];
    if (values.length === 0 && digest !== null) this.decided++;
    const known = values.find((commit) => commit.digest === digest);
    if (known?.replicas.includes(replica)) return;
    const replicas = [...(known?.replicas ?? []), replica];
    const commit = { slot, digest, replicas, firstAt: known?.firstAt ?? at, lastAt: at };
    const next = known === undefined ? [...values, commit] : values.with(values.indexOf(known), commit);
    this.slots = withEntry(this.slots, slot, next, this.owner);
  }

  private observeClient(event: TraceEvent & { kind: 'client' }): void {
    const { action } = event;
    if (action.kind === 'submitted') this.submitted++;
    if (action.kind !== 'received') return;
    this.delivered++;
    // A reply that comes after the accepted result is late, not wrong.
    if (action.refused !== null && action.refused !== 'not-waiting') this.refused++;
    if (action.accepted === null) return;
    const { timestamp } = action.envelope.message as Reply; // a client accepts well-formed replies only
    const { latency, sinceDue } = action.accepted;
    const request = { client: event.client, timestamp, at: event.at, latency, sinceDue };
    this.accepts = withEntry(this.accepts, this.accepted, request, this.owner);
    this.accepted++;
  }
}
