/** Proofs, answers in the picture, numbers as answers, and the order in which answers are shown. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { pointsAboveChance } from '../../../../../test/support/guessing.ts';
import { STEP_KINDS } from '../../../../../test/support/step-kinds.ts';
import { QUESTIONS } from '../../../teaching/editor/model/edits.ts';
import { answeredAt, cueAfter, cueBefore, shotAt, shownAnswers } from '../../lessons/model/cues.ts';
import { keepFormulasWhole } from '../../script/model/caption.ts';

const [cell, argued, count, row, replica] = await playLessonText(STEP_KINDS);
const marksOf = ({ focus }, isLit = true) =>
  Object.keys(focus.marks).filter((key) => focus.marks[key] === isLit);
const rightMarks = ({ answers }) => answers.filter(({ isRight }) => isRight).map(({ mark }) => mark);
const START = '# T\n## S\nscenario: first-light\nsay: Look.\n';

describe('a proof', () => {
  const { lines } = argued.proof;

  it('lights a part for each line, and the next step goes on from the last one', () => {
    expect(lines.map((line) => marksOf(line))).toEqual([
      ['endpoint 0', 'endpoint 1', 'endpoint 2'],
      ['endpoint 1', 'endpoint 2'],
      ['type PREPARE'],
    ]);
    expect(lines[2].to).toBeGreaterThan(argued.shot.to);
    expect(count.shot.from).toBe(lines[2].to);
  });

  it('has a cue for each line, in both directions', () => {
    const cues = [undefined, 1, 2, 3].map((line) => ({ step: 2, line }));
    expect(cues.map((cue) => shotAt(argued, cue))).toEqual([argued.shot, ...lines]);
    expect(cues.map((cue) => cueAfter(argued, cue, 5))).toEqual([...cues.slice(1), { step: 3 }]);
    expect(cues.slice(1).map((cue) => cueBefore([argued, argued], cue))).toEqual(cues.slice(0, -1));
    expect(shotAt(argued, cueBefore([argued, argued, count], { step: 3 }))).toBe(lines[2]);
  });
});

describe('an answer in the picture', () => {
  it('is judged by the run', async () => {
    expect([cell, replica].map(rightMarks)).toEqual([['cell 2 slot 1'], ['endpoint 0']]);
    const [other] = await playLessonText(
      STEP_KINDS.split('## A proof')[0].replace('isolate R2', 'isolate R3'),
    );
    expect(rightMarks(other)).toEqual(['cell 3 slot 1']);
  });

  it('knows the truth and the value of a row of a card', () => {
    expect(row.answers.map(({ isRight, shot }) => [isRight, shot.caption.at(-2)])).toEqual([
      [false, 'A'],
      [true, 'B'],
    ]);
    expect(row.answers.map(({ mark, shot }) => shot.focus.marks[mark])).toEqual([false, true]);
  });

  it('is not given away by the order of the file', async () => {
    const items = '- {it}\n  for: R3, R0\n  at: {it}\n- R2\n  at: R2';
    const [step] = await playLessonText(`${START}ask: Who?\n${items}\nright if: R0 leads\nexplain: So.`);
    expect(shownAnswers(step).map(({ text }) => text)).toEqual(['R0', 'R2', 'R3']);
  });

  it('is not given away by the focus', () => {
    for (const { shot, answers } of [cell, row, replica]) {
      expect(marksOf(shot)).toEqual(expect.arrayContaining(answers.map(({ mark }) => mark)));
      expect(marksOf(shot, false)).toEqual([]);
    }
  });
});

it('a line breaks around a formula, and not inside it', () => {
  expect(keepFormulasWhole('So 2q − n > f holds.').split(' ')).toHaveLength(3);
});

it('a number is compared with the value at the end of the run', () => {
  const judged = [4, 0, undefined].map((guess) => answeredAt(count, { step: 3, guess, choice: 1 }).chosen);
  expect(judged).toMatchObject([{ isRight: true }, { isRight: false, text: '0' }, null]);
});

it('an older link with a choice opens a question for a number unanswered, and leads on', () => {
  const cue = { step: 3, choice: 2, ran: true };
  expect(answeredAt(count, cue)).toEqual({ chosen: null, ran: null });
  expect(answeredAt(count, cueAfter(count, cue, 3)).ran.isRight).toBe(true);
});

it('the seed draws the order of the answers, and a stored choice keeps its answer', async () => {
  const text = `${START}ask: Which?\n- a\n- b\n- c\nright if: R0 leads\nexplain: So.`;
  const orders = [];
  for (const seed of [1, 1, 2, 3, 4, 5]) {
    const [step] = await playLessonText(text, { seed });
    orders.push(shownAnswers(step).map((answer) => answer.text));
    expect(orders.at(-1).toSorted()).toEqual(['a', 'b', 'c']);
    expect(answeredAt(step, { step: 1, choice: 2 }).chosen.text).toBe('b');
  }
  expect(orders[1]).toEqual(orders[0]);
  expect(new Set(orders.map(String)).size).toBeGreaterThan(2);
});

it('the measure of guessing finds a place and a length that give the answer away', () => {
  const shown = [
    { text: 'No', isRight: false },
    { text: 'Yes', isRight: true },
  ];
  expect(pointsAboveChance([shown])).toEqual({
    first: -50,
    second: 50,
    last: 50,
    longest: 50,
    shortest: -50,
  });
});

it('the steps of the manual and of the editor’s buttons play', async () => {
  const examples = [
    ...readFileSync('src/features/course/docs/reference/lessons.md', 'utf8').matchAll(
      /```text\n(## .*?)```/gs,
    ),
  ];
  const inserted = [QUESTIONS.place, QUESTIONS.number, QUESTIONS.proof].map(
    (lines) => `## S\nsay: Look.\n${lines}`,
  );
  // Each example stands alone, because its `show:` would last into the next one.
  const steps = [];
  for (const [, step] of examples.slice(0, -1)) steps.push(...(await playLessonText(`# T\n${step}`)));
  steps.push(...(await playLessonText(['# T', examples.at(-1)[1], ...inserted].join('\n'))));
  expect(
    steps.map(
      ({ proof, tools, lie, slider, shot, answers: [first] }) =>
        proof?.lines.length ??
        first?.mark ??
        first?.number ??
        lie?.choice.about.type ??
        tools?.[0].tool ??
        slider?.name ??
        shot.beside?.compared.verdict.kind,
    ),
  ).toEqual([
    4,
    undefined,
    'cell 0 slot 1',
    'crash',
    'PRE-PREPARE',
    undefined,
    'amount',
    2,
    3,
    'equal',
    'endpoint 0',
    4,
    2,
  ]);
});

const placed = (second: string) =>
  `ask: Which?\n- a\n  at: R0\n- b\n  ${second}\nright if: R0 leads\nexplain: So.`;

it.each([
  ['proof: P\n- R0', '2 to 6', 5],
  ['proof: P\n- R0\n- So it is.', 'focus:', 7],
  ['proof: P\n- R0\n- R1\n  check: R1 leads', 'R1 leads', 8],
  ['proof: P\n- R0\n- R1\n  right if: R0 leads', 'right if', 8],
  ['ask: Q\nproof: P\n- R0\n- R1', 'proof', 6],
  ['ask: Q\nanswer: 3\nexplain: So.', 'of the run', 6],
  ['ask: Q\nanswer: leader\nexplain: So.', 'number', 6],
  ['ask: Q\nanswer: n\n- a\nexplain: So.', '"-"', 7],
  ['ask: Q\nanswer: n', 'explain:', 2],
  [placed('focus: R1'), 'at:', 8],
  [placed('at: R0'), 'no other', 9],
  [placed('at: R9'), 'R9', 9],
  [placed('at: slot 1'), 'found 4', 9],
  [placed('at: REQUEST'), 'found 0', 9],
  [placed('at: row R1'), 'card:', 9],
  ['## U\nid: 1\nsay: So.\n## V\nid: 1\nsay: So.', 'no other', 9],
  ['## U\nid: 3\nsay: So.', '"3"', 6],
])('%j is a mistake that names %s and its line', async (lines, named, line) => {
  await expect(playLessonText(START + lines)).rejects.toThrow(
    new RegExp(`^expected .*${named}.*, at line ${line}$`),
  );
});

it('a step with any id may come first', async () => {
  expect(await playLessonText(`${START}id: 2\n## U\nsay: So.`)).toHaveLength(2);
});
