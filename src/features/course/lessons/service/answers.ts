/**
 * Plays every answer of a question, judges it by its run, and draws the order in which the answers are shown.
 */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { type StreamKey, shuffle } from '../../../../core/kernel/random.ts';
import type { ScriptLine } from '../../script/model/lines.ts';
import { expectedError } from '../../script/model/mistake.ts';
import { atLine } from '../../script/service/at-line.ts';
import { fillForParsing } from '../../script/service/blanks.ts';
import { parseMeasure } from '../../script/service/expressions.ts';
import { parseList, parseReplica } from '../../script/service/phrase.ts';
import { replicaIds, type ScriptValue } from '../../script/service/reading.ts';
import { claimHolds, fillBlanks, type ScriptState, stretchOf } from '../../script/service/script-state.ts';
import { type Answer, checkLength, type LessonStep } from '../model/lesson.ts';
import type { Asides, PlayedAnswer } from '../model/played.ts';
import { passageFocus } from './focus/source.ts';
import { decidedAt } from './highlights.ts';
import { createShot, type PlayOn } from './shot.ts';

export interface AnswerEnd {
  /** With `for:`, several answers come from one item of the file. */
  readonly item: Answer;
  readonly answer: PlayedAnswer;
  readonly end: ScriptState;
}

export async function playAnswers(
  step: LessonStep,
  scene: ScriptState,
  playOn: PlayOn,
  asides: Asides,
): Promise<AnswerEnd[]> {
  const ends: AnswerEnd[] = [];
  // Answers that share the run of their step play it once.
  const runs = new Map<readonly ScriptLine[], ScriptState>();
  for (const item of step.answers)
    for (const replica of await repeatTargets(item, scene)) {
      const { label, at, run, rightIf, explain, point } = item;
      const it = replica === null ? {} : { it: [replica] };
      const taken = ends.map(({ answer }) => answer.mark);
      const place =
        at && (await (await import('./focus/place.ts')).findPlace(at, withNames(scene, it), taken));
      const names = { ...it, ...place?.names };
      const start = withNames(scene, names);
      const isOwn = (replica !== null || at) && run.some(({ text }) => /\b(it\b|row-)/.test(text));
      const played = (isOwn ? null : runs.get(run)) ?? (await playOn(run, { ...start, since: scene.cursor }));
      runs.set(run, played);
      const end = withNames(played, names);
      const told = await createShot(
        end,
        end.opened ?? scene.cursor,
        { caption: explain, point },
        rightIf ? [rightIf, ...run] : run,
        asides,
      );
      const shot = { ...told, focus: await passageFocus(step, item, end, told) };
      const judged = rightIf
        ? {
            text: checkLength(await fillBlanks(start, label), label),
            isRight: await claimHolds(end, rightIf),
            decidedAt: Math.max(
              ...[rightIf, step.attack ?? rightIf].map((line) => decidedAt(end, shot.from, line)),
            ),
          }
        : await atLine(label, () => rightNumber(label.text, end));
      const attack = step.attack && { attackWorked: await claimHolds(end, step.attack) };
      const answer = { ...judged, ...attack, replica, shot, ...(place && { mark: place.key }) };
      ends.push({ item, answer, end });
    }
  return ends;
}

/** Replicas and places stand in their own order, which does not show how the file has grouped them. */
export function drawOrder({ answers }: LessonStep, ends: readonly AnswerEnd[], key: StreamKey): number[] {
  const names = ends.flatMap(({ answer: { mark, replica } }, at) => {
    const name = mark ?? replica?.toString();
    return name === undefined ? [] : { at, name: name.replace(/\d+/g, (digits) => digits.padStart(6, '0')) };
  });
  if (new Set(names.map(({ name }) => name)).size === ends.length)
    return names.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map(({ at }) => at);
  return shuffle(answers, key).flatMap((drawn) => ends.flatMap(({ item }, at) => (item === drawn ? at : [])));
}

function withNames(scene: ScriptState, names: Readonly<Record<string, ScriptValue>>): ScriptState {
  return { ...scene, names: new Map([...scene.names, ...Object.entries(names)]) };
}

function rightNumber(text: string, end: ScriptState): Omit<PlayedAnswer, 'replica' | 'shot'> {
  const range = stretchOf(end);
  const number = parseMeasure(fillForParsing(text, end, range), end)(range);
  if (typeof number !== 'number') throw expectedError('a value that is a number at the end of the run', text);
  return { text: String(number), number, isRight: true, decidedAt: end.cursor };
}

/** The replicas for which an answer is repeated, or one null. */
async function repeatTargets(
  { for: line }: Answer,
  scene: ScriptState,
): Promise<readonly (ReplicaId | null)[]> {
  if (line === undefined) return [null];
  if (line.text === 'all') return replicaIds(scene.run);
  return atLine(line, () =>
    parseList(fillForParsing(line.text, scene, stretchOf(scene)), scene.run, parseReplica),
  );
}
