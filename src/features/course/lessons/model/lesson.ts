/**
 * Reads a lesson file into steps, and checks its form. What its lines say is checked when they are played.
 */
import { closestName } from '../../../../core/scenario/closest-name.ts';
import { readOptionalSteps, readStepIds } from '../../path/model/path.ts';
import { type Details, readDetails } from '../../script/model/details.ts';
import { limits } from '../../script/model/limits.ts';
import { checkKeys, readScript, requireLine, type ScriptLine, singleLine } from '../../script/model/lines.ts';
import { expectedError, Mistake } from '../../script/model/mistake.ts';

export interface Lesson {
  readonly head: ScriptLine;
  readonly steps: readonly LessonStep[];
}

/** A `say:` with the lines that belong to it. */
export interface Beat {
  /** The lines that are played for the caption. */
  readonly scene: readonly ScriptLine[];
  readonly say: ScriptLine;
  readonly focus: ScriptLine | undefined;
  /** The lines `point:`. */
  readonly point: readonly ScriptLine[];
  readonly note: ScriptLine | undefined;
  /** Those of the latest `details:` of the step so far. */
  readonly details: Details | undefined;
  /** The latest `slot:` of the step so far. */
  readonly slot: ScriptLine | undefined;
  /** The latest `beside:` of the step so far. */
  readonly beside: ScriptLine | undefined;
}

/** A step's main beat is the one that has its question or proof, or else its last one. */
export interface LessonStep extends Beat {
  readonly id: number;
  readonly isOptional: boolean;
  /** The line `##`, with all lines of the step. */
  readonly section: ScriptLine;
  /** The beats before the main one. */
  readonly before: readonly Beat[];
  /** The beats that follow the first right answer, or the proof. */
  readonly after: readonly Beat[];
  /** The paragraphs for the speaker. */
  readonly notes: readonly ScriptLine[];
  /** The line `ask:` or `task:`. */
  readonly question: ScriptLine | undefined;
  /** The line `attack works if:` of a task that asks for an attack. */
  readonly attack: ScriptLine | undefined;
  /** Each with the lines that it has of its own, or else those of the step. */
  readonly answers: readonly Answer[];
  readonly proof: { readonly title: ScriptLine; readonly lines: readonly Passage[] } | undefined;
}

/** A run and the words at its end: a line of a proof, or what follows an answer. */
export interface Passage {
  readonly run: readonly ScriptLine[];
  readonly explain: ScriptLine;
  readonly focus: ScriptLine | undefined;
  readonly details: Details | undefined;
  readonly point: readonly ScriptLine[];
}

export interface Answer extends Passage {
  /** The line `-`, or the line `answer:` of a question that asks for a number. */
  readonly label: ScriptLine;
  readonly for: ScriptLine | undefined;
  readonly at: ScriptLine | undefined;
  /** It explains every move of the learner that meets this claim. Its `run` ends by checking the claim. */
  readonly when?: ScriptLine | undefined;
  /** A number has none. */
  readonly rightIf: ScriptLine | undefined;
}

const HEAD = [
  'says',
  'summary',
  'minutes',
  'chapter',
  'number',
  'protocol',
  'cures',
  'paper',
  'licence',
  'language',
];
const RUN = ['scenario', 'with', 'do', 'until', 'let', 'check', 'view', 'show', 'card'];
const ONCE_IN_STEP = ['id', 'optional', 'replaced', 'terms', 'source'];
const ASIDE = [...ONCE_IN_STEP, 'slot', 'beside', 'note', 'notes'];
/** Above a question they belong to its caption, and below it to the explanation. */
const DRAWN = ['focus', 'point', 'details'];
const QUESTION = ['ask', 'task', 'tools', 'proof', '-', 'answer', 'right if', 'attack works if', 'explain'];

const MAX_TYPOS = 2;

export function readLesson(text: string): Lesson {
  const { head, sections } = readScript(text);
  checkKeys(head.lines, HEAD, 'above the first step');
  for (const key of HEAD) singleLine(head.lines, key);
  if (sections.length === 0 || sections.length > limits.steps)
    throw expectedError(`1 to ${limits.steps} steps that begin with "##"`, sections.length, head.line);
  for (const title of [head, ...sections]) checkLength(title.text, title);
  const ids = readStepIds(sections);
  const optional = readOptionalSteps(sections);
  const steps = sections.map((section, at) => parseStep(section, ids[at] ?? 0, optional[at] === true));
  return { head, steps };
}

export function checkLength(text: string, { line }: ScriptLine): string {
  if (text.length <= limits.labelCharacters) return text;
  throw expectedError(`at most ${limits.labelCharacters} characters`, text.length, line);
}

