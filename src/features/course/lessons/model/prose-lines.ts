/** The prose of a step as its file has it. Answers are left out, because most of them are false. */
import type { ScriptLine } from '../../script/model/lines.ts';

const PROSE = ['say', 'note', 'explain', 'proof'];

/** A blank may hold other blanks. */
export const PROSE_BLANK = /\{(?:[^{}]|\{[^{}]*\})*\}/g;

export function listProse({ lines }: ScriptLine): readonly string[] {
  const keys = lines.some(({ key }) => key === 'proof') ? [...PROSE, '-'] : PROSE;
  return [...lines, ...lines.flatMap((line) => line.lines)]
    .filter(({ key }) => keys.includes(key))
    .map(({ text }) => text);
}
