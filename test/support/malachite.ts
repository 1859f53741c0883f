/**
 * One of our Tendermint replicas in place of a validator of malachite's model. The test driver of that model
 * delivers a replica's own messages to it later, asks the proposer for a value, and has no clients. So this
 * file names validators and values as our replicas do, and gives a request to a proposer only when the model
 * does.
 */
import type { Request } from '../../src/kernel/message.ts';
import { requestDigest } from '../../src/kernel/signed.ts';
import { proposerOf } from '../../src/protocols/shared/members/validators.ts';
import { sign } from '../../src/protocols/shared/messages/signing.ts';
import type { RoundLog } from '../../src/protocols/shared/rounds/log.ts';
import { addVote, bySigner, emptyTally, type Tally } from '../../src/protocols/shared/tally.ts';
import { tendermint } from '../../src/protocols/tendermint/index.ts';
import {
  nil,
  precommit,
  prevote,
  proposal,
  type Signed,
  type Vote,
} from '../../src/protocols/tendermint/messages.ts';
import { stepOf, type TendermintState } from '../../src/protocols/tendermint/state.ts';
import { tagOf, type Variant } from './itf.ts';
import { broadcasts, LoneReplica, requestOf, signerOf } from './lone-replica.ts';

/** The eight fields that both sides have, under the model's names. */
export interface Core {
  readonly height: number;
  readonly round: number;
  readonly step: string;
  readonly lockedRound: number;
  readonly lockedValue: unknown;
  readonly validRound: number;
  readonly validValue: unknown;
}

export interface ModelVote {
  readonly height: number;
  readonly round: number;
  readonly srcAddress: string;
  readonly valueId: unknown;
  readonly voteType: string;
}

export interface ModelProposal {
  readonly height: number;
  readonly round: number;
  readonly srcAddress: string;
  readonly proposal: string;
  readonly validRound: number;
}

/** The model's only invalid value. Here its client has had a later request executed. */
const invalid = { value: 'invalid', client: 899 } as const;

/** Requests stand for the model's values, each of another client. */
export class Values {
  private readonly known = new Map<string, Request>([[invalid.value, requestOf(invalid.client)]]);

  requestOf(value: string): Request {
    const request = this.known.get(value) ?? requestOf(this.known.size);
    this.known.set(value, request);
    return request;
  }

  nameOf(digest: string): unknown {
    for (const [value, request] of this.known)
      if (requestDigest(request) === digest) return { tag: 'Val', value };
    return 'Nil';
  }
}

/** Clients that no value of the model belongs to. Their requests only make a replica wait. */
const idleClient = 900;

export class Validator {
  readonly replica: LoneReplica<TendermintState>;
  /** The votes and proposals that the replica has signed. */
  private readonly signed = new Set<string>();
  private requests = 0;
  /** The signatures of its own messages that the model has delivered to it. */
  private readonly heard = new Set<string>();
  private readonly ids: ReadonlyMap<string, number>;
  private readonly values: Values;
  private readonly first: number;

  constructor(self: number, ids: ReadonlyMap<string, number>, values: Values, first: number) {
    this.replica = new LoneReplica(tendermint, { self, replicas: ids.size });
    this.ids = ids;
    this.values = values;
    this.first = first;
    const replies = { [`c${invalid.client}`]: { timestamp: 2, result: '' } };
    this.replica.state = { ...this.replica.state, replies };
    this.note(this.replica.take({ kind: 'start' }));
  }

  propose(value: string): void {
    this.hear(this.values.requestOf(value));
  }

  hearProposal({ height, round, srcAddress, proposal: value, validRound }: ModelProposal): void {
    const content = { slot: this.slotOf(height), round, validRound, request: this.values.requestOf(value) };
    this.hear(sign(signerOf(this.idOf(srcAddress)), proposal, content));
  }

