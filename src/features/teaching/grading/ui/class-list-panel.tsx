/** Says how the class list was read, and lets the teacher choose other columns or another encoding. */

import { Button } from '../../../../app/widgets/button.tsx';
import { Checkbox } from '../../../../app/widgets/fields/checkbox.tsx';
import { Select } from '../../../../app/widgets/fields/select.tsx';
import { ENCODINGS, isUnicode } from '../../../../core/scenario/formats/encodings.ts';
import type { Checked } from '../../../../core/scenario/problem.ts';
import { wholeSentence } from '../../../../core/text/names.ts';
import { type ClassList, type ClassListChoices, readClassList } from '../model/class/class-list.ts';
import { typedWords } from '../model/class/guess-encoding.ts';
import { onOneLine } from '../model/reports.ts';
import { classListWords, studentWords } from '../model/summary.ts';
import type { ChangeInputs } from './use-grading.ts';

interface PanelProps {
  readonly name: string;
  readonly list: Checked<ClassList>;
  readonly change: ChangeInputs;
}

const SAMPLE_STUDENTS = 3;

export function ClassListPanel({ name, list, change }: PanelProps) {
  const choose = (changed: ClassListChoices | null): void =>
    change((before) => {
      if (before.list === null) return before;
      const choices = changed === null ? {} : { ...before.list.choices, ...changed };
      const content = readClassList(before.list.file, choices, typedWords(before.found));
      return { ...before, list: { ...before.list, choices, content } };
    });
  return (
    <details className="grading-list">
      <summary>
        <bdi>{onOneLine(name)}</bdi>:{' '}
        {onOneLine(list.ok ? classListWords(list.value) : wholeSentence(list.problem))}{' '}
        <span className="link">Change</span>
      </summary>
      {list.ok && <Columns list={list.value} choose={choose} />}
      <div className="actions">
        <Button onClick={() => choose(null)}>Reset the columns</Button>
        <Button onClick={() => change((before) => ({ ...before, list: null }))}>Remove the list</Button>
      </div>
    </details>
  );
}

function Columns({
  list,
  choose,
}: {
  readonly list: ClassList;
  readonly choose: (choices: ClassListChoices) => void;
}) {
  const { headings, columns, encoding, students } = list;
  const chosen = { names: columns.names.map(({ at }) => at), ids: columns.ids };
  const toggleIndex = (indexes: readonly number[], at: number): readonly number[] =>
    indexes.includes(at) ? indexes.filter((other) => other !== at) : [...indexes, at].sort((a, b) => a - b);
  return (
    <>
      {(['names', 'ids'] as const).map((kind) => (
        <fieldset key={kind} className="actions">
          <legend>{kind === 'names' ? 'Names' : 'Ids'}</legend>
          {[...headings.entries()].map(([at, heading]) => (
            <Checkbox
              key={at}
              label={onOneLine(heading).slice(0, 40)}
              checked={chosen[kind].includes(at)}
              onChange={() => choose({ [kind]: toggleIndex(chosen[kind], at) })}
            />
          ))}
        </fieldset>
      ))}
      {encoding !== null && !isUnicode(encoding) && (
        <label>
          Encoding{' '}
          <Select
            value={encoding}
            options={ENCODINGS.filter((other) => !isUnicode(other)).map((other) => [other, other])}
            onChange={(chosen) => choose({ encoding: chosen })}
          />
        </label>
      )}
      <p>
        The list begins with {onOneLine(students.slice(0, SAMPLE_STUDENTS).map(studentWords).join('; '))}.
      </p>
    </>
  );
}
