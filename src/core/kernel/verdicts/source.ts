/** The code of a protocol from a user's files, for an answer that points at a line of it. */
import type { Effect } from '../effect.ts';
import type { Message } from '../message.ts';
import type { ProtocolOptions } from '../options.ts';

export interface SourceLine {
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

/** One thing that the code did. A `call` comes after the notes of the helper that it called. */
export interface CodeNote {
  /** `line`: a statement begins. `value`: a parameter or a variable gets its value. */
  readonly kind: 'enter' | 'line' | 'condition' | 'call' | 'value' | 'return' | 'log';
  readonly line: number;
  /** The name of the handler or helper that holds the line. */
  readonly within: string;
  /** The condition, the call or the name, as it is written. */
  readonly code: string;
  /** The number of recorded calls that are open. */
  readonly depth: number;
  /** A limited copy. For a log, it is the list of arguments. */
  readonly value: unknown;
  readonly compared?: readonly [left: unknown, operator: string, right: unknown];
}

/** What the code did in one step. Only a file of the small API has notes. */
export interface CodeRecord {
  readonly notes: readonly CodeNote[];
  /** The protocol's whole state, or undefined after an error. */
  readonly after: unknown;
  readonly error: string | null;
  /** The step did more than its notes say. */
  readonly isCut: boolean;
  readonly omittedLogs: number;
}

/** @typeParam P the protocol's steps */
export interface ProtocolSource<P> {
  /** The lines of each file, by its path. */
  readonly files: Readonly<Record<string, readonly string[]>>;
  /** "expected …, found …, at …" for something that may be a slip. */
  readonly warning?: string | null;
  /**
   * The same steps, slower. They report each effect with the calls that led to it, the innermost first.
   * Reading the calls takes time, so they come as a function.
   */
  traced(onEffect: (effect: Effect, calls: () => readonly SourceLine[]) => void): P;
  /** Records a step. The callback takes it with the given steps, and returns the new state. */
  record(step: (steps: P) => unknown): CodeRecord;
  /**
   * Takes a step on trial, without any output, and returns null if it throws. `here` captures the lines of
   * the running calls. The condition or call `flipped` gets the opposite of its recorded result.
   */
  probe<T>(
    step: (reporting: (onEffect: (effect: Effect) => void) => P, here: () => () => readonly number[]) => T,
    flipped?: CodeNote,
  ): T | null;
  /** The file and the line that the number of a note or a probe stands for. */
  locate(line: number): SourceLine;
  /** Where this type was last sent. `cause` is the type that the step received, or the kind of its input. */
  findSendingLine(type: string, cause: string): SourceLine;
  /** "expected …, found …, at …" for the first reason so far that was malformed or threw; otherwise null. */
  findWrongReason(): string | null;
  /** The same steps from another run of the files, so with constants of their own. */
  reloaded(): P;
  /** "expected …, found …" for a field that has a wrong value; null if there is none. */
  findWrongValue(message: Message, config: { replicas: number; options: ProtocolOptions }): string | null;
}
