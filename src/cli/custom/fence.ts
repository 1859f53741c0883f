/**
 * The inner fence around graded code. `ses` freezes the built-in objects and disables their ways to evaluate
 * text. The code then runs in a scope that hides every global of Node.
 */
import { compileFunction } from 'node:vm';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import type { ProtocolModule } from '../../assembly/custom/manifest.ts';
import { errorLine, mistakeAt, scriptName } from '../../assembly/custom/watch.ts';
import { SharedMap } from '../../core/kernel/maps/shared-map.ts';

type Stop = (problem: string) => never;

const FENCED = 'fenced';
/** A compartment of `ses` lacks these, although they reach nothing outside of the process. */
const HARMLESS = ['structuredClone', 'TextEncoder', 'TextDecoder', 'atob', 'btoa', 'Intl'];
const FLOAT_ARRAYS = ['Float16Array', 'Float32Array', 'Float64Array'];
/** A compartment has these, but a protocol has no honest use for them. */
const WITHHELD = ['eval', 'Compartment', 'Promise', 'lockdown', 'harden', 'Date'];
/** These functions are part of the language, so `typeof` finds them, although the code cannot use them. */
const UNUSABLE = ['eval', 'Promise', 'Date', 'WeakRef', 'FinalizationRegistry', 'SharedArrayBuffer'];
/** `compile` changes even a frozen regular expression, so it could change the kit's. */
const COMPILE_REFUSED = 'expected new RegExp() in graded code, found RegExp.prototype.compile';
/** Neither V8 nor `ses` gives these errors a code. */
const CHANGE_REFUSED = /read.only|not extensible|(define|delete) property|Immutable prototype/;
const EVALUATION_REFUSED = /^Function\.prototype\.constructor is not a valid/;

/** True from `lockDown` on, also in the threads that start later. */
export function isFenced(): boolean {
  return getEnvironmentData(FENCED) === true;
}

/** Cannot be undone. Each thread has built-in objects of its own, so each must call it. */
export async function lockDown(): Promise<void> {
  const native = { RegExp, Error };
  await import('ses');
  repairIntrinsics({
    // Mistakes take their lines from stack traces.
    errorTaming: 'unsafe',
    stackFiltering: 'verbose',
    // Otherwise, an assignment such as `counts.constructor = 1` would fail on the code's own objects.
    overrideTaming: 'severe',
    // Otherwise, `localeCompare` would sort differently than on the page.
    localeTaming: 'unsafe',
    evalTaming: 'no-eval',
    consoleTaming: 'unsafe',
    errorTrapping: 'none',
    unhandledRejectionTrapping: 'none',
    reporting: 'none',
  });
  // The version of `ses` would empty the stack of a custom error, and with it the line of the mistake.
  Object.defineProperty(Error.prototype.constructor, 'captureStackTrace', { value: Error.captureStackTrace });
  restoreStatics(RegExp.prototype.constructor, native.RegExp);
  restoreStatics(Error.prototype.constructor, native.Error);
  Object.defineProperty(RegExp.prototype, 'compile', { value: refuseCompile });
  hardenIntrinsics();
  harden(SharedMap);
  setEnvironmentData(FENCED, true);
}

/** `ses` drops members such as `RegExp.$1` and `Error.isError`. They come back without their setters. */
function restoreStatics(tamed: object, native: object): void {
  for (const [name, { get, value }] of Object.entries(Object.getOwnPropertyDescriptors(native)))
    if (!(name in tamed)) Object.defineProperty(tamed, name, get ? { get } : { value });
}

function refuseCompile(): never {
  throw new Error(COMPILE_REFUSED);
}

/** `RegExp.input` and its like would show the code the last text that the judge has matched. */
function forgetLastMatch(): void {
  /^/.test('');
}

/**
 * `Compartment.evaluate` refuses harmless text such as "A --> B", so Node compiles the code, unchanged.
 * @param onBreach gets the mistake as soon as the code reaches for more, before the code can catch anything
 */
