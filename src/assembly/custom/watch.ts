/**
 * Follows the code of a protocol file, so that each mistake in it gets a line. The compiler adds the calls of
 * `enter`, `branch`, `loop` and `copy`. They count work, so a busy machine changes no answer.
 */
import type { SourceLine } from '../../core/kernel/verdicts/source.ts';
import { limits } from './limits.ts';
import { freeze } from './plain-data.ts';
import { StepRecorder } from './recorder.ts';
import { isRefusedChange, SharedMemory } from './shared-memory.ts';

/** The name of the compiled file in stack traces. */
export const scriptName = 'own-protocol.js';
let frame = framePattern(scriptName);

function framePattern(name: string): RegExp {
  return new RegExp(`${name.replace(/\W/g, '\\$&')}:(\\d+)(?::(\\d+))?`, 'g');
}

/** A browser's stack traces name a blob by its address. */
export function setScriptAddress(address: string): void {
  frame = framePattern(address);
}

/** From each row and column of the compiled file on, the code comes from this line of the source. */
export type Places = readonly (readonly [row: number, column: number, line: number])[];

/** The files of a protocol. The lines of each are counted from `before` + 1. */
export interface Sources {
  /** The file that the user named is the last one, and has the first lines. */
  readonly files: readonly { readonly path: string; readonly before: number }[];
  readonly places: Places;
  /** Shows that the code does not hang. It runs at each call of the code, and as a loop's work adds up. */
  readonly onAlive?: () => void;
  /** Finds the objects of the host, if the code can reach any. */
  readonly isForeign?: (object: object) => boolean;
  /** The code has one wherever it is judged. */
  readonly fence?: Fence;
}

interface Fence {
  /** Freezes a value with all that it leads to, also functions and prototypes. */
  protect<T>(value: T): T;
  /** Runs before each call of the code. */
  onEnter(): void;
  /** Evaluates a `typeof`, which may ask for a global that the code must not use. */
  probe(readType: () => string): string;
  /** The problem, if the fence has thrown this error. */
  describeBreach(error: Error): string | null;
}

/** The file and the line that one number names. */
export function sourceLineAt({ files }: Sources, line: number): SourceLine {
  const file = files.toSorted((a, b) => a.before - b.before).findLast(({ before }) => before < line);
  return { file: file?.path ?? '', line: line - (file?.before ?? 0) };
}

/** The mistake at a line of any of the files. */
export function mistakeAt(problem: string, sources: Sources, at: number): Error {
  const { file, line } = sourceLineAt(sources, at);
  return mistakeAtLine(problem, file, line);
}

/** An error that comes from another thread has only its message. */
export interface ProtocolMistake extends Error {
  /** The message without its place. */
  readonly problem?: string;
  readonly place?: SourceLine;
  /** Present if the code threw an exception: the problem without the message that was being handled. */
  readonly thrown?: string;
}

export function mistakeAtLine(problem: string, file: string, line: number): ProtocolMistake {
  return Object.assign(createProtocolError(`${problem}, at ${file}:${line}`), {
    problem,
    place: { file, line },
  });
}

export function createProtocolError(sentence: string): Error {
  return Object.assign(new Error(sentence), { name: 'ProtocolMistake' });
}

/** An error that comes from another thread keeps its name, but not its class. */
export function isMistake(error: unknown): error is ProtocolMistake {
  return error instanceof Error && error.name === 'ProtocolMistake';
}

/** A step cannot know whether the message that made it throw came from a liar, so the search adds that. */
export function nameLiar(error: unknown, isLiar: (replica: number) => boolean): unknown {
  if (isMistake(error))
    error.message = error.message.replace(/ when R(\d+) sends /, (words, sender) =>
      isLiar(Number(sender)) ? ` when the liar R${sender} sends ` : words,
    );
  return error;
}

