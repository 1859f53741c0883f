/** The rows of a class for a gradebook: as CSV, and as Gradescope's results.json. */

import { csvLine } from '../../../../core/scenario/formats/csv.ts';
import type { Titled } from './assignment.ts';
import type { MissingPolicy } from './missing/doubts.ts';
import { findOpenStudents, listSubmissions } from './missing/submitters.ts';
import { earnedPoints, type GradeRow, type PointsOf, roundPoints } from './row.ts';

const HEADER = 'name,student,id,challenge,title,status,points,liars,moves,at par,equal,remarks,because,file';

const UNKNOWN_NAME =
  'A submission counts only under the name or email address of your Gradescope account. ' +
  'Type that email address as your name, play again, and submit the new file.';

export const NO_SCORE_YET = 'Your submission has no score yet, because your teacher has to look at it first.';

const INCOMPLETE_SCORE =
  'This total is incomplete. Ask your teacher to look at each challenge that has no score yet.';

/**
 * A listed student has one row for each challenge, because a gradebook would take the last of several.
 * Without a class list, the sender stands for the student. A cell that a spreadsheet would take for a formula
 * gets an apostrophe.
 */
export function formatCsv(
  rows: readonly GradeRow[],
  hasClass: boolean,
  missing: MissingPolicy,
  pointsOf: PointsOf,
): string {
  const written = rows.filter(
    ({ outcome, student }) => outcome !== 'ignored' && (outcome !== 'duplicate' || student === null),
  );
  const perStudent = written.flatMap(
    (row) => (row.student && row.team?.map((student) => ({ ...row, student }))) ?? row,
  );
  const ids = new Set(rows.map(({ challenge }) => challenge));
  const openTests = new Map([...ids].map((id) => [id, findOpenStudents(rows, id)]));

  function hasGrade({ status, outcome, points, student, challenge, mayHaveWork }: GradeRow): boolean {
    // The solution of somebody who is not in the class list keeps its points under its own name.
    if (outcome === 'needs a look') return points > 0 && student === null;
    if (points > 0) return true;
    if (mayHaveWork) return false;
    if (status === 'missing') return missing === 'zero';
    return student === null || !openTests.get(challenge)?.(student);
  }

  const lines = perStudent.map((row) => {
    const { name, student, challenge, status, score, atPar } = row;
    const cells = [
      ...[
        name,
        student?.name ?? (hasClass ? null : row.sender),
        student?.id ?? null,
        challenge,
        row.title,
        status,
        hasGrade(row) ? earnedPoints(row, pointsOf) : null,
      ],
      ...[score?.liars ?? null, score?.moves ?? null, score && Number(atPar), row.equal],
      ...[row.remarks.join('. '), row.because, row.file],
    ];
    return csvLine(cells.map((cell) => (typeof cell === 'string' ? plainCell(cell) : cell)));
  });
  return `${[HEADER, ...lines].join('\n')}\n`;
}

/** Where a spreadsheet splits at semicolons, a formula could begin after one. */
export function plainCell(text: string): string {
  return onOneLine(text).replace(/;[\s"]*(?=[=+\-@])/g, ";'");
}

/**
 * The points for each challenge, by the best hand-in. If a total of 0 may be wrong, there is no score.
 * @param hasClass a hand-in whose name is not in the class list needs a look
 */
export function formatGradescope(
  rows: readonly GradeRow[],
  challenges: readonly Titled[],
  hasClass: boolean,
  pointsOf: PointsOf,
) {
  const mayCount = (row: GradeRow): boolean => row.version !== null && row.autograderRefusal === undefined;
  const hasUnknownName = (row: GradeRow): boolean => hasClass && row.student === null;
  const counts = (row: GradeRow): boolean => mayCount(row) && !hasUnknownName(row);
  const isInDoubt = (row: GradeRow): boolean =>
    row.mayHaveWork === true || (mayCount(row) && hasUnknownName(row));
  const said = ({ file, status, because, remarks, autograderRefusal }: GradeRow) => {
    if (autograderRefusal !== undefined) return onOneLine(`${file}: ${autograderRefusal}`);
    // The remarks on a missing student are for a teacher who grades a whole class.
    const reasons = status === 'missing' ? [because] : [because, ...remarks];
    return onOneLine(`${file && `${file}: `}${status}: ${reasons.join('. ')}.`);
  };
  const tests = challenges.map(({ id, title }) => {
    const own = rows.filter(({ challenge }) => challenge === id);
    const advice = own.some(hasUnknownName) ? [UNKNOWN_NAME] : [];
    const output = [...own.map(said), ...advice].join('\n') || 'No submission was found.';
    const earned = own.filter(counts).map((row) => earnedPoints(row, pointsOf));
    const score = Math.max(0, ...earned);
    return {
      name: title,
      score: score === 0 && listSubmissions(rows, id).some(isInDoubt) ? undefined : score,
      max_score: pointsOf(id),
      output,
      output_format: 'text',
    };
  });
  const output = rows
    .filter(({ status, outcome }) => status === 'unreadable' && outcome !== 'ignored')
    .map(said)
    .join('\n');
  const total = roundPoints(tests.reduce((sum, { score = 0 }) => sum + score, 0));
  const isIncomplete = tests.some(({ score }) => score === undefined);
  if (total === 0 && isIncomplete) {
    // Gradescope might add up the scores of the other tests.
    const unscored = tests.map((test) => ({ ...test, score: undefined }));
    return { output: `${NO_SCORE_YET}\n${output}`.trim(), output_format: 'text', tests: unscored };
  }
  const note = isIncomplete ? INCOMPLETE_SCORE : '';
  return { score: total, output: `${note}\n${output}`.trim(), output_format: 'text', tests };
}

/** Line breaks and changes of the writing direction in a name could make a table show a false grade. */
export function onOneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu, ' ').trim();
}
