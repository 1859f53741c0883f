/**
 * Reads when the liar speaks in each answer of a task. If a protocol runs in lock-step and the answers lie in
 * different rounds, the learner chooses the round too.
 */
import type { TimeUs } from '../../../../../../core/kernel/ids.ts';
import { describeRounds } from '../../../../../../session/open/run-info-of.ts';
import type { PageRun } from '../../../../../../session/run/page-run.ts';
import type { ScriptLine } from '../../../../script/model/lines.ts';
import { playLines } from '../../../../script/service/script-state.ts';
import { commandsOf, type ToolAnswer, type ToolTask } from '../task.ts';
import { isSilence } from './written-lie.ts';

/** An answer whose `lines` and `commands` include its whole lie. */
export interface TimedAnswer extends ToolAnswer {
  /** Null if the learner has no choice of rounds. */
  readonly round: number | null;
  /** The lines `until:` that lead to that round. */
  readonly waits: readonly ScriptLine[];
}

const LYING = ['behave', 'say', 'alter'];

/** Leaves out the answers that lie at a moment which the learner cannot choose. */
export async function readTimedAnswers(task: ToolTask): Promise<readonly TimedAnswer[]> {
  const timed: TimedAnswer[] = [];
  for (const answer of task.answers) {
    const found = await readTiming(answer, task);
    if (found !== null && isWhole(found, task)) timed.push(found);
  }
  if (new Set(timed.map(({ round }) => round)).size > 1) return timed;
  return timed.filter(({ waits }) => waits.length === 0).map((answer) => ({ ...answer, round: null }));
}

/** Null if the protocol does not run in lock-step. */
export function roundAt(run: PageRun, at: TimeUs): number | null {
  const { rounds } = describeRounds(run);
  return rounds === undefined ? null : Math.floor(at / rounds.length) + 1;
}

/** A liar that speaks later first falls silent, and then waits. */
async function readTiming(answer: ToolAnswer, task: ToolTask): Promise<TimedAnswer | null> {
  const { scene, frame } = task;
  const round = roundAt(scene.run, frame.at);
  if (isWhole(answer, task)) return { ...answer, round, waits: [] };
  if (round === null || !answer.commands.every(isSilence)) return null;

  const rest = answer.item.run.filter((line) => !answer.lines.includes(line));
  const waits = takeLines(rest, 'until');
  const spoken = takeLines(rest.slice(waits.length), 'do');
  const waited = waits.length > 0 ? await playLines([...answer.lines, ...waits], scene, {}) : null;
  if (waited === null) return null;
  return {
    ...answer,
    lines: [...answer.lines, ...waits, ...spoken],
    commands: [...answer.commands, ...spoken.flatMap((line) => commandsOf(line, scene))],
    round: roundAt(waited.run, waited.run.frame(waited.cursor).at),
    waits,
  };
}

/** The lines at the start that have this key. */
function takeLines(lines: readonly ScriptLine[], key: string): readonly ScriptLine[] {
  const end = lines.findIndex((line) => line.key !== key);
  return end < 0 ? lines : lines.slice(0, end);
}

/** False if the answer's lie goes on after these commands. */
function isWhole({ commands, end }: ToolAnswer, { scene }: ToolTask): boolean {
  const added = end.run.session.interventions.slice(scene.run.session.interventions.length);
  return added.filter((command) => LYING.includes(command.do)).length <= commands.length;
}
