/** What cards, the search and the frame of a lesson read of its file. They need no run. */

import { readNumber } from '../../../../core/scenario/formats/numbers.ts';
import { normaliseId } from '../../../../core/scenario/ids.ts';
import { readLanguage, readScript, type ScriptLine, singleLine } from '../../script/model/lines.ts';
import { expectedError } from '../../script/model/mistake.ts';
import { FIRST_LESSON } from './first-lesson.ts';

/** A lesson or a challenge. Its id is the name of the file, without `.lesson.txt` or `.challenge.txt`. */
export interface CourseFile {
  readonly id: string;
  readonly text: string;
}

/** A line that the file lacks is empty. */
export interface LessonOutline extends CourseFile {
  readonly title: string;
  readonly says: string;
  /** What was learnt, for the end of its unit. */
  readonly summary: string;
  readonly chapter: string;
  /** "3.2" */
  readonly number: string;
  readonly protocol: string;
  readonly paper: string;
  readonly licence: string;
  readonly language: string | undefined;
  readonly minutes: number;
  /** In their order. Links and progress know a step by its id. `terms` are words of the glossary. */
  readonly steps: readonly {
    readonly id: number;
    readonly title: string;
    readonly terms: readonly string[];
    /** True for a replaced step too. */
    readonly isOptional: boolean;
    /** It is kept only for its links. */
    readonly isReplaced: boolean;
  }[];
}

export type ListedLesson = Omit<LessonOutline, 'text' | 'summary' | 'paper'>;

/** A lesson, on its own scenarios or with another seed or number of replicas. */
export interface LessonRef {
  readonly lesson: string;
  readonly replicas?: number;
  readonly seed?: number;
}

/** Where a lesson is. */
export interface Cue {
  /** Its position in the lesson, counted from 1. */
  readonly step: number;
  /** Counted from 1. If absent, it is the first beat, or the one that the answer or the line belongs to. */
  readonly beat?: number | undefined;
  /** The line of its proof, counted from 1. */
  readonly line?: number | undefined;
  /** The number that the class answers. */
  readonly guess?: number | undefined;
  /** What the learner has done with the tools of a task, such as `crash:2`. */
  readonly did?: string | undefined;
  /** The answer of the class, counted from 1 in the order of the file. */
  readonly choice?: number | undefined;
  /** True after the run of the question. */
  readonly ran?: boolean;
}

export function parseOutline(file: CourseFile): LessonOutline {
  const { head, sections } = readScript(file.text);
  const said = (key: string): string => singleLine(head.lines, key)?.text ?? '';
  const optional = readOptionalSteps(sections);
  const pathLength = optional.filter((isOptional) => !isOptional).length;
  const minutes = readNumber(said('minutes') || pathLength, { min: 0, max: 999, decimals: 0 });
  if (!minutes.ok)
    throw expectedError('whole minutes', said('minutes'), singleLine(head.lines, 'minutes')?.line);
  const ids = readStepIds(sections);
  return {
    ...file,
    title: head.text,
    says: said('says'),
    summary: said('summary'),
    chapter: said('chapter'),
    number: said('number'),
    protocol: normaliseId(said('protocol')),
    paper: said('paper'),
    licence: said('licence'),
    language: readLanguage(head),
    minutes: minutes.value,
    steps: sections.map(({ text, lines }, at) => ({
      id: ids[at] ?? 0,
      title: text,
      terms: singleLine(lines, 'terms')?.text.split(/\s*,\s*/) ?? [],
      isOptional: optional[at] === true,
      isReplaced: readYesOrNo(lines, 'replaced'),
    })),
  };
}

/** Steps without `id:` take the lowest free ids, so a step that is added with one changes no other id. */
export function readStepIds(sections: readonly ScriptLine[]): readonly number[] {
  const free = sections.map((_, at) => at + 1);
  const written = sections.map(({ lines }) => {
    const { text, line } = singleLine(lines, 'id') ?? {};
    if (text === undefined) return undefined;
    const index = free.findIndex((id) => String(id) === text);
    if (index < 0)
      throw expectedError(`an id from 1 to ${sections.length} that no other step has`, text, line);
    return free.splice(index, 1)[0];
  });
  return written.map((id) => id ?? free.shift() ?? 0);
}

/** For each step, whether it has left the lesson's path. */
export function readOptionalSteps(sections: readonly ScriptLine[]): readonly boolean[] {
  const optional = sections.map(({ lines }) => {
    const isOptional = readYesOrNo(lines, 'optional');
    const isReplaced = readYesOrNo(lines, 'replaced');
    return isOptional || isReplaced;
  });
  if (sections.length > 0 && !optional.includes(false))
    throw expectedError('a step that is not optional or replaced', undefined, sections[0]?.line);
  return optional;
}

function readYesOrNo(lines: readonly ScriptLine[], key: string): boolean {
  const { text = 'no', line } = singleLine(lines, key) ?? {};
  if (!/^(yes|no)$/i.test(text)) throw expectedError('"yes" or "no"', text, line);
  return text.toLowerCase() === 'yes';
}

/** @param texts by the path of the file */
export function listFiles(texts: Readonly<Record<string, string>>, kind: string): readonly CourseFile[] {
  return Object.entries(texts).flatMap(([name, text]) => {
    const [, id = '', found] = /([^/]+)\.(\w+)\.txt$/.exec(name) ?? [];
    return found === kind ? [{ id, text }] : [];
  });
}

/** By their numbers. A file without a number, such as a lecture, is no part of the course. */
export function orderLessons(files: readonly CourseFile[]): readonly LessonOutline[] {
  const rank = ({ number }: LessonOutline): string => number.replace(/\d+/g, (part) => part.padStart(4, '0'));
  const outlines = files.map(parseOutline).map(placeIntroduction);
  const numbered = outlines.filter(({ number }) => number !== '');
  return numbered.sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
}

/** Its file has no number. It comes before chapter 1. */
function placeIntroduction(outline: LessonOutline): LessonOutline {
  return outline.id === FIRST_LESSON.id ? { ...outline, number: '0', chapter: 'Introduction' } : outline;
}