export class CodeTracker {
  /** The lines of the calls and branches so far. A condition that was false has a negative one. */
  path: number[] = [];
  readonly recorder = new StepRecorder();
  readonly shared: SharedMemory;
  /** The file uses the small API, for which some advice differs. */
  isSmall = false;
  private isInside = false;
  private isLoading = false;
  private work = 0;
  /** A refusal that the code may have caught. It ends this call and all later ones. */
  private refusal: Error | null = null;
  private readonly sources: Sources;

  constructor(sources: Sources) {
    this.sources = sources;
    this.shared = new SharedMemory(sources.isForeign);
  }

  /** Turns whatever `body` throws into a mistake. */
  guard<T>(body: () => T, wanted?: () => string): T {
    if (this.isInside) return body();
    this.sources.onAlive?.();
    this.sources.fence?.onEnter();
    this.shared.reset();
    this.isInside = true;
    this.path = [];
    this.work = 0;
    try {
      const result = body();
      if (this.refusal !== null) throw this.refusal;
      return result;
    } catch (error) {
      const refusal = this.refusal ?? this.findRefusal(error);
      if (refusal !== null) throw refusal;
      if (isMistake(error)) throw error;
      const line = error instanceof Error ? errorLine(error, this.sources.places) : this.path.at(-1);
      const advice = findAdvice(error);
      const mistake = this.mistake(advice ?? describeError(error, wanted?.()), line);
      throw Object.assign(mistake, { thrown: advice ?? `it threw ${errorToString(error)}` });
    } finally {
      this.isInside = false;
    }
  }

  /** Runs the files. What they leave behind is read-only afterwards. */
  load(runFiles: () => void): void {
    this.isLoading = true;
    this.guard(() => this.shared.load(runFiles));
    this.isLoading = false;
  }

  /** Throws if something has changed that all replicas share. */
  checkShared(): void {
    const line = this.shared.findChange();
    if (line !== undefined) throw this.mistake(this.describeChange('this line declares what changed'), line);
  }

  private findRefusal(error: unknown): Error | null {
    if (!(error instanceof Error)) return null;
    const problem = isRefusedChange(error)
      ? this.describeChange(error.message)
      : this.sources.fence?.describeBreach(error);
    return problem ? this.mistake(problem, errorLine(error, this.sources.places)) : null;
  }

  private describeChange(detail: string): string {
    // The API is not known before the file has called it.
    if (this.isLoading)
      return 'expected code that changes only its own objects, found a change to a global or a frozen object';
    if (!this.isSmall) return `expected a changed copy in turn.state, found a change in place (${detail})`;
    return (
      'expected changing data to be declared in "state" (replicas share no memory), ' +
      'found a change to a variable or an object outside of it'
    );
  }

  /** Freezes data that the judge shares with the code. The small API hands over only copies. */
  lend(data: unknown): void {
    if (this.sources.fence !== undefined && !this.isSmall) freeze(data);
  }

  /** A function begins. Recursion can take for ever without a loop and without a deep stack. */
  enter(line: number): void {
    this.branch(line, true);
    if (++this.work > 2 * limits.work && this.isInside)
      throw this.mistake('expected calls that end, found them still going on', line);
  }

  /** A list or an object is spread. A loop that copies ever more would take hours for its turns. */
  copy<T>(line: number, value: T): T {
    if (Array.isArray(value)) {
      if (value.length > limits.loopTurns)
        throw this.mistake(`expected a list that stops growing, found one of ${value.length}`, line);
      this.work += Math.floor(value.length / limits.itemsPerUnit);
    } else if (this.work > limits.quickWork) this.work += Object.keys(value ?? {}).length;
    return value;
  }

  /** A built-in function has made a list. A browser cannot limit a worker's memory, so each item counts. */
  allocate<T>(line: number, value: T): T {
    if (!Array.isArray(value) || !this.isInside) return value;
    this.work += value.length;
    if (this.work <= 2 * limits.work) return value;
    throw this.mistake(`expected lists that fit into the memory, found one of ${value.length} items`, line);
  }

  branch<T>(line: number, condition: T): T {
    if (this.path.length < limits.path) this.path.push(condition ? line : -line);
    return condition;
  }

