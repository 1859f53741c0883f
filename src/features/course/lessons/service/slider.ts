/** A task with `tools: slider`. The learner's number takes the place of an answer's `let:` for its name. */
import { groupDigits } from '../../../../core/text/names.ts';
import type { ScriptLine } from '../../script/model/lines.ts';
import { Mistake } from '../../script/model/mistake.ts';
import { checkLength } from '../model/lesson.ts';
import type { PlayedStep } from '../model/played.ts';
import { parseSlider, readPosition, type Slider } from '../model/slider.ts';
import { explainMove } from './answer-after.ts';
import type { Task } from './picture-task.ts';

export interface SliderTask extends Task {
  readonly slider: Slider;
}

export function readSliderTask(line: ScriptLine, task: Task): SliderTask {
  const slider = parseSlider(line);
  checkLength(slider.label, line);
  const unfit = task.step.answers.find(({ run, when }) => !when || !run.some((own) => setsName(own, slider)));
  const start = readPosition(slider, String(task.scene.names.get(slider.name)));
  if (unfit === undefined) return { ...task, slider: start === null ? slider : { ...slider, start } };
  const wanted = `"let: ${slider.name} = …" and "when:" in each answer of a slider`;
  throw new Mistake(`expected ${wanted}, found an answer that lacks one`, unfit.label.line);
}

/**
 * The step, with the learner's number as one more answer. The picture shows its result before it is judged.
 */
export async function withPosition(played: PlayedStep, task: SliderTask, did: string): Promise<PlayedStep> {
  const { slider } = task;
  const value = readPosition(slider, did);
  if (value === null) return played;
  const scene = { ...task.scene, names: new Map(task.scene.names).set(slider.name, value) };
  const { answer } = await explainMove(played, { ...task, scene }, scene, (line) => setsName(line, slider));
  const text = `You set “${slider.label}” to ${groupDigits(value)}.`;
  // The caption of the question stays, and the names of the explanation are not in it.
  const focus = answer.shot.focus && { ...answer.shot.focus, names: [] };
  const preview = { ...answer.shot, caption: played.shot.caption, focus };
  const own = { ...answer, text, move: text, preview };
  return { ...played, answers: [...played.answers, own], attempt: { text, shot: preview } };
}

function setsName({ key, text }: ScriptLine, { name }: Slider): boolean {
  return key === 'let' && text.startsWith(`${name} = `);
}
