/**
 * Plays a lesson, one step after the other, with every answer. Its runs are separate from the one that the
 * page has open. Equal sessions have equal traces, so a cursor means the same in both.
 */

import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { type StreamKey, streamKey } from '../../../../core/kernel/random.ts';
import { needsClientIds } from '../../script/model/client-ids.ts';
import { readLanguage, type ScriptLine, singleLine } from '../../script/model/lines.ts';
import { expectedError, Mistake, unlessMistake } from '../../script/model/mistake.ts';
import { atLine } from '../../script/service/at-line.ts';
import { BLANK, fillForParsing } from '../../script/service/blanks.ts';
import { type Budget, createBudget, createLineBudget } from '../../script/service/budget.ts';
import { parseNumber } from '../../script/service/phrase.ts';
import type { Variation } from '../../script/service/scenario.ts';
import { fillBlanks, playLines, type ScriptState, stretchOf } from '../../script/service/script-state.ts';
import { type Beat, checkLength, type LessonStep, readLesson } from '../model/lesson.ts';
import type { Asides, PlayedStep, Shot } from '../model/played.ts';
import type { DeliveryTask } from './accounts/deliveries.ts';
import { drawOrder, playAnswers } from './answers.ts';
import { beatFocus, passageFocus, stepFocus } from './focus/source.ts';
import type { RaceTask } from './race/task.ts';
import { createShot, type PlayOn, type Replay } from './shot.ts';
import type { SizesTask } from './sizes.ts';
import type { SliderTask } from './slider.ts';
import type { ToolTask } from './tools/task.ts';

/** A file that names a lowercase letter, as in `focus: R3; c`, was written for a replica's own letters. */
const NAMES_LOCAL_LETTER =
  /^[ \t]*(?:focus|at) ?[:：](?:.*[ ;,“"])?[a-z](?: *$|[;,”"]| (?:at|in|of|from|to|and) )/m;

const NAMES_REPLICA_OR_VALUE = /\bR\d|\b[B-E]\b|[a-z,] A\b/;

/**
 * On a learner's run, a line may take this many times the events of the step's longest shot, and some more.
 */
const REPLAY_FACTOR = 3;
const REPLAY_EVENTS = 300;

/** What the line `tools:` of a step asks the learner to do in the picture. */
export type PictureTask = ToolTask | DeliveryTask | RaceTask | SizesTask | SliderTask;

/** How a step has ended: with its last beat, its first right answer, or the last line of its proof. */
interface StepEnd {
  readonly title: string;
  readonly isOptional: boolean;
  readonly scene: ScriptState;
  readonly shot: Shot;
}

interface LessonState {
  readonly budget: Budget;
  /** For the step that is being played. */
  readonly playWithin: (budget: Budget) => PlayOn;
  readonly tasks: Map<PlayedStep, PictureTask>;
  readonly earlier: StepEnd[];
}

/**
 * Throws a `Mistake` at the first one.
 * @param tasks receives the task of each step that has `tools:`
 */
export async function* playLesson(
  text: string,
  asked: Variation,
  tasks: LessonState['tasks'] = new Map(),
): AsyncGenerator<PlayedStep, void> {
  const { head, steps } = readLesson(text);
  await loadPack(singleLine(head.lines, 'protocol')?.text);
  const variation = { ...asked, language: readLanguage(head), keepClientIds: needsClientIds(text) };
  const earlier: StepEnd[] = [];
  const budget = createBudget('lesson', steps.flatMap(linesOf));
  const keepsLetters = !NAMES_LOCAL_LETTER.test(text);
  for (const [index, step] of steps.entries()) {
    const playWithin: LessonState['playWithin'] = (limit) => async (lines, from) => {
      const line = singleLine(lines, 'beside');
      const run = lines.filter((other) => other !== line);
      const end = await playLines(run, from, variation, limit);
      if (end === null) throw expectedError('"scenario:" in the first step', undefined, step.section.line);
      if (line === undefined) return { ...end, keepsLetters, beside: from?.beside ?? null };
      const { readBeside } = await import('./pair/beside.ts');
      const beside = await readBeside(line, end, earlier.slice(0, index), step.section.text);
      return { ...end, keepsLetters, beside };
    };
    const key = streamKey(asked.seed ?? 0, `${head.text}/${step.id}`);
    yield await playStep(step, { budget, playWithin, tasks, earlier }, key);
  }
}

