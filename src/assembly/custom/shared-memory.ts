/**
 * Keeps replicas from sharing anything but messages. They all run one copy of the code, so whatever it makes
 * while it loads is locked afterwards. What cannot be frozen is compared with an earlier copy of itself.
 */
import { invariant } from '../../core/kernel/assert.ts';
import { limits } from './limits.ts';
import { isEqual, isGlobal, readOwn } from './plain-data.ts';

interface Variable {
  readonly line: number;
  read(): unknown;
}

interface Snapshot {
  readonly line: number;
  isSame(): boolean;
}

/** The methods that change even a frozen object, by the tag of its class. */
const CHANGING_METHODS: readonly (readonly [tag: RegExp, methods: readonly string[]])[] = [
  [/^(Weak)?(Map|Set)$/, ['set', 'add', 'delete', 'clear', 'getOrInsert', 'getOrInsertComputed']],
  [/Iterator|Generator/, ['next', 'return', 'throw']],
  [/^DisposableStack$/, ['use', 'adopt', 'defer', 'move', 'dispose']],
];

const TOO_MANY_RESETS = `expected at most ${limits.resets} shared regular expressions and caches, found more`;

/** Unlike the other built-in prototypes, it has no plain `constructor`. */
const iteratorPrototype: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()));

const locked = new WeakSet<object>();
/** A prototype, such as that of `class Votes extends Map`, passes for a `Map` without being one. */
const prototypes = new WeakSet<object>();

/** Throws as a frozen object does. */
export function refuseChange(what: string): never {
  throw new TypeError(`${what} would change something that is read-only`);
}

/** Engines give these errors no code, and each has its own words. */
export function isRefusedChange(error: unknown): error is TypeError {
  const words =
    /read.?only|non-(writable|configurable)|not extensible|(define|delete) property|Immutable prototype/;
  return error instanceof TypeError && words.test(error.message);
}

export class SharedMemory {
  /** While this is true, the code reports the variables that its closures and private fields hold. */
  isOpen = false;
  private variables: Variable[] = [];
  private readonly snapshots: Snapshot[] = [];
  private maxSnapshots = Number.POSITIVE_INFINITY;
  private readonly resets: (() => void)[] = [];
  private lockedFunctions = 0;
  private readonly isForeign: (object: object) => boolean;

  /** @param isForeign finds the objects of the host, which must go on working */
  constructor(isForeign: (object: object) => boolean = () => false) {
    this.isForeign = isForeign;
  }

  keep(line: number, read: () => unknown): void {
    if (this.isOpen) this.variables.push({ line, read });
  }

  /** Runs the files, and then locks all that they have reported. */
  load(runFiles: () => void): void {
    this.lockVariables(this.collect(runFiles).variables);
    this.maxSnapshots = this.snapshots.length + limits.laterSnapshots;
  }

  /** Locks a result that other steps will get too. */
  share<T>(compute: () => T, line: number): T {
    if (this.isOpen) return this.hold(line, compute());
    const { result, variables } = this.collect(compute);
    const before = this.lockedFunctions;
    this.lock(result, line);
    // Only a function can lead back to the variables of the computation.
    if (this.lockedFunctions > before) this.lockVariables(variables);
    return result;
  }

  /** For a value that no variable holds, such as an argument of `bind`. */
  hold<T>(line: number, value: T): T {
    if (this.isOpen) this.keep(line, () => value);
    return value;
  }

  /** For what honest code changes within one call, such as the place of a regular expression. */
  addReset(reset: () => void): void {
    invariant(this.resets.length < limits.resets, TOO_MANY_RESETS);
    this.resets.push(reset);
  }

  reset(): void {
    for (const reset of this.resets) reset();
  }

  /** The line that declares something which has changed since it was locked. */
  findChange(): number | undefined {
    return this.snapshots.find(({ isSame }) => !isSame())?.line;
  }

  /** Locks a value with all that it leads to, also functions and prototypes. */
  lock<T>(value: T, line = 1): T {
    const waiting: unknown[] = [value];
    while (waiting.length > 0) {
      const next = waiting.pop();
      if (!isObject(next) || locked.has(next)) continue;
      locked.add(next);
      if (isBuiltIn(next) || this.isForeign(next)) continue;
      for (const member of this.lockObject(next, line)) waiting.push(member);
    }
    return value;
  }

