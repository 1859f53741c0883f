/**
 * One replica as a pure value: protocol state, application state, its lie (if any) and the counters of its
 * random streams. `step` takes one input and returns the next value and a flat list of effects. The
 * application's answer to a `commit` goes back to the protocol within the same step.
 */

import type { Application } from '../kernel/application.ts';
import { broken } from '../kernel/assert.ts';
import type { Authenticator } from '../kernel/crypto/authenticator.ts';
import type { Effect } from '../kernel/effect.ts';
import type { Digest, ReplicaId, TimeUs } from '../kernel/ids.ts';
import type { Applied, Input } from '../kernel/input.ts';
import type { Behaviour, Copy, LieEdits, LieRefusal, LieTurn } from '../kernel/lie.ts';
import type { Message } from '../kernel/message.ts';
import { withShortestTimes } from '../kernel/options.ts';
import type { Manifest, PropertyConfig, Step, StepContext } from '../kernel/protocol.ts';
import { drawAt, streamKey } from '../kernel/random.ts';
import { ApplicationStep, type Inside } from './application-step.ts';
import { behaviourWithChoices, type ChosenLie } from './behaviours/chosen.ts';
import { type KeptRequests, putOff } from './behaviours/put-off.ts';
import { isTwinTimer } from './behaviours/twin.ts';
import { alterMessage } from './swap-requests.ts';

export interface ReplicaConfig extends PropertyConfig {
  readonly manifest: Manifest;
  readonly application: Application;
  readonly authenticator: Authenticator;
  readonly self: ReplicaId;
  readonly bugs: ReadonlySet<string>;
  readonly seed: number;
}

/** Everything that a crash loses. Immutable plain data, so an old version costs one reference. */
export interface ReplicaState extends Inside {
  /** The current lie. Its memory starts empty in every new process. */
  readonly behaviour: (ChosenLie & { readonly memory: unknown; readonly kept?: KeptRequests }) | null;
  /** The number of draws so far, by stream. */
  readonly draws: Readonly<Record<string, number>>;
}

export interface ReplicaOutcome {
  readonly state: ReplicaState;
  readonly effects: readonly Effect[];
  readonly applied: readonly Applied[];
  /** The root of the committed application state, if it changed. */
  readonly root: Digest | null;
  /** True if a liar sent, withheld or decided anything in this step, or its lie changed the step. */
  readonly usesLie?: boolean;
}

export interface Replica {
  /** The state of a new process, before `start` or `recover`. */
  init(lie: ChosenLie | null): ReplicaState;
  /** @param explains true if the effects should hold the reasons of the step */
  step(state: ReplicaState, input: Input, now: TimeUs, explains?: boolean): ReplicaOutcome;
  /** One of its messages with these edits, signed again: what a liar could send in this state. */
  alter(state: ReplicaState, message: Message, edits: LieEdits, now: TimeUs): Message | LieRefusal;
}

/** The most inputs that can follow from one. A replica that catches up executes a whole window. */
const stepLimit = 65_536;

export function createReplica(config: ReplicaConfig): Replica {
  const { manifest, application } = config;
  const { protocol } = manifest;
  const { ctx, begin, drawn } = createContext(config);

  return {
    init(lie) {
      begin({}, 0);
      const state = protocol.init(ctx);
      const behaviour = lie && { ...lie, memory: null };
      return {
        protocol: state,
        application: application.genesis,
        tentative: null,
        behaviour,
        draws: drawn(),
      };
    },
    step(before, input, now, explains) {
      begin(before.draws, now, explains);
      const lie = before.behaviour === null ? undefined : behaviourWithChoices(before.behaviour, manifest);
      if (lie !== undefined) return waitingOutcome(before, input, lie) ?? lieOutcome(before, input, lie);
      if (isTwinTimer(input)) return { state: before, root: null, ...unheard };
      const first = protocol.step(before.protocol, input, ctx);
      if (first.effects.every(needsNoApplication)) return plainOutcome(before, first, drawn());
      const { inside, effects, applied } = take(before, input, first);
      const state = createReplicaState(inside, before.behaviour, drawn());
      return { state, effects, applied, root: newRoot(before, inside) };
    },
    alter(state, message, edits, now) {
      begin(state.draws, now);
      return alterMessage(manifest.lies, message, edits, { state: state.protocol, memory: state, ctx });
    },
  };

  /** Handles one input and all inputs that follow from the application's answers. */
  function take(
    before: Inside,
    input: Input,
    first = protocol.step(before.protocol, input, ctx),
  ): StepOutcome {
    if (first.effects.every(needsNoApplication)) {
      const { application: ledger, tentative } = before;
      const inside = { protocol: first.state, application: ledger, tentative };
      return { inside, effects: first.effects, applied: nothing };
    }
    const run = new ApplicationStep(application, before);
    const effects: Effect[] = [];
    let state = before.protocol;
    const inputs: Input[] = [input];
    // A restart may execute a slot for each record on the disk, and catching up one for each block it
    // connects.
    const limit = stepLimit + (input.kind === 'recover' ? Object.keys(input.stable) : first.effects).length;
    for (let done = 0; done < inputs.length; done++) {
      if (done >= limit) broken(`expected at most ${limit} inputs in one step, found more`);
      const step = done === 0 ? first : protocol.step(state, inputs[done] as Input, ctx);
      state = step.state;
      for (const effect of step.effects) {
        effects.push(effect);
        const applied = run.carryOut(effect);
        if (applied !== null) inputs.push(applied);
      }
    }
    return { inside: run.inside(state), effects, applied: run.applied };
  }

  /** The step of a liar that puts requests off. Null if it does not. */
  function waitingOutcome(before: ReplicaState, input: Input, lie: Behaviour): ReplicaOutcome | null {
    const { behaviour } = before;
    const step =
      behaviour?.postponement && putOff(behaviour.postponement, behaviour.kept, before.protocol, input);
    if (!behaviour || !step) return null;
    let state: ReplicaState = {
      ...before,
      protocol: step.state,
      behaviour: { ...behaviour, kept: step.kept },
    };
    const effects: Effect[] = [];
    const applied: Applied[] = [];
    for (const next of step.inputs) {
      const outcome = lieOutcome(state, next, lie);
      state = outcome.state;
      effects.push(...outcome.effects);
      applied.push(...outcome.applied);
    }
    return { state, effects, applied, root: newRoot(before, state), usesLie: true };
  }

  function lieOutcome(before: ReplicaState, input: Input, lie: Behaviour): ReplicaOutcome {
    const { memory, parameters } = before.behaviour as NonNullable<ReplicaState['behaviour']>;
    const hears = !isTwinTimer(input) && (lie.hears?.(input, { memory, parameters, ctx }) ?? true);
    const given = { input, state: before.protocol };
    const start = lie.inbound?.(given, { memory, parameters }) ?? given;
    const { inside, effects, applied } = hears
      ? take({ ...before, protocol: start.state }, start.input)
      : { inside: before, ...unheard };
    const again: LieTurn['again'] = (copy, nextInput) => {
      const twin = take(copy === null ? before : unwrapCopy(copy), nextInput);
      return { copy: wrapCopy(twin.inside), effects: twin.effects };
    };
    const state = inside.protocol;
    const turn = { before: before.protocol, state, memory, parameters, ctx, input, effects, again };
    const told = lie.outbound(turn);
    const behaviour = before.behaviour && { ...before.behaviour, memory: told.memory };
    const isChanged = !hears || start !== given || (told.state ?? state) !== state;
    return {
      state: createReplicaState({ ...inside, protocol: told.state ?? state }, behaviour, drawn()),
      effects: told.effects,
      applied,
      root: newRoot(before, inside),
      usesLie: isChanged || !staysSilent(effects, told.effects),
    };
  }

  function newRoot(before: Inside, after: Inside): Digest | null {
    return after.application === before.application ? null : application.root(after.application);
  }
}

