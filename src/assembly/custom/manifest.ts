/** Runs the compiled files of a protocol, and returns the protocol that they define. */

import { invariant } from '../../core/kernel/assert.ts';
import type { Effect } from '../../core/kernel/effect.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { Manifest, Protocol } from '../../core/kernel/protocol.ts';
import type { Property } from '../../core/kernel/verdicts/property.ts';
import type { ProtocolSource, SourceLine } from '../../core/kernel/verdicts/source.ts';
import { show } from '../../core/scenario/problem.ts';
import type { ProtocolDefinition } from '../../protocols/kit/definition.ts';
import * as kit from '../../protocols/kit/index.ts';
import { defaultBound } from '../../protocols/kit/promises.ts';
import { commonRules } from '../../protocols/kit/rules/common.ts';
import { expandProtocol, isSmallProtocol } from '../../protocols/kit/small/protocol.ts';
import { explainRule } from '../../protocols/kit/small/reasons.ts';
import { stateProblem } from '../../protocols/kit/view/defaults.ts';
import { type Demands, findUnmetDemand, judgedBy } from './demands.ts';
import { limits } from './limits.ts';
import { findWrongMembers, findWrongValue } from './message-slips.ts';
import { freeze } from './plain-data.ts';
import { pureSteps } from './pure-steps.ts';
import { sumPrecise } from './sum-precise.ts';
import { checkNames, checkState } from './unknown-names.ts';
import { CodeTracker, createProtocolError, errorLines, type Sources, sourceLineAt } from './watch.ts';

export { isSmallProtocol };

export interface ProtocolModule extends Sources {
  /** Each comes after those that it imports. */
  readonly files: readonly ProtocolFile[];
  /** Absent: the file alone says what it promises. */
  readonly demands?: Demands;
}

interface ProtocolFile {
  readonly path: string;
  readonly before: number;
  /** As the user wrote it. */
  readonly text: string;
  /** The paths of the files that it imports, and the name of the kit. */
  readonly imports: readonly string[];
  /** The result runs the file. It returns the exports, and then the constants at the top level. */
  run(
    require: (name: string) => object,
    exports: object,
  ): (watch: CodeTracker, imported: unknown) => unknown[];
}

export const kitName = 'quorumscope/protocol';
export const kitNames: readonly string[] = Object.keys(kit);

/** The names of the rules that the kit has added to a protocol. */
export function listKitRules(manifest: Manifest): readonly string[] {
  return [...Object.keys(commonRules), ...(isSmallProtocol(manifest) ? [explainRule] : [])];
}

/**
 * The first protocols and screens. This list must not grow, because a user's file may have any other name. It
 * then takes the place of a built-in protocol with that name.
 */
const reserved = [
  ...['pbft', 'raft', 'streamlet', 'tendermint', 'nakamoto'],
  ...['attack', 'challenge', 'contracts', 'cut', 'lesson', 'map', 'mining', 'rollup'],
];

export function idProblem(id: string): string | null {
  if (!/^[a-z][a-z0-9-]{0,29}$/.test(id))
    return `expected a name of up to 30 small letters, digits and dashes, a letter first, found ${show(id)}`;
  const isTaken = reserved.includes(id);
  return isTaken ? `expected a name that Quorumscope does not use itself, found ${show(id)}` : null;
}