  /** Notes a refusal, before a `catch` or a `finally` of the code can hide it. */
  caught(error: unknown): unknown {
    if (this.sources.fence !== undefined) this.refusal ??= this.findRefusal(error);
    return error;
  }

  /** A closure or a private field holds a variable that all replicas may come to share. */
  keep(line: number, read: () => unknown): void {
    this.work += limits.variableWork;
    this.shared.keep(line, read);
  }

  /** The code is about to assign to `name`. A frozen method of that name must not prevent it on a list. */
  unshadow<T>(object: T, name: string): T {
    const inherits = (Array.isArray(object) || typeof object === 'function') && !Object.hasOwn(object, name);
    const value: unknown = inherits && Reflect.get(object, name);
    if (inherits && typeof value === 'function')
      Reflect.defineProperty(object, name, { value, writable: true, enumerable: true, configurable: true });
    return object;
  }

  /** The code asks whether a global exists, which is no use of it. */
  probe(readType: () => string): string {
    return this.sources.fence?.probe(readType) ?? readType();
  }

  /** A loop begins. Each of its turns calls the result. */
  loop(line: number): () => void {
    const maxWork = this.work + limits.work;
    let turns = 0;
    let reported = this.work;
    let isLate: (() => boolean) | undefined;
    return () => {
      if (this.work > reported + limits.aliveWork) {
        reported = this.work;
        this.sources.onAlive?.();
      }
      const readsClock = ++turns % limits.clockTurns === 0;
      if (readsClock) isLate ??= stopwatch();
      if (++this.work > maxWork || turns > limits.loopTurns || (readsClock && isLate?.()))
        throw this.mistake(`expected a loop that ends, found it still running after ${turns} turns`, line);
    };
  }

  /** The innermost line of the file among the calls that are running. */
  currentLine(): number | undefined {
    return errorLine(new Error('here'), this.sources.places);
  }

  /** Without a line, it names the handler that was called first. */
  mistake(problem: string, line = this.path[0] ?? 1): Error {
    return mistakeAt(problem, this.sources, Math.abs(line));
  }
}

/**
 * Says when a loop has taken too long inside built-in functions, whose work has no count. It reads processor
 * time, which only Node has. That time is of all threads, so as much real time must pass.
 */
function stopwatch(): () => boolean {
  const usedMs = (): number => (Reflect.get(globalThis, 'process')?.cpuUsage?.().user ?? 0) / 1000;
  const [started, used] = [performance.now(), usedMs()];
  return () => performance.now() - started > limits.loopMs && usedMs() - used > limits.loopMs;
}

/** The innermost line of the file in the stack of an error. */
export function errorLine(error: unknown, places: Places): number | undefined {
  return errorLines(error, places)[0];
}

/** All lines of the file in the stack of an error, the innermost first. */
export function errorLines(error: unknown, places: Places): readonly number[] {
  const frames = error instanceof Error ? [...(error.stack ?? '').matchAll(frame)] : [];
  return frames.flatMap((found) => {
    // A syntax error names no column.
    const [row, column] = [Number(found[1]), Number(found[2] ?? Number.POSITIVE_INFINITY)];
    return places.findLast((place) => place[0] < row || (place[0] === row && place[1] <= column))?.[2] ?? [];
  });
}

export function describeError(error: unknown, wanted = 'code that does not throw'): string {
  return findAdvice(error) ?? `expected ${wanted}, found ${errorToString(error)}`;
}

/** Null for an error that says nothing about the rules of the API. */
function findAdvice(error: unknown): string | null {
  return /^Error: (?:invariant broken: )?(expected .*)/.exec(errorToString(error))?.[1] ?? null;
}

/** A file can throw anything, also a value that has no text. */
function errorToString(error: unknown): string {
  try {
    const text = String(error).slice(0, limits.errorCharacters).replace(/\s+/g, ' ');
    // An engine may quote a call that the compiler added.
    return text.replace(
      /watch_\d+\.recorder\.\w+(\(\.\.\.\)| is not a function or its return value)?/g,
      'result',
    );
  } catch {
    return 'an object';
  }
}
