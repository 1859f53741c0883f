/**
 * Checks that the steps of a protocol file are pure. Stepping back, links and the search all rely on that.
 * States are frozen or copied, and steps run twice: always at first on each way through the code, and later
 * now and then.
 */

import { broken } from '../../core/kernel/assert.ts';
import { isCount, isRequest } from '../../core/kernel/crypto/signed.ts';
import type { Effect } from '../../core/kernel/effect.ts';
import { isClient } from '../../core/kernel/ids.ts';
import type { Input } from '../../core/kernel/input.ts';
import { remembered } from '../../core/kernel/maps/remembered.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { ProtocolOptions } from '../../core/kernel/options.ts';
import type { Protocol, StepContext } from '../../core/kernel/protocol.ts';
import type { Spec } from '../../core/kernel/spec.ts';
import { inputAt, unusedDraws } from '../../core/kernel/verdicts/values.ts';
import { recordSignals } from '../../core/replica/chart-runner.ts';
import { contentWords } from '../../core/text/content.ts';
import { groupDigits } from '../../core/text/names.ts';
import { limits } from './limits.ts';
import { freeze, freezeState, isEqual } from './plain-data.ts';
import { canHaveReason, withReasons } from './reasons.ts';
import { describeMessage, readMessage } from './small-messages.ts';
import type { CodeTracker } from './watch.ts';

/** What the checks know of the definition. */
export interface DefinitionChecks {
  readonly spec?: Spec | undefined;
  /** The small API gives handlers only copies and checks what they return, so nothing has to be frozen. */
  readonly isSmall?: boolean;
  checkMessage?(message: Message): string | null;
  /** Is told of each message that a step sends, and how to find its line later. */
  onSend?(message: Message, input: Input, findLine: () => number | undefined): void;
  /** Is told of each reason that is malformed or throws. */
  onReasonProblem?(sentence: string): void;
  /** The same steps, unchecked. They report each effect as they add it. */
  reporting?(onEffect: (effect: Effect) => void): Protocol<unknown>;
}

/** A step that does the same with each of these numbers has not used its draws. */
const otherDraws = [0, 0.3, 0.6, 1 - Number.EPSILON];

/** A repetition only checks a step, so its signals must not be recorded as further ones of that step. */
function repeat<T>(run: (ctx: StepContext) => T, ctx: StepContext): T {
  return recordSignals(() => run(ctx)).result;
}

