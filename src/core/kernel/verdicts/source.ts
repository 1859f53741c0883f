/** The code of a protocol from a user's files, for an answer that points at a line of it. */
import type { Effect } from '../effect.ts';
import type { Message } from '../message.ts';
import type { ProtocolOptions } from '../options.ts';

export interface SourceLine {
  readonly file: string;
  /** From 1. */
  readonly line: number;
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
  /** Where this type was last sent. `cause` is the type that the step received, or the kind of its input. */
  findSendingLine(type: string, cause: string): SourceLine;
  /** The same steps from another run of the files, so with constants of their own. */
  reloaded(): P;
  /** "expected …, found …" for a field that has a wrong value; null if there is none. */
  findWrongValue(message: Message, config: { replicas: number; options: ProtocolOptions }): string | null;
}