/** Adds the end of the step to `lesson.earlier`. */
async function playStep(step: LessonStep, lesson: LessonState, key: StreamKey): Promise<PlayedStep> {
  const { earlier } = lesson;
  const playOn = lesson.playWithin(lesson.budget);
  // A step on the path must not inherit a run that the learner has skipped.
  const last = earlier.findLast(({ isOptional }) => step.isOptional || !isOptional)?.scene;
  const before = await playBeats(step.before, last ? { ...last, card: null } : null, playOn);
  const { scene, asides, from } = await playScene(step, before.end, playOn);
  // Before a question, the claims only set the scene, and the learner should not wait for them.
  const claims = step.question ? [] : step.scene;
  const told = await createShot(scene, from, { caption: step.say, point: step.point }, claims, asides);
  const ends = await playAnswers(step, scene, playOn, asides);
  const right = ends.find(({ answer }) => answer.isRight);
  if (step.question !== undefined && right === undefined)
    throw new Mistake('expected an answer that the run makes right, found none', step.question.line);
  const [texts, answers] = [await fillTexts(step, scene), ends.map(({ answer }) => answer)];
  const focus = await stepFocus(step, scene, told, texts.question, answers, right?.end);
  const shot = { ...told, focus, beside: besideWhileAsking(step, told.beside) };
  const { proof, end } = await playProof(step, scene, playOn, asides);
  const after = await playBeats(step.after, right?.end ?? end, playOn);
  const replay = createReplay(step, [...answers.map((answer) => answer.shot), ...after.shots], lesson);
  for (const [index, other] of ends.entries())
    if (texts.question?.isTask && other !== right)
      answers[index] = await replay.withLaterBeats(other.answer, other.end);
  earlier.push({
    title: step.section.text,
    isOptional: step.isOptional,
    scene: after.end ?? end,
    shot: after.shots.at(-1) ?? right?.answer.shot ?? proof?.lines.at(-1) ?? shot,
  });
  const order = drawOrder(step, ends, key);
  const line = singleLine(step.section.lines, 'tools');
  const beats = { before: before.shots, shot, after: after.shots };
  const played = {
    ...beats,
    ...texts,
    solution: right?.answer.text,
    answers,
    order,
    proof,
    ...(step.isOptional && { isOptional: step.isOptional }),
  };
  if (line === undefined) return played;
  if (line.text.toLowerCase() === 'deliver') {
    const { readDeliveryTask } = await import('./accounts/deliveries.ts');
    const delivering: PlayedStep = { ...played, hasDeliveries: true };
    lesson.tasks.set(delivering, readDeliveryTask(line, step, scene, replay));
    return delivering;
  }
  if (line.text.toLowerCase() === 'sizes') {
    const { readSizesTask } = await import('./sizes.ts');
    const sizing: PlayedStep = { ...played, hasSizes: true };
    lesson.tasks.set(sizing, readSizesTask(line, { step, scene, replay }));
    return sizing;
  }
  if (line.text.startsWith('slider')) {
    const { readSliderTask } = await import('./slider.ts');
    const task = readSliderTask(line, { step, scene, replay });
    const sliding: PlayedStep = { ...played, slider: task.slider };
    lesson.tasks.set(sliding, task);
    return sliding;
  }
  if (line.text.toLowerCase() === 'publish') {
    const { offerRace, readRaceTask } = await import('./race/task.ts');
    const task = await readRaceTask(line, step, scene, ends, replay);
    const racing = offerRace(played, task);
    lesson.tasks.set(racing, task);
    return racing;
  }
  const { offerTask, readToolTask } = await import('./tools/offer.ts');
  const offer = await offerTask(played, readToolTask(line, step, scene, ends, replay));
  lesson.tasks.set(offer.played, offer.task);
  return offer.played;
}

function createReplay(step: LessonStep, written: readonly Shot[], { playWithin }: LessonState): Replay {
  const longest = Math.max(0, ...written.map(({ from, to }) => to - from));
  const playOn: PlayOn = (lines, from) =>
    playWithin(createLineBudget(REPLAY_FACTOR * longest + REPLAY_EVENTS))(lines, from);
  return {
    playOn,
    async withLaterBeats(answer, end) {
      if (!answer.isRight || step.after.length === 0) return answer;
      const later = assumesSolution(step) ? null : await unlessMistake(playBeats(step.after, end, playOn));
      return { ...answer, after: later?.shots ?? null };
    },
  };
}

