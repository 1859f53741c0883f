/**
 * The text of lessons, for the search. Only a run can fill a blank, and playing all lessons is too slow for
 * the page and the build. So the lessons' test records the values in `blanks.txt`, and keeps them current.
 */

import type { NavEntry } from '../../../../app/routes/entry.ts';
import { listProse, PROSE_BLANK } from '../../lessons/model/prose-lines.ts';
import type { LessonOutline } from '../../path/model/path.ts';
import { path } from '../../path/ui/built-in.ts';
import { routes } from '../../path/ui/routes.ts';
import { readScript } from '../../script/model/lines.ts';
import blanks from './blanks.txt?raw';

/** Each row has a lesson and step, a blank, and its value, in the order of the step's prose. */
const ROWS = blanks.split(/\r?\n/).map((row) => row.split('\t'));

interface StepText extends NavEntry {
  /** The id of the lesson. */
  readonly lesson: string;
  /** The title of the lesson. */
  readonly parent: string;
  readonly terms: readonly string[];
  /** Without its blanks, because no result shows it. */
  readonly question: string;
  readonly isOptional: boolean;
  readonly passages: readonly Pick<NavEntry, 'hash' | 'says'>[];
}

export function listSteps(): readonly StepText[] {
  return path.flatMap(readSteps);
}

function readSteps({ id, title, protocol, text, steps }: LessonOutline): readonly StepText[] {
  const { sections } = readScript(text);
  return steps.flatMap(({ id: step, isReplaced, ...outline }, at) => {
    const section = sections[at];
    if (section === undefined || isReplaced) return [];
    const hash = routes.lesson.hash({ lesson: id, step });
    const asked = section.lines.find(({ key }) => key === 'ask' || key === 'task');
    const question = asked?.text.replace(PROSE_BLANK, '') ?? '';
    const passages = fillBlanks(listProse(section), `${id}/${step}`).map((says) => ({ hash, says }));
    return { ...outline, hash, lesson: id, parent: title, says: '', protocol, question, passages };
  });
}

/** Leaves out a passage whose blank is newer than the record. */
function fillBlanks(passages: readonly string[], step: string): readonly string[] {
  const unused = ROWS.filter(([place]) => place === step);
  const takeValue = (blank: string): string => {
    const index = unused.findIndex(([, recorded]) => recorded === blank);
    return index < 0 ? blank : (unused.splice(index, 1)[0]?.[2] ?? blank);
  };
  return passages.map((text) => text.replace(PROSE_BLANK, takeValue)).filter((text) => !text.includes('{'));
}