/** @param checkState says what a state lacks */
export function pureSteps(
  protocol: Protocol<unknown>,
  watch: CodeTracker,
  checkState: (state: unknown) => string | null,
  { spec, isSmall, checkMessage, onSend, onReasonProblem = () => {}, reporting }: DefinitionChecks = {},
): Protocol<unknown> {
  const toPrivate = createPrivateContext(spec);
  /** Those of the last step. */
  let draws: number[] = [];
  let slots = 0;
  /** By the hash of a path: how often a step has taken it. */
  const taken = new Map<number, number>();
  /** How often the path of the last step had been taken before. */
  let times = 0;

  function isChecked(path: readonly number[]): boolean {
    let hash = 0;
    for (const line of path) hash = (31 * hash + line) % limits.paths;
    times = taken.get(hash) ?? 0;
    taken.set(hash, times + 1);
    return times < limits.checkedFirst || times % limits.checkedEvery === 0;
  }

  function withSameDraws(ctx: StepContext): StepContext {
    let at = 0;
    return { ...ctx, draw: () => draws[at++] ?? 0 };
  }

  /** A loop that signs would fill the memory before its turns are used up. */
  function withCounts(ctx: StepContext): StepContext {
    let signed = 0;
    draws = [];
    return {
      ...ctx,
      draw: (stream) => draws[draws.push(ctx.draw(stream)) - 1] ?? 0,
      sign(digest) {
        if (++signed > limits.messages) throw new Error(describeFlood());
        return ctx.sign(digest);
      },
    };
  }

  /** A coin gives the verdicts more patience, but only one that changes something. */
  function markUnusedDraws<T>(ctx: StepContext, run: (ctx: StepContext) => T, result: T): void {
    const { path } = watch;
    const isSame = (other: number): boolean => {
      let left = draws.length;
      const draw = (): number => (left-- > 0 ? other : broken('expected no further draw'));
      try {
        return watch.guard(() => isEqual(result, repeat(run, { ...ctx, draw })));
      } catch {
        return false;
      }
    };
    if (otherDraws.every(isSame)) for (const _ of draws) ctx.draw(unusedDraws);
    watch.path = path;
  }

  function twice<T>(ctx: StepContext, run: (ctx: StepContext) => T, wanted?: () => string): T {
    const first = watch.guard(() => run(withCounts(ctx)), wanted);
    const { path } = watch;
    if (draws.length > 0 && spec && spec.solves !== 'log') markUnusedDraws(ctx, run, first);
    if (!isChecked(path)) return first;
    watch.checkShared();
    if (watch.guard(() => isEqual(first, repeat(run, withSameDraws(ctx))))) return first;
    const owner = watch.isSmall ? 'me' : 'turn';
    throw watch.mistake(
      `expected the same answer to the same event, found two (keep all that changes in ${owner}.state)`,
      path.find((line, i) => line !== watch.path[i]),
    );
  }

  function keep(state: unknown, maxValues: number = limits.stateValues): void {
    if (isSmall) return;
    const problem = checkState(state) ?? freezeState(state, maxValues);
    if (problem !== null) throw watch.mistake(problem);
  }

  /** Takes the step again, for the line that signed a malformed message, or else added the effect `at`. */
  function findLine(state: unknown, input: Input, ctx: StepContext, at: number, malformed?: Message) {
    const wanted: unknown = Object(malformed).signature;
    let [count, line]: [number, (number | undefined)?] = [0];
    const sign: StepContext['sign'] = (digest) => {
      const signature = ctx.sign(digest);
      if (signature === wanted) line ??= watch.currentLine();
      return signature;
    };
    const onEffect = (): void => {
      if (count++ === at) line ??= watch.currentLine();
    };
    watch.guard(() => reporting?.(onEffect).step(state, input, { ...withSameDraws(ctx), sign }));
    return line;
  }

  return {
    init(ctx) {
      watch.lend(ctx.options);
      const state = twice(toPrivate(ctx), protocol.init);
      keep(state);
      return state;
    },
    step(state, given, shared) {
      const ctx = toPrivate(shared.explains ? { ...shared, explains: false } : shared);
      // A state that came from another thread is no longer frozen.
      if (!isSmall) freeze(state);
      if (!isSmall && given.kind === 'message') freeze(given.message);
      watch.lend(ctx.options);
      if (given.kind === 'applied') watch.lend(given);
      const input = given.kind === 'recover' ? { ...given, stable: { ...given.stable } } : given;
      const step = twice(
        ctx,
        (context) => protocol.step(state, input, context),
        () => wantedFor(input, watch.isSmall),
      );
      // The ledger and the disk may hand over any amount.
      const isHandedData = input.kind === 'applied' || input.kind === 'recover';
      keep(step.state, isHandedData ? Number.POSITIVE_INFINITY : limits.stateValues);
      slots = input.kind === 'applied' ? slots + 1 : 0;
      if (slots > limits.slots) throw watch.mistake(`expected commits that end, found ${slots} in one event`);
      watch.lend(step.effects);
      let sent = 0;
      const drawn = draws;
      let lastBroadcast: string | undefined;
      step.effects.forEach((effect, at) => {
        const message = 'message' in effect ? effect.message : undefined;
        const problem =
          message && ++sent > limits.messages ? describeFlood() : checkEffect(effect, input, ctx);
        if (problem !== null) throw watch.mistake(problem, findLine(state, input, ctx, at));
        const malformed = message && !isSmall && checkMessage?.(message);
        if (malformed) throw watch.mistake(malformed, findLine(state, input, ctx, at, message));
        if (effect.kind === 'broadcast') lastBroadcast = effect.message.type;
        // A broadcast is likelier to cause a flood than a single message of its type.
        if (message && (effect.kind === 'broadcast' || message.type !== lastBroadcast))
          onSend?.(message, input, () => {
            draws = drawn;
            return findLine(state, input, ctx, at);
          });
      });
      const isExplained = shared.explains || times < limits.explainedFirst;
      if (!isExplained || !step.effects.some(canHaveReason)) return step;
      const explained = withReasons(step, {
        watch,
        replicas: ctx.replicas,
        explain: () =>
          repeat((context) => protocol.step(state, input, context), {
            ...withSameDraws(ctx),
            explains: true,
          }),
        findLine: (at) => repeat(() => findLine(state, input, ctx, at), ctx),
        onProblem: onReasonProblem,
      });
      return shared.explains ? explained : step;
    },
  };
}

