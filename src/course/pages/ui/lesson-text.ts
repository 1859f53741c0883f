/** The text of lessons, for the search. Answers are left out, because most of them are false. */

import type { NavEntry } from '../../../app/routes/entry.ts';
import { routes } from '../../../app/routes/routes.ts';
import type { LessonOutline } from '../../path/model/path.ts';
import { path } from '../../path/ui/built-in.ts';
import { readScript } from '../../script/model/lines.ts';

const PROSE = ['say', 'note', 'explain', 'proof'];

interface StepText extends NavEntry {
  /** The title of the lesson. */
  readonly parent: string;
  readonly passages: readonly Pick<NavEntry, 'hash' | 'says'>[];
}

export function listSteps(): readonly StepText[] {
  return path.flatMap(readSteps);
}

function readSteps({ id, title, protocol, text, steps }: LessonOutline): readonly StepText[] {
  return readScript(text).sections.map((section, at) => {
    const hash = routes.lesson.hash({ lesson: id, step: steps[at]?.id });
    const keys = section.lines.some(({ key }) => key === 'proof') ? [...PROSE, '-'] : PROSE;
    const passages = [...section.lines, ...section.lines.flatMap(({ lines }) => lines)]
      .filter(({ key }) => keys.includes(key))
      // Only a run can fill a blank.
      .map((line) => ({ hash, says: line.text.replace(/\{(?:[^{}]|\{[^{}]*\})*\}/g, '…') }));
    return { hash, parent: title, title: section.text, says: '', protocol, passages };
  });
}
