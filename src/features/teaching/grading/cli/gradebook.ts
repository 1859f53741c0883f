/**
 * Lists what grading changes in the gradebook, and writes the file that `--out` names. No file of the
 * teacher's is lost by that.
 */

import type { Arguments } from '../../../../cli/arguments.ts';
import { type Cli, formatWriteError } from '../../../../cli/cli.ts';
import { formatColumns } from '../../../../cli/columns.ts';
import { identifyFile } from '../../../../cli/files.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { formatCount } from '../../../../core/text/names.ts';
import type { Titled } from '../model/assignment.ts';
import type { ClassList, Student } from '../model/class/class-list.ts';
import { type ColumnChoices, findTitledColumns, NEW_COLUMN } from '../model/gradebook/column.ts';
import { buildGradebook, type Gradebook, listItems } from '../model/gradebook/gradebook.ts';
import { type ColumnPreview, countChanges, describeChange, listMissing } from '../model/gradebook/preview.ts';
import { describeRefusal } from '../model/gradebook/question.ts';
import { limits } from '../model/limits.ts';
import { listMissingInRows } from '../model/missing/submitters.ts';
import { listSome } from '../model/names.ts';
import { type GradeRow, studentsOf } from '../model/row.ts';
import { buildRows, type GradingContext } from '../model/rows.ts';
import type { Submission } from '../model/sources/submission.ts';
import { studentWords } from '../model/summary.ts';
import type { ClassContext } from './class.ts';

const MAX_BACKUPS = 999;
const CELL_WIDTH = 60;

const REMEDIES = {
  column: 'choose the column to fill with --column',
  'column or new': 'choose the column to fill with --column, or add one with --column new',
  points: 'set the points for a solution with --points',
};

type Context = ClassContext & GradingContext;

/** Gives each challenge its `--column`. A single `--column new` adds every column that the file lacks. */
function chooseColumns(items: readonly Titled[], { list, chosenColumns }: Context): Checked<ColumnChoices> {
  if (list === null || chosenColumns.length === 0) return accept(new Map());
  if (chosenColumns.length === items.length)
    return accept(new Map(items.map(({ id }, at) => [id, chosenColumns[at] ?? NEW_COLUMN])));
  if (chosenColumns.length === 1 && chosenColumns[0] === NEW_COLUMN) {
    const lacking = items.filter(({ title }) => findTitledColumns(list, title).length === 0);
    return accept(new Map(lacking.map(({ id }) => [id, NEW_COLUMN])));
  }
  const titles = listSome(items.map(({ title }) => `“${title}”`));
  return refuse(`expected one --column for each challenge (${titles}), found ${chosenColumns.length}`);
}

function fillGradebook(rows: readonly GradeRow[], list: ClassList, context: Context): Checked<Gradebook> {
  const { assignment, points, missing } = context;
  const columns = chooseColumns(listItems(rows, assignment), context);
  if (!columns.ok) return columns;
  const gradebook = buildGradebook(rows, list, assignment, { points, missing, columns: columns.value });
  return gradebook.ok ? gradebook : refuse(describeRefusal(gradebook, REMEDIES));
}

/** Finds a mistake in the gradebook or its flags that does not depend on the grades. */
export function checkGradebook(
  given: Arguments,
  found: readonly Submission[],
  context: Context,
): string | null {
  const path = given.value('--gradebook');
  if (context.list === null || path === null) return null;
  const unjudged = found.map((item) => ({ ...item, challenge: undefined, grade: refuse('not judged yet') }));
  const gradebook = fillGradebook(buildRows(unjudged, context), context.list, context);
  return gradebook.ok ? null : `${path}: ${gradebook.problem}`;
}

