/** The line `beside:`, which keeps the picture of an earlier step on the screen. */
import { withBoard } from '../../../session/board/board-of.ts';
import { Branches } from '../../../session/open/branches.ts';
import { runInfo } from '../../../session/open/run-info-of.ts';
import type { Line } from '../../script/model/lines.ts';
import { expected } from '../../script/model/mistake.ts';
import type { Scene } from '../../script/service/scene.ts';
import type { Shot, Still } from '../model/played.ts';

/** How a step has ended: with its first right answer, if it asks. */
export interface StepEnd {
  readonly title: string;
  readonly scene: Scene;
  readonly shot: Shot;
}

export function stillOf(line: Line, earlier: readonly StepEnd[]): Still {
  const end = earlier.findLast(({ title }) => title === line.text);
  if (end === undefined) throw expected('the title of an earlier step', line.text, line.line);
  const { title, scene, shot } = end;
  if (scene.viewer !== null) throw expected('a step without "view:"', line.text, line.line);
  const branches = new Branches();
  branches.startOver(scene.run, []);
  const frame = withBoard(scene.run, scene.run.frame(scene.cursor));
  return {
    title,
    caption: shot.caption.join(' '),
    focus: shot.focus,
    info: runInfo(scene.run, branches),
    frame,
  };
}
