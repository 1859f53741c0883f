/**
 * What the trace shows outside the replicas: messages on their way, faults and the replies that
 * clients hold. Waits, stalls and the reasons of verdicts are compared with it.
 */
import type { SimCommand } from '../../../src/core/kernel/commands/types.ts';
import type { ClientId, Endpoint, ReplicaId, TimeUs } from '../../../src/core/kernel/ids.ts';
import type { Reply } from '../../../src/core/kernel/message.ts';
import {
  type ClientEvent,
  type Envelope,
  envelopeId,
  type TraceEvent,
} from '../../../src/core/kernel/trace.ts';

export interface Asking {
  readonly timestamp: number;
  readonly sentAt: TimeUs;
  /** The last reply of each replica that the client did not refuse. */
  readonly replies: Map<ReplicaId, Reply>;
}

export class World {
  readonly flying = new Set<Envelope>();
  readonly status = new Map<Endpoint, string>();
  readonly lies = new Map<ReplicaId, string>();
  readonly asking = new Map<ClientId, Asking>();
  private readonly cuts = new Set<string>();
  private groups: readonly (readonly Endpoint[])[] = [];

  constructor(cuts: readonly (readonly [Endpoint, Endpoint])[]) {
    for (const [from, to] of cuts) this.cuts.add(`${from}>${to}`);
  }

  isCut(from: Endpoint, to: Endpoint): boolean {
    const groupOf = (end: Endpoint) => this.groups.findIndex((group) => group.includes(end));
    return this.isLinkCut(from, to) || groupOf(from) !== groupOf(to);
  }

  isLinkCut(from: Endpoint, to: Endpoint): boolean {
    return this.cuts.has(`${from}>${to}`);
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'lost') this.arrive(event.envelope);
    else if (event.kind === 'client') this.onClient(event);
    else if (event.kind === 'command') event.refused ?? this.onCommand(event.command);
    else if (event.input.kind === 'message') this.arrive(event.input.envelope);
    for (const envelope of event.sent) if (envelope.lost === null) this.flying.add(envelope);
  }

  private arrive(envelope: Envelope): void {
    if (!this.flying.delete(envelope)) this.take(envelopeId(envelope));
  }

  private take(id: string): Envelope | undefined {
    const found = [...this.flying].find((envelope) => envelopeId(envelope) === id);
    if (found !== undefined) this.flying.delete(found);
    return found;
  }

  /** A message that a command has moved is no longer held by its sender. */
  private move(id: string, due: (old: Envelope) => TimeUs): void {
    const found = this.take(id);
    const { held: _, ...rest } = found ?? {};
    if (found !== undefined) this.flying.add({ ...(rest as Envelope), dueAt: due(found) });
  }

  private onClient({ client, action, at }: ClientEvent): void {
    if (action.kind === 'submitted')
      this.asking.set(client, { timestamp: action.timestamp, sentAt: at, replies: new Map() });
    if (action.kind !== 'received') return;
    this.arrive(action.envelope);
    const reply = action.envelope.message as Reply; // others are refused
    if (action.accepted !== null) this.asking.delete(client);
    else if (action.refused === null) this.asking.get(client)?.replies.set(reply.replica, reply);
  }

  private onCommand(command: SimCommand): void {
    if (command.do === 'crash' || command.do === 'lose-disk') this.status.set(command.replica, 'crashed');
    else if (command.do === 'pause') this.status.set(command.replica, 'paused');
    else if (command.do === 'recover' || command.do === 'resume') this.status.delete(command.replica);
    else if (command.do === 'behave') this.lies.set(command.replica, command.as);
    else if (command.do === 'cut') this.cuts.add(`${command.from}>${command.to}`);
    else if (command.do === 'mend') this.cuts.delete(`${command.from}>${command.to}`);
    else if (command.do === 'drop' || command.do === 'alter') this.take(command.message);
    else if (command.do === 'deliver') this.move(command.message, () => command.at);
    else if (command.do === 'delay')
      this.move(command.message, (old) => (old.held ? command.at : old.dueAt) + command.by);
    else if (command.do === 'partition') this.groups = command.groups;
    else if (command.do === 'heal') {
      this.groups = [];
      this.cuts.clear();
    }
  }
}
