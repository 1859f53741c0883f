/**
 * An opened file gets the students' address, because teachers pass that on. The tab keeps the lecturer's
 * copy of each lesson with notes, for the speaker's window.
 */
import { readJson, tabStorage, tryWrite } from '../../../../app/store/state/web-storage.ts';

const PREFIX = 'quorumscope.lecturer.';

/** @param file the value of `file=`, or null for a lesson without notes */
export function keepLecturerFile(studentsId: string, file: string | null): void {
  tryWrite(() => tabStorage.setItem(PREFIX + studentsId, JSON.stringify(file)));
}

export function findLecturerFile(studentsId: string): string | null {
  const file = readJson(PREFIX + studentsId, tabStorage);
  return typeof file === 'string' ? file : null;
}