interface StepOutcome {
  readonly inside: Inside;
  readonly effects: readonly Effect[];
  readonly applied: readonly Applied[];
}

const nothing: readonly Applied[] = [];
const unheard = { effects: [] as readonly Effect[], applied: nothing };

/** Every step makes a state. One literal gives them all one shape, which engines copy and read fastest. */
function createReplicaState(
  { protocol, application, tentative }: Inside,
  behaviour: ReplicaState['behaviour'],
  draws: ReplicaState['draws'],
): ReplicaState {
  return { protocol, application, tentative, behaviour, draws };
}

function unwrapCopy(copy: Copy): Inside {
  return (copy as Copy & { readonly inside: Inside }).inside;
}

function wrapCopy(inside: Inside): Copy {
  const copy: Copy & { readonly inside: Inside } = { copy: 'opaque', inside };
  return copy;
}

/** True when the effect needs no work from the application. */
function needsNoApplication({ kind }: Effect): boolean {
  return kind !== 'commit' && kind !== 'execute' && kind !== 'rollback' && kind !== 'restore';
}

/** True if a liar keeps all effects of the honest step, and nobody else can notice any of its own. */
function staysSilent(honest: readonly Effect[], told: readonly Effect[]): boolean {
  const isLocal = ({ kind }: Effect): boolean => LOCAL_EFFECTS.includes(kind);
  return told.every(isLocal) && honest.every((effect) => effect.kind === 'cite' || told.includes(effect));
}

const LOCAL_EFFECTS: readonly Effect['kind'][] = ['arm', 'disarm', 'persist', 'cite', 'execute', 'rollback'];

/** The outcome of an input that does not concern the application, as nearly all votes do. */
function plainOutcome(
  before: ReplicaState,
  { state, effects }: Step<unknown>,
  draws: ReplicaState['draws'],
): ReplicaOutcome {
  const same = state === before.protocol && draws === before.draws;
  const { application, tentative, behaviour } = before;
  return {
    state: same ? before : createReplicaState({ protocol: state, application, tentative }, behaviour, draws),
    effects,
    applied: nothing,
    root: null,
  };
}

/** One context object per replica. Only the time and the random counters change between steps. */
function createContext(config: ReplicaConfig) {
  const { self, replicas, faults, options, bugs, authenticator, application, seed } = config;
  let draws: Readonly<Record<string, number>> = {};
  const ctx: StepContext & { now: TimeUs; explains: boolean } = {
    self,
    replicas,
    faults,
    options: withShortestTimes(options, self),
    bugs,
    now: 0,
    explains: false,
    draw(stream) {
      const counter = draws[stream] ?? 0;
      draws = { ...draws, [stream]: counter + 1 };
      return drawAt(streamKey(seed, `r${self}/${stream}`), counter);
    },
    ...(config.manifest.spec?.assumes.includes('common-coin') && {
      common: (round: number) => drawAt(streamKey(seed, `coin/${round}`), 0),
    }),
    sign: (digest) => authenticator.sign(self, digest),
    // All replicas of a host share this function, and with it the results that it remembers.
    verify: authenticator.verify,
    verifySnapshot: (snapshot) => application.verify(snapshot),
  };
  const begin = (counters: Readonly<Record<string, number>>, time: TimeUs, explains = false): void => {
    draws = counters;
    ctx.explains = explains;
    ctx.now = time;
  };
  return { ctx, begin, drawn: () => draws };
}
