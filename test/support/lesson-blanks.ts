/** The values that the lessons' runs put into their blanks. The search reads them from a generated file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { fromRoot } from '../../scripts/run.mjs';
import type { LessonStep } from '../../src/features/course/lessons/model/lesson.ts';
import type { PlayedStep } from '../../src/features/course/lessons/model/played.ts';
import { listProse, PROSE_BLANK } from '../../src/features/course/lessons/model/prose-lines.ts';
import { lessons } from './course.ts';
import { shotsOf } from './focus-gaps.ts';

const FILE = fromRoot('src/features/course/pages/ui/blanks.txt');

/** The rows that belong in the file for this step. */
export function listBlanks(lesson: string, step: LessonStep, played: PlayedStep): string[] {
  const shown = listShownTexts(played);
  return listProse(step.section).flatMap((text) => {
    const pattern = patternOfProse(text);
    const values = shown.find((caption) => pattern.test(caption))?.match(pattern);
    if (!values) throw new Error(`expected step ${step.id} of ${lesson} to show "${text}"`);
    const blanks = text.match(PROSE_BLANK) ?? [];
    return blanks.map((blank, at) => `${lesson}/${step.id}\t${blank}\t${values[at + 1]}`);
  });
}

/** It matches a line of a file once its blanks are filled, and has a group for each of them. */
export function patternOfProse(text: string): RegExp {
  const parts = text.split(PROSE_BLANK).map((part) => part.replace(/[^\w\s]/g, '\\$&'));
  return new RegExp(`^${parts.join('(.+?)')}$`);
}

/** Answers may share an explanation, so the right ones come first. */
function listShownTexts(played: PlayedStep): string[] {
  const answers = played.answers.toSorted((a, b) => Number(b.isRight) - Number(a.isRight));
  const texts = shotsOf({ ...played, answers }).flatMap(({ caption, note }) => [caption, note ?? '']);
  return [...texts, played.proof?.title ?? ''];
}

export function readBlanks(lesson: string): string[] {
  return readFileSync(FILE, 'utf8')
    .split(/\r?\n/)
    .filter((row) => row.startsWith(`${lesson}/`));
}

/** Keeps the rows of the other lessons. */
export function writeBlanks(lesson: string, rows: readonly string[]): void {
  const all = lessons.flatMap(({ id }) => (id === lesson ? rows : readBlanks(id)));
  writeFileSync(FILE, `${all.join('\n')}\n`);
}
