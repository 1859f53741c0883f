/** Reads the lines `point:` of a beat, and checks each against the run at the end of that beat. */
import type { Explanation, ShownPart } from '../../../../../session/frames/reason.ts';
import { limits } from '../../../script/model/limits.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { expectedError } from '../../../script/model/mistake.ts';
import { atLine } from '../../../script/service/at-line.ts';
import { fillForParsing } from '../../../script/service/blanks.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import type { PlacedExplanation } from '../../model/point.ts';
import { placePoint, repeatsChain, repeatsPicture } from './place.ts';
import { findRecordedReason } from './recorded.ts';
import { readLabel, readRelation } from './relation.ts';

/** Each recorded reason is one explanation. Relations that follow each other share one. */
export async function readPoint(
  lines: readonly ScriptLine[],
  scene: ScriptState,
): Promise<PlacedExplanation[]> {
  const surplus = lines[limits.pointLines];
  if (surplus)
    throw expectedError(`at most ${limits.pointLines} lines "point:" for a beat`, lines.length, surplus.line);
  let point: Explanation[] = [];
  const hidden = new Set<ShownPart>();
  for (const line of lines) point = await atLine(line, () => addLine(point, line.text, scene, hidden));
  return placePoint(point, lines, hidden, scene);
}

/** @param hidden receives the parts that repeat the picture, or that do not fit its moment */
function addLine(
  point: readonly Explanation[],
  text: string,
  scene: ScriptState,
  hidden: Set<ShownPart>,
): Explanation[] {
  const [, keyword, rest = ''] = /^(why|so) (.*)/.exec(text) ?? [];
  if (keyword === 'why') {
    const { isPast, ...reason } = findRecordedReason(fillForParsing(rest, scene, stretchOf(scene)), scene);
    for (const part of reason.parts) if (isPast || repeatsChain(part, reason, scene)) hidden.add(part);
    return [...point, reason];
  }
  const last = point.at(-1);
  const open = last?.outcome === '' ? last : undefined;
  const closed = open ? point.slice(0, -1) : point;
  if (keyword === 'so') {
    if (open === undefined) throw expectedError('a relation in the line above "point: so …"', text);
    return [...closed, { ...open, outcome: readLabel(rest, scene) }];
  }
  const { part, names } = readRelation(text, scene);
  if (repeatsPicture(text, part, scene)) hidden.add(part);
  const parts = [...(open?.parts ?? []), part];
  const { language } = scene;
  return [
    ...closed,
    { parts, outcome: '', names: { ...open?.names, ...names }, ...(language && { language }) },
  ];
}
