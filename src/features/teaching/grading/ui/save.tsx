/** The deadline, and the files besides the gradebook: the table of all grades and the teacher's decisions. */
import { Button } from '../../../../app/widgets/button.tsx';
import { download } from '../../../../app/widgets/download.ts';
import type { ClassList } from '../model/class/class-list.ts';
import { writeDecisions } from '../model/decisions.ts';
import { formatCsv } from '../model/reports.ts';
import type { GradeRow, PointsOf } from '../model/row.ts';
import { classNotes } from '../model/summary.ts';
import { Deadline } from './deadline.tsx';
import type { Inputs } from './inputs.ts';
import type { ChangeInputs } from './use-grading.ts';

interface SaveProps {
  readonly rows: readonly GradeRow[];
  readonly pointsOf: PointsOf;
  readonly inputs: Inputs;
  readonly list: ClassList | null;
  readonly change: ChangeInputs;
}

const NO_GRADEBOOK = 'Add an export of your gradebook to get it back with the points filled in.';

export function Save({ rows, pointsOf, inputs, list, change }: SaveProps) {
  const { decisions, due, found } = inputs;
  const missing = inputs.list?.missing ?? 'keep';
  // Without the byte order mark, Excel misreads accents.
  const saveCsv = (name: string, text: string): void => download(name, `\ufeff${text}`, 'text/csv');
  const saveDecisions = (): void => {
    saveCsv('decisions.csv', writeDecisions(decisions));
    change((before) => ({ ...before, isUnsaved: false }));
  };
  const notes = list === null ? [NO_GRADEBOOK] : [];
  return (
    <section className="index-head" aria-label="Save">
      <div className="actions">
        <Button onClick={() => saveCsv('grades.csv', formatCsv(rows, list !== null, missing, pointsOf))}>
          Save the grades as CSV
        </Button>
        {decisions.length > 0 && <Button onClick={saveDecisions}>Save your decisions</Button>}
        <Deadline due={due} change={change} />
      </div>
      <p className="hint">{[...notes, ...classNotes(found, rows, { list, due })].join(' ')}</p>
    </section>
  );
}
