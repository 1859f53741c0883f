/** The files that Moodle wrote, the grades that each pair must give, and tools to read and vary them. */
import { readFileSync } from 'node:fs';
import papa from 'papaparse/papaparse.min.js';

export const moodleFile = (name: string) =>
  readFileSync(new URL(`../../src/features/teaching/test/grading/fixtures/moodle/${name}`, import.meta.url));

/** Reads CSV with a parser other than the one that the gradebook's writer uses. */
export const parseCsv = (file: Uint8Array | string): string[][] =>
  papa.parse(Buffer.from(file).toString().trim(), { delimitersToGuess: [',', ';', '\t', ':'] }).data;

/** The cells of a column, joined by spaces. An empty cell is an underscore. */
export function gradesIn(file: Uint8Array | string, heading = 'Grade'): string {
  const [header, ...rows] = parseCsv(file);
  return rows.map((cells) => cells[header.indexOf(heading)] || '_').join(' ');
}

/** The same for a gradebook after the import of a saved file, which may lack its unchanged rows. */
export function gradesAfterImport(
  book: Uint8Array | string,
  saved: Uint8Array | string,
  heading = 'Grade',
): string {
  const toRecords = ([header, ...rows]: string[][]) =>
    rows.map((cells) => Object.fromEntries(header.map((key, at) => [key, cells[at]])));
  const written = toRecords(parseCsv(saved));
  // Two exports of one course differ in the time of their download.
  const isIgnored = (key: string) => key === heading || key.startsWith('Last downloaded');
  const isSameStudent = (old, row) =>
    Object.keys(row).every((key) => isIgnored(key) || !(key in old) || old[key] === row[key]);
  return toRecords(parseCsv(book))
    .map((old) => (written.find((row) => isSameStudent(old, row)) ?? old)[heading] || '_')
    .join(' ');
}

export const ASSIGNMENT = 'Assignment: Depose the leader (Real)';
export const EIGHT_SOLVERS = '100 100 100 100 100 100 100 100 0 0';

const worksheet = (name: string, grades: string) => ({
  download: `${name}.zip`,
  book: `${name}-sheet.csv`,
  heading: 'Grade',
  grades,
});

export const MOODLE_CASES = [
  worksheet('plain', EIGHT_SOLVERS),
  worksheet('blind', EIGHT_SOLVERS),
  worksheet('scale', 'Pass Pass Pass Pass Pass Pass Pass Pass Fail Fail'),
  worksheet('teams', '100 100 0 100 0 100 100 100 0 0'),
  worksheet('copied', '_ 0 0 100 0 0 0 0 _ 0'),
  ...['export.csv', 'export-colon.csv', 'export.xlsx'].map((book) => ({
    download: 'plain.zip',
    book,
    points: '100',
    heading: ASSIGNMENT,
    grades: '100 100 0 0 100 100 100 100 100 100',
  })),
  {
    download: 'scorm-report.txt',
    book: 'export.csv',
    points: '100',
    heading: 'SCORM package: Challenge (Real)',
    isChosen: true,
    grades: '0 100 0 0 100 0 0 0 0 0',
  },
  {
    download: 'round-report.txt',
    book: 'round-export.csv',
    round: 'practice-pbft-follower',
    points: '100',
    heading: 'SCORM package: Be a replica: PBFT as follower (Real)',
    grades: '0 0 0 0 0 0 0 0 0 0',
  },
];
