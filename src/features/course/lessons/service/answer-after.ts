/** Lets a written answer explain a run that the learner has made. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import type { ScriptLine } from '../../script/model/lines.ts';
import { unlessMistake } from '../../script/model/mistake.ts';
import type { RunPosition } from '../../script/service/moves.ts';
import type { ScriptState } from '../../script/service/script-state.ts';
import type { Answer } from '../model/lesson.ts';
import type { PlayedAnswer, PlayedStep } from '../model/played.ts';
import { type AnswerEnd, playAnswers } from './answers.ts';
import type { Candidate, Explained, Task } from './picture-task.ts';
import type { PlayOn } from './shot.ts';

export function withoutLines(item: Answer, isReplaced: (line: ScriptLine) => boolean): Answer {
  return { ...item, run: item.run.filter((line) => !isReplaced(line)) };
}

/**
 * The first candidate whose lines hold after the learner's move. One without `when:` must also stay right or
 * stay wrong. Null if there is none.
 */
export async function findAnswerAfter(
  played: PlayedStep,
  task: Task,
  acted: RunPosition,
  candidates: readonly Candidate[],
): Promise<Explained | null> {
  for (const { index, item } of candidates) {
    const written = played.answers[index];
    // A new scenario would forget a move that is part of the run.
    const losesMove = acted !== task.scene && item.run.some(({ key }) => key === 'scenario');
    if (written === undefined || losesMove) continue;
    const found = await playAnswer(played, task, acted, forReplica(item, written.replica));
    if (found === null || (item.when === undefined && found.answer.isRight !== written.isRight)) continue;
    const { end } = found;
    const hasFailed = written.isRight && !found.answer.isRight;
    const answer = hasFailed ? await withUnmetGoal(found) : found.answer;
    return { index, end, answer: await task.replay.withLaterBeats(answer, end) };
  }
  return null;
}

/** The same, but the narrator tells a move that no candidate explains. */
export async function explainMove(
  played: PlayedStep,
  task: Task,
  acted: RunPosition,
  isReplaced: (line: ScriptLine) => boolean,
): Promise<Explained> {
  const candidates = task.step.answers.map((item, index) => ({
    index,
    item: withoutLines(item, isReplaced),
  }));
  const found = await findAnswerAfter(played, task, acted, candidates);
  return found ?? (await import('./narrator/narrate.ts')).narrateAfter(played, task, acted, candidates);
}

/** The explanation of a right answer does not say why a similar move is not right. */
async function withUnmetGoal({ item, answer, end }: AnswerEnd): Promise<PlayedAnswer> {
  const reason = await (await import('./narrator/narrate.ts')).whyNotReached(item.rightIf, end);
  if (reason === '' || end.language !== undefined) return answer;
  return { ...answer, shot: { ...answer.shot, caption: `${answer.shot.caption} ${reason}.` } };
}

/** The answer plays on from a cursor, so that the move before it is not shown twice. */
export function startingAt(answer: PlayedAnswer, cursor: number): PlayedAnswer {
  const { shot, decidedAt } = answer;
  const from = shot.startsRun ? shot.from : cursor;
  const highlights = shot.highlights.filter((highlight) => highlight > from);
  return { ...answer, decidedAt: Math.max(from, decidedAt), shot: { ...shot, from, highlights } };
}

function forReplica(item: Answer, replica: ReplicaId | null): Answer {
  return { ...item, for: item.for && { ...item.for, text: `R${replica}` } };
}

/** Null if a line of the answer, such as a check, fails in this run. */
async function playAnswer(
  { shot: { slot, note } }: PlayedStep,
  { step, scene, replay }: Task,
  { run, cursor }: RunPosition,
  item: Answer,
): Promise<AnswerEnd | null> {
  let rest: Promise<ScriptState> | undefined;
  const playOn: PlayOn = (lines, from) => {
    rest ??= replay.playOn(lines, from && { ...from, run, cursor });
    return rest;
  };
  const play = (answer: Answer): Promise<AnswerEnd[] | null> =>
    unlessMistake(playAnswers({ ...step, answers: [answer] }, scene, playOn, { slot, note }));
  // A highlight that this picture lacks does not make the explanation false.
  const ends = (await play(item)) ?? (item.focus && (await play({ ...item, focus: undefined })));
  return ends?.[0] ?? null;
}
