/**
 * Finds the messages that did the job of others, which a standing rule or the lie `withhold` had kept back.
 * Without this, a run that decides all the same would suggest that the missing messages are not needed. It
 * reads only the trace: either the missing message arrives in another way, or its receiver decides its slot
 * without it.
 */
import { innerMessages } from '../kernel/commands/relayed.ts';
import type { SimCommand } from '../kernel/commands/types.ts';
import { findRefusal } from '../kernel/effect.ts';
import type { Endpoint, Slot } from '../kernel/ids.ts';
import type { Message } from '../kernel/message.ts';
import type { Manifest } from '../kernel/protocol.ts';
import { type Envelope, envelopeId, type ReplicaEvent, type TraceEvent } from '../kernel/trace.ts';
import type { Substitute } from '../sim/report-types.ts';
import { endpointName } from '../text/names.ts';
import { limits } from './limits.ts';

interface MissingMessage {
  readonly type: string;
  readonly from: Endpoint;
  readonly slot: Slot | null;
  readonly view: number | null;
  /** Equal in all copies of the message. Null if it names no author, so that nobody can pass it on. */
  readonly identity: string | null;
}

export class Substitutes {
  /** The first case for each missing type and each type that replaced it. */
  readonly found: Substitute[] = [];
  private readonly manifest: Manifest;
  /** The types that the commands of the run keep back. */
  private readonly types: ReadonlySet<unknown>;
  /** By receiver, the oldest first. */
  private readonly missing = new Map<Endpoint, readonly MissingMessage[]>();
  /** By receiver and type: the highest slot for which such a message has arrived. */
  private readonly highestSlot = new Map<string, Slot>();
  /** By type and slot: the highest view in which such a message has been sent. */
  private readonly highestView = new Map<string, number>();
  /** By id. On the page, a new rule comes with a `drop` for each message that is on its way. */
  private readonly inFlight = new Map<string, Envelope>();

  constructor(manifest: Manifest, commands: readonly SimCommand[]) {
    this.manifest = manifest;
    this.types = new Set(commands.flatMap(typesKeptBack));
  }

  observe(event: TraceEvent): void {
    if (this.types.size === 0) return;
    if (event.kind === 'replica') this.observeStep(event);
    if (event.kind === 'lost') this.takeInFlight(envelopeId(event.envelope));
    if (event.kind === 'command' && event.command.do === 'drop') {
      const dropped = this.takeInFlight(event.command.message);
      if (dropped !== undefined) this.noteMissing(dropped);
    }
    for (const envelope of event.sent) {
      // The receiver of a repeat may have the message already.
      if (envelope.resend || typeof envelope.to !== 'number' || !this.types.has(envelope.message.type))
        continue;
      this.noteView(envelope.message);
      if (envelope.lost === 'rule' || envelope.ruleDelay !== undefined) this.noteMissing(envelope);
      else if (envelope.lost === null) this.inFlight.set(envelopeId(envelope), envelope);
    }
  }

  private observeStep(event: ReplicaEvent): void {
    const { input, effects, replica } = event;
    if (input.kind === 'message') {
      this.takeInFlight(envelopeId(input.envelope));
      if (findRefusal(effects) === undefined) this.noteArrival(event, input.envelope, input.envelope.message);
    }
    for (const effect of effects) {
      if (effect.kind === 'commit' || effect.kind === 'restore') this.noteDecision(event, effect.slot);
      if (effect.kind !== 'cite' || effect.withheld === undefined) continue;
      for (const to of [effect.because.to].flat())
        this.noteMissing({ from: replica, to: Number(to), message: effect.withheld });
    }
  }

  private takeInFlight(id: string): Envelope | undefined {
    const envelope = this.inFlight.get(id);
    this.inFlight.delete(id);
    return envelope;
  }

  private noteView(message: Message): void {
    const { type, slot, view } = this.manifest.summary(message);
    const key = `${type} ${slot}`;
    this.highestView.set(key, Math.max(view ?? 0, this.highestView.get(key) ?? 0));
  }

  /** Once a later view has taken up the slot, nobody needs what was lost in an earlier one. */
  private isOutdated({ type, slot, view }: MissingMessage): boolean {
    return view !== null && view < (this.highestView.get(`${type} ${slot}`) ?? 0);
  }