export function manifestFrom(module: ProtocolModule, watch = new CodeTracker(module)): Manifest {
  let manifest: Manifest | undefined;
  const called = (): string => (watch.isSmall ? 'protocol' : 'defineProtocol');
  const defineProtocol: typeof kit.defineProtocol = (definition) => {
    invariant(manifest === undefined, `expected one call of ${called()}, found a second`);
    watch.shared.hold(1, definition);
    const warning = checkNames(definition, module.files);
    const defined = kit.defineProtocol(definition);
    const problem = idProblem(defined.id);
    if (problem !== null) throw new Error(problem);
    // Only the protocol itself looks inside its state.
    const plain = defined as unknown as Manifest;
    const { protocol, source } = withChecks(module, watch, definition, plain);
    manifest = { ...plain, protocol, source: { ...source, warning } };
    return defined;
  };
  const small: typeof kit.protocol = (definition) => {
    watch.isSmall = true;
    watch.shared.hold(1, definition);
    checkState(definition?.state, module.files);
    defineProtocol(expandProtocol(definition, module.demands?.small));
  };
  function protect<T>(value: T): T {
    watch.shared.lock(value);
    return module.fence?.protect(value) ?? value;
  }
  const given: typeof kit = {
    ...kit,
    defineProtocol(definition) {
      // The file may have caught a mistake in a call of `protocol`.
      watch.isSmall = false;
      return protect(defineProtocol(definition));
    },
    protocol: small,
    recheck: countedRecheck(),
    remembered: (workOut) =>
      kit.remembered((key) => watch.shared.share(() => workOut(key), Math.abs(watch.path.at(-1) ?? 1))),
    createCache: () => createStepCache(watch),
  };
  runFiles(module, watch, protect(given));
  if (manifest === undefined) throw watch.mistake(`expected a call of ${called()}, found none`, 1);
  const [stated, { demands = {} }] = [manifest, module];
  // The file has ended by now, so it cannot catch this.
  const shortfall = watch.guard(() => findUnmetDemand(stated, demands));
  if (shortfall !== null) throw createProtocolError(`${shortfall}, at ${module.files.at(-1)?.path}`);
  const { protocol, source, properties, ...others } = judgedBy(stated, demands, defaultBound);
  return {
    // The report of a user's protocol always has this key.
    notPromised: {},
    ...watch.guard(() => guardCalls(others, watch)),
    ...(source && { source }),
    protocol,
    properties: (config) =>
      watch.guard(() => properties(config).map((property) => guardedProperty(property, watch))),
  };
}

function runFiles({ files }: ProtocolModule, watch: CodeTracker, given: typeof kit): void {
  const modules = new Map<string, unknown>([[kitName, given]]);
  function require(name: string): object {
    invariant(name === kitName, `expected import … from, found require(${show(name)})`);
    return given;
  }
  // Behind the fence, the code has a `Math` of its own.
  if (!('sumPrecise' in Math)) Reflect.defineProperty(Math, 'sumPrecise', { value: sumPrecise });
  watch.load(() => {
    for (const { path, before, imports, run } of files) {
      const imported = imports.map((name) => modules.get(name));
      const commonJs = watch.shared.hold(before + 1, [require, {}] as const);
      const [exports, ...constants] = run(...commonJs)(watch, imported);
      modules.set(path, watch.shared.hold(before + 1, exports));
      // This also notes which constants are not plain data, and so must stay out of a state.
      freeze([exports, constants], dataValues);
    }
  });
}

/** A cache that outlived a step could carry a value to another replica. */
function createStepCache<K, V>(watch: CodeTracker): kit.Cache<K, V> {
  const entries = new Map<K, V>();
  watch.shared.addReset(() => entries.size > 0 && entries.clear());
  return { get: (key) => entries.get(key), set: (key, value) => void entries.set(key, value) };
}

/** The values of an object, without running its getters. */
function dataValues(object: object): readonly unknown[] {
  return Object.values(Object.getOwnPropertyDescriptors(object)).map(({ value }) => value);
}

/** The verdicts call these parts of a manifest with data from the trace. */
const readByVerdicts = ['votes', 'evidence', 'certificate', 'lostDisk', 'valueDigest'];

/** The engine calls the file outside of steps too: for quorums, verdicts, pictures and lies. */
function guardCalls<T extends object>(
  part: T,
  watch: CodeTracker,
  isForVerdicts = (name: string) => readByVerdicts.includes(name),
): T {
  const entries = Object.entries(part).map(([name, member]) => {
    const getsTrace = isForVerdicts(name);
    function guarded(...args: readonly unknown[]): unknown {
      if (getsTrace) watch.lend(args);
      return watch.guard(() => member.apply(part, args));
    }
    if (typeof member === 'function') return [name, guarded];
    return [name, member?.constructor === Object ? guardCalls(member, watch, () => getsTrace) : member];
  });
  return Object.fromEntries(entries);
}

