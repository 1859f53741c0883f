/**
 * A task with `tools: sizes`, in which the learner sets the sliders of the figure Quorums. The learner's
 * figure takes the place of an answer's `show:`.
 */
import { judgeQuorums } from '../../figures/model/quorums.ts';
import { figureNameOf } from '../../script/model/figures/names.ts';
import type { ScriptLine } from '../../script/model/lines.ts';
import { expectedError } from '../../script/model/mistake.ts';
import type { PlayedStep } from '../model/played.ts';
import { readSizes, type Sizes } from '../model/sizes.ts';
import { findAnswerAfter } from './answer-after.ts';
import type { Candidate, Task } from './picture-task.ts';

export interface SizesTask extends Task {
  /** The line `tools:`. */
  readonly sizesLine: ScriptLine;
}

export function readSizesTask(line: ScriptLine, task: Task): SizesTask {
  const { show } = task.scene;
  if (figureNameOf(show) === 'quorums') return { ...task, sizesLine: line };
  throw expectedError('the figure "quorums" for "tools: sizes"', show, line.line);
}

/** The step, with the learner's choice as one more answer. */
export async function withSizes(played: PlayedStep, task: SizesTask, did: string): Promise<PlayedStep> {
  const sizes = readSizes(task.scene.show, did);
  if (sizes === null) return played;
  const found = await findAnswerAfter(played, task, task.scene, listCandidates(task, sizes));
  if (found === null) return played;
  const text = `You chose ${sizes.n} replicas and a quorum of ${sizes.q}.`;
  const own = { ...found.answer, text, move: text, preview: played.shot };
  return { ...played, answers: [...played.answers, own], attempt: { text, shot: played.shot } };
}

/** The answers with `when:` come first. A computed account explains any other choice. */
function listCandidates({ step, sizesLine }: SizesTask, sizes: Sizes): Candidate[] {
  const show = { ...sizesLine, key: 'show', text: `quorums n = ${sizes.n}, f = ${sizes.f}, q = ${sizes.q}` };
  const explain = { ...sizesLine, key: 'explain', text: describeSizes(sizes) };
  const written = step.answers.map((item, index) => ({
    index,
    item: { ...item, run: [show, ...item.run.filter(({ key }) => key !== 'show')] },
  }));
  const computed = step.answers.map((item, index) => ({
    index,
    item: { ...item, run: [show], explain, when: undefined, focus: undefined, point: [] },
  }));
  return [...written.filter(({ item }) => item.when !== undefined), ...computed];
}

function describeSizes(sizes: Sizes): string {
  const { isSafe, isLive } = judgeQuorums(sizes);
  const safety = `Two quorums ${isSafe ? 'always' : 'need not'} share an honest replica.`;
  return `${safety} The honest replicas are ${isLive ? 'enough' : 'too few'} for a quorum of their own.`;
}
