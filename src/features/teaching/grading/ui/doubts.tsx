/** The hand-ins that need a look. With one click, the teacher counts one, gives it 0 or leaves it out. */
import { useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import type { ClassList, Student } from '../model/class/class-list.ts';
import type { Resolved } from '../model/decisions.ts';
import { onOneLine } from '../model/reports.ts';
import type { Graded, GradeRow } from '../model/row.ts';
import { NO_HAND_IN } from '../model/sources/submission.ts';
import { studentWords } from '../model/summary.ts';
import { type Decide, formatRemarks, Name, useFirst } from './table.tsx';
import type { ChangeInputs } from './use-grading.ts';

const FIRST_DOUBTS = 20;
const MAX_BUTTONS = 4;

interface DoubtsProps {
  readonly all: readonly Graded[];
  readonly rows: readonly GradeRow[];
  readonly list: ClassList | null;
  readonly resolved: Resolved;
  readonly decide: Decide;
  readonly change: ChangeInputs;
}

/** A decided hand-in keeps its place, so that the next click does not hit another one. */
export function Doubts({ all, rows, list, resolved, decide, change }: DoubtsProps) {
  const students = list?.students ?? [];
  const doubts = [...rows.entries()].filter(
    ([at, { outcome }]) => outcome === 'needs a look' || resolved.students.has(at),
  );
  const [shown, more] = useFirst(doubts, FIRST_DOUBTS, 'submission');
  if (doubts.length === 0) return null;
  const undo = (at: number) => () =>
    change((before) => ({
      ...before,
      decisions: before.decisions.filter((decision) => decision !== resolved.decisions.get(at)),
      isUnsaved: true,
    }));
  return (
    <section className="grading-doubts surface box" aria-label="Needs a look">
      <h3>Submissions that need a look</h3>
      <ul>
        {shown.map(([at, row]) => (
          <li className="actions" key={at} data-open={!resolved.students.has(at)}>
            <p>
              <strong>
                <Name row={row} graded={all[at]} at={at} />
              </strong>
              {': '}
              {row.status === 'not solved' && !row.isGivenZero && 'not solved: '}
              {row.solved ? row.status : reasonOf(row)}. {formatRemarks(row)}
              {row.name !== '' && <small className="hint">{onOneLine(describeOrigin(row))}</small>}
            </p>
            <Choice
              row={row}
              decided={resolved.students.get(at)}
              students={students}
              decide={(student, isZero) => decide(at, student, isZero)}
              undo={undo(at)}
            />
          </li>
        ))}
      </ul>
      {more}
    </section>
  );
}

function reasonOf({ because }: GradeRow): string {
  return because === NO_HAND_IN ? 'this is not a submission' : because;
}

/** A path names its sender, but the line of a form does not. */
function describeOrigin({ file, sender }: GradeRow): string {
  return sender === null || file.includes(sender) ? file : `${file}, from ${sender}`;
}

interface ChoiceProps {
  readonly row: GradeRow;
  /** Undefined while it is open. */
  readonly decided: Student | null | undefined;
  readonly students: readonly Student[];
  readonly decide: (student: Student | null, isZero?: boolean) => void;
  readonly undo: () => void;
}

/** The last button stays the same element, and takes the focus of any other that goes. */
function Choice({ row, decided, students, decide, undo }: ChoiceProps) {
  const [last, setLast] = useState<HTMLButtonElement | null>(null);
  const isOpen = decided === undefined;
  const isReadable = row.status !== 'unreadable';
  const result = isReadable && !row.isGivenZero ? 'Counts for' : 'No point for';
  const owners = row.student ? [row.student] : row.candidates.slice(0, MAX_BUTTONS);
  // It is no fault of the student's that the teacher has not added the assignment yet.
  const suggested = !isReadable && (row.lacksLink || row.lacksFile) ? [] : owners;
  // Of several candidates, the first is the sender, and the others may be those whose work was copied.
  const [author] = suggested;
  const choose = (student: Student | undefined, isZero = false): void => {
    if (student !== undefined) decide(student, isZero);
    last?.focus();
  };
  return (
    <div className="actions">
      {!isOpen && (
        <span>
          {decided === null ? 'You left it out.' : `${result} ${onOneLine(studentWords(decided))}.`}
        </span>
      )}
      {isOpen &&
        suggested.map((student) => (
          <Button key={student.lines[0]} onClick={() => choose(student)}>
            <span>
              {isReadable ? 'Count for' : 'No point for'} <bdi>{onOneLine(studentWords(student))}</bdi>
            </span>
          </Button>
        ))}
      {isOpen && isReadable && author !== undefined && (
        <Button onClick={() => choose(author, true)}>
          <span>
            Give 0 to <bdi>{onOneLine(studentWords(author))}</bdi>
          </span>
        </Button>
      )}
      {isOpen && isReadable && students.length > 0 && <AnyStudent students={students} choose={choose} />}
      <Button ref={setLast} onClick={isOpen ? () => decide(null) : undo}>
        {isOpen ? 'Leave it out' : 'Undo'}
      </Button>
    </div>
  );
}

interface AnyStudentProps {
  readonly students: readonly Student[];
  readonly choose: (student: Student | undefined, isZero?: boolean) => void;
}

/** A class may have thousands, so the options exist only once the field is used. */
function AnyStudent({ students, choose }: AnyStudentProps) {
  const [isUsed, setUsed] = useState(false);
  const [value, setValue] = useState('');
  const use = (): void => setUsed(true);
  return (
    <>
      <select
        className="input"
        aria-label="Choose a student"
        value={value}
        onFocus={use}
        onPointerEnter={use}
        onChange={({ target }) => setValue(target.value)}
      >
        <option value="">Choose a student …</option>
        {isUsed &&
          students.map((student, at) => (
            <option key={student.lines[0]} value={at}>
              {onOneLine(studentWords(student))}
            </option>
          ))}
      </select>
      {value !== '' && (
        <>
          <Button onClick={() => choose(students[Number(value)])}>Count for this student</Button>
          <Button onClick={() => choose(students[Number(value)], true)}>Give this student 0</Button>
        </>
      )}
    </>
  );
}
