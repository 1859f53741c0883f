/**
 * A challenge from a session. It begins where the teacher first acted. The acts become its menu and its
 * solution, and the goal is one that they reach and doing nothing does not.
 */
import { sentenceCase } from '../../../../core/text/names.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { DELIVER, MAX_TURNS } from '../../../course/challenges/model/challenge-state.ts';
import { type Score, scoreWords } from '../../../course/challenges/model/score.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import { computeScore, type GameState } from '../../../course/challenges/service/state.ts';
import { afterTurn } from '../../../course/challenges/service/turns.ts';
import { nullIfImpossible } from '../../../course/script/model/mistake.ts';
import { parseClaim, parseMeasure } from '../../../course/script/service/expressions.ts';
import { type ScriptState, stretchOf } from '../../../course/script/service/script-state.ts';
import { solutionLines } from '../model/review.ts';
import { ACTS, actLines, type GoalTemplate, goalLines, goalsWith, NO_GOAL } from '../model/templates.ts';
import type { DraftStep, Retold } from './session-to-script.ts';

interface Draft {
  readonly scene: readonly string[];
  readonly endMs: number;
  readonly acts: readonly string[];
  readonly goal: GoalTemplate;
  readonly par: Score;
  readonly solution: string;
}

interface Move {
  readonly turn: string;
  readonly lines: string;
  /** Since the start of the challenge. */
  readonly elapsed: number;
}

export async function challengeDraft({ opening, stops }: Retold): Promise<string> {
  const first = stops.findIndex(({ phrases }) => phrases.length > 0);
  const begin = Math.max(
    first < 0 ? stops.length - 1 : first,
    stops.findLastIndex((stop) => countSetup(stop) > 0),
  );
  const inScene = stops
    .slice(0, begin + 1)
    .map((stop, index) => stop.phrases.slice(0, index < begin ? undefined : countSetup(stop)));
  const start = stops[begin]?.at ?? 0;
  const others = new Map<string, string>();
  const moves = stops.flatMap(({ phrases, at }, index) =>
    phrases
      .slice(inScene[index]?.length)
      .map((phrase) => ({ ...toMove(phrase, others), elapsed: at - start })),
  );
  const open: Draft = {
    scene: [
      ...opening,
      ...inScene.flatMap((phrases, index) => [
        ...(stops[index]?.waits ?? []),
        ...phrases.map((phrase) => `do: ${phrase}`),
      ]),
    ],
    endMs: Math.max(3, Math.ceil((((stops.at(-1)?.at ?? 0) - start) * 1.5) / 1e6)) * 1000,
    acts: [...new Set([...moves.map(({ lines }) => lines), actLines('Crash', 'crash {it}')])],
    goal: NO_GOAL,
    par: { liars: stops[0]?.scene.run.assembly.plan.replicas ?? 0, moves: 1 },
    solution: '',
  };
  const begun = await beginDraftGame(open);
  const played = await replayMoves(begun, moves);
  const draft = { ...open, par: computeScore(played), solution: solutionLines(played.turns) };
  for (const goal of moves.length === 0 ? [] : await goalsBetween(begun, played))
    if (await isFair({ ...draft, goal })) return formatDraft({ ...draft, goal });
  return formatDraft(draft);
}

/** A move can name only a client that exists at the start, so the phrases that add it belong to the scene. */
function countSetup({ phrases }: DraftStep): number {
  if (!phrases.some((phrase) => phrase.includes('"client": "c'))) return 0;
  return phrases.findLastIndex((phrase) => phrase.includes('"newClient"')) + 1;
}

/** The goals that hold at the end of the played game, and not at the end of doing nothing. */
async function goalsBetween(begun: GameState, played: GameState): Promise<readonly GoalTemplate[]> {
  const [{ scene: idle }, { scene }] = [await runRehearsal(begun), await runRehearsal(played)];
  const { viewWord = 'view' } = scene.run.assembly.manifest;
  const holds = ({ line }: GoalTemplate, at: ScriptState): boolean =>
    parseClaim(line.replace(/.*?: /, ''), at)(stretchOf(at));
  const view = parseMeasure('view', scene)(stretchOf(scene)) ?? 1;
  return goalsWith(`${viewWord} ${view}`).filter((goal) => holds(goal, scene) && !holds(goal, idle));
}

/** A phrase that no act of the table has gets a button of its own. */
function toMove(phrase: string, others: Map<string, string>): Omit<Move, 'elapsed'> {
  for (const [label, does] of Object.entries(ACTS)) {
    const pattern = does.replace(/\{(it|which)\}/g, '(?<$1>R\\d+)').replace('{type}', '(?<type>\\S+)');
    const found = new RegExp(`^${pattern}$`).exec(phrase);
    if (found === null) continue;
    const { it, ...names } = found.groups ?? {};
    const chosen = label.replace(/\{(\w+)\}/g, (_, name: string) => names[name] ?? '');
    return { turn: it === undefined ? chosen : `${it}: ${chosen}`, lines: actLines(label, does) };
  }
  const words = sentenceCase(phrase.replace(/^\{"do": "([\w-]+).*| \{.*/, '$1').slice(0, 100));
  const isTaken = words === DELIVER || [...others.values()].includes(words);
  const turn = others.get(phrase) ?? (isTaken ? `${words} (${others.size + 1})` : words);
  others.set(phrase, turn);
  return { turn, lines: actLines(turn, phrase) };
}

/** A player can act only between deliveries, so each move comes at the first chance from its time on. */
async function replayMoves(begun: GameState, moves: readonly Move[]): Promise<GameState> {
  let game = begun;
  for (const { turn, elapsed } of moves) {
    let [waiting, moved]: [GameState, GameState | null] = [game, null];
    while (waiting.outcome === null && waiting.turns.length < MAX_TURNS) {
      moved = waiting.elapsed < elapsed ? null : await nullIfImpossible(afterTurn(waiting, turn));
      if (moved !== null) break;
      waiting = await afterTurn(waiting, DELIVER);
    }
    game = moved ?? game;
  }
  return game;
}

async function isFair(draft: Draft): Promise<boolean> {
  const begun = await beginDraftGame(draft);
  const solved = await nullIfImpossible(runRehearsal(begun, begun.challenge.solution));
  return solved?.outcome === 'solved' && (await runRehearsal(begun)).outcome !== 'solved';
}

function beginDraftGame(draft: Draft): Promise<GameState> {
  return beginGame(readChallenge({ id: '', text: formatDraft(draft) }));
}

function formatDraft({ scene, endMs, acts, goal, par, solution }: Draft): string {
  return [
    '# My challenge',
    `task: ${goal.task}`,
    'how: Click a replica and choose an action. Then press Deliver.',
    'success: Explain why this works.',
    ...scene,
    `end: ${endMs} ms`,
    ...(par.liars > 0 ? [`liars: ${par.liars}`] : []),
    `par: ${scoreWords(par)}`,
    `\n## Goal\n${goalLines(goal)}`,
    '\n## Acts',
    ...acts,
    solution && `\n## Solution\n${solution}\n`,
  ].join('\n');
}
