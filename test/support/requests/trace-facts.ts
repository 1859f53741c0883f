/** What the raw trace says about requests. It reads no replica's state, and none of the page's logs. */
import { isRequest, requestDigest } from '../../../src/core/kernel/crypto/signed.ts';
import type { Commit } from '../../../src/core/kernel/effect.ts';
import type { Message, Request } from '../../../src/core/kernel/message.ts';
import type { Manifest } from '../../../src/core/kernel/protocol.ts';
import { type Envelope, envelopeId, type TraceEvent } from '../../../src/core/kernel/trace.ts';
import { collectSeen, findRequests, requestName } from '../../../src/core/replica/say/seen.ts';

export interface RequestFacts {
  readonly request: Request;
  readonly sentAt: number;
  resentAt?: number;
  answeredAt?: number;
  /** The values that some message has named while it carried this request. */
  readonly values: Set<string>;
  /** The proposals that a liar has sent late or kept for a command. */
  readonly keptBack: { readonly replica: number; readonly at: number }[];
}

/** What one replica has had to do with one request. */
export interface Contact {
  /** When any message with the request in it arrived. */
  readonly heardAt: number[];
  /** Since its last restart: the REQUESTs themselves. */
  arrivals: { readonly at: number; readonly isTaken: boolean; readonly isDropped: boolean }[];
  /** It has executed the request, and gone back behind that slot since its last restart. */
  isUndone: boolean;
}

export interface ReplicaFacts {
  isDown: boolean;
  hasLied: boolean;
  /** It has restarted or replaced its state, so its commits are not the whole of its log. */
  hasJumped: boolean;
  /** The `behave` commands that are in force. */
  lies: { readonly as: string; readonly client?: string }[];
  /** The slots that it has executed since its last restart, and not undone. */
  readonly log: Map<number, Commit & { readonly at: number; readonly receipts: readonly string[] }>;
  /** All its commits, in the form "time slot value". */
  readonly commits: Set<string>;
  readonly contacts: Map<string, Contact>;
}

export class TraceFacts {
  readonly requests = new Map<string, RequestFacts>();
  readonly replicas: ReplicaFacts[];
  readonly flights = new Map<string, Envelope>();
  private readonly manifest: Manifest;

  constructor(manifest: Manifest, replicas: number) {
    this.manifest = manifest;
    this.replicas = Array.from({ length: replicas }, () => ({
      isDown: false,
      hasLied: false,
      hasJumped: false,
      lies: [],
      log: new Map(),
      commits: new Set(),
      contacts: new Map(),
    }));
  }

  contactOf(replica: number, request: Request): Contact {
    const fresh = { heardAt: [], arrivals: [], isUndone: false };
    return this.replicas[replica].contacts.getOrInsert(requestName(request), fresh);
  }

  /** The requests in a message that their clients have really sent. */
  carriedBy(message: Message): readonly RequestFacts[] {
    return findRequests(collectSeen([{ message }])).flatMap((request) => {
      const facts = this.requests.get(requestName(request));
      return facts?.request.operation === request.operation ? [facts] : [];
    });
  }

  isProposal(message: Message): boolean {
    const { type } = this.manifest.summary(message);
    return this.manifest.messages.some((style) => style.type === type && style.hue === 'proposal');
  }

  add(event: TraceEvent): void {
    if (event.kind === 'client') this.addClient(event);
    if (event.kind === 'replica') this.addStep(event);
    if (event.kind === 'command' && event.refused === null) this.addCommand(event.command);
    const arrived = event.envelope ?? event.input?.envelope ?? event.action?.envelope;
    if (arrived) this.flights.delete(envelopeId(arrived));
    for (const envelope of event.sent) {
      if (envelope.lost === null) this.flights.set(envelopeId(envelope), envelope);
      const { digest } = this.manifest.summary(envelope.message);
      for (const { values } of this.carriedBy(envelope.message)) values.add(digest);
    }
  }

  private addClient({ client, action, at, sent }): void {
    const timestamp = action.timestamp ?? action.envelope.message?.timestamp;
    const name = requestName({ client, timestamp });
    if (action.kind === 'submitted') {
      const request = sent[0].message;
      this.requests.set(name, {
        request,
        sentAt: at,
        values: new Set([requestDigest(request)]),
        keptBack: [],
      });
    }
    if (action.kind === 'retried') this.requests.get(name).resentAt ??= at;
    if (action.accepted) this.requests.get(name).answeredAt = at;
  }

  private addCommand(command): void {
    if (command.do === 'drop') this.flights.delete(command.message);
    const own = this.replicas[command.replica];
    if (command.do === 'crash' || command.do === 'lose-disk') own.isDown = true;
    if (command.do === 'recover') {
      Object.assign(own, { isDown: false, hasJumped: true });
      own.log.clear();
      for (const contact of own.contacts.values()) Object.assign(contact, { arrivals: [], isUndone: false });
    }
    if (command.do !== 'behave') return;
    own.hasLied = true;
    own.lies = command.also ? [...own.lies, command] : [command];
  }

  private addStep({ replica, input, effects, applied, at }): void {
    const own = this.replicas[replica];
    const message = input.envelope?.message;
    for (const { request } of this.carriedBy(message)) {
      const contact = this.contactOf(replica, request);
      contact.heardAt.push(at);
      if (!isRequest(message) || message.signature !== request.signature) continue;
      const isTaken = effects.some(({ rule }) => rule?.endsWith('/request'));
      // The second copy of a twin takes what the first one drops.
      const isDropped =
        own.lies.some(({ as, client }) => as === 'drop-client' && client === request.client) &&
        !own.lies.some(({ as }) => as === 'twin' || as === 'collude');
      contact.arrivals.push({ at, isTaken, isDropped });
    }
    for (const effect of effects) {
      if (effect.kind === 'restore') this.restore(replica, effect.slot);
      if (effect.kind === 'commit') {
        const { receipts } = applied.findLast(
          ({ slot, cause }) => slot === effect.slot && cause === 'commit',
        );
        own.log.set(effect.slot, { ...effect, at, receipts });
        own.commits.add(`${at} ${effect.slot} ${effect.digest}`);
      }
      if (effect.kind === 'send' && (effect.late || effect.held) && this.isProposal(effect.message))
        for (const { keptBack } of this.carriedBy(effect.message)) keptBack.push({ replica, at });
    }
  }

  private restore(replica: number, slot: number): void {
    const own = this.replicas[replica];
    own.hasJumped = true;
    for (const commit of own.log.values()) {
      if (commit.slot <= slot) continue;
      own.log.delete(commit.slot);
      for (const request of commit.execute) this.contactOf(replica, request).isUndone = true;
    }
  }
}
