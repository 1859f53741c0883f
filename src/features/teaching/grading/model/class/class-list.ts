/**
 * Reads a list of students as spreadsheets and course sites save it. A file that is none makes no students.
 */

import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import * as v from 'valibot';
import { isUnicode } from '../../../../../core/scenario/formats/encodings.ts';
import { isJson, readJson } from '../../../../../core/scenario/formats/json.ts';
import type { TextRow } from '../../../../../core/scenario/formats/text-table.ts';
import { accept, type Checked, refuse, show } from '../../../../../core/scenario/problem.ts';
import { kindOfText } from '../../../../course/path/model/custom-file.ts';
import { limits } from '../limits.ts';
import type { CourseSiteName } from '../sources/sender.ts';
import { isZip } from '../sources/zip.ts';
import { type Attempt, readAttempts } from './attempts.ts';
import { type ClassColumns, chosenNames, detectColumns, nameVariants } from './columns.ts';
import { guessEncoding } from './guess-encoding.ts';
import { isKnownHeading } from './headings.ts';
import { flattenCells } from './records.ts';
import { detectSite, withoutSiteRows } from './sites.ts';
import { exactKey, plainWords } from './spelling.ts';
import { parseTable, TOO_MANY } from './table.ts';
import { readLateStatus, type Worksheet, worksheetColumns } from './worksheet.ts';

export interface Student {
  readonly name: string;
  /** Numbers, logins and mail addresses. */
  readonly ids: readonly string[];
  /** The id from the one column that stands for the whole class. It may be empty. */
  readonly id: string;
  /** The name as it may be typed: "Ada Lovelace" for "Lovelace, Ada". */
  readonly spellings: readonly string[];
  /** The name has letters that are wrong if the list's encoding was guessed wrongly. */
  readonly isNameGuessed?: true;
  /** Its lines in the list. A student may be listed twice. */
  readonly lines: readonly number[];
  /** The cells of each of these lines. */
  readonly rows: readonly (readonly string[])[];
  /** The number that the site puts into the names of this student's files. */
  readonly siteId?: string | undefined;
  /** Moodle's grading worksheet says so. */
  readonly isLate?: boolean | undefined;
  readonly hasExtension?: boolean;
  /** The time of the submission, as that worksheet wrote it. */
  readonly submitted?: string | undefined;
  /** A file that Moodle names after this group counts for the student. */
  readonly group?: string | undefined;
}

export interface ClassList {
  readonly students: readonly Student[];
  /** The course site whose export it is. */
  readonly site: CourseSiteName | null;
  /** Its columns, if it is the grading worksheet of a Moodle assignment. */
  readonly worksheet: Worksheet | null;
  /** The headings. A column without one has its number. */
  readonly headings: readonly string[];
  readonly columns: ClassColumns;
  /** For the gradebook, which is the same table with more columns. */
  readonly text: string;
  /** A workbook's sheet with the line breaks in its cells, if `text` has lost them. */
  readonly original?: string;
  readonly headerLine: number | null;
  /** Null for a workbook. */
  readonly encoding: string | null;
  /** The encoding is not Unicode, and the teacher has not chosen it. */
  readonly isGuess?: boolean;
  /** Only Gradescope lists them, for its one student. */
  readonly attempts?: readonly Attempt[];
  /** The file that `text` was decoded from. */
  readonly bytes?: Uint8Array;
}

/** A text file, or the sheets of a workbook as text with tabs. */
export type ClassFile = Uint8Array | readonly string[];

/** What the teacher has chosen in place of what was detected. Columns count from 0. */
export interface ClassListChoices {
  readonly names?: readonly number[] | undefined;
  readonly ids?: readonly number[] | undefined;
  readonly encoding?: string | undefined;
}

