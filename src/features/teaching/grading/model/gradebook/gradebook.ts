/**
 * Fills a course site's export with the grades of a class, and lists every change for a preview. It refuses
 * to make a file that the site would ignore.
 */
import { accept, type Checked, refuse, show } from '../../../../../core/scenario/problem.ts';
import type { Assignment, Titled } from '../assignment.ts';
import type { ClassList } from '../class/class-list.ts';
import { isLocked, resemblesWorksheet } from '../class/worksheet.ts';
import type { MissingPolicy } from '../missing/doubts.ts';
import { onOneLine } from '../reports.ts';
import { type GradeRow, isInDownload, type PointsOf } from '../row.ts';
import { planChanges } from './changes.ts';
import {
  type ColumnChoices,
  findGradeColumn,
  findTitledColumns,
  listGradeColumns,
  mayHoldPackageScores,
  NEW_COLUMN,
  pointsHeading,
  warnAboutNewColumn,
} from './column.ts';
import { type GradebookFile, writeFiles } from './files.ts';
import { type ColumnPreview, describeImport, listWarnings } from './preview.ts';
import { type Asked, ask } from './question.ts';
import { readScale } from './scale.ts';
import { readSheet, type Sheet, studentCells } from './sheet.ts';

export interface Gradebook {
  readonly files: readonly GradebookFile[];
  /** Blackboard calls its text with tabs `.xls`. */
  readonly extension: 'csv' | 'xls' | 'txt';
  readonly columns: readonly ColumnPreview[];
  readonly warnings: readonly string[];
  /** How the files get into the site. */
  readonly nextStep: string;
}

export interface GradebookChoices {
  /** The points for a solution, instead of the column's maximum. */
  readonly points?: number | undefined;
  /** The columns to fill, instead of those with the exercises' titles. */
  readonly columns?: ColumnChoices | undefined;
  /** Without it, a student who has submitted nothing keeps the old grade. */
  readonly missing?: MissingPolicy | undefined;
}

/** What a teacher may give for a solution. */
export const POINTS = { min: 0.01, max: 10_000, decimals: 2 };

export function buildGradebook(
  rows: readonly GradeRow[],
  list: ClassList,
  assignment: Assignment<Titled>,
  choices: GradebookChoices = {},
): Asked<Gradebook> {
  const read = readSheet(list);
  if (!read.ok) return read;
  const sheet = read.value;
  const items = listItems(rows, assignment);
  if (!rows.some((row) => isInDownload(row) || row.leftOutFor))
    return refuse('expected submissions to grade, found none');
  const problem = checkWorksheet(sheet, rows);
  if (problem !== null) return refuse(problem);
  if (assignment.isUnclear)
    return ask('challenge', 'expected a challenge that most students have submitted, found none');
  if (items.length === 0) return refuse('expected a challenge for the gradebook, found none');
  if (items.length > 1 && list.worksheet !== null)
    return refuse(
      `expected Moodle’s gradebook export for ${items.length} challenges, found a worksheet, which takes one`,
    );
  const columns: ColumnPreview[] = [];
  for (const item of items) {
    const column = planColumn(item, items, rows, sheet, choices);
    if (!column.ok) return column;
    const { at, heading } = column.value;
    if (at !== NEW_COLUMN && columns.some((other) => other.at === at))
      return ask('column', `expected a column for each challenge, found “${heading}” for two of them`);
    columns.push(column.value);
  }
  // If another column takes grades, the file is still of use, and a warning names the cells that stay.
  const [first, ...others] = columns.map((column) => checkCells(column, list));
  if (first?.ok === false && others.every(({ ok }) => !ok)) return first;
  const files = writeFiles(sheet, columns);
  return accept({
    files,
    extension: sheet.separator !== '\t' ? 'csv' : list.site === 'Blackboard' ? 'xls' : 'txt',
    columns,
    warnings: listWarnings(columns, rows, sheet),
    nextStep: describeImport(sheet, files.length),
  });
}

/** Every export follows the gradebook's columns, so that all give the same points. */
export function createPointsOf(gradebook: Checked<Gradebook> | null, points = 1): PointsOf {
  const columns = gradebook?.ok ? gradebook.value.columns : [];
  return (id) => columns.find((column) => column.id === id)?.scale.points ?? points;
}

