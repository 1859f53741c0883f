/** What the editor's buttons insert can be played, and lands in the right place, also inside a course. */
import { expect, it } from 'vitest';
import { createEngine } from '../../../../engine/engine.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { parseLessonPlace } from '../../../course/frame/ui/lesson-place.ts';
import { readCourse } from '../../../course/path/model/course.ts';
import { loadLinkReader } from '../../../course/path/ui/texts.ts';
import * as edits from '../../editor/model/edits.ts';
import { findBlocker, solutionLines } from '../../editor/model/review.ts';
import { ACTS, actLines, goalLines, goalsWith, NO_GOAL, RULES } from '../../editor/model/templates.ts';
import { previewHash, reviewDraft } from '../../editor/ui/editor.tsx';
import { describeKey, findExample } from '../../editor/ui/manual.ts';

await loadLinkReader();

const engine = createEngine();

/** The caret stands before the words `at`. */
function applyEdit(text: string, at: string, edit, ...given: unknown[]): string {
  const { from, to, text: put } = edit({ text, from: text.indexOf(at), to: text.indexOf(at) }, ...given);
  return text.slice(0, from) + put + text.slice(to);
}

async function mistakes(text: string) {
  return (await reviewDraft(engine, text)).findings.filter(({ kind }) => kind === 'mistake');
}

it.each(['lesson', 'challenge', 'course'] as const)('the example of a %s has no finding', async (kind) => {
  expect((await reviewDraft(engine, findExample(kind))).findings).toEqual([]);
  expect(describeKey(kind, 'says')).not.toBe('');
});

it('lines go into the lesson of the caret, and the preview shows its step', async () => {
  let text = applyEdit(findExample('course'), 'do: crash', edits.withQuestion, edits.QUESTIONS.ask);
  text = applyEdit(text, 'do: crash', edits.withQuestion, edits.QUESTIONS.task);
  text = applyEdit(text, 'task:', edits.withStep);
  text = applyEdit(text, 'say: R3', edits.withPhrase, 'act', 'isolate R3');
  text = applyEdit(text, 'until: 500', edits.withPhrase, 'claim', 'all is done');
  text = applyEdit(text, 'have paid', edits.withPhrase, 'value', 'quorum');
  expect(text).toMatch(/isolate R3\nsay: R3.*\{quorum\}have[\s\S]*until: all is done/);
  expect(await mistakes(text)).toEqual([]);
  const place = parseLessonPlace(previewHash(text, text.indexOf('task:')));
  expect([place.step, place.outline.steps.length, place.course.next.label]).toEqual([2, 3, 'Next challenge']);
});

it('every goal, act and rule of the menus can be played', async () => {
  let text = `# Mine\nscenario: first-light\ntask: Go.\nsuccess: Done.\npar: 1 move\n## Goal\n${goalLines(NO_GOAL)}`;
  for (const goal of goalsWith('term 2').slice(1)) text = applyEdit(text, '#', edits.withGoal, goal);
  for (const act of Object.entries(ACTS))
    text = applyEdit(text, '#', edits.withItem, 'Acts', actLines(...act));
  for (const rule of Object.values(RULES)) text = applyEdit(text, '## Acts', edits.withHeadLine, rule);
  expect(await mistakes(text)).toEqual([]);
  expect(readChallenge({ id: '', text })).toMatchObject({ par: { moves: 2 }, seed: 'by name', tries: 2 });
});

it('a draft without a goal cannot be handed out, also inside a course', async () => {
  const text = `# Mine\nscenario: first-light\ntask: Go.\nsuccess: Done.\npar: 1 move\n## Goal\n${goalLines(NO_GOAL)}
## Acts\n${actLines('Crash', 'crash {it}')}`;
  expect(findBlocker(await reviewDraft(engine, text))).toMatchObject({ kind: 'no goal', line: 7 });
  const course = `# Week 1\ntext: Welcome.\n=== challenge\n${text}`;
  expect(findBlocker(await reviewDraft(engine, course))).toMatchObject({ kind: 'no goal', line: 10 });
});

it('a misspelt column or type in `details:` gets a warning at its line', async () => {
  const found = async (details: string) =>
    (await reviewDraft(engine, `# L\n## One\nscenario: first-light\ndetails: ${details}\nsay: Hello.`))
      .findings;
  for (const details of ['only "inptu"', 'votes, "inptu"', 'PREPAER'])
    expect(await found(details)).toMatchObject([{ kind: 'detail', line: 4 }]);
  expect(await found('PREPARE, "view", "slot 3"')).toEqual([]);
});

it('the turns of the preview replace the solution', () => {
  const turns = ['Deliver', 'Deliver', 'R0: Crash', 'Wait', 'R1: Crash', 'Wait'];
  const text = applyEdit(findExample('challenge'), '#', edits.withSolution, solutionLines(turns));
  const { solution, misconceptions } = readChallenge({ id: '', text });
  expect(solution.lines.map((line) => line.text)).toEqual([
    '2 deliveries',
    'R0: Crash',
    '1 wait',
    'R1: Crash',
  ]);
  expect(misconceptions).toHaveLength(1);
});

it('a mistake inside a course has its line in the course', async () => {
  const text = findExample('course');
  const lineOf = (words: string) => text.split('\n').findIndex((line) => line.includes(words)) + 1;
  for (const words of ['crash R3', 'stop-progress', 'text:', '=== lesson: one'])
    expect(await mistakes(text.replace(words, `${words}X`))).toMatchObject([{ line: lineOf(words) }]);
  expect(() => readCourse(text.replace('Week', 'W'.repeat(200)))).toThrow(/160/);
  expect(() => readCourse(`${text}=== lesson: one-decision`)).toThrow(/once/);
});

it('adds a beat, and previews the beat of the caret, also inside a course', () => {
  const lesson = '# Beats\n// A comment.\n## Step\nscenario: first-light\nsay: One.';
  for (const start of [lesson, `# Course\n\n=== lesson\n${lesson}`]) {
    const text = start + edits.withBeat({ text: start, from: start.length, to: start.length }).text;
    const beatAt = (words) => parseLessonPlace(previewHash(text, text.indexOf(words))).cue.beat ?? 1;
    expect(['Beats', 'One.', 'until:'].map(beatAt)).toEqual([1, 1, 2]);
  }
});