export function evaluateFenced(
  code: string,
  log: Console,
  onBreach: (mistake: Error) => never,
): ProtocolModule {
  function breach(problem: string, error: unknown = new Error('here')): never {
    return onBreach(mistakeAt(problem, module, errorLine(error, module.places) ?? 1));
  }
  const globals = createGlobals(log, breach);
  let isProbing = false;
  const scope = createScope(globals, breach, (name) => {
    if (!isProbing) return breach(describeReach(name));
    return UNUSABLE.includes(name) ? Function.prototype : undefined;
  });
  function probe(readType: () => string): string {
    isProbing = true;
    try {
      return readType();
    } finally {
      isProbing = false;
    }
  }
  // Parameters are much faster to read than the members of a scope.
  const parameters = { ...globals, globalThis: scope };
  const evaluate = compileFunction(`'use strict'; return ${code}`, Object.keys(parameters), {
    filename: scriptName,
    // V8 accepts no proxy here, but an object that inherits from one.
    contextExtensions: [Object.freeze(Object.create(scope))],
  });
  forgetLastMatch();
  const module: ProtocolModule = evaluate(...Object.values(parameters));
  function onCaught(error: unknown): void {
    if (error instanceof Error && error.message === COMPILE_REFUSED) breach(COMPILE_REFUSED, error);
    if (!(error instanceof TypeError)) return;
    if (EVALUATION_REFUSED.test(error.message)) breach(describeReach('Function'), error);
    if (CHANGE_REFUSED.test(error.message)) breach(describeChange('a change to a frozen one'), error);
  }
  return { ...module, fence: { protect: harden, onEnter: forgetLastMatch, onCaught, probe } };
}

function describeReach(name: string): string {
  return `expected graded code that uses only the kit and plain JavaScript, found ${name}`;
}

function describeChange(found: string): string {
  return `expected graded code that changes only its own objects, found ${found}`;
}

function createGlobals(log: Console, breach: Stop): Readonly<Record<string, unknown>> {
  const shared = new Compartment().globalThis;
  const names = Object.getOwnPropertyNames(shared).filter(
    (name) => ![...WITHHELD, 'globalThis'].includes(name),
  );
  const evaluateText = (): never => breach(describeReach('Function'));
  return harden({
    ...Object.fromEntries(names.map((name) => [name, shared[name]])),
    ...Object.fromEntries(
      [...HARMLESS, ...FLOAT_ARRAYS].map((name) => [name, Reflect.get(globalThis, name)]),
    ),
    // The console itself leads to its stream, and so to Node's sockets.
    console: Object.fromEntries(Object.entries(log).filter(([, member]) => typeof member === 'function')),
    Function: new Proxy(Function.prototype.constructor, { apply: evaluateText, construct: evaluateText }),
    Reflect: createReflect(breach),
    // The compiler refuses `Math.random`, but does not see it under another name.
    Math: Object.create(Object.prototype, {
      ...Object.getOwnPropertyDescriptors(shared.Math),
      random: { value: (): never => breach(describeReach('Math.random')) },
    }),
  });
}

/** These four functions do not throw if an object refuses the change. */
function createReflect(breach: Stop): object {
  const writers = (['set', 'defineProperty', 'deleteProperty', 'setPrototypeOf'] as const).map((name) => {
    const value = (...args: readonly unknown[]): unknown =>
      Reflect.apply(Reflect[name], undefined, args) ||
      breach(describeChange(`Reflect.${name} on a frozen one`));
    return [name, { value }];
  });
  return Object.create(Reflect, Object.fromEntries(writers));
}

/** It hides each name that the real global object has or inherits. A typo stays a `ReferenceError`. */
function createScope(
  globals: Readonly<Record<string, unknown>>,
  breach: Stop,
  readHidden: (name: string) => unknown,
): object {
  const change = (_: object, name: string | symbol): never =>
    breach(describeChange(`a change to the global ${String(name)}`));
  const handler: ProxyHandler<object> = {
    has: (_, name) => name in globalThis,
    get(_, name) {
      if (typeof name === 'symbol' || !(name in globalThis)) return undefined;
      return Object.hasOwn(globals, name) ? globals[name] : readHidden(name);
    },
    set: change,
    defineProperty: change,
  };
  // The options of `console.dir` can lead to a proxy's handler, so the code must not be able to change it.
  return new Proxy(harden(Object.create(null)), harden(handler));
}