function describeFlood(): string {
  return `expected at most ${groupDigits(limits.messages)} messages from one step, found a flood`;
}

/** A liar may send a message that the author has never thought of, so the sentence shows it. */
function wantedFor(input: Input, isSmall: boolean): string {
  const wanted = 'code that does not throw';
  if (input.kind !== 'message' || isClient(input.from)) return wanted;
  const words = isSmall ? describeMessage(readMessage(Object(input.message))) : contentWords(input.message);
  return `${wanted} when R${input.from} sends ${words}`;
}

/** The effects that the engine cannot carry out. */
function checkEffect(effect: Effect, input: Input, { self, replicas }: StepContext): string | null {
  if ('message' in effect && typeof effect.message?.type !== 'string')
    return 'expected a message to send, found a value without a type';
  if (effect.kind === 'send' && !(isCount(effect.to) && effect.to < replicas && effect.to !== self))
    return `expected another replica to send to, found ${effect.to} in a step of R${self}`;
  if (effect.kind === 'arm' && !(isCount(effect.after) && effect.after > 0))
    return `expected a positive whole number of microseconds for a timer, found ${effect.after}`;
  if (effect.kind !== 'commit') return null;
  const { slot, view, certificate, commands } = effect;
  if (!(isCount(slot) && isCount(view) && Array.isArray(certificate) && commands.every(isRequest)))
    return 'expected a commit with request, slot, view and certificate, found one of them wrong or missing';
  // A slot that was only executed tentatively is still to be committed.
  const isAgain = input.kind === 'applied' && input.cause === 'commit' && input.slot === slot;
  return isAgain ? `expected a commit of the next slot, found slot ${slot} again` : null;
}

/** The context that a file's step gets. It shows no other replica's input, and has no place to leave one. */
function createPrivateContext(spec: Spec | undefined): (ctx: StepContext) => StepContext {
  if (!spec?.values) return (ctx) => ctx;
  const { solves, sender } = spec;
  const optionsBy = remembered((_all: ProtocolOptions): ProtocolOptions[] => []);
  const bugsBy = remembered((_all: ReadonlySet<string>): ReadonlySet<string>[] => []);

  /** In a broadcast, only the sender has an input. */
  function hideInputs({ options, self }: StepContext): ProtocolOptions {
    const input = solves === 'broadcast' && self !== sender ? 0 : inputAt(options, self);
    return Object.freeze({ ...options, own: Object.freeze({ ...options.own, inputs: `${input}` }) });
  }

  return (ctx) => {
    const [{ self }, options, bugs] = [ctx, optionsBy(ctx.options), bugsBy(ctx.bugs)];
    // All replicas share this function.
    if (options[self] === undefined) Object.freeze(ctx.verify);
    options[self] ??= hideInputs(ctx);
    bugs[self] ??= new Set(ctx.bugs);
    return { ...ctx, options: options[self], bugs: bugs[self] };
  };
}
