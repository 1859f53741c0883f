/** Tells the last event with the narrator's names of values. A screen reader hears it after a single step. */
import type { NameOf } from '../../../core/text/fill.ts';
import { shortDigest } from '../../../core/text/names.ts';
import { explainEvent } from '../../frames/text/explain.ts';
import { nameBlocks } from '../text/values.ts';
import { letterOf, type Telling, valueNames } from './facts.ts';

/** Undefined if the frame shows no event, as in a local view of another replica. */
export function lastEventWords(telling: Telling): string | undefined {
  const { run, frame } = telling;
  const event = frame.line === null ? undefined : run.recording.glance(frame.line.event);
  if (event === undefined) return undefined;
  const nameOf: NameOf = (digest, kind) => {
    const isNamed = kind === 'value' || kind === 'block' || letterOf(digest, telling) !== null;
    return isNamed ? valueNames([digest], telling) : undefined;
  };
  const { sentence } = explainEvent(event, { ...run.wording, nameOf });
  const tree = frame.board?.kind === 'tree' ? frame.board : undefined;
  const places = new Map(tree?.blocks.map(({ id, place }) => [shortDigest(id), `${tree.axis} ${place}`]));
  return nameBlocks(sentence, places);
}