/** @param typed the words of the submissions' names, which help to tell the encoding */
export function readClassList(
  file: ClassFile,
  choices: ClassListChoices = {},
  typed: ReadonlySet<string> = new Set(),
): Checked<ClassList> {
  if (!(file instanceof Uint8Array)) {
    const lists = file.map((sheet) => ofSheet(sheet, choices));
    return (
      lists.find((list) => list.ok && hasKnownHeading(list.value)) ??
      lists.find((list) => list.ok && list.value.headerLine !== null) ??
      lists.find(({ ok }) => ok) ??
      lists[0] ??
      refuse(NO_STUDENTS)
    );
  }
  const encoding = choices.encoding ?? guessEncoding(file, typed);
  const text = legacyHookDecode(file, encoding);
  const other = otherKind(file, text);
  if (other !== null) return refuse(`expected ${READABLE_EXPORT}, found ${other}`);
  if (isJson(text)) return ofSubmission(text);
  const list = ofText(text, encoding, choices);
  if (!list.ok) return list;
  const isGuess = choices.encoding === undefined && !isUnicode(encoding);
  const students = isGuess ? list.value.students.map(markGuessedName) : list.value.students;
  return accept({ ...list.value, students, isGuess, bytes: file });
}

function markGuessedName(student: Student): Student {
  return /\P{ASCII}/u.test(student.spellings.join()) ? { ...student, isNameGuessed: true } : student;
}

/** Saved decisions may name a student without an id by the number of the row. */
function ofSheet(sheet: string, choices: ClassListChoices): Checked<ClassList> {
  const list = ofText(sheet, null, choices);
  const hasIds = list.ok && list.value.students.every(({ ids }) => ids.length > 0);
  if (hasIds) return list;
  const flat = ofText(flattenCells(sheet), null, choices);
  return flat.ok ? accept({ ...flat.value, original: sheet }) : flat;
}

function hasKnownHeading({ text, headerLine }: ClassList): boolean {
  return text.split('\n')[(headerLine ?? 0) - 1]?.split('\t').some(isKnownHeading) === true;
}

const READABLE_EXPORT = 'a class list as CSV or .xlsx, such as Moodle’s export “Plain text file”';
const GROUP_HEADING = /^(groups?|team|gruppen?|groupes?|grupos?)( name)?$/i;
const NO_STUDENTS = 'expected students, found none';

