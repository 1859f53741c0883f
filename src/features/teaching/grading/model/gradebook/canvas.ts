/**
 * The columns by which Canvas knows a student. Its import reads them by their position and their exact
 * headings (lib/gradebook_importer.rb in canvas-lms), but a teacher may have moved or deleted some.
 */
import type { ClassList } from '../class/class-list.ts';
import { exactKey } from '../class/spelling.ts';
import type { LeadingColumn } from './sheet.ts';

export function listCanvasColumns({ headings, columns }: ClassList): readonly LeadingColumn[] {
  const keys = headings.map(exactKey);
  const find = (heading: string): LeadingColumn => ({ at: keys.indexOf(exactKey(heading)), heading });
  const exists = ({ at }: LeadingColumn): boolean => at >= 0;

  const splitName = [find('LastName'), find('FirstName')];
  const student = find('Student');
  const wholeName = exists(student) ? student : { ...student, at: columns.names[0]?.at ?? -1 };
  const names = splitName.every(exists) ? splitName : [wholeName];

  // The login may stand alone, but Canvas finds each of the other ids only beside these two.
  const user = find('SIS User ID');
  const login = find('SIS Login ID');
  const further = [find('Integration ID'), find('Root Account')].filter(exists);
  const ids = exists(user) || further.length > 0 ? [user, login, ...further] : [login].filter(exists);

  return [...names, find('ID'), ...ids, find('Section')];
}