function parseStep(section: ScriptLine, id: number, isOptional: boolean): LessonStep {
  checkSpelling(section.lines);
  for (const key of ONCE_IN_STEP) singleLine(section.lines, key);
  const notes = section.lines.filter(({ key }) => key === 'notes');
  const { length } = notes.map(({ text }) => text).join('');
  if (length > limits.notesCharacters)
    throw expectedError(`notes of at most ${limits.notesCharacters} characters`, length, notes[0]?.line);
  const parts = splitBeats(section);
  const [main = parts.at(-1) ?? section, second] = parts.filter(({ lines }) => lines.some(isOfQuestion));
  const before = parts.slice(0, parts.indexOf(main)).map((part) => parseBeat(part, section));
  const beat = parseBeat(main, section);
  const stray = second?.lines.find(isOfQuestion);
  if (stray) throw expectedError('one question or proof in a step, below one "say:"', stray.key, stray.line);
  const question = parseQuestion(main, beat);
  const after = parts.slice(before.length + 1).map((part) => parseBeat(part, section));
  return { id, isOptional, section, notes, before, ...beat, ...question, after };
}

/** It comes first, because a misspelt key would otherwise be reported as a missing line somewhere else. */
function checkSpelling(lines: readonly ScriptLine[]): void {
  const keys = ['say', ...RUN, ...ASIDE, ...DRAWN, ...QUESTION];
  for (const { key, line } of lines) {
    const meant = keys.includes(key) ? null : closestName(key, keys, MAX_TYPOS);
    if (meant !== null) throw expectedError(`a key such as "${meant}:"`, key, line);
  }
}

/** A beat ends with its `say:`, or with the last line of its question. The last beat takes the rest. */
function splitBeats(section: ScriptLine): readonly ScriptLine[] {
  const { lines } = section;
  const says = lines.filter(({ key }) => key === 'say');
  if (says.length > limits.beats)
    throw expectedError(`at most ${limits.beats} beats in a step`, says.length, says[limits.beats]?.line);
  const starts = says.map((say, at) =>
    at === 0
      ? 0
      : 1 +
        lines.findLastIndex((other) => other.line < say.line && (other.key === 'say' || isOfQuestion(other))),
  );
  return starts.map((start, at) => ({ ...section, lines: lines.slice(start, starts[at + 1]) }));
}

/** The number of the beat to which a line of the file belongs, counted from 1. */
export function beatAtLine({ section }: LessonStep, line: number): number {
  return Math.max(1, splitBeats(section).filter(({ lines }) => lines.some((own) => own.line <= line)).length);
}

function isOfQuestion({ key }: ScriptLine): boolean {
  return QUESTION.includes(key);
}

function parseBeat(part: ScriptLine, section: ScriptLine): Beat {
  const say = requireLine(part, 'say');
  const [above, below] = [part.lines.filter(({ line }) => line < say.line), linesAfter(part, say)];
  checkKeys(above, [...RUN, ...ASIDE, ...DRAWN], 'above "say:"');
  const untold = below.some(isOfQuestion) ? undefined : runLines(below)[0];
  if (untold) throw expectedError(`a "say:" after this "${untold.key}:"`, undefined, untold.line);
  checkKeys(below, [...keysBelow(below), ...ASIDE, ...DRAWN], 'below "say:"');
  const earlier = (key: string): ScriptLine | undefined =>
    section.lines.findLast((other) => other.key === key && other.line < say.line);
  const latest = (key: string): ScriptLine | undefined => singleLine(part.lines, key) ?? earlier(key);
  const ofCaption = findQuestion(below) ? above : part.lines;
  return {
    scene: runLines(above),
    say,
    focus: singleLine(ofCaption, 'focus'),
    point: pointLines(ofCaption),
    details: readDetails(singleLine(ofCaption, 'details') ?? earlier('details')),
    note: singleLine(part.lines, 'note'),
    slot: latest('slot'),
    beside: latest('beside'),
  };
}

function findQuestion(lines: readonly ScriptLine[]): ScriptLine | undefined {
  return singleLine(lines, 'ask') ?? singleLine(lines, 'task');
}

/** The keys that fit the kind of question in these lines. */
function keysBelow(lines: readonly ScriptLine[]): readonly string[] {
  const kind = findQuestion(lines)?.key;
  if (kind === undefined) return singleLine(lines, 'proof') ? ['proof', '-'] : ['ask', 'task', 'proof'];
  if (kind === 'task') return ['task', 'tools', '-', 'right if', 'attack works if', 'explain', ...RUN];
  return ['ask', ...(singleLine(lines, 'answer') ? ['answer'] : ['-', 'right if']), 'explain', ...RUN];
}

