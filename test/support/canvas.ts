/**
 * A stand-in for Canvas's gradebook. Its import follows lib/gradebook_importer.rb and ProcessGradebookUpload
 * in instructure/canvas-lms: every cell of an assignment replaces the present grade, even an empty one.
 */
import papa from 'papaparse/papaparse.min.js';
import { parseCsv } from './moodle.ts';

const TOTAL = /(Current|Final|Override) (Score|Points|Grade)/;
const STUDENT_HEADINGS = /^Student,ID,(SIS Login ID,|SIS User ID,SIS Login ID,(Integration ID,)?)?Section$/;

/** By the student's id, and then by the heading of an assignment or a custom column. */
export type CanvasGrades = Record<string, Record<string, string>>;

/** Each student's `Student` is the name. The other keys of the first student are the columns. */
export function exportFromCanvas(grades: CanvasGrades): string {
  const columns = Object.keys(Object.values(grades)[0]).filter((key) => key !== 'Student');
  const maximumOf = (heading: string) => (/\(\d+\)$/.test(heading) ? '10.00' : '');
  return papa.unparse([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...columns, 'Final Score'],
    ['    Points Possible', '', '', '', '', ...columns.map(maximumOf), '(read only)'],
    ...Object.entries(grades).map(([id, cells]) => [
      ...[cells.Student, id, '', `login${id}`, 'A'],
      ...columns.map((heading) => cells[heading]),
      '0.00',
    ]),
  ]);
}

/** Changes `grades`, and returns the headings that Canvas offers as new assignments. */
export function importIntoCanvas(grades: CanvasGrades, file: Uint8Array): string[] {
  const [header, ...body] = parseCsv(file);
  const first = header.indexOf('Section') + 1;
  if (!STUDENT_HEADINGS.test(header.slice(0, first).join())) throw new Error('Invalid header row');
  const possible = body.find(([label]) => label.includes('Points Possible')) ?? [];
  const rows = body.filter((row) => row !== possible);
  // Canvas weeds out the columns that are read only, but only if it knows every student.
  const knowsAll = rows.every(([, id]) => id in grades);
  const columns = [...header.entries()]
    .slice(first)
    .filter(([at, heading]) => !TOTAL.test(heading) && !(knowsAll && /read\s+only/.test(possible[at])));
  const known = Object.keys(Object.values(grades)[0]);
  for (const row of rows.filter(([, id]) => id in grades))
    for (const [at, heading] of columns) grades[row[1]][heading] = row[at].trim();
  return columns.map(([, heading]) => heading).filter((heading) => !known.includes(heading));
}
