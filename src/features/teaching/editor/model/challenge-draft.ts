/** What the form "Make a challenge" asks, and the file that its answers make. */
import type { FaultTool } from '../../../../session/frames/fault-tools.ts';
import { type Score, scoreWords } from '../../../course/challenges/model/score.ts';
import { type GoalTemplate, goalLines } from './templates.ts';

export interface ChallengeSettings extends Score {
  /** The index of one of the draft's starts. */
  readonly start: number;
  readonly tools: readonly FaultTool[];
  /** The label of one of the draft's goals. */
  readonly goal: string;
}

export interface ChallengeDraft {
  readonly settings: ChallengeSettings;
  readonly starts: readonly string[];
  /** The goals that the teacher's run achieves. */
  readonly goals: readonly string[];
  readonly text: string;
  readonly isWonByWaiting: boolean;
  /** False if the teacher's moves miss the goal under these settings. */
  readonly hasSolution: boolean;
}

/** What came of playing each first click alone. */
export interface FirstMoves {
  readonly possible: number;
  /** Fewer than are possible if the tries met their limit on events. */
  readonly tried: number;
  readonly winners: readonly string[];
  /** The names of the tools that win on every target. */
  readonly sureTools: readonly string[];
}

export interface TimedGoal extends GoalTemplate {
  /** How long a try lasts. */
  readonly endMs: number;
}

export interface ChallengeParts extends Pick<ChallengeSettings, 'tools' | 'liars' | 'moves'> {
  /** The protocol's name. */
  readonly subject: string;
  readonly link: string;
  readonly goal: TimedGoal;
  readonly par: Score;
  /** The lines of the section, if there is a solution. */
  readonly solution?: string | undefined;
}

export function formatChallenge(parts: ChallengeParts): string {
  const { subject, link, tools, liars, moves, goal, par, solution } = parts;
  return [
    `# ${subject}: ${goal.task.replace(/\.$/, '')}`,
    `task: ${goal.task}`,
    'how: Use a tool on the picture, and press Deliver to see what happens.',
    `success: ${goal.label}. Replay the run to see why.`,
    `tools: ${tools.join(', ')}`,
    ...(liars > 0 ? [`liars: ${liars}`] : []),
    `moves: ${moves}`,
    `end: ${goal.endMs} ms`,
    `par: ${scoreWords(par)}`,
    `scenario: ${link}`,
    `\n## Goal\n${goalLines(goal)}`,
    solution ? `\n## Solution\n${solution}\n` : '',
  ].join('\n');
}
