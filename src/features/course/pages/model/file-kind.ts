/** Tells the course's files from each other, and from scenarios and rows. Systems and people rename files. */

import { readJson } from '../../../../core/scenario/formats/json.ts';
import { type CustomKind, kindOfText } from '../../path/model/custom-file.ts';
import { isStageFile } from '../../path/model/stage-file.ts';

export type FileKind = CustomKind | 'progress' | 'stage';

/** The content decides, and else a name such as `mine.lesson (2).txt`. Null for any other file. */
export function detectFileKind(name: string, text: string): FileKind | null {
  const json = text.includes('"progress"') ? readJson(text, text.length) : null;
  if (json?.ok) return Object.hasOwn(Object(json.value.value), 'progress') ? 'progress' : null;
  if (isStageFile(name, text)) return 'stage';
  const named = (['lesson', 'challenge', 'course'] as const).find((kind) =>
    new RegExp(`\\.${kind}\\b.*\\.txt$`, 'i').test(name),
  );
  return kindOfText(text) ?? named ?? null;
}