  private noteMissing({ from, to, message }: Pick<Envelope, 'from' | 'to' | 'message'>): void {
    const { type, slot, view, relayed } = this.manifest.summary(message);
    if (relayed !== undefined) return;
    const identity = this.identify(message);
    const added = { type, from, slot: this.isHelper(type) ? null : slot, view, identity };
    this.missing.set(to, [...(this.missing.get(to) ?? []), added].slice(-limits.missingMessages));
  }

  /** `message` is that of the envelope, or one inside it. */
  private noteArrival(event: ReplicaEvent, envelope: Envelope, message: Message): void {
    for (const inner of innerMessages(message)) this.noteArrival(event, envelope, inner);
    const [{ type }, { from, to }] = [message, envelope];
    if (!this.types.has(type)) return;
    const slot = this.manifest.summary(message).slot ?? 0;
    this.highestSlot.set(`${to} ${type}`, Math.max(slot, this.highestSlot.get(`${to} ${type}`) ?? 0));
    const identity = this.identify(message);
    const [arrived] = this.takeMissing(to, (other) =>
      identity === null ? other.type === type && other.from === from : other.identity === identity,
    );
    const isDirect = message === envelope.message;
    if (arrived === undefined || (isDirect && arrived.from === from)) return;
    const way = isDirect ? `through ${endpointName(from)}` : `inside ${nameOf(from, envelope.message.type)}`;
    this.add(event, type, `${nameOf(arrived.from, type)} still reached R${to}, ${way}.`);
  }

  /**
   * A quorum can do without a few votes, and then nothing has replaced them. So a message counts only if none
   * of its type has come for the slot, or if a helper message of the same sender led to the decision.
   */
  private noteDecision(event: ReplicaEvent, decided: Slot): void {
    const { replica, input } = event;
    const passed = this.takeMissing(replica, ({ slot }) => slot !== null && slot <= decided);
    if (input.kind !== 'message' && input.kind !== 'timer') return;
    const last = input.kind === 'message' ? input.envelope : null;
    const when = last ? `${nameOf(last.from, last.message.type)} arrived` : 'its timer ran out';
    const needed = passed.filter((message) => !this.isOutdated(message));
    const ofSameSender = needed.filter(({ from }) => from === last?.from);
    for (const { type, from, slot } of [...ofSameSender, ...needed]) {
      const hasNone = (this.highestSlot.get(`${replica} ${type}`) ?? 0) < Number(slot);
      if (hasNone || (last?.from === from && this.isHelper(last.message.type)))
        this.add(event, type, `R${replica} decided without ${nameOf(from, type)}, when ${when}.`);
    }
  }

  private takeMissing(
    to: Endpoint,
    isMeant: (message: MissingMessage) => boolean,
  ): readonly MissingMessage[] {
    const all = this.missing.get(to) ?? [];
    const others = all.filter((message) => !isMeant(message));
    this.missing.set(to, others);
    return all.filter(isMeant);
  }

  private add({ index, at, replica, input }: ReplicaEvent, type: string, text: string): void {
    const by = input.kind === 'message' ? input.envelope.message.type : null;
    if (this.found.some((known) => known.type === type && known.by === by)) return;
    this.found.push({ type, by, replica, event: index, atMs: at / 1000, text });
  }

  /** True for a type that belongs to no phase of the protocol, such as a heartbeat. */
  private isHelper(type: string): boolean {
    return this.manifest.messages.some((style) => style.type === type && style.hue === 'neutral');
  }

  private identify(message: Message): string | null {
    if ('signature' in message) return `${message.type} ${message.signature}`;
    if (!('replica' in message)) return null;
    return `${message.type} ${message.replica} ${this.manifest.summary(message).digest}`;
  }
}

function typesKeptBack(command: SimCommand): readonly unknown[] {
  if (command.do === 'behave') return command.as === 'withhold' ? [command.types].flat() : [];
  return (command.do === 'drop-all' || command.do === 'delay-all') && command.type ? [command.type] : [];
}

function nameOf(sender: Endpoint, type: string): string {
  return `${endpointName(sender)}’s ${type}`;
}