/** Returns the lines of the preview. Without `--out`, it writes nothing. */
export function writeGradebook(
  cli: Cli,
  given: Arguments,
  rows: readonly GradeRow[],
  context: Context,
): Checked<readonly string[]> {
  const out = given.value('--out');
  if (context.list === null || (out === null && !given.has('--gradebook')))
    return accept(warnAboutTable(given, rows, context));
  const gradebook = fillGradebook(rows, context.list, context);
  if (!gradebook.ok)
    return refuse(`${given.value('--gradebook') ?? given.value('--class')}: ${gradebook.problem}`);
  const { bytes, columns, warnings, nextStep } = gradebook.value;
  const preview = [
    ...columns.flatMap(formatPreview),
    '',
    ...warnings.map((text) => `Warning: ${text}`),
    ...warnAboutMissing(listMissing(columns), context, columns[0]?.scale.format(0)),
  ];
  if (out === null) return accept([...preview, 'Nothing was saved. Add --out FILE to save these grades.']);
  const backup = backUp(cli, out, bytes);
  if (!backup.ok) return refuse(formatWriteError(backup.problem, out));
  const written = cli.writeText(out, bytes);
  if (!written.ok) return refuse(formatWriteError(written.problem, out));
  const kept = backup.value === null ? '' : `, and kept the earlier file as ${backup.value}`;
  return accept([...preview, `Saved ${out}${kept}. ${nextStep}`]);
}

/** Says who gets 0 in the table of grades, and whose points stay empty whatever the teacher chooses. */
function warnAboutTable(given: Arguments, rows: readonly GradeRow[], context: Context): readonly string[] {
  const isCsv = given.has('--csv');
  const warnings = isCsv ? warnAboutMissing(listMissingInRows(rows), context) : [];
  const inDoubt = new Set(rows.filter(({ mayHaveWork }) => mayHaveWork).flatMap(studentsOf));
  if (inDoubt.size === 0) return warnings;
  const names = listSome([...inDoubt].map(studentWords), Infinity);
  const effect = isCsv ? 'The points stay empty for' : 'Do not give 0 yet to';
  return [...warnings, `Warning: ${effect} ${names}, who may have done the work or may still finish it.`];
}

/** Names every student whose grade depends on `--missing`. */
function warnAboutMissing(students: readonly Student[], { missing }: Context, zero = '0'): readonly string[] {
  if (students.length === 0) return [];
  const subject = `${formatCount(students.length, 'student')} without a submission`;
  const verb = students.length === 1 ? 'gets' : 'get';
  const names = listSome(students.map(studentWords), Infinity);
  return missing === 'keep'
    ? [`${subject} ${verb} no new grade: ${names}.`]
    : [`Warning: ${subject} ${verb} ${zero}: ${names}. Add --missing keep to prevent that.`];
}

function formatPreview(column: ColumnPreview): readonly string[] {
  const { at, heading, scale, changes } = column;
  const table = changes.map((change) => {
    const cells = [studentWords(change.student), change.before || '-', change.after || '-'];
    return [...cells.map((cell) => cell.slice(0, CELL_WIDTH)), describeChange(change)];
  });
  return [
    '',
    `${at < 0 ? 'New column' : 'Column'}: “${heading}”. Maximum: ${scale.maximum ?? 'not known'}. ` +
      `A solution gets ${scale.format(scale.points)}. This changes ${countChanges(column)}.`,
    ...formatColumns([['student', 'old', 'new', 'why'], ...table]),
  ];
}

/** Copies a file that would be replaced by other content, and returns the path of the copy. */
function backUp(cli: Cli, path: string, bytes: Uint8Array): Checked<string | null> {
  if (identifyFile(path) === null) return accept(null);
  const old = cli.readBytes(path, limits.zipBytes);
  if (!old.ok) return old;
  if (old.value.length === 0 || Buffer.compare(old.value, bytes) === 0) return accept(null);
  const names = Array.from({ length: MAX_BACKUPS }, (_, at) => `${path}.backup-${at + 1}`);
  const free = names.find((name) => identifyFile(name) === null);
  if (free === undefined) return refuse(`found one that already has ${MAX_BACKUPS} backups`);
  const written = cli.writeText(free, old.value);
  return written.ok ? accept(free) : written;
}
