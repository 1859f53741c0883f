/**
 * A single replica of any protocol, for tests that say in one line what it hears. All keys are known here.
 * The application only acknowledges requests.
 */
import type { Snapshot } from '../../../src/core/kernel/application.ts';
import { createSimulated } from '../../../src/core/kernel/crypto/authenticator.ts';
import { requestDigest } from '../../../src/core/kernel/crypto/signed.ts';
import type { Effect } from '../../../src/core/kernel/effect.ts';
import type { ClientId, Digest, Endpoint, ReplicaId, TimeUs } from '../../../src/core/kernel/ids.ts';
import type { Input } from '../../../src/core/kernel/input.ts';
import type { Message, Request } from '../../../src/core/kernel/message.ts';
import { type OwnValue, ownValues } from '../../../src/core/kernel/options.ts';
import type { Manifest, StepContext } from '../../../src/core/kernel/protocol.ts';

export const authenticator = createSimulated(7);

export interface Settings {
  readonly self?: ReplicaId;
  readonly replicas?: number;
  readonly weights?: readonly number[];
  readonly bugs?: readonly string[];
  /** The replica gives its reasons. */
  readonly explains?: true;
  readonly own?: Readonly<Record<string, OwnValue>>;
}

export function signerOf(self: ReplicaId) {
  return { self, sign: (digest: Digest) => authenticator.sign(self, digest) };
}

export function requestOf(client: number, timestamp = 1, operation = 'ab'): Request {
  const id: ClientId = `c${client}`;
  const request = { type: 'REQUEST', client: id, timestamp, operation } as const;
  return { ...request, signature: authenticator.sign(id, requestDigest(request)) };
}

export class LoneReplica<S> {
  state: S;
  now: TimeUs = 0;
  disk: Record<string, unknown> = {};
  /** The armed timers, with the time at which they fire. */
  readonly timers = new Map<string, TimeUs>();
  private readonly manifest: Manifest<S>;
  private readonly settings: Settings;

  constructor(manifest: Manifest<S>, settings: Settings = {}) {
    this.manifest = manifest;
    this.settings = settings;
    this.state = manifest.protocol.init(this.context);
  }

  get context(): StepContext {
    const { self = 3, replicas = 4, bugs = [], own = {}, weights } = this.settings;
    return {
      ...signerOf(self),
      replicas,
      faults: this.manifest.cluster.faultsOf(replicas),
      now: this.now,
      options: {
        checkpointInterval: 4,
        windowSlots: 8,
        requestTimeout: 400_000,
        clientRetry: 300_000,
        tentative: false,
        ...(weights && { weights }),
        own: ownValues(this.manifest.options ?? {}, own),
      },
      bugs: new Set(bugs),
      explains: this.settings.explains,
      draw: () => 0.5,
      verify: authenticator.verify,
      verifySnapshot: () => null,
    };
  }

  /** Feeds one input and the application's answers. Returns all effects in order. */
  take(input: Input): readonly Effect[] {
    const all: Effect[] = [];
    const inputs: Input[] = [input];
    for (let next = inputs.shift(); next !== undefined; next = inputs.shift()) {
      const { state, effects } = this.manifest.protocol.step(this.state, next, this.context);
      this.state = state;
      for (const effect of effects) {
        all.push(effect);
        if (effect.kind === 'persist') this.disk[effect.key] = effect.value;
        if (effect.kind === 'arm') this.timers.set(effect.timer, this.now + effect.after);
        if (effect.kind === 'disarm') this.timers.delete(effect.timer);
        if (effect.kind !== 'commit') continue;
        const receipts = effect.execute.map(({ timestamp }) => timestamp.toString(16).padStart(2, '0'));
        const snapshot: Snapshot = { snapshot: 'opaque' };
        inputs.push({ kind: 'applied', slot: effect.slot, cause: 'commit', root: '', receipts, snapshot });
      }
    }
    return all;
  }

  hear(from: Endpoint, ...messages: readonly Message[]): readonly Effect[] {
    return messages.flatMap((message) => this.take({ kind: 'message', from, message }));
  }

  /** Lets an armed timer run out. */
  fire(timer: string): readonly Effect[] {
    this.now = Math.max(this.now, this.timers.get(timer) ?? 0);
    this.timers.delete(timer);
    return this.take({ kind: 'timer', timer });
  }
}

/** What the replica sent to all others. */
export function broadcasts(effects: readonly Effect[]): readonly Message[] {
  return effects.flatMap((effect) => (effect.kind === 'broadcast' ? [effect.message] : []));
}

/** The code of the first refusal, or null. */
export function findRefusal(effects: readonly Effect[]): string | null {
  const refused = effects.find((effect) => effect.kind === 'refuse');
  return refused?.kind === 'refuse' ? refused.why : null;
}