/** Without an assignment, those that somebody has played. */
export function listItems(
  rows: readonly GradeRow[],
  { challenges, isSet }: Assignment<Titled>,
): readonly Titled[] {
  const played = new Set(rows.flatMap(({ challenge, outcome }) => (outcome === 'ignored' ? [] : challenge)));
  const set = challenges.filter(({ id }) => isSet || played.has(id));
  // A site would take two columns with one heading for the same.
  return set.map(({ id, title }) => ({
    id,
    title: onOneLine(set.find((other) => other.title === title)?.id === id ? title : `${title} ${id}`),
  }));
}

function checkWorksheet(sheet: Sheet, rows: readonly GradeRow[]): string | null {
  const { worksheet, students } = sheet.list;
  const cells = students.map((student) => studentCells(sheet, student));
  if (worksheet === null)
    return resemblesWorksheet(cells)
      ? 'expected the grading worksheet as Moodle wrote it, found one with missing or rearranged columns'
      : null;
  if (worksheet.grade < 0)
    return 'expected the grading worksheet of an assignment with points or a scale, found neither';
  if (worksheet.graded < 0)
    return 'expected the column “Last modified (grade)”, which Moodle’s upload needs, found none';
  if ([...sheet.records.values()].find((record) => record.cells.some(Boolean)) !== sheet.header)
    return 'expected the headings in the first line, where Moodle’s upload reads them, found text above them';
  if (cells.every((row) => isLocked(row, worksheet)))
    return 'expected a worksheet whose grades can be changed, found that Moodle has locked all of them';
  return rows.some(({ outcome, student }) => outcome !== null && student !== null)
    ? null
    : 'expected the grading worksheet of the same assignment, found no participant who fits a submission';
}

function planColumn(
  { id, title }: Titled,
  items: readonly Titled[],
  rows: readonly GradeRow[],
  sheet: Sheet,
  { points, columns, missing = 'keep' }: GradebookChoices,
): Asked<ColumnPreview> {
  const { list } = sheet;
  const column = columns?.get(id);
  const problem = column === undefined ? null : checkChosenColumn(sheet, column, title);
  if (problem !== null) return ask('column', problem);
  const otherTitles = items.filter((item) => item.id !== id).map((item) => item.title);
  const isScorm = rows.some((row) => row.isScorm);
  const at = column === undefined ? findGradeColumn(list, title, otherTitles, isScorm) : accept(column);
  if (!at.ok) return at;
  const scale = readScale(sheet, at.value, title, points);
  if (!scale.ok) return scale;
  const heading = list.headings[at.value] ?? pointsHeading(list.site, title);
  // The report of another package must not erase the scores of this one.
  const isReplayed = rows.some((row) => row.isScorm && row.outcome === 'graded' && row.challenge === id);
  const replacesScores = isReplayed && (column !== undefined || mayHoldPackageScores(heading, title));
  const target = { id, title, at: at.value, scale: scale.value, replacesScores };
  const isAddedUnasked = column === undefined && at.value === NEW_COLUMN;
  const warning = isAddedUnasked ? warnAboutNewColumn(list, title, otherTitles) : undefined;
  return accept({ ...target, heading, warning, changes: planChanges(rows, sheet, target, missing) });
}

function checkChosenColumn({ list, possible }: Sheet, at: number, title: string): string | null {
  if (at === NEW_COLUMN) {
    const existing = list.headings[list.worksheet?.grade ?? findTitledColumns(list, title)[0]?.[0] ?? -1];
    return existing === undefined ? null : `expected no column for “${title}” yet, found “${existing}”`;
  }
  // In any language, Canvas writes "(read only)" in brackets, and its import skips such a column.
  const isReadOnly = /^[(（]\D+[)）]$/.test(possible?.cells[at] ?? '');
  return listGradeColumns(list).includes(at) && !isReadOnly
    ? null
    : `expected a column that takes grades, found “${list.headings[at]}”`;
}

/** Refuses a column in which no cell can take a grade. */
function checkCells(column: ColumnPreview, { site, worksheet }: ClassList): Asked<ColumnPreview> {
  const { heading, changes } = column;
  const unread = changes.find(({ reason }) => reason === 'unread');
  if (unread === undefined || !changes.every(({ reason }) => reason === 'unread' || reason === 'excused'))
    return accept(column);
  // See lib/gradebook_exporter.rb in canvas-lms.
  if (site === 'Canvas' && unread.before === 'N/A')
    return refuse(
      `expected grades or empty cells in “${heading}”, found only N/A, because Canvas hides the column of ` +
        'an anonymous assignment until its grades are posted, so post them and export again',
    );
  const found = `only cells such as ${show(unread.before)}`;
  const problem = `expected points or empty cells in “${heading}”, found ${found}`;
  return worksheet === null ? ask('column', problem) : refuse(problem);
}
