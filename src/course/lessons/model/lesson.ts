/**
 * Reads a lesson file into steps, and checks its form. What its lines say is checked when they are played.
 */
import { limits } from '../../script/model/limits.ts';
import { checkKeys, type Line, readScript, required, single } from '../../script/model/lines.ts';
import { expected, Mistake } from '../../script/model/mistake.ts';

export interface Lesson {
  readonly head: Line;
  readonly steps: readonly Step[];
}

export interface Step {
  /** The line `##`, with all lines of the step. */
  readonly section: Line;
  /** The lines that are played before the caption. */
  readonly scene: readonly Line[];
  readonly say: Line;
  readonly focus: Line | undefined;
  /** The paragraphs for the speaker. */
  readonly notes: readonly Line[];
  /** The line `ask:` or `task:`. */
  readonly question: Line | undefined;
  /** Each with the lines that it has of its own, or else those of the step. */
  readonly answers: readonly Answer[];
}

export interface Answer {
  readonly label: Line;
  readonly for: Line | undefined;
  readonly run: readonly Line[];
  readonly rightIf: Line;
  readonly explain: Line;
  readonly focus: Line | undefined;
}

const HEAD = ['says', 'minutes', 'chapter', 'number', 'protocol', 'cures', 'paper', 'licence', 'language'];
const RUN = ['scenario', 'with', 'do', 'until', 'let', 'check', 'view', 'show', 'card'];
const SINGLE = ['slot', 'beside', 'note', 'terms', 'source'];
const ASIDE = [...SINGLE, 'notes'];

export function readLesson(text: string): Lesson {
  const { head, sections } = readScript(text);
  checkKeys(head.lines, HEAD, 'above the first step');
  for (const key of HEAD) single(head.lines, key);
  if (sections.length === 0 || sections.length > limits.steps)
    throw expected(`1 to ${limits.steps} steps that begin with "##"`, sections.length, head.line);
  for (const title of [head, ...sections]) checkLength(title.text, title);
  return { head, steps: sections.map(stepOf) };
}

export function checkLength(text: string, { line }: Line): string {
  if (text.length <= limits.labelCharacters) return text;
  throw expected(`at most ${limits.labelCharacters} characters`, text.length, line);
}

function stepOf(section: Line): Step {
  const say = required(section, 'say');
  const [scene, after] = [section.lines.filter(({ line }) => line < say.line), linesAfter(section, say)];
  const question = single(after, 'ask') ?? single(after, 'task');
  checkKeys(scene, [...RUN, ...ASIDE, 'focus'], 'above "say:"');
  const asked = question === undefined ? ['ask', 'task'] : [question.key, '-', 'right if', 'explain', ...RUN];
  checkKeys(after, [...asked, ...ASIDE, 'focus'], 'below "say:"');
  for (const key of SINGLE) single(section.lines, key);
  const notes = section.lines.filter(({ key }) => key === 'notes');
  const { length } = notes.map(({ text }) => text).join('');
  if (length > limits.notesCharacters)
    throw expected(`notes of at most ${limits.notesCharacters} characters`, length, notes[0]?.line);
  const labels = after.filter(({ key }) => key === '-');
  const count = labels.length + (labels.some(({ lines }) => single(lines, 'for')) ? 1 : 0);
  if (question !== undefined && (count < 2 || labels.length > limits.answers))
    throw expected(`2 to ${limits.answers} answers that begin with "-"`, labels.length, question.line);
  const shared = runIn(after);
  return {
    section,
    scene: runIn(scene),
    say,
    focus: single(question === undefined ? section.lines : scene, 'focus'),
    notes,
    question,
    answers: labels.map((one) => answerOf(one, after, shared)),
  };
}

function answerOf(label: Line, step: readonly Line[], shared: readonly Line[]): Answer {
  const { lines } = label;
  checkKeys(lines, ['for', 'right if', 'explain', 'focus', ...RUN], 'in an answer');
  const either = (key: string): Line => {
    const found = single(lines, key) ?? single(step, key);
    if (found !== undefined) return found;
    throw new Mistake(`expected "${key}:" in this answer or in its step, found none`, label.line);
  };
  const own = runIn(lines);
  const run = own.length > 0 ? own : shared;
  const focus = single(lines, 'focus') ?? single(step, 'focus');
  return {
    label,
    for: single(lines, 'for'),
    run,
    focus,
    rightIf: either('right if'),
    explain: either('explain'),
  };
}

function linesAfter({ lines }: Line, { line }: Line): readonly Line[] {
  return lines.filter((one) => one.line > line);
}

function runIn(lines: readonly Line[]): readonly Line[] {
  return lines.filter(({ key }) => RUN.includes(key));
}