  private collect<T>(compute: () => T): { result: T; variables: readonly Variable[] } {
    this.isOpen = true;
    try {
      return { result: compute(), variables: this.variables };
    } finally {
      this.isOpen = false;
      this.variables = [];
    }
  }

  private lockVariables(variables: readonly Variable[]): void {
    for (const { line, read } of variables) {
      const value = this.lock(readVariable(read), line);
      this.addSnapshot(line, () => Object.is(readVariable(read), value));
    }
  }

  private addSnapshot(line: number, isSame: () => boolean): void {
    if (this.snapshots.length < this.maxSnapshots) this.snapshots.push({ line, isSame });
  }

  private watchItems(line: number, list: () => readonly unknown[]): readonly unknown[] {
    const items = list();
    this.addSnapshot(line, () => isEqual(list(), items));
    return items;
  }

  /** Returns what the object leads to. */
  private lockObject(object: object, line: number): readonly unknown[] {
    if (ArrayBuffer.isView(object)) return [Object.preventExtensions(object).buffer];
    const parent = Object.getPrototypeOf(object);
    // The parent of a generator function is no function, but it has a prototype too.
    prototypes.add(Object(parent)).add(Object(readOwn(object, 'prototype')));
    if (typeof object === 'function') this.lockedFunctions++;
    const members = Reflect.ownKeys(object).flatMap((key) => {
      const { value, get, set } = Object.getOwnPropertyDescriptor(object, key) ?? {};
      return [value, get, set];
    });
    const contents = prototypes.has(object) ? [] : this.lockContents(object, line);
    if (prototypes.has(object)) allowOverrides(object);
    // These two write to their own properties whenever they are used.
    if (object instanceof RegExp || readTag(object) === 'TextDecoder') Object.seal(object);
    else Object.freeze(object);
    return [...members, ...contents, parent];
  }

  /** Returns what a built-in class keeps outside of the object's properties. */
  private lockContents(object: object, line: number): readonly unknown[] {
    const tag = readTag(object);
    const override = (name: string, value: unknown): boolean =>
      name in object && Reflect.defineProperty(object, name, { value });
    for (const name of CHANGING_METHODS.find(([pattern]) => pattern.test(tag))?.[1] ?? [])
      override(name, () => refuseChange(`${tag}.${name}`));
    if (object instanceof Map) return this.watchItems(line, () => [...object].flat());
    if (object instanceof Set) return this.watchItems(line, () => [...object]);
    if (object instanceof ArrayBuffer) this.watchItems(line, () => [...new Uint8Array(object)]);
    if (object instanceof RegExp) this.addReset(() => Reflect.set(object, 'lastIndex', 0));
    if (object instanceof WeakMap)
      override('get', (key: object) => this.lock(WeakMap.prototype.get.call(object, key), line));
    return [];
  }
}

/** A frozen prototype would also forbid `this.send = this.send.bind(this)` in each new instance. */
function allowOverrides(prototype: object): void {
  for (const [name, { value, writable }] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    if (!writable || name === 'constructor') continue;
    Reflect.defineProperty(prototype, name, {
      get: () => value,
      set(own: unknown) {
        Object.defineProperty(this, name, { value: own, writable, enumerable: true, configurable: true });
      },
    });
  }
}

/** True for a global such as `Map` or `Math`, and for its prototype. Only the fence may freeze these. */
function isBuiltIn(object: object): boolean {
  const owner = readOwn(object, 'constructor');
  if (typeof owner === 'function' && owner.prototype === object) return isGlobal(owner);
  return object === globalThis || object === iteratorPrototype || isGlobal(object);
}

function isObject(value: unknown): value is object {
  return typeof value === 'function' || (typeof value === 'object' && value !== null);
}

function readTag(object: object): string {
  return String(Object.getPrototypeOf(object)?.[Symbol.toStringTag] ?? '');
}

/** Reading throws if the function returned before it reached the declaration. */
function readVariable(read: () => unknown): unknown {
  try {
    return read();
  } catch {
    return undefined;
  }
}
