/**
 * Raft replicas without a network: a test says whose timeout runs out, and which messages arrive. The
 * application only acknowledges requests.
 */
import type { Snapshot } from '../../../core/kernel/application.ts';
import { crashCluster } from '../../../core/kernel/cluster.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import type { Input, Stable } from '../../../core/kernel/input.ts';
import type { Message, Request } from '../../../core/kernel/message.ts';
import { type OwnValue, ownValues } from '../../../core/kernel/options.ts';
import type { StepContext } from '../../../core/kernel/protocol.ts';
import { roleOf } from '../charts.ts';
import { ownOptions, raft } from '../index.ts';
import type { Entry } from '../messages.ts';
import { initialState, type RaftState } from '../state.ts';

const authenticator = createSimulated(7);

export interface Settings {
  readonly replicas?: number;
  readonly weights?: readonly number[];
  readonly bugs?: readonly string[];
  /** The replica gives its reasons. */
  readonly explains?: true;
  readonly own?: Readonly<Record<string, OwnValue>>;
  readonly checkpointInterval?: number;
}

export interface Sent {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly message: Message;
}

export function requestOf(client: number, timestamp = 1, operation = 'ab'): Request {
  const id = `c${client}` as const;
  const request = { type: 'REQUEST', client: id, timestamp, operation } as const;
  return { ...request, signature: authenticator.sign(id, requestDigest(request)) };
}

/** Entries without requests, by their terms. */
export function makeEntries(terms: readonly number[]): readonly Entry[] {
  return terms.map((term) => ({ term, request: null }));
}

/** A state whose log has entries of these terms. */
export function stateWith(terms: readonly number[], more: Partial<RaftState> = {}): RaftState {
  return { ...initialState, log: makeEntries(terms), currentTerm: Math.max(0, ...terms), ...more };
}

export function termsOf(state: RaftState): readonly number[] {
  return state.log.map(({ term }) => term);
}

export function contextOf(self: ReplicaId, settings: Settings = {}): StepContext {
  const { replicas = 3, bugs = [], own = {}, checkpointInterval = 100, weights } = settings;
  return {
    self,
    replicas,
    faults: crashCluster.faultsOf(replicas),
    now: 0,
    options: {
      checkpointInterval,
      windowSlots: 2 * checkpointInterval,
      requestTimeout: 400_000,
      clientRetry: 300_000,
      tentative: false,
      ...(weights && { weights }),
      own: ownValues(ownOptions, own),
    },
    bugs: new Set(bugs),
    explains: settings.explains,
    draw: () => 0.5,
    sign: (digest) => authenticator.sign(self, digest),
    verify: authenticator.verify,
    verifySnapshot: () => 'root',
  };
}

export class Cluster {
  readonly states: RaftState[];
  readonly disks: Record<string, unknown>[];
  /** Messages that have not arrived. */
  sent: Sent[] = [];
  /** By replica: all effects so far. */
  readonly effects: Effect[][];
  settings: Settings;

  constructor(settings: Settings = {}) {
    this.settings = settings;
    const ids = Array.from({ length: settings.replicas ?? 3 }, (_, id) => id);
    this.states = ids.map(() => initialState);
    this.disks = ids.map(() => ({}));
    this.effects = ids.map(() => []);
    for (const id of ids) this.take(id, { kind: 'start' });
  }

  /** Feeds one input and the application's answers. Returns the effects. */
  take(id: ReplicaId, input: Input): readonly Effect[] {
    const all: Effect[] = [];
    const inputs: Input[] = [input];
    for (let next = inputs.shift(); next !== undefined; next = inputs.shift()) {
      const step = raft.protocol.step(this.state(id), next, contextOf(id, this.settings));
      this.states[id] = step.state;
      for (const effect of step.effects) {
        all.push(effect);
        const answer = this.perform(id, effect);
        if (answer !== null) inputs.push(answer);
      }
    }
    this.effects[id]?.push(...all);
    return all;
  }

  private perform(id: ReplicaId, effect: Effect): Input | null {
    const snapshot: Snapshot = { snapshot: 'opaque' };
    const applied = { kind: 'applied', root: 'root', snapshot } as const;
    switch (effect.kind) {
      case 'persist':
        if (effect.value === null) delete this.disks[id]?.[effect.key];
        else (this.disks[id] as Record<string, unknown>)[effect.key] = effect.value;
        return null;
      case 'send':
        this.sent.push({ from: id, to: effect.to, message: effect.message });
        return null;
      case 'broadcast':
        for (let to = 0; to < this.states.length; to++) {
          if (to !== id) this.sent.push({ from: id, to, message: effect.message });
        }
        return null;
      case 'commit':
        return { ...applied, slot: effect.slot, cause: 'commit', receipts: effect.execute.map(() => 'cd') };
      case 'execute': {
        const receipts = effect.commands.map(() => `after ${effect.slot - 1}`);
        return { ...applied, slot: effect.slot, cause: 'execute', receipts };
      }
      case 'restore':
        return { ...applied, slot: effect.slot, cause: 'restore', receipts: [] };
      default:
        return null;
    }
  }

  state(id: ReplicaId): RaftState {
    return this.states[id] as RaftState;
  }

  /** The election timeout of this replica runs out. */
  timeout(id: ReplicaId): void {
    this.take(id, {
      kind: 'timer',
      timer: roleOf(this.state(id)).endsWith('candidate') ? 'candidacy' : 'election',
    });
  }

  beat(id: ReplicaId): void {
    this.take(id, { kind: 'timer', timer: 'heartbeat' });
  }

  hear(id: ReplicaId, message: Message, from: Endpoint = 0): readonly Effect[] {
    return this.take(id, { kind: 'message', from, message });
  }

  ask(id: ReplicaId, client: number, timestamp = 1): readonly Effect[] {
    return this.hear(id, requestOf(client, timestamp), `c${client}`);
  }

  /** Delivers the messages that are on their way now, in the order in which they were sent. */
  deliver(isWanted: (sent: Sent) => boolean = () => true): number {
    const due = this.sent.filter(isWanted);
    this.sent = this.sent.filter((sent) => !due.includes(sent));
    for (const { from, to, message } of due) this.hear(to, message, from);
    return due.length;
  }

  /** Delivers until nothing is on its way. */
  settle(isWanted?: (sent: Sent) => boolean): void {
    while (this.deliver(isWanted) > 0);
  }

  /** Makes this replica the leader, and lets all messages arrive. */
  elect(id: ReplicaId): void {
    this.timeout(id);
    this.settle();
  }

  restart(id: ReplicaId): void {
    this.states[id] = initialState;
    this.take(id, { kind: 'recover', stable: { ...this.disks[id] } as Stable });
  }
}
