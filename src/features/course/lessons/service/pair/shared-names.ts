/**
 * Names the values of two runs together. Each run hands out its own letters, so one letter could mean two
 * payments. The run that plays keeps its letters, because the text uses them.
 */
import type { Digest } from '../../../../../core/kernel/ids.ts';
import { type Message, sameRequests } from '../../../../../core/kernel/message.ts';
import { letterOfNumber } from '../../../../../core/text/letters.ts';
import { hasValue } from '../../../../../session/frames/letters.ts';
import { valuesInWords } from '../../../../../session/history/text/values.ts';
import type { Named } from '../../../../../session/history/value-names.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';
import type { InboxComparison, Pair } from '../../model/pair.ts';

export interface NamedRun extends ScriptState {
  readonly letters: ReadonlyMap<Digest, string>;
}

/** Later values of a run have no name. */
const MAX_VALUES = 200;

export function nameTogether(other: ScriptState, own: ScriptState): Pair<NamedRun> {
  const ours = valuesOf(own);
  const taken = new Set(ours.map(({ original }) => original));
  const renamed = new Map<number, number>();
  for (const value of valuesOf(other)) {
    if (renamed.has(value.original)) continue;
    const same = ours.find((candidate) => isSameValue(candidate, value))?.original;
    const number = same ?? (taken.has(value.original) ? Math.max(...taken) + 1 : value.original);
    taken.add(number);
    renamed.set(value.original, number);
  }
  return [withLetters(other, renamed), withLetters(own, new Map())];
}

export function valueOfMessage({ run, letters }: NamedRun, message: Message): string | null {
  const summary = run.assembly.manifest.summary(message);
  return (hasValue(summary) && letters.get(summary.digest)) || null;
}

export function explainLetters(
  runs: Pair<NamedRun>,
  shown: ReadonlySet<string | null>,
): InboxComparison['key'] {
  const all = new Map(
    runs.flatMap((run) =>
      valuesOf(run).map((value) => [run.letters.get(value.digest) ?? '', value] as const),
    ),
  );
  const listed = [...all].filter(([letter]) => shown.has(letter)).sort(([a], [b]) => (a < b ? -1 : 1));
  const words = valuesInWords(
    listed.map(([, value]) => value),
    runs[1].run.assembly.application.readOperation,
  );
  return listed.flatMap(([letter], at) => (words[at] ? { letter, words: words[at] } : []));
}

function withLetters(scene: ScriptState, renamed: ReadonlyMap<number, number>): NamedRun {
  const inputs = scene.run.assembly.manifest.spec?.values;
  const nameOf = (number: number): string =>
    inputs?.[number] ?? letterOfNumber(renamed.get(number) ?? number);
  return {
    ...scene,
    letters: new Map(valuesOf(scene).map(({ digest, original }) => [digest, nameOf(original)])),
  };
}

function valuesOf({ run, cursor }: ScriptState): readonly Named[] {
  const all = run.recording.log.values.names.first(MAX_VALUES);
  return all.filter((value) => value.cursor <= cursor && value.requests?.length !== 0);
}

/** Two protocols give the same requests different digests. */
function isSameValue(a: Named, b: Named): boolean {
  return (
    a.digest === b.digest ||
    (a.requests !== null && b.requests !== null && sameRequests(a.requests, b.requests))
  );
}
