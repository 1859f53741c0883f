/**
 * Lets a run go on after the student's code has thrown, so that the steps up to the exception can be played.
 */
import { isMistake, type ProtocolMistake } from '../../../assembly/custom/watch.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Input } from '../../../core/kernel/input.ts';
import type { Manifest, Protocol } from '../../../core/kernel/protocol.ts';
import { digestOfValue } from '../../../core/kernel/verdicts/values.ts';

function isException(error: unknown): error is ProtocolMistake {
  return isMistake(error) && error.thrown !== undefined;
}

/** A step that throws keeps its state, and has the effects that `onThrow` returns. */
export function catchExceptions(
  protocol: Protocol<unknown>,
  onThrow: (mistake: ProtocolMistake, input: Input) => readonly Effect[],
): Protocol<unknown> {
  return {
    ...protocol,
    step(state, input, ctx) {
      try {
        return protocol.step(state, input, ctx);
      } catch (error) {
        if (!isException(error)) throw error;
        return { state, effects: onThrow(error, input) };
      }
    },
  };
}

/**
 * The search keeps only runs that violate a verdict. After an exception it is therefore repeated with code
 * that decides both values instead of throwing. The run that it finds is played with the real code.
 */
export async function searchWithExceptions<
  Found extends { readonly run: { readonly exceptions: ReadonlyMap<unknown, unknown> } },
>(manifest: Manifest, search: (manifest: Manifest) => Promise<Found | null>): Promise<Found | null> {
  try {
    return await search(manifest);
  } catch (error) {
    // A flood is too long to be shortened and drawn, and its sentence already names the line.
    if (!isException(error) || error.message.includes('a flood of')) throw error;
    const decision = {
      kind: 'commit',
      slot: 1,
      view: 0,
      commands: [],
      execute: [],
      certificate: [],
    } as const;
    const both = [0, 1].map((value) => ({ ...decision, digest: digestOfValue(value) }));
    const found = await search({ ...manifest, protocol: catchExceptions(manifest.protocol, () => both) });
    // Without the exception, the run would get a verdict that the real code may not deserve.
    if (found === null || found.run.exceptions.size === 0) throw error;
    return found;
  }
}