function guardedProperty(property: Property, watch: CodeTracker): Property {
  return {
    id: property.id,
    kind: property.kind,
    reads: property.reads,
    observe: (event, world) => watch.guard(() => property.observe(event, world)),
    verdict: () => watch.guard(() => property.verdict()),
    clone: () => watch.guard(() => guardedProperty(property.clone(), watch)),
  };
}

/** Rules that ask for each other are a loop too. It ends here, while the file's line is on the stack. */
function countedRecheck(): typeof kit.recheck {
  let last: unknown;
  let calls = 0;
  return (turn, ...what) => {
    calls = turn === last ? calls + 1 : 0;
    last = turn;
    invariant(calls < limits.rechecks, 'expected rules that stop firing, found a loop of recheck and look');
    return kit.recheck(turn, ...what);
  };
}

/** The steps with their checks, and the source, which finds the lines behind an effect. */
function withChecks<M extends Message, State, Recheck>(
  module: ProtocolModule,
  watch: CodeTracker,
  definition: ProtocolDefinition<M, State, Recheck>,
  manifest: Manifest,
): { protocol: Protocol<unknown>; source: ProtocolSource<Protocol<unknown>> } {
  const { protocol, spec } = manifest;
  const { view = {}, charts, messages } = definition;
  /** By type, and by type and cause: finds the line of the last such message. */
  const senders = new Map<string, () => number | undefined>();
  let reasonProblem: string | null = null;
  const checked = (steps: Protocol<unknown>): Protocol<unknown> =>
    pureSteps(steps, watch, (state) => stateProblem(state, view, charts?.replica !== undefined), {
      spec,
      isSmall: isSmallProtocol(manifest),
      checkMessage: (message) => findWrongMembers(messages, message),
      onSend({ type }, input, findLine) {
        const cause = input.kind === 'message' ? Object(input.message).type : input.kind;
        senders.set(type, findLine).set(`${type} ${cause}`, findLine);
      },
      onReasonProblem(sentence) {
        reasonProblem ??= sentence;
      },
      reporting,
    });

  function reporting(onEffect: (effect: Effect) => void): Protocol<unknown> {
    function push(this: Effect[], ...added: readonly Effect[]): number {
      for (const effect of added) onEffect(effect);
      return Array.prototype.push.apply(this, [...added]);
    }
    const steps = withBeforeHook(definition.steps, (turn) => {
      const effects: unknown = Reflect.get(Object(turn), 'effects');
      if (Array.isArray(effects)) Object.defineProperty(effects, 'push', { value: push });
    });
    return kit.defineProtocol({ ...definition, steps }).protocol;
  }

  function readLines(): () => readonly number[] {
    const here = new Error('an effect');
    return () => errorLines(here, module.places);
  }

  function readCalls(): () => readonly SourceLine[] {
    const lines = readLines();
    return () => lines().map((line) => sourceLineAt(module, line));
  }

  return {
    protocol: checked(protocol),
    source: {
      files: Object.fromEntries(module.files.map(({ path, text }) => [path, text.split('\n')])),
      traced: (onEffect) => checked(reporting((effect) => onEffect(effect, readCalls()))),
      record: (step) => watch.recorder.record(() => watch.guard(() => step(protocol))),
      probe: (step, flipped) =>
        watch.recorder.probe(() => watch.guard(() => step(reporting, readLines)), flipped),
      locate: (line) => sourceLineAt(module, line),
      findSendingLine: (type, cause) =>
        sourceLineAt(module, (senders.get(`${type} ${cause}`) ?? senders.get(type))?.() ?? 1),
      findWrongReason: () => reasonProblem,
      reloaded: () => manifestFrom(module).protocol,
      findWrongValue: (message, config) => watch.guard(() => findWrongValue(messages, message, config)),
    },
  };
}

/** The same handlers. Each shows its first argument to `before`. */
function withBeforeHook<T extends object>(handlers: T, before: (first: unknown) => void): T {
  const entries = Object.entries(handlers).map(([name, member]) => {
    if (typeof member !== 'function')
      return [name, name === 'receive' ? withBeforeHook(member, before) : member];
    const handler = (...args: readonly unknown[]): unknown => {
      before(args[0]);
      return member.apply(handlers, args);
    };
    return [name, handler];
  });
  return Object.fromEntries(entries);
}
