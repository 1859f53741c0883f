/** Judges and tells a learner's run that no answer of the task explains. */
import { withFullStop } from '../../../../../core/text/names.ts';
import { sessionFile } from '../../../../../session/run/session-data.ts';
import { listSlots } from '../../../script/model/details.ts';
import { type ScriptLine, singleLine } from '../../../script/model/lines.ts';
import { unlessMistake } from '../../../script/model/mistake.ts';
import type { RunPosition } from '../../../script/service/moves.ts';
import { claimHolds, fillBlanks, type ScriptState } from '../../../script/service/script-state.ts';
import type { PlayedAnswer, PlayedStep } from '../../model/played.ts';
import { describeFaultCount, describeUnmet } from '../../text/outcome.ts';
import { computeFocus } from '../focus/focus.ts';
import { inferSubjects } from '../focus/infer.ts';
import { asDrawn } from '../focus/source.ts';
import { findHighlights } from '../highlights.ts';
import type { Candidate, Explained, Task } from '../picture-task.ts';
import { listFacts } from './facts.ts';
import { playAsFarAsPossible } from './rest.ts';
import { settingOf } from './words.ts';

/** After deliveries or a race, a wait takes this long at most. */
const WAIT_MS = 1000;
const FAULT_LIMIT = /^((?:number of who (?:is down|lies)(?: \+ )?)+) <?= (.*)/;

/** @param opening sentences that stand before the general ones */
export async function narrate(
  { shot: asked }: PlayedStep,
  task: Task,
  end: ScriptState,
  goal: ScriptLine | undefined,
  opening: readonly string[] = [],
): Promise<PlayedAnswer> {
  const { run, cursor: to } = end;
  const from = task.scene.cursor;
  const isRight = goal !== undefined && (await unlessMistake(claimHolds(end, goal))) === true;
  const sentences = [
    ...opening,
    ...(await listFacts(settingOf(task), end)),
    isRight ? '' : await whyNotReached(goal, end),
  ];
  const caption = sentences.filter(Boolean).map(withFullStop).join(' ');
  // The narrator may speak of any slot, and of details that the step does not list.
  const details = task.step.details?.filter((detail) => listSlots([detail]).length === 0);
  const source = {
    caption,
    context: asked.caption,
    details: details && [...details, ...inferSubjects(caption)],
    required: caption,
    claims: [],
    slot: asked.slot,
    line: undefined,
    from,
  };
  const shot = {
    ...asked,
    session: sessionFile(run.session),
    from,
    to,
    startsRun: false,
    highlights: findHighlights(end, from, caption, goal ? [goal] : []),
    caption,
    point: undefined,
    focus: await computeFocus(asDrawn(end), source),
  };
  const answer: PlayedAnswer = { text: '', replica: null, isNarrated: true, isRight, decidedAt: to, shot };
  const attackWorked = task.step.attack ? await unlessMistake(claimHolds(end, task.step.attack)) : null;
  return task.replay.withLaterBeats(attackWorked === null ? answer : { ...answer, attackWorked }, end);
}

/** Plays what remains of the first right candidate after the move. The answer follows those of the file. */
export async function narrateAfter(
  played: PlayedStep,
  task: Task,
  { run, cursor }: RunPosition,
  candidates: readonly Candidate[],
): Promise<Explained> {
  const { scene, step } = task;
  const solution = candidates.find(({ index }) => played.answers[index]?.isRight)?.item;
  const start = { ...scene, run, cursor, since: scene.cursor };
  const end = await playAsFarAsPossible(solution?.run ?? [], start, WAIT_MS);
  const goal = singleLine(step.section.lines, 'right if') ?? solution?.rightIf;
  return { index: played.answers.length, answer: await narrate(played, task, end, goal), end };
}

/** Names a part of the goal that does not hold. Empty if none can be put into words. */
export async function whyNotReached(goal: ScriptLine | undefined, end: ScriptState): Promise<string> {
  if (goal === undefined || /\b(or|so far)\b|\{/.test(goal.text)) return '';
  const unmet: string[] = [];
  for (const text of goal.text.split(' and '))
    if ((await unlessMistake(claimHolds(end, { ...goal, text }))) === false) unmet.push(text);
  const [, found, wanted] = FAULT_LIMIT.exec(unmet[0] ?? '') ?? [];
  if (unmet.length > 1 || !found || !wanted) return unmet.map(describeUnmet).find(Boolean) ?? '';
  const count = async (value: string): Promise<number> =>
    Number(await fillBlanks(end, { ...goal, text: `{${value}}` }));
  return describeFaultCount(await count(found), await count(wanted));
}