function parseQuestion(
  part: ScriptLine,
  beat: Beat,
): Pick<LessonStep, 'question' | 'attack' | 'answers' | 'proof'> {
  const lines = linesAfter(part, beat.say);
  const details = readDetails(singleLine(lines, 'details')) ?? beat.details;
  const inherit = <Item extends Passage>(item: Item): Item => ({ ...item, details: item.details ?? details });
  const [question, proof, number] = [
    findQuestion(lines),
    singleLine(lines, 'proof'),
    singleLine(lines, 'answer'),
  ];
  return {
    question,
    attack: singleLine(lines, 'attack works if'),
    answers: number
      ? [inherit(parseNumberAnswer(number, part, lines))]
      : question
        ? parseAnswers(question, lines).map(inherit)
        : [],
    proof: proof && { title: proof, lines: parseProof(proof, lines).map(inherit) },
  };
}

function parseProof(title: ScriptLine, step: readonly ScriptLine[]): readonly Passage[] {
  const items = step.filter(({ key }) => key === '-');
  if (items.length < 2 || items.length > limits.proofLines)
    throw expectedError(`2 to ${limits.proofLines} lines that begin with "-"`, items.length, title.line);
  return items.map((item) => {
    checkKeys(item.lines, [...DRAWN, 'beside', ...RUN], 'in a line of a proof');
    const run = withBeside(runLines(item.lines), item);
    const focus = singleLine(item.lines, 'focus');
    const details = readDetails(singleLine(item.lines, 'details'));
    return { explain: item, run, focus, details, point: pointLines(item.lines) };
  });
}

function parseNumberAnswer(label: ScriptLine, section: ScriptLine, step: readonly ScriptLine[]): Answer {
  if (!/[a-z]/i.test(label.text))
    throw expectedError(`a value of the run, such as 'quorum - f'`, label.text, label.line);
  const [explain, focus] = [requireLine(section, 'explain'), singleLine(step, 'focus')];
  const passage = { explain, focus, details: undefined, point: pointLines(step), run: runLines(step) };
  return { ...passage, label, for: undefined, at: undefined, rightIf: undefined };
}

function parseAnswers(question: ScriptLine, step: readonly ScriptLine[]): readonly Answer[] {
  const labels = step.filter(({ key }) => key === '-');
  const count = labels.length + (labels.some(({ lines }) => singleLine(lines, 'for')) ? 1 : 0);
  if (count < 2 || labels.length > limits.answers)
    throw expectedError(`2 to ${limits.answers} answers that begin with "-"`, labels.length, question.line);
  const shared = runLines(step);
  const answers = labels.map((label) => parseAnswer(label, step, shared));
  const unplaced = answers.find(({ at }) => at === undefined);
  if (unplaced && answers.some(({ at }) => at))
    throw new Mistake('expected "at:" in this answer as in the others, found none', unplaced.label.line);
  const unused = pointLines(step).find((line) => !answers.some(({ point }) => point.includes(line)));
  if (unused)
    throw new Mistake(
      'expected "point:" inside an answer, because each has its own run or point, found it outside',
      unused.line,
    );
  return answers;
}

function parseAnswer(label: ScriptLine, step: readonly ScriptLine[], shared: readonly ScriptLine[]): Answer {
  const { lines } = label;
  const ofTask = singleLine(step, 'task') ? ['when'] : [];
  checkKeys(
    lines,
    ['for', 'at', ...ofTask, 'right if', 'explain', ...DRAWN, 'beside', ...RUN],
    'in an answer',
  );
  const either = (key: string): ScriptLine => {
    const found = singleLine(lines, key) ?? singleLine(step, key);
    if (found !== undefined) return found;
    throw new Mistake(`expected "${key}:" in this answer or in its step, found none`, label.line);
  };
  const own = runLines(lines);
  const run = withBeside(own.length > 0 ? own : shared, label);
  const when = singleLine(lines, 'when');
  const focus = singleLine(lines, 'focus') ?? singleLine(step, 'focus');
  // The point of the step is a claim about the step's run, so it says nothing about another one.
  const point = pointLines(own.length > 0 || pointLines(lines).length > 0 ? lines : step);
  return {
    label,
    for: singleLine(lines, 'for'),
    at: singleLine(lines, 'at'),
    when,
    run: when ? [...run, { ...when, key: 'check' }] : run,
    focus,
    details: readDetails(singleLine(lines, 'details')),
    point,
    rightIf: either('right if'),
    explain: either('explain'),
  };
}

function withBeside(run: readonly ScriptLine[], item: ScriptLine): readonly ScriptLine[] {
  const beside = singleLine(item.lines, 'beside');
  return beside ? [...run, beside] : run;
}

function linesAfter({ lines }: ScriptLine, { line }: ScriptLine): readonly ScriptLine[] {
  return lines.filter((other) => other.line > line);
}

function pointLines(lines: readonly ScriptLine[]): readonly ScriptLine[] {
  return lines.filter(({ key }) => key === 'point');
}

function runLines(lines: readonly ScriptLine[]): readonly ScriptLine[] {
  return lines.filter(({ key }) => RUN.includes(key));
}