function otherKind(bytes: Uint8Array, text: string): string | null {
  if (isZip(bytes))
    return text.includes('opendocument') ? 'an OpenDocument file' : 'a zip, or another office document';
  if (bytes[0] === 0xd0 && bytes[1] === 0xcf && bytes[2] === 0x11)
    return 'an old Excel file, or one with a password';
  if (text.startsWith('%PDF')) return 'a PDF';
  // Some programs of DOS end a text with the character 26.
  if (/\0|[^\P{Cc}\s\u0080-\u009f]./u.test(text.slice(0, 10_000))) return 'a file that is no text';
  if (/^\s*(<(!doctype|\?xml|html|table|head|body|meta|svg|results)|\{\\rtf)/i.test(text))
    return 'a page or a document with markup';
  const kind = kindOfText(text);
  return kind === null ? null : `a ${kind}`;
}

const optional = v.nullish(v.union([v.string(), v.number()]));
/** Gradescope's submission_metadata.json. */
const submission = v.object({
  users: v.pipe(v.array(v.object({ name: v.string(), email: optional, sid: optional })), v.nonEmpty()),
});

function ofSubmission(text: string): Checked<ClassList> {
  const json = readJson(text, limits.tableBytes);
  if (!json.ok) return json;
  const read = v.safeParse(submission, json.value.value);
  if (!read.success) return refuse('expected a table, or "users" with names, found other JSON');
  const rows = read.output.users.map(({ name, sid, email }) =>
    [name, sid ?? '', email ?? ''].map((cell) => String(cell).replace(/[\s"]+/g, ' ')).join('\t'),
  );
  const list = ofText(['name\tsid\temail', ...rows].join('\n'), 'utf-8', {});
  return list.ok ? accept({ ...list.value, attempts: readAttempts(json.value.value) }) : list;
}

function ofText(text: string, encoding: string | null, choices: ClassListChoices): Checked<ClassList> {
  const table = parseTable(text);
  if (!table.ok) return table;
  const { header, body, worksheet = null } = table.value;
  const cells = header?.cells ?? [];
  const general = detectColumns(
    cells,
    body.map((row) => row.cells),
    'content',
  );
  const detected = worksheet ? worksheetColumns(worksheet, general) : general;
  const columns = {
    names: choices.names ? chosenNames(cells, choices.names) : detected.names,
    ids: choices.ids ?? detected.ids,
  };
  const site = worksheet ? 'Moodle' : detectSite(cells, body[0]?.cells ?? []);
  const students = readStudents(withoutSiteRows(site, cells, body), cells, { columns, site, worksheet });
  const problem =
    worksheet || cells.some(isKnownHeading) || choices.names || choices.ids
      ? null
      : implausible(students, body, encoding);
  if (problem !== null) return refuse(problem);
  if (students.length === 0) return refuse(NO_STUDENTS);
  if (students.length > limits.students) return refuse(TOO_MANY);
  const width = Math.max(cells.length, body[0]?.cells.length ?? 0);
  const headings = Array.from({ length: width }, (_, at) => cells[at] || `column ${at + 1}`);
  return accept({
    students,
    site,
    worksheet,
    headings,
    columns,
    text,
    headerLine: header?.line ?? null,
    encoding,
  });
}

function readStudents(
  body: readonly TextRow[],
  header: readonly string[],
  { columns, site, worksheet }: Pick<ClassList, 'columns' | 'site' | 'worksheet'>,
): readonly Student[] {
  const rows = body.filter(
    ({ cells }) =>
      plainWords([...nameVariants(cells, columns), ...columns.ids.map((at) => cells[at])].join()).length > 0,
  );
  const key = columns.ids.find((at) => rows.every(({ cells }) => cells[at])) ?? columns.ids[0] ?? -1;
  const siteColumn = site === 'Canvas' ? header.map(exactKey).indexOf('id') : worksheet?.participant;
  const group = worksheet?.group ?? header.findIndex((heading) => GROUP_HEADING.test(heading));
  const students = new Map<string, Student>();
  for (const { line, cells } of rows) {
    const [spellings, ids] = [nameVariants(cells, columns), columns.ids.flatMap((at) => cells[at] || [])];
    const identity = JSON.stringify(ids.length > 0 ? [spellings, ids] : line);
    students.set(identity, {
      name: spellings[0] ?? ids[0] ?? '',
      ids,
      id: cells[key] ?? '',
      spellings,
      lines: [...(students.get(identity)?.lines.slice(0, 100) ?? []), line],
      rows: [...(students.get(identity)?.rows.slice(0, 100) ?? []), cells],
      siteId: cells[siteColumn ?? -1]?.match(/\d+$/)?.[0],
      isLate: readLateStatus(cells[worksheet?.status ?? -1] ?? ''),
      hasExtension: /\bextension granted\b/i.test(cells[worksheet?.status ?? -1] ?? ''),
      submitted: cells[worksheet?.submitted ?? -1],
      group: cells[group] || undefined,
    });
  }
  return [...students.values()];
}

const NAME = /^[\p{L}\p{M}\p{Cf} ,.'’·・()-]{1,80}$/u;
const GUESSED_NAME = /^[\p{L}\P{ASCII} ,.'()-]{1,80}$/u;

/** Without a known heading, only what is in the rows tells a class list from any other text or table. */
function implausible(
  students: readonly Student[],
  body: readonly TextRow[],
  encoding: string | null,
): string | null {
  // In a wrongly guessed encoding, a letter may look like any other sign.
  const letters = encoding === null || isUnicode(encoding) ? NAME : GUESSED_NAME;
  const isPerson = ({ spellings: [name], ids: [id = ''] }: Student): boolean =>
    name === undefined
      ? /^[\w.@+-]{3,}$/.test(id)
      : letters.test(name) && name.split(' ').length <= 7 && !/\p{Ll}{3}\.$/u.test(name);
  const lines = new Set(students.filter(isPerson).flatMap((student) => student.lines));
  const others = body.filter(({ line, cells }) => !lines.has(line) && plainWords(cells.join()).length > 0);
  const [first] = others;
  if (first === undefined || others.length <= body.length / 5) return null;
  const found = show(first.cells.join(' ').trim());
  return `expected a heading such as Name, or a student in each line, found ${found}, at line ${first.line}`;
}
