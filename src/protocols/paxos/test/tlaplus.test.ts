/**
 * Lamport's TLA+ model of Paxos, walked with our replicas. A state is what each acceptor has promised and
 * accepted, and the set of all messages sent. The number of states and their depth are published. NACK,
 * DECIDE and the slots after the first are not compared.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  describePublished,
  itNotices,
  itReplays,
  Mismatch,
} from '../../../../test/support/published/published.ts';
import { broadcasts, LoneReplica, requestOf } from '../../../../test/support/replicas/lone-replica.ts';
import { remembered } from '../../kit/index.ts';
import { paxos } from '../index.ts';
import type { PaxosMessage, PaxosMessageOf } from '../messages.ts';
import { initialState, type PaxosState } from '../state.ts';

interface Model {
  readonly acceptors: number;
  readonly values: number;
  readonly ballots: readonly number[];
}
type Counts = Readonly<Record<'distinctStates' | 'depth', number>>;
interface Sent {
  readonly from: number;
  readonly message: PaxosMessage;
  readonly key: number;
}
interface World {
  readonly acceptors: readonly PaxosState[];
  readonly sent: readonly Sent[];
}

type Answer = { readonly state: PaxosState; readonly told: readonly Sent[] };

const keys = new Map<string, number>();

/** Equal messages of one sender get the same key. */
function sentBy(from: number, message: PaxosMessage): Sent {
  return { from, message, key: once(keys, JSON.stringify([from, message]), () => keys.size) };
}

function subsetsOf<T>(all: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return all.flatMap((item, at) => subsetsOf(all.slice(at + 1), size - 1).map((rest) => [item, ...rest]));
}

/**
 * The model's proposers are no acceptors. So each ballot has a further replica, which needs a majority of the
 * acceptors besides its own empty promise.
 */
function stepsOf({ acceptors, values, ballots }: Model, bugs: readonly string[]) {
  const quorum = Math.floor(acceptors / 2) + 1;
  const settings = { replicas: acceptors + ballots.length, bugs, own: { promises: quorum + 1 } };

  /** Phases 1a and 2a: a proposer that wants this value hears these promises. */
  function propose(self: number, value: number, promises: readonly Sent[]): readonly Sent[] {
    const replica = new LoneReplica(paxos, { ...settings, self });
    const effects = [
      ...replica.hear(`c${value}`, requestOf(value)),
      ...promises.flatMap(({ from, message }) => replica.hear(from, message)),
    ];
    const all = broadcasts(effects) as readonly (PaxosMessageOf<'PREPARE'> | PaxosMessageOf<'ACCEPT'>)[];
    return all
      .filter((message) => message.type === 'PREPARE' || message.slot === 1)
      .map((message) => sentBy(self, message));
  }

  /** Phases 1b and 2b. The model has no NACK. */
  function answer(self: number, state: PaxosState, { from, message }: Sent): Answer {
    const replica = Object.assign(new LoneReplica(paxos, { ...settings, self }), { state });
    const answers = replica
      .hear(from, message)
      .flatMap((effect) => (effect.kind === 'send' ? effect.message : []));
    const told = answers
      .filter(({ type }) => type !== 'NACK')
      .map((sent) => sentBy(self, sent as PaxosMessage));
    return { state: replica.state, told };
  }

  // Steps are pure, so each is computed once.
  const proposals = new Map<string, readonly Sent[]>();
  const answersOf = remembered((_: PaxosState) => new Map<string, Answer>());

  function* next(world: World): Generator<World> {
    const { sent } = world;
    for (let self = acceptors; self < settings.replicas; self++) {
      if (sent.some(({ from, message }) => from === self && message.type === 'ACCEPT')) continue;
      const promises = sent.filter(
        ({ message }) => message.type === 'PROMISE' && message.ballot === self + 1,
      );
      for (const heard of [[], ...subsetsOf(promises, quorum)])
        for (let value = 0; value < values; value++) {
          const key = `${self} ${value} ${heard.map((promise) => promise.key)}`;
          yield withSent(
            world,
            once(proposals, key, () => propose(self, value, heard)),
          );
        }
    }
    for (const envelope of sent.filter(({ from }) => from >= acceptors))
      for (const [self, before] of world.acceptors.entries()) {
        const { state, told } = once(answersOf(before), `${self} ${envelope.key}`, () =>
          answer(self, before, envelope),
        );
        if (state !== before || told.length > 0)
          yield withSent({ sent, acceptors: world.acceptors.with(self, state) }, told);
      }
  }
  return { first: { acceptors: new Array<PaxosState>(acceptors).fill(initialState), sent: [] }, next };
}

function once<T>(known: Map<string, T>, key: string, compute: () => T): T {
  return known.get(key) ?? (known.set(key, compute()).get(key) as T);
}

function withSent({ acceptors, sent }: World, more: readonly Sent[]): World {
  return {
    acceptors,
    sent: [...sent, ...more.filter(({ key }) => sent.every((other) => other.key !== key))],
  };
}

function keyOf({ acceptors, sent }: World): string {
  const held = acceptors.map(({ promised, accepted: { 1: last } }) => [
    promised,
    last?.ballot,
    last?.request?.client,
  ]);
  return `${held.join(' ')} ${sent.map(({ key }) => key).sort((a, b) => a - b)}`;
}

/** Breadth first. It gives up beyond `most` states. */
function walk(model: Model, max: number, bugs: readonly string[] = []): Counts {
  const { first, next } = stepsOf(model, bugs);
  const seen = new Set<string>();
  const isNew = (world: World): boolean => seen.size < seen.add(keyOf(world)).size;
  let depth = 0;
  for (let level: readonly World[] = [first].filter(isNew); level.length > 0 && seen.size <= max; depth++)
    level = level.flatMap((world) => [...next(world)].filter(isNew));
  return { distinctStates: seen.size, depth };
}

describePublished(/^state_counts.*\.json$/, (file) => {
  const models: readonly (Model & Counts)[] = JSON.parse(readFileSync(file, 'utf8'));
  const walked: Counts[] = [];
  function compare(published: typeof models): readonly string[] {
    for (const [at, model] of published.entries()) {
      walked[at] ??= walk(model, 2 * model.distinctStates);
      for (const name of ['distinctStates', 'depth'] as const)
        if (walked[at][name] !== model[name]) throw new Mismatch(name, model[name], walked[at][name]);
    }
    return [];
  }
  const alterModel = (name: keyof Counts) => models.with(0, { ...models[0], [name]: models[0][name] + 1 });

  itReplays(file, () => compare(models));
  itNotices(() => ({ states: alterModel('distinctStates'), depth: alterModel('depth') }), compare);
  it('a proposer that ignores the reports reaches more states', () => {
    const { distinctStates } = models[0];
    expect(walk(models[0], distinctStates, ['reports-ignored']).distinctStates).toBeGreaterThan(
      distinctStates,
    );
  });
});
