/** A row for each file, row and link, and for each student without a hand-in. */
import * as v from 'valibot';
import { useEntryState } from '../../../../app/routes/kept.ts';
import { Button, LinkButton } from '../../../../app/widgets/button.tsx';
import { TableHead } from '../../../../app/widgets/table-head.tsx';
import { formatCount, sentenceCase } from '../../../../core/text/names.ts';
import type { Student } from '../model/class/class-list.ts';
import { onOneLine } from '../model/reports.ts';
import type { Graded, GradeRow } from '../model/row.ts';
import { replayableGame } from '../model/spread.ts';

export const GRADE = '#/teach/grade';

/** The number shown until the user asks for all. */
const FIRST_ROWS = 200;

/** Gives the hand-in with this index to a student, or to nobody. */
export type Decide = (at: number, student: Student | null, isZero?: boolean) => void;

interface TableProps {
  readonly all: readonly Graded[];
  readonly rows: readonly GradeRow[];
  readonly decide: Decide;
  readonly hasSeveral: boolean;
}

/** What has remarks comes first, and what is ignored comes last. */
export function Table({ all, rows, decide, hasSeveral }: TableProps) {
  const weight = ({ outcome, remarks }: GradeRow): number =>
    outcome === 'needs a look' ? 99 : outcome === 'ignored' ? -1 : remarks.length;
  const sorted = [...rows.entries()].sort(([, a], [, b]) => weight(b) - weight(a));
  const [shown, more] = useFirst(sorted, FIRST_ROWS, 'row');
  return (
    <section className="surface box">
      <h3>All submissions</h3>
      <table className="table large grading-table">
        <TableHead names={['Name', 'Result', 'Reason and remarks']} />
        <tbody>
          {shown.map(([at, row]) => (
            <tr key={at}>
              <th scope="row" title={row.file}>
                <Name row={row} graded={all[at]} at={at} />
                {ownerName(row) !== row.name && (
                  <small className="hint">
                    <bdi>{onOneLine(ownerName(row))}</bdi>
                  </small>
                )}
              </th>
              <td>
                <span className="pill" data-result={resultKind(row)}>
                  {resultText(row)}
                </span>
              </td>
              <td>
                {hasSeveral && row.title ? `${row.title}: ${row.because}` : sentenceCase(row.because)}.{' '}
                <strong>{formatRemarks(row)}</strong>{' '}
                {row.student !== null && row.points > 0 && row.remarks.length > 0 && (
                  <LinkButton
                    aria-label={`Give 0 to ${onOneLine(row.student.name)}`}
                    onClick={() => decide(at, row.student, true)}
                  >
                    Give 0
                  </LinkButton>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </section>
  );
}

function ownerName({ student, sender }: GradeRow): string {
  return student?.name ?? sender ?? '';
}

/** Chooses the colour of a row's result. */
function resultKind({ outcome, solved }: GradeRow): 'open' | 'solved' | 'other' {
  if (outcome === 'needs a look') return 'open';
  return solved && outcome === 'graded' ? 'solved' : 'other';
}

function resultText({ outcome, atPar, status, points }: GradeRow): string {
  if (outcome !== null && outcome !== 'graded') return outcome;
  if (points > 0 && points < 1) return `${Math.round(100 * points)} %`;
  return atPar ? 'at par' : status;
}

export function formatRemarks({ remarks }: GradeRow): string {
  return remarks.map((said) => `${sentenceCase(onOneLine(said))}.`).join(' ');
}

/** The typed name, or else the file. It leads to the replay, if there is one. */
export function Name({
  row,
  graded,
  at,
}: {
  readonly row: GradeRow;
  readonly graded: Graded | undefined;
  readonly at: number;
}) {
  const name = <bdi>{onOneLine(row.name) || onOneLine(row.file)}</bdi>;
  return graded && replayableGame(graded) ? <a href={`${GRADE}?show=${at}`}>{name}</a> : name;
}

/** The first items, and a button that shows the rest. */
export function useFirst<T>(items: readonly T[], first: number, noun: string) {
  const [isWhole, setWhole] = useEntryState(`every ${noun}`, v.boolean(), false);
  const button = <Button onClick={() => setWhole(true)}>Show all {formatCount(items.length, noun)}</Button>;
  return isWhole || items.length <= first
    ? ([items, null] as const)
    : ([items.slice(0, first), button] as const);
}
