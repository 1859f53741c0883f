/** Reads the line `tools:` of a task, and works out how each answer is made with these tools. */
import type { ScenarioCommand } from '../../../../../core/scenario/types.ts';
import { placeCommand } from '../../../../../session/branches/intervention.ts';
import {
  FAULT_TOOLS,
  type FaultTool,
  whyNotTarget,
  whyUnavailable,
} from '../../../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { expectedError, Mistake } from '../../../script/model/mistake.ts';
import { parseCommands } from '../../../script/service/acts.ts';
import { fillForParsing } from '../../../script/service/blanks.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import type { LessonStep } from '../../model/lesson.ts';
import type { OfferedTool } from '../../model/played.ts';
import type { AnswerEnd } from '../answers.ts';
import { hasRing } from '../focus/marks.ts';
import { asDrawn } from '../focus/source.ts';
import type { Task } from '../picture-task.ts';
import type { Replay } from '../shot.ts';
import { meets, type Requirement, requirementsOf, withoutWiderTargets } from './requirements.ts';

export interface ToolTask extends Task {
  readonly frame: Frame;
  readonly tools: readonly FaultTool[];
  readonly offered: readonly OfferedTool[];
  readonly ends: readonly AnswerEnd[];
  /** The answers that the tools can make. */
  readonly answers: readonly ToolAnswer[];
  /** The first right one of them. */
  readonly solution: ToolAnswer;
}

export interface ToolAnswer extends AnswerEnd {
  /** Its place among all answers. */
  readonly index: number;
  /** The `do:` lines that the tools make. */
  readonly lines: readonly ScriptLine[];
  readonly commands: readonly ScenarioCommand[];
  readonly requirements: readonly Requirement[];
}

export function readToolTask(
  line: ScriptLine,
  step: LessonStep,
  scene: ScriptState,
  ends: readonly AnswerEnd[],
  replay: Replay,
): ToolTask {
  const frame = scene.run.frame(scene.cursor);
  const tools = [...new Set(line.text.toLowerCase().split(/\s*,\s*|\s+/))].map((name) =>
    readTool(name, frame, line),
  );
  const { show } = asDrawn(scene);
  if (!hasRing(show)) throw expectedError('a picture with the ring for "tools:"', show, line.line);
  const answers = ends
    .map((end, index) => ({ ...end, index, ...readOpening(end, { scene, frame, tools }) }))
    .filter(({ requirements: all }) => all.length > 0 && all.every(({ targets }) => targets.length > 0));
  const solution = answers.find(({ answer }) => answer.isRight);
  const offered = tools.map((tool) => offerOf(tool, answers, frame));
  if (solution !== undefined) return { step, scene, replay, frame, tools, offered, ends, answers, solution };
  const wanted = `a right answer that begins with a "do:" that ${tools.join(' or ')} can make`;
  throw new Mistake(`expected ${wanted}, found none`, line.line);
}

function readTool(name: string, frame: Frame, { line }: ScriptLine): FaultTool {
  const tool = FAULT_TOOLS.find((known) => known === name);
  if (tool === undefined) throw expectedError(`one of the tools ${FAULT_TOOLS.join(', ')}`, name, line);
  // The answers supply the lie, so it does not need two honest sides.
  if (tool === 'lie' || whyUnavailable(tool, frame) === null) return tool;
  throw expectedError('a tool that has a target in this run', name, line);
}

/** What the tools make of an answer's lines, up to its first wait or new run. */
function readOpening(
  { item: { run, when }, end }: AnswerEnd,
  { scene, frame, tools }: Pick<ToolTask, 'scene' | 'frame' | 'tools'>,
): Pick<ToolAnswer, 'lines' | 'commands' | 'requirements'> {
  const last = run.findIndex(({ key }) => key === 'until' || key === 'scenario');
  const parts = run.slice(0, last < 0 ? undefined : last).flatMap((line) => {
    const commands = line.key === 'do' ? commandsOf(line, { ...scene, names: end.names }) : [];
    // A standing rule also drops the messages in flight, which need no gestures of their own.
    const requirements = commands
      .slice(0, commands[0]?.do === 'drop-all' ? 1 : undefined)
      .flatMap((command) => requirementsOf(command, frame))
      .filter(({ tool }) => tools.includes(tool));
    return requirements.length > 0 ? { line, commands, requirements } : [];
  });
  const commands = parts.flatMap((part) => part.commands);
  const requirements = parts.flatMap((part) => part.requirements);
  return {
    lines: parts.map(({ line }) => line),
    commands,
    requirements: when ? withoutWiderTargets(requirements, commands, frame) : requirements,
  };
}

/** Empty if the line is possible only after the lines above it. */
export function commandsOf({ text }: ScriptLine, scene: ScriptState): readonly ScenarioCommand[] {
  const at = stretchOf(scene);
  try {
    const commands = parseCommands(fillForParsing(text, scene, at), at);
    return commands.map((command) => placeCommand(scene.run.recording, scene.cursor, command));
  } catch (error) {
    if (error instanceof Mistake) return [];
    throw error;
  }
}

/** Besides the sandbox's targets, a tool takes those of the answers, such as a replica that already lies. */
function offerOf(tool: FaultTool, answers: readonly ToolAnswer[], frame: Frame): OfferedTool {
  const required = answers.flatMap(({ requirements }) => requirements);
  const replicas = [...frame.replicas.keys()].filter(
    (replica) =>
      whyNotTarget(tool, { kind: 'replica', replica }, frame) === null ||
      required.some((part) => meets({ tool, target: `${replica}` }, part)),
  );
  return { tool, replicas };
}