/** A task without `when:` was not written for other moves, so the names in its later beats may be wrong. */
function assumesSolution({ answers, after }: LessonStep): boolean {
  if (answers.some(({ when }) => when)) return false;
  const newRun = after.findIndex(({ scene }) => scene.some(({ key }) => key === 'scenario'));
  return after
    .slice(0, newRun < 0 ? undefined : newRun)
    .some(({ say }) => NAMES_REPLICA_OR_VALUE.test(say.text.replace(BLANK, '')));
}

/**
 * Compared inboxes show what the viewer cannot know, so a step's title alone keeps a question's local view.
 */
function besideWhileAsking({ question, beside: line }: LessonStep, beside: Shot['beside']): Shot['beside'] {
  const staysLocal = question && beside?.compared?.kind === 'inbox' && beside.title === line?.text;
  return staysLocal ? { ...beside, compared: null } : beside;
}

/** Plays beats that have no question, each from the end of the one before. */
async function playBeats(
  beats: readonly Beat[],
  start: ScriptState | null,
  playOn: PlayOn,
): Promise<{ readonly shots: readonly Shot[]; readonly end: ScriptState | null }> {
  const shots: Shot[] = [];
  let end = start;
  for (const beat of beats) {
    const { scene, asides, from } = await playScene(beat, end, playOn);
    const told = await createShot(scene, from, { caption: beat.say, point: beat.point }, beat.scene, asides);
    shots.push({ ...told, focus: await beatFocus(beat, scene, told) });
    end = scene;
  }
  return { shots, end };
}

async function playScene(
  { scene: lines, slot, note, beside }: Beat,
  start: ScriptState | null,
  playOn: PlayOn,
): Promise<{ readonly scene: ScriptState; readonly asides: Asides; readonly from: number }> {
  const scene = await playOn(
    beside ? [...lines, beside] : lines,
    start && { ...start, since: 0, beside: null },
  );
  const asides = {
    slot: slot
      ? await atLine(slot, () => parseNumber(fillForParsing(slot.text, scene, stretchOf(scene))))
      : null,
    note: note ? checkLength(await fillBlanks(scene, note), note) : null,
  };
  return { scene, asides, from: scene.opened ?? start?.cursor ?? 0 };
}

/** Answers may share their run. */
function linesOf({ before, scene, answers, proof, after }: LessonStep): readonly ScriptLine[] {
  const runs = new Set((proof?.lines ?? answers).flatMap(({ run }) => run));
  return [...before.flatMap((beat) => beat.scene), ...scene, ...runs, ...after.flatMap((beat) => beat.scene)];
}

async function fillTexts(
  { section, notes, question }: LessonStep,
  scene: ScriptState,
): Promise<Pick<PlayedStep, 'notes' | 'source' | 'question'>> {
  const source = singleLine(section.lines, 'source');
  return {
    notes: await Promise.all(notes.map((line) => fillBlanks(scene, line))),
    source: source ? parseSource(source) : null,
    question: question
      ? { text: checkLength(await fillBlanks(scene, question), question), isTask: question.key === 'task' }
      : null,
  };
}

function parseSource(line: ScriptLine): NonNullable<PlayedStep['source']> {
  const [, title, address] = /^(.+?),? (https:\/\/\S+)$/.exec(line.text) ?? [];
  if (title && address) return { title: checkLength(title, line), address };
  throw expectedError('a title and an address that begins with https://', line.text, line.line);
}

/** Plays the lines of a proof. Each goes on from the one before, and lights its part of the picture. */
async function playProof(
  step: LessonStep,
  scene: ScriptState,
  playOn: PlayOn,
  asides: Asides,
): Promise<{ readonly proof: PlayedStep['proof']; readonly end: ScriptState }> {
  if (step.proof === undefined) return { proof: null, end: scene };
  const title = checkLength(await fillBlanks(scene, step.proof.title), step.proof.title);
  const lines: Shot[] = [];
  let end = scene;
  for (const line of step.proof.lines) {
    const { cursor } = end;
    end = await playOn(line.run, end);
    const words = { caption: line.explain, point: line.point };
    const told = await createShot(end, end.opened ?? cursor, words, line.run, asides);
    const focus = await passageFocus(step, line, end, told);
    if (!focus?.words && !told.point && line.focus?.text !== 'nothing')
      throw new Mistake(
        'expected a name of the picture or "focus:" in this line, found none',
        line.explain.line,
      );
    lines.push({ ...told, focus });
  }
  return { proof: { title, lines }, end };
}
