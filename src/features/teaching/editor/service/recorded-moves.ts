/** Reads a session's commands as clicks with the sandbox's tools, and repeats those in a challenge. */
import { affects } from '../../../../core/kernel/commands/traits.ts';
import type { TimeUs } from '../../../../core/kernel/ids.ts';
import { toMicroseconds } from '../../../../core/scenario/types.ts';
import type { Fault, FaultTool } from '../../../../session/frames/fault-tools.ts';
import type { FaultCommand } from '../../../../session/frames/frame.ts';
import type { PageSession } from '../../../../session/run/page-session.ts';
import { DELIVER, MAX_TURNS, type PlayerTurn } from '../../../course/challenges/model/challenge-state.ts';
import { findSide, formatPartition } from '../../../course/challenges/model/tools.ts';
import { runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import type { GameState } from '../../../course/challenges/service/state.ts';
import { listToolMoves } from '../../../course/challenges/service/tools.ts';
import { afterTurn } from '../../../course/challenges/service/turns.ts';
import { nullIfImpossible } from '../../../course/script/model/mistake.ts';

type Use = { readonly tool: FaultTool } & ({ readonly fault: Fault } | { readonly turn: PlayerTurn });

/** The use of a tool, or the cure of its fault. `index` is its place among the session's commands. */
export type RecordedMove = Use & { readonly index: number; readonly at: TimeUs };

export interface Recorded {
  readonly moves: readonly RecordedMove[];
  /** The indices of the clients' commands, apart from those that belong to a lie. */
  readonly payments: readonly number[];
  /** The index of the last action that no tool can repeat; -1 if there is none. */
  readonly lastOther: number;
}

export function readMoves({ interventions, scenario }: PageSession): Recorded {
  const commands: readonly FaultCommand[] = interventions.map((command) => ({ ...command }));
  const moves: RecordedMove[] = [];
  const payments: number[] = [];
  let lastOther = -1;
  let first: FaultCommand = { do: '' };
  for (const [index, command] of commands.entries()) {
    if (!command.joins) first = command;
    // A tool adds commands for the messages that it catches, and for the payments and partners of a liar.
    const isPart = first !== command && (first.do !== command.do || ['cut', 'lift'].includes(first.do));
    if (isPart || command.do === 'control' || command.do === 'choose') continue;
    const scripted = scenario.commands.filter(({ atMs }) => atMs <= Number(command.atMs));
    const earlier = [...scripted.map((other) => ({ ...other })), ...commands.slice(0, index)];
    if (isStillLying(command, earlier)) continue;
    const end = commands.findIndex((later, at) => at > index && !later.joins);
    const action = commands.slice(index, end < 0 ? undefined : end);
    const use = readUse(command, action, earlier, scenario.protocol.replicas);
    if (use !== null) moves.push({ ...use, index, at: toMicroseconds(Number(command.atMs)) });
    else if (affects(command, 'client')) payments.push(index);
    else lastOther = index;
  }
  return { moves, payments, lastOther };
}

function isStillLying(command: FaultCommand, earlier: readonly FaultCommand[]): boolean {
  const last = earlier.findLast((other) => other.do === 'behave' && other.replica === command.replica);
  return command.do === 'behave' && command.as !== 'honest' && last !== undefined && last.as !== 'honest';
}

/** @param action the command and those that join it */
function readUse(
  command: FaultCommand,
  action: readonly FaultCommand[],
  earlier: readonly FaultCommand[],
  replicas: number,
): Use | null {
  const { do: name, replica, message, from, to, type, view } = command;
  const cure = (tool: FaultTool): Use => ({ tool, fault: { commands: [command] } });
  const onReplica = (tool: FaultTool, id: unknown): Use | null =>
    typeof id === 'number' ? { tool, fault: { tool, target: { kind: 'replica', replica: id } } } : null;
  const isAllOfOne = Array.isArray(from) && from.length === 1 && (to ?? type ?? view) === undefined;
  const sender: unknown = isAllOfOne ? from[0] : undefined;
  if (name === 'crash') return onReplica(name, replica);
  if (name === 'recover') return cure('crash');
  if (name === 'behave') return command.as === 'honest' ? cure('lie') : onReplica('lie', replica);
  if (name === 'corrupt') return Number(command.delta) < 0 ? cure(name) : onReplica(name, replica);
  if (name === 'heal') return cure('partition');
  if (name === 'drop-all') return onReplica('drop', sender);
  if (name === 'delay-all') return onReplica('delay', sender);
  if (name === 'lift' && isAllOfOne) {
    const rule = earlier.findLast(
      (other) => other.do.endsWith('-all') && String(other.from) === String(from),
    );
    return cure(rule?.do === 'delay-all' ? 'delay' : 'drop');
  }
  if (name === 'drop' || name === 'delay')
    return { tool: name, fault: { tool: name, target: { kind: 'message', id: String(message) } } };
  const side = findSide(action, replicas);
  return side.length > 0 ? { tool: 'partition', turn: formatPartition(side) } : null;
}

/**
 * A player can act only between deliveries, so each move comes at the last chance before its time, or else
 * at the first one after it. Null if neither way reaches the goal.
 */
export async function solveWith(begun: GameState, moves: readonly RecordedMove[]): Promise<GameState | null> {
  for (const isEarly of [true, false]) {
    let game = begun;
    for (const move of moves) game = (await repeatMove(game, move, isEarly)) ?? game;
    const end = await nullIfImpossible(runRehearsal(game));
    if (end?.outcome === 'solved') return end;
  }
  return null;
}

/** Null if the move is not possible around its time. */
async function repeatMove(from: GameState, move: RecordedMove, isEarly: boolean): Promise<GameState | null> {
  const { run, cursor } = from.start;
  const due = move.at - run.recording.log.index.timeOf(cursor - 1);
  for (let game = from; game.outcome === null && game.turns.length < MAX_TURNS;) {
    if (game.elapsed >= due) return makeMove(game, move);
    const next = await afterTurn(game, DELIVER);
    const early = isEarly && next.elapsed > due ? await makeMove(game, move) : null;
    if (early !== null) return early;
    game = next;
  }
  return null;
}

async function makeMove(game: GameState, move: RecordedMove): Promise<GameState | null> {
  const turn =
    'turn' in move ? move.turn : listToolMoves(game).find(({ fault }) => isSame(fault, move.fault))?.turn;
  return turn === undefined ? null : nullIfImpossible(afterTurn(game, turn));
}

function isSame(offered: Fault, made: Fault): boolean {
  if ('tool' in offered || 'tool' in made) return JSON.stringify(offered) === JSON.stringify(made);
  const keyOf = ({ do: name, replica, from }: FaultCommand): string => `${name} ${replica ?? from}`;
  return offered.commands.some((command) => made.commands.map(keyOf).includes(keyOf(command)));
}
