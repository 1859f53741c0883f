/** What the editor's buttons do to the text. Each is one replacement, so one Undo takes it back. */
import type { ItemKind } from '../../../course/path/model/custom-file.ts';
import { lineAt, partAt, type Section, splitSections, stepAt, type TextSpan } from './places.ts';
import { type GoalTemplate, goalLines, NO_GOAL } from './templates.ts';

export interface Edit extends TextSpan {
  readonly text: string;
  /** The words of `text` that are selected afterwards, so that typing replaces them. */
  readonly select?: string | undefined;
}

/** A text, and what is selected in it. */
export interface Writing extends TextSpan {
  readonly text: string;
}

export type PhraseKind = 'claim' | 'value' | 'act' | 'scenario';

const CAPTION = 'Describe what the picture shows.';
const BEAT = `until: 100 ms pass\nsay: ${CAPTION}`;
const STEP = `\n## A new step\n${BEAT}`;

export const QUESTIONS = {
  ask: askLines('Will a client get an answer?', 'a client is answered', ['until: 500 ms pass']),
  task: [
    'task: Stop the leader.',
    '- Crash {it}.\n  for: {who is up}\n  do: crash {it}',
    'right if: nobody leads',
    'explain: {it} is down. Explain what that means.',
  ].join('\n'),
  place: [
    'ask: Click a replica that is up.',
    '- {it}\n  for: all\n  at: {it}',
    'right if: {it} is up',
    'explain: Explain why.',
  ].join('\n'),
  number: 'ask: How many replicas are up?\nanswer: number of who is up\nexplain: Explain why.',
  proof: [
    'proof: State what you prove',
    '- State what holds.\n  focus: R0',
    '- State what follows.\n  focus: R0; R1',
  ].join('\n'),
} as const;

function askLines(question: string, claim: string, run: readonly string[]): string {
  const answers = `- Yes.\n  right if: ${claim}\n- No.\n  right if: not ${claim}`;
  return [`ask: ${question}`, answers, ...run, 'explain: Explain what happened and why.'].join('\n');
}

export function withStep(writing: Writing): Edit {
  return below(findStep(writing), STEP, CAPTION);
}

/** Adds a beat at the end of the step. */
export function withBeat(writing: Writing): Edit {
  const step = findStep(writing);
  return below(step, step.title === '' ? STEP : BEAT, CAPTION);
}

/** A step has one question or proof, so a second one gets a new step. */
export function withQuestion(writing: Writing, lines: string): Edit {
  const step = findStep(writing);
  const isTaken = step.title === '' || /^(ask|task|proof):/m.test(writing.text.slice(step.from, step.to));
  return below(step, isTaken ? `${STEP}\n${lines}` : lines, valueText(lines));
}

export function withStepLine(writing: Writing, line: string): Edit {
  return withKey(writing.text, findStep(writing), line);
}

/** Replaces the line of the head that has this key. */
export function withHeadLine(writing: Writing, line: string): Edit {
  return withKey(writing.text, findSection(writing, '') ?? writing, line);
}

/** For a key that may be repeated. It goes below the last one. */
export function withAnother(writing: Writing, line: string): Edit {
  const head = findSection(writing, '') ?? writing;
  return below(linesLike(writing.text, head, line).at(-1) ?? head, line, valueText(line));
}

export function withItem(writing: Writing, title: string, lines: string): Edit {
  const section = findSection(writing, title);
  return section
    ? below(section, lines)
    : below(partAt(writing.text, writing.from), `\n## ${title}\n${lines}`);
}

export function withGoal(writing: Writing, goal: GoalTemplate): Edit {
  const [text, open] = [goalLines(goal), goalLines(NO_GOAL)];
  const part = partAt(writing.text, writing.from);
  const from = writing.text.slice(0, part.to).indexOf(open, part.from);
  return from < 0 ? withItem(writing, 'Goal', text) : { from, to: from + open.length, text };
}

export function withSolution(writing: Writing, lines: string): Edit {
  const section = findSection(writing, 'Solution');
  return section ? { ...section, text: `## Solution\n${lines}` } : withItem(writing, 'Solution', lines);
}

/** @param file the id of a built-in one, or an own text */
export function withFile(text: string, kind: ItemKind, file: { id: string } | { text: string }): Edit {
  const lines = 'id' in file ? `=== ${kind}: ${file.id}` : `=== ${kind}\n${file.text.trim()}`;
  return below({ from: 0, to: text.trimEnd().length }, `\n${lines}`, lines.split('\n', 1)[0]);
}

const CLAIM_KEYS = [
  'until',
  'check',
  'right if',
  'attack works if',
  'if',
  'now',
  'once',
  'always',
  'at the end',
];

/** A phrase replaces the text of a line that takes it. Anywhere else it brings its own line. */
export function withPhrase(writing: Writing, kind: PhraseKind, phrase: string): Edit {
  const { text, from, to } = writing;
  const line = lineAt(text, from);
  const isPhrase = [...CLAIM_KEYS, 'let', 'answer'].includes(line.key);
  if (kind === 'value') return { from, to, text: isPhrase ? phrase : `{${phrase}}` };
  const keys = { claim: CLAIM_KEYS, act: ['do'], scenario: ['scenario'] }[kind];
  if (keys.includes(line.key)) {
    const span = from < to ? writing : { from: line.from + line.text.indexOf(':') + 1, to: line.to };
    return { from: span.from, to: span.to, text: from < to ? phrase : ` ${phrase}`, select: phrase };
  }
  const whole = `${/^ */.exec(line.text)?.[0]}${keys[0]}: ${phrase}`;
  if (line.text.trim() === '') return { ...line, text: whole, select: phrase };
  // The scene of a beat ends with its caption.
  if (line.key === 'say') return { from: line.from, to: line.from, text: `${whole}\n`, select: phrase };
  return below(line, whole, phrase);
}

function below({ to }: TextSpan, lines: string, select?: string): Edit {
  return { from: to, to, text: `\n${lines}`, select };
}

function withKey(text: string, span: TextSpan, line: string): Edit {
  const [old] = linesLike(text, span, line);
  return old ? { ...old, text: line, select: valueText(line) } : below(span, line, valueText(line));
}

/** The lines with the same key, each with the lines that continue it. */
function linesLike(text: string, { from, to }: TextSpan, line: string): readonly TextSpan[] {
  const found = text.slice(from, to).matchAll(new RegExp(`^${lineAt(line, 0).key}:.*(\\n +\\S.*)*`, 'gm'));
  return [...found].map(({ index, 0: { length } }) => ({ from: from + index, to: from + index + length }));
}

function valueText(lines: string): string | undefined {
  return /: (.*)/.exec(lines)?.[1];
}

function findSection({ text, from }: Writing, title: string): Section | undefined {
  return splitSections(text, partAt(text, from)).find((section) => section.title === title);
}

function findStep({ text, from }: Writing): Section {
  const part = partAt(text, from);
  return splitSections(text, part)[stepAt(text, from)] ?? { ...part, title: '' };
}
