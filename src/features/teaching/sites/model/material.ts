/** What a teacher can assign: personal homework, a round of practice, or a lesson, challenge or course. */

import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import { paddedText, readCourse } from '../../../course/path/model/course.ts';
import { arrangeLessons } from '../../../course/path/model/curriculum.ts';
import {
  type CustomKind,
  customId,
  forStudents,
  type ItemKind,
  kindOfText,
} from '../../../course/path/model/custom-file.ts';
import type { CourseFile, LessonOutline } from '../../../course/path/model/path.ts';
import { readLanguage, readScript } from '../../../course/script/model/lines.ts';
import { unknownItemError } from '../../../course/script/model/mistake.ts';
import { type AssignedRound, assignedHash, isRound } from '../../../practice/model/assigned.ts';
import { BANK_RULES } from '../../banks/model/banks.ts';
import { isHomeworkText, readHomework, writeHomework } from '../../banks/model/homework.ts';
import type { Personal } from '../../keys/model/links.ts';

export interface Material extends CourseFile {
  /** A round has no file, so its text is empty. */
  readonly kind: CustomKind | 'round' | 'homework';
  readonly title: string;
  readonly isBuiltIn: boolean;
  /** Only for a round and for personal homework, which get a key. */
  readonly personal?: Personal;
}

export function personalMaterial(personal: Personal): Material {
  const { id, title } = personal;
  if (isRound(personal)) return { id, kind: 'round', title, text: '', isBuiltIn: true, personal };
  const text = writeHomework(title, personal.rules, personal.keyHash);
  return { id, kind: 'homework', title, text, isBuiltIn: false, personal };
}

const PERSONAL_HOMEWORK: Material = {
  ...personalMaterial(readHomework(writeHomework('Rob your own bank', BANK_RULES))),
  id: 'personal-bank',
  isBuiltIn: true,
};

/** Personal homework, each unit, the whole course as `all`, and then each lesson, challenge and round. */
export function builtInMaterial(
  path: readonly LessonOutline[],
  challenges: readonly Challenge[],
  rounds: readonly AssignedRound[] = [],
): readonly Material[] {
  const groups = arrangeLessons(path);
  const units = groups.map((unit) => ({ id: `unit-${unit.id}`, title: unit.title, groups: [unit] }));
  const all = { id: 'all', title: 'The whole course', groups };
  const courses = [...units, all].map((course) => builtInCourse(course, challenges));
  const as =
    (kind: Material['kind']) =>
    ({ id, title, text }: Omit<Material, 'kind' | 'isBuiltIn'>) => ({
      id,
      title,
      text,
      kind,
      isBuiltIn: true,
    });
  return [
    PERSONAL_HOMEWORK,
    ...courses,
    ...arrangeLessons(path).flatMap(({ lessons }) => lessons.map(as('lesson'))),
    ...challenges.map(as('challenge')),
    ...rounds.map(personalMaterial),
  ];
}

interface CourseOutline {
  readonly id: string;
  readonly title: string;
  readonly groups: readonly { readonly lessons: readonly { readonly id: string }[] }[];
}

/** Each group of lessons is followed by its challenges. */
export function builtInCourse(
  { id, title, groups }: CourseOutline,
  challenges: readonly Challenge[],
): Material {
  const lines = groups.flatMap(({ lessons }) => [
    ...lessons.map((lesson) => `=== lesson: ${lesson.id}`),
    ...challenges
      .filter((challenge) => lessons.some((lesson) => lesson.id === challenge.lesson))
      .map((challenge) => `=== challenge: ${challenge.id}`),
  ]);
  const text = [`# ${title}`, 'licence: CC BY 4.0', '', ...lines, ''].join('\n');
  return { id, title, text, kind: 'course', isBuiltIn: true };
}

export interface CustomMaterial {
  readonly material: Material;
  /** The caller plays them, so that no mistake waits for a class. Empty lines keep the lines' numbers. */
  readonly files: readonly { readonly kind: ItemKind; readonly text: string }[];
}

/** Reads a teacher's file. Throws a `Mistake`. */
export function readCustom(text: string, builtIn: readonly Material[]): CustomMaterial {
  if (isHomeworkText(text)) return { material: personalMaterial(readHomework(text)), files: [] };
  const [id, kind] = [customId(text), kindOfText(text) ?? 'lesson'];
  const { title, items } =
    kind === 'course'
      ? readCourse(text)
      : { title: readScript(text).head.text, items: [{ kind, id, text, line: 0 }] };
  const files = items.flatMap((item) => {
    if (item.text !== null) return { kind: item.kind, text: paddedText(item.text, item.line) };
    const ofKind = builtIn.filter((material) => material.kind === item.kind);
    if (ofKind.some((material) => material.id === item.id)) return [];
    throw unknownItemError(item, ofKind);
  });
  return { material: { id, kind, title, text, isBuiltIn: false }, files };
}

/** The students' copy. One lesson or challenge becomes a course of one, so that it leads to no other. */
export function asCourse({ id, kind, title, text, isBuiltIn, personal }: Material): string {
  // A round has no file, so its package holds its address.
  if (personal && isRound(personal)) return assignedHash(personal);
  if (kind === 'course' || kind === 'homework') return forStudents(text);
  if (isBuiltIn) return `# ${title}\n=== ${kind}: ${id}\n`;
  const language = readLanguage(readScript(text).head);
  const head = language ? `# ${title}\nlanguage: ${language}` : `# ${title}`;
  return `${head}\n=== ${kind}\n${forStudents(text)}`;
}