  hearVote({ height, round, srcAddress, valueId, voteType }: ModelVote): void {
    const { value } = (typeof valueId === 'string' ? { value: null } : valueId) as { value: string | null };
    const digest = value === null ? nil : requestDigest(this.values.requestOf(value));
    const type = voteType === 'Prevote' ? prevote : precommit;
    this.hear(sign(signerOf(this.idOf(srcAddress)), type, { slot: this.slotOf(height), round, digest }));
  }

  /** A timer that the replica has not armed, or no longer, cannot run out. */
  fire(timeout: string): void {
    const timer = `timeout${timeout.replace('Timeout', '')}`;
    if (this.replica.timers.has(timer)) this.note(this.replica.fire(timer));
  }

  /** The decided value of a height, if there is one. */
  decided(height: number): unknown {
    const decision = this.replica.state.decisions.chunks.flat()[this.slotOf(height) - 1];
    return decision === undefined ? null : this.values.nameOf(requestDigest(decision.proposal.request));
  }

  get core(): Core {
    const { slot, round, locked, valid } = this.replica.state;
    return {
      height: slot - 1 + this.first,
      round,
      step: stepOf(this.replica.state),
      lockedRound: locked.round,
      lockedValue: this.values.nameOf(locked.digest),
      validRound: valid.round,
      validValue: this.values.nameOf(valid.digest),
    };
  }

  private hear(message: Signed | Request): void {
    if ('replica' in message && message.replica === this.replica.context.self)
      this.heard.add(message.signature);
    this.note(this.replica.hear(0, message));
  }

  /** Takes the replica's own votes out of its log until the model delivers them. */
  private withoutOwn(log: RoundLog<Signed>): RoundLog<Signed> {
    const { self } = this.replica.context;
    const counted = <V extends Vote>(tally: Tally<V>): Tally<V> =>
      tally.groups
        .flatMap(({ votes }) => bySigner(votes))
        .filter((vote) => vote.replica !== self || this.heard.has(vote.signature))
        .reduce<Tally<V>>(addVote, emptyTally);
    return { ...log, PREVOTE: counted(log.PREVOTE), PRECOMMIT: counted(log.PRECOMMIT) };
  }

  /** Notes what it signed. A replica that waits for a proposal gets a request, so that its timer runs. */
  private note(effects: ReturnType<LoneReplica<TendermintState>['take']>): void {
    for (const message of broadcasts(effects) as readonly Signed[]) {
      const value =
        message.type === 'PROPOSAL'
          ? `${requestDigest(message.request)} ${message.validRound}`
          : message.digest;
      this.signed.add(`${message.type} ${message.slot} ${message.round} ${value}`);
    }
    const { replica } = this;
    const { self } = replica.context;
    if (stepOf(replica.state) === 'idle' && proposerOf(replica.state) !== self)
      replica.hear(0, requestOf(idleClient, ++this.requests));
    const rounds = replica.state.rounds.map((log) => this.withoutOwn(log));
    replica.state = { ...replica.state, rounds, waiting: [] };
  }

  hasVoted({ height, round, valueId, voteType }: ModelVote): boolean {
    const value = typeof valueId === 'string' ? null : ((valueId as Variant).value as string);
    const digest = value === null ? nil : requestDigest(this.values.requestOf(value));
    return this.signed.has(`${voteType.toUpperCase()} ${this.slotOf(height)} ${round} ${digest}`);
  }

  hasProposed({ height, round, proposal: value, validRound }: ModelProposal): boolean {
    const digest = requestDigest(this.values.requestOf(value));
    return this.signed.has(`PROPOSAL ${this.slotOf(height)} ${round} ${digest} ${validRound}`);
  }

  private idOf(name: string): number {
    return this.ids.get(name) as number;
  }

  private slotOf(height: number): number {
    return height - this.first + 1;
  }
}

/** The step of the model in our words. */
export function stepName(step: unknown): string {
  return tagOf(step).replace('Step', '').toLowerCase();
}
