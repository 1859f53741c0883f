/**
 * The inner fence, behind which the workshop, `try` and `grade` all run a user's code. `ses` freezes the
 * built-in objects and disables their ways to evaluate text. The code then runs in a scope that hides the
 * globals of Node and of the browser.
 */
import { SharedMap } from '../../core/kernel/maps/shared-map.ts';
import { hostGlobals, unusableGlobals } from './globals.ts';
import type { ProtocolModule } from './manifest.ts';
import { refuseChange } from './shared-memory.ts';
import { sumPrecise } from './sum-precise.ts';

type Globals = Readonly<Record<string, unknown>>;

/** Evaluates the text of a function. */
type Evaluate = (script: string) => (scope: object) => (globals: Globals) => ProtocolModule;

/** A compartment of `ses` lacks these, although they reach nothing outside of the thread. */
const HARMLESS = [
  ...['structuredClone', 'TextEncoder', 'TextDecoder', 'atob', 'btoa', 'Intl'],
  ...['Float16Array', 'Float32Array', 'Float64Array', 'DisposableStack', 'SuppressedError'],
];
/** A compartment has these, but a protocol has no honest use for them. */
const WITHHELD = [...unusableGlobals, 'Compartment', 'lockdown', 'harden', 'globalThis'];
const EVALUATION_REFUSED = /^Function\.prototype\.constructor is not a valid/;

/** The errors by which the fence has refused something. */
const breaches = new WeakSet<object>();

/** Cannot be undone. Each thread has built-in objects of its own, so each must call it. */
export async function lockDown(): Promise<void> {
  const native = { RegExp, Error };
  const iterator: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()));
  const iteratorMembers = Object.getOwnPropertyDescriptors(iterator);
  await import('ses');
  repairIntrinsics({
    // Mistakes take their lines from stack traces.
    errorTaming: 'unsafe',
    stackFiltering: 'verbose',
    // Otherwise, an assignment such as `counts.constructor = 1` would fail on the code's own objects.
    overrideTaming: 'severe',
    // Otherwise, `localeCompare` would sort differently than on the page that `try` serves.
    localeTaming: 'unsafe',
    evalTaming: 'no-eval',
    consoleTaming: 'unsafe',
    errorTrapping: 'none',
    unhandledRejectionTrapping: 'none',
    reporting: 'none',
  });
  // The version of `ses` would empty the stack of a custom error, and with it the line of the mistake.
  const value: unknown = Reflect.get(Error, 'captureStackTrace');
  Object.defineProperty(Error.prototype.constructor, 'captureStackTrace', { value });
  restoreMembers(RegExp.prototype.constructor, Object.getOwnPropertyDescriptors(native.RegExp));
  restoreMembers(Error.prototype.constructor, Object.getOwnPropertyDescriptors(native.Error));
  restoreMembers(iterator, iteratorMembers);
  // `compile` changes even a frozen regular expression, so it could change the kit's.
  Object.defineProperty(RegExp.prototype, 'compile', { value: () => breach('RegExp.prototype.compile') });
  hardenIntrinsics();
  harden(SharedMap);
}

/** `ses` drops members such as `RegExp.$1` and `Error.isError`. They come back without their setters. */
function restoreMembers(tamed: object, members: object): void {
  for (const name of Reflect.ownKeys(members)) {
    const { get, value }: PropertyDescriptor = Reflect.get(members, name);
    if (!(name in tamed)) Object.defineProperty(tamed, name, get ? { get } : { value });
  }
}

/** `RegExp.input` and its like would show the code the last text that the judge has matched. */
function forgetLastMatch(): void {
  /^/.test('');
}

/**
 * `Compartment.evaluate` refuses harmless text such as "A --> B", so the host compiles the code, unchanged.
 * @param log the code's `console`
 */
export function evaluateFenced(code: string, evaluate: Evaluate, log: object): ProtocolModule {
  const own = createGlobals(log);
  const globals: Globals = {
    ...own,
    globalThis: createScope(
      (name) => name in globals,
      (name) => globals[name],
    ),
  };
  let isProbing = false;
  const scope = createScope(
    (name) => name in globalThis || hostGlobals.includes(name),
    (name) => readHidden(name, isProbing),
  );
  function probe(readType: () => string): string {
    isProbing = true;
    try {
      return readType();
    } finally {
      isProbing = false;
    }
  }
  // Constants are much faster to read than the members of a scope.
  const body = `'use strict'; const { ${Object.keys(globals)} } = arguments[0]; return ${code};`;
  const run = evaluate(`(function () { with (arguments[0]) return function () { ${body} }; })`);
  forgetLastMatch();
  const module = run(scope)(globals);
  return { ...module, fence: { protect: harden, onEnter: forgetLastMatch, describeBreach, probe } };
}

/** Which other globals exist depends on the host, so they all look like a typo. */
function readHidden(name: string, isProbing: boolean): unknown {
  if (isProbing) return unusableGlobals.includes(name) ? Function.prototype : undefined;
  if (unusableGlobals.includes(name) || hostGlobals.includes(name)) breach(name);
  throw new ReferenceError(`${name} is not defined`);
}

function breach(name: string): never {
  const error = new Error(describeReach(name));
  breaches.add(error);
  throw error;
}

function describeBreach(error: Error): string | null {
  if (breaches.has(error)) return error.message;
  return EVALUATION_REFUSED.test(error.message) ? describeReach('Function') : null;
}

function describeReach(name: string): string {
  return `expected code that uses only the kit and plain JavaScript, found ${name}`;
}

function createGlobals(log: object): Globals {
  const shared = new Compartment().globalThis;
  const names = Object.getOwnPropertyNames(shared).filter((name) => !WITHHELD.includes(name));
  const evaluateText = (): never => breach('Function');
  return harden({
    ...Object.fromEntries(names.map((name) => [name, shared[name]])),
    ...Object.fromEntries(HARMLESS.map((name) => [name, Reflect.get(globalThis, name)])),
    // The console itself leads to its stream, and so to Node's sockets.
    console: Object.fromEntries(Object.entries(log).filter(([, member]) => typeof member === 'function')),
    Function: new Proxy(Function.prototype.constructor, { apply: evaluateText, construct: evaluateText }),
    Reflect: createReflect(),
    Math: Object.create(Object.prototype, {
      ...Object.getOwnPropertyDescriptors(shared.Math),
      // The compiler refuses `Math.random`, but does not see it under another name.
      random: { value: (): never => breach('Math.random') },
      sumPrecise: { value: sumPrecise },
    }),
  });
}

/** These four functions do not throw if an object refuses the change. */
function createReflect(): object {
  const writers = (['set', 'defineProperty', 'deleteProperty', 'setPrototypeOf'] as const).map((name) => {
    const value = (...args: readonly unknown[]): unknown =>
      Reflect.apply(Reflect[name], undefined, args) || refuseChange(`Reflect.${name}`);
    return [name, { value }];
  });
  return Object.create(Reflect, Object.fromEntries(writers));
}

/** An object whose members can only be read. */
function createScope(has: (name: string) => boolean, read: (name: string) => unknown): object {
  const change = (_: object, name: string | symbol): never => refuseChange(`globalThis.${String(name)}`);
  const handler: ProxyHandler<object> = {
    has: (_, name) => typeof name === 'string' && has(name),
    get: (_, name) => (typeof name === 'string' ? read(name) : undefined),
    set: change,
    defineProperty: change,
    deleteProperty: change,
  };
  // The options of `console.dir` can lead to a proxy's handler, so the code must not be able to change it.
  return new Proxy(harden(Object.create(null)), harden(handler));
}
