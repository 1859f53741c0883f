/** The result of each protocol file of a class: as text, as CSV, and as Gradescope's results.json. */

import { formatColumns } from '../../../../../cli/columns.ts';
import { formatTrialReport } from '../../../../../cli/custom/report.ts';
import type { Trial } from '../../../../../cli/custom/trial.ts';
import { csvLine } from '../../../../../core/scenario/formats/csv.ts';
import type { Checked } from '../../../../../core/scenario/problem.ts';
import { formatCount, groupDigits } from '../../../../../core/text/names.ts';
import { describePass } from '../../../../../explore/covered/text/covered.ts';
import { customWords } from '../../../../../explore/custom/text/words.ts';
import { NO_SCORE_YET, onOneLine, plainCell } from '../../model/reports.ts';

const statuses = ['passed', 'failed', 'not judged'] as const;

export interface ProtocolRow {
  readonly file: string;
  /** `not judged`: it did not load, did not end, or states less than the assignment demands. */
  readonly status: (typeof statuses)[number];
  readonly passed: boolean;
  /** It was not judged because the grader's time or memory ran out, or its process did not start. */
  readonly isAtLimit?: true;
  /** It was not judged because the teacher's flags or stage may be at fault. */
  readonly isMismatch?: true;
  /** It fails, but its name says that it was written for another stage. */
  readonly isForOtherStage?: true;
  /** The violated one. */
  readonly verdict: string | null;
  readonly because: string;
  /** What the file says that it solves, assumes and tolerates. */
  readonly states: string | null;
  readonly link: string | null;
  /** Plays the attack on a protocol file. The attack on a stage plays on the page instead. */
  readonly command?: string;
  /** What `try --once` prints. */
  readonly report: string;
}

export function toRow(file: string, trial: Checked<Trial>): ProtocolRow {
  if (!trial.ok) {
    const [because, none] = [onOneLine(trial.problem), { verdict: null, states: null, link: null }];
    return { file, status: 'not judged', passed: false, ...none, because, report: `${because}\n` };
  }
  const { attack, question, link, states, covered } = trial.value;
  const warning = covered?.warnings[0] ? ` Warning: ${covered.warnings[0]}` : '';
  const budget = formatCount(question.budget ?? 0, 'run');
  const nothing = describePass(covered, `No violation found with a budget of ${budget}.`);
  return {
    file,
    status: attack === null ? 'passed' : 'failed',
    passed: attack === null,
    verdict: attack?.verdict ?? null,
    states,
    link,
    because: onOneLine(attack ? customWords.violated(attack) : nothing + warning),
    report: formatTrialReport(trial.value),
  };
}

export function formatText(rows: readonly ProtocolRow[]): string {
  const cells = rows.map(({ file, status, states, because }) => [file, status, states ?? '-', because]);
  const table = formatColumns([
    ['file', 'result', 'states', 'because'],
    ...cells.map((row) => row.map(onOneLine)),
  ]);
  const counts = statuses.flatMap((wanted) => {
    const { length } = rows.filter(({ status }) => status === wanted);
    return length > 0 || wanted === 'passed' ? `${groupDigits(length)} ${wanted}` : [];
  });
  const summary = `${formatCount(rows.length, 'file')}: ${counts.join(', ')}.`;
  const parts = [table, listAttacks(rows), [summary]];
  return `${parts.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')}\n`;
}

/** The ways to play the attacks under a heading, or nothing. */
export function listAttacks(rows: readonly ProtocolRow[]): readonly string[] {
  const attacked = rows.filter(({ link }) => link !== null);
  const lines = attacked.map(({ file, link, command }) => onOneLine(command ?? `${file}: ${link}`));
  if (lines.length === 0) return [];
  if (attacked.every(({ command }) => command === undefined))
    return ['The attacks (append a link to the address of the page, and press “Attack it”):', ...lines];
  const isZipped = attacked.some(({ file }) => unzipPath(file) !== file);
  const advice = isZipped ? ' (first unpack each zip into a folder of the same name)' : '';
  return [`These commands play the attacks${advice}:`, ...lines];
}

/** Where a file is once its zip has been unpacked. */
export function unzipPath(path: string): string {
  return path.replace(/\.zip(?=[/\\])/gi, '');
}

export function formatCsv(rows: readonly ProtocolRow[], points: number): string {
  const lines = rows.map(({ file, status, passed, verdict, because, states, link }) => {
    const cells = [
      file,
      status,
      status === 'not judged' ? null : points * Number(passed),
      verdict,
      because,
      states,
      link,
    ];
    return csvLine(cells.map((cell) => (typeof cell === 'string' ? plainCell(cell) : cell)));
  });
  return `${['file,status,points,verdict,because,states,link', ...lines].join('\n')}\n`;
}

const NOT_JUDGED = 'Your code could not be judged. Fix the problem below, and submit it again.';
const NO_SCORE = 'The grader could not finish, so your code has no score yet. Ask your teacher.';

/**
 * Gives the points if every protocol of the student passes, so that more files never give more points. A
 * limit of the grader is not the student's mistake, so it gives no score, and Gradescope reports an error.
 * @param isUnfinished the class list says that the student has a draft or an extension
 */
export function formatGradescope(rows: readonly ProtocolRow[], points = 1, isUnfinished = false): object {
  const output = rows
    .map(({ file, status, report }) => `${onOneLine(file)}: ${status}\n${report}`)
    .join('\n');
  const test = {
    name: 'The protocol withstands the search',
    max_score: points,
    output,
    output_format: 'text',
  };
  const unpassed = rows.filter(({ passed }) => !passed);
  if (unpassed.length > 0 && unpassed.every(({ isAtLimit }) => isAtLimit))
    return { output: NO_SCORE, tests: [test] };
  const isAtFault =
    !isUnfinished && unpassed.some((row) => !row.isAtLimit && !row.isMismatch && !row.isForOtherStage);
  if (unpassed.length > 0 && !isAtFault) return { output: NO_SCORE_YET, tests: [test] };
  const score = unpassed.length === 0 ? points : 0;
  const isUnjudged = unpassed.some(({ status }) => status === 'not judged');
  return { score, ...(isUnjudged && { output: NOT_JUDGED }), tests: [{ ...test, score }] };
}
