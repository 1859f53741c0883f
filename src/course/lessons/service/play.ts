/**
 * Plays a lesson, one step after the other, with every answer. Its runs are separate from the one that the
 * page has open. Equal sessions have equal traces, so a cursor means the same in both.
 */
import { loadPack } from '../../../assembly/on-demand/load.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { sessionFile } from '../../../session/run/session-data.ts';
import { headingAndRest, wordCount } from '../../script/model/caption.ts';
import { limits } from '../../script/model/limits.ts';
import { type Line, languageOf, single } from '../../script/model/lines.ts';
import { expected, Mistake } from '../../script/model/mistake.ts';
import { atLine } from '../../script/service/at-line.ts';
import { filled } from '../../script/service/blanks.ts';
import { listIn, numberIn, replicaIn } from '../../script/service/phrase.ts';
import { replicasOf } from '../../script/service/reading.ts';
import type { Variation } from '../../script/service/scenario.ts';
import { holdsIn, playLines, type Scene, stretchOf, wordsIn } from '../../script/service/scene.ts';
import { type Answer, checkLength, readLesson, type Step } from '../model/lesson.ts';
import type { PlayedAnswer, PlayedStep, Shot } from '../model/played.ts';
import { type StepEnd, stillOf } from './beside.ts';
import { answerFocus, stepFocus } from './focus/source.ts';
import { decidedAt, highlightsOf } from './highlights.ts';

/** Throws a `Mistake` at the first one. */
export async function* playLesson(text: string, asked: Variation): AsyncGenerator<PlayedStep, void> {
  const { head, steps } = readLesson(text);
  await loadPack(single(head.lines, 'protocol')?.text);
  const variation = { ...asked, language: languageOf(head) };
  const earlier: StepEnd[] = [];
  for (const step of steps) {
    const before = earlier.at(-1)?.scene ?? null;
    const played: Scene | null = await playLines(
      step.scene,
      before && { ...before, since: 0, card: null },
      variation,
    );
    if (played === null) throw expected('"scenario:" in the first step', undefined, step.section.line);
    // Before a question, the claims only set the scene, and the learner should not wait for them.
    const claims = step.question === undefined ? step.scene : [];
    const shot = await shotOf(played, played.opened ?? before?.cursor ?? 0, step.say, claims);
    const ends = await playAnswers(step, played, variation);
    const right = ends.find(({ answer }) => answer.isRight);
    if (step.question !== undefined && right === undefined)
      throw new Mistake('expected an answer that the run makes right, found none', step.question.line);
    const [asides, answers] = [await asidesOf(step, played), ends.map(({ answer }) => answer)];
    const focus = await stepFocus(step, played, shot, asides.question);
    const beside = single(step.section.lines, 'beside');
    const focused = { ...shot, focus };
    yield { shot: focused, ...asides, answers, beside: beside ? stillOf(beside, earlier) : null };
    earlier.push({
      title: step.section.text,
      scene: right?.end ?? played,
      shot: right?.answer.shot ?? focused,
    });
  }
}

async function playAnswers(step: Step, scene: Scene, variation: Variation) {
  const ends: { readonly answer: PlayedAnswer; readonly end: Scene }[] = [];
  // Answers that share the run of their step play it once.
  const runs = new Map<readonly Line[], Scene>();
  for (const answer of step.answers)
    for (const replica of await repeated(answer, scene)) {
      const names = replica === null ? scene.names : new Map(scene.names).set('it', [replica]);
      const start = { ...scene, names };
      const isOwn = replica !== null && answer.run.some(({ text }) => /\bit\b/.test(text));
      const played =
        (isOwn ? null : runs.get(answer.run)) ??
        (await playLines(answer.run, { ...start, since: scene.cursor }, variation)) ??
        start;
      runs.set(answer.run, played);
      const end =
        replica === null ? played : { ...played, names: new Map(played.names).set('it', [replica]) };
      const text = checkLength(await wordsIn(start, answer.label), answer.label);
      const claims = [answer.rightIf, ...answer.run];
      const told = await shotOf(end, end.opened ?? scene.cursor, answer.explain, claims);
      const shot = { ...told, focus: await answerFocus(step, answer, end, told) };
      const isRight = await holdsIn(end, answer.rightIf);
      const decided = decidedAt(end, shot.from, answer.rightIf);
      ends.push({ answer: { text, replica, isRight, decidedAt: decided, shot }, end });
    }
  return ends;
}

/** The replicas for which an answer is repeated, or one null. */
async function repeated({ for: line }: Answer, scene: Scene): Promise<readonly (ReplicaId | null)[]> {
  if (line === undefined) return [null];
  if (line.text === 'all') return replicasOf(scene.run);
  return atLine(line, () => listIn(filled(line.text, scene, stretchOf(scene)), scene.run, replicaIn));
}

async function shotOf(
  scene: Scene,
  from: number,
  line: Line,
  lines: readonly Line[],
): Promise<Omit<Shot, 'focus'>> {
  const { run, cursor: to, viewer, shownSince } = scene;
  const [show, card] = [scene.card?.withBoard ? 'board' : scene.show, scene.card?.id ?? null];
  const words = wordCount(line.text);
  if (words > limits.captionWords) throw expected(`at most ${limits.captionWords} words`, words, line.line);
  const caption = headingAndRest(await wordsIn(scene, line));
  const highlights = highlightsOf(scene, from, caption.join(' '), lines);
  return { session: sessionFile(run.session), from, to, highlights, viewer, show, shownSince, card, caption };
}

async function asidesOf({ section: { lines }, notes, question }: Step, scene: Scene) {
  const [slot, note, source] = ['slot', 'note', 'source'].map((key) => single(lines, key));
  return {
    slot: slot ? await atLine(slot, () => numberIn(filled(slot.text, scene, stretchOf(scene)))) : null,
    note: note ? checkLength(await wordsIn(scene, note), note) : null,
    notes: await Promise.all(notes.map((line) => wordsIn(scene, line))),
    source: source ? sourceIn(source) : null,
    question: question
      ? { text: checkLength(await wordsIn(scene, question), question), isTask: question.key === 'task' }
      : null,
  };
}

function sourceIn(line: Line): NonNullable<PlayedStep['source']> {
  const [, title, address] = /^(.+?),? (https:\/\/\S+)$/.exec(line.text) ?? [];
  if (title && address) return { title: checkLength(title, line), address };
  throw expected('a title and an address that begins with https://', line.text, line.line);
}
