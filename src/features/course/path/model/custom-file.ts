/** What the text of a teacher's own file says about itself: its kind, its id, and the copy for students. */
import { sha256Hex } from '../../../../core/kernel/crypto/hash.ts';
import { removeKey } from '../../script/model/lines.ts';

/** In an address, it stands for the id of the file that the address carries. */
export const OWN = 'own';

export type ItemKind = 'lesson' | 'challenge';
export type CustomKind = ItemKind | 'course';

/** In a course, it begins a lesson or a challenge. */
export const ITEM_LINE = /^===/m;

/** Null if nothing in the text tells. */
export function kindOfText(text: string): CustomKind | null {
  if (/^=== *(lesson|challenge)/m.test(text)) return 'course';
  if (/^[^\S\n]*##[^\S\n]+goal[^\S\n]*$/im.test(text)) return 'challenge';
  return /^[^\S\n]*say ?[:：]/im.test(text) ? 'lesson' : null;
}

export function splitLines(text: string): readonly string[] {
  return text.replace(/^\ufeff/, '').split(/\r\n|\r|\n/);
}

/** The lecturer's copy without the speaker's notes. */
export function forStudents(text: string): string {
  return `${removeKey(forLecturer(text), 'notes').trim()}\n`;
}

/** A lesson, a challenge or a course, without comments, solutions and misconceptions. */
export function forLecturer(text: string): string {
  const files = splitLines(text)
    .filter((line) => !line.trim().startsWith('//'))
    .join('\n')
    .split(/^(?====)/m);
  const isSecret = (section: string): boolean =>
    /^[^\S\n]*##\s+(Solution\s*\n|Misconception\b)/.test(section);
  const open = files.map((file) => {
    const isChallenge = /^=== *challenge/.test(file) || kindOfText(file) === 'challenge';
    const sections = `${file}\n`.split(/^(?=[^\S\n]*##\s)/m);
    return sections.filter((section) => !(isChallenge && isSecret(section))).join('');
  });
  return `${open.map((file) => file.trim()).join('\n\n')}\n`;
}

/**
 * Keeps the progress and the hand-ins of different files apart. The teacher's file and the students' copy
 * have the same id, also inside a course, unless the file has speaker's notes. Those count, because
 * released links carry them, and students' progress is stored under their ids.
 */
export function customId(text: string): string {
  return `own-${sha256Hex(new TextEncoder().encode(forLecturer(text))).slice(0, 10)}`;
}

export function isCustomId(id: string): boolean {
  return id.startsWith('own-');
}

export interface OwnFile {
  /** The lecturer's copy. */
  readonly text: string;
  readonly id: string;
  readonly studentsId: string;
}

/** The file itself, or the parts of a course. */
export function listOwnFiles(whole: string): readonly OwnFile[] {
  return forLecturer(whole)
    .split(/^===.*/m)
    .map((text) => ({ text, id: customId(text), studentsId: customId(forStudents(text)) }));
}
