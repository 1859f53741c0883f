/**
 * The field for the deadline. It takes the same texts as `--due`, and says so if it does not understand one.
 */
import { type ReactElement, useState } from 'react';
import { readCell } from '../model/reading.ts';
import { readTime } from '../model/sources/time.ts';
import type { ChangeInputs } from './use-grading.ts';

const EXAMPLE = '2026-10-01 23:59';

interface DeadlineProps {
  readonly due: string | undefined;
  readonly change: ChangeInputs;
}

export function Deadline({ due, change }: DeadlineProps): ReactElement {
  const [text, setText] = useState(due ?? '');
  const isUnread = readCell(text, readTime).kind === 'unread';
  const set = (typed: string): void => {
    setText(typed);
    change((before) => ({ ...before, due: readTime(typed) }));
  };
  return (
    <>
      <label className="teach-field">
        Deadline
        <input
          className="input"
          placeholder="YYYY-MM-DD hh:mm"
          value={text}
          aria-invalid={isUnread}
          onChange={({ target }) => set(target.value)}
        />
      </label>
      {isUnread && (
        <span role="status" className="problem">
          This deadline could not be read, so it is ignored. Use the format {EXAMPLE}.
        </span>
      )}
    </>
  );
}
