/** The moves that the line `tools:` allows. Each does what the same click does in the sandbox. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { limits } from '../../../../core/scenario/limits.ts';
import { show } from '../../../../core/scenario/problem.ts';
import { endpointName, sentenceCase } from '../../../../core/text/names.ts';
import { type Cure, listCures, nameCure } from '../../../../session/frames/cures.ts';
import {
  type Fault,
  type FaultTool,
  partitionOff,
  takesMessages,
  whyNotTarget,
} from '../../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import { isBeforeStart } from '../../../../session/run/run-start.ts';
import type { Gesture } from '../../lessons/model/gestures.ts';
import { NotNow } from '../../script/model/mistake.ts';
import { afterChange } from '../../script/service/moves.ts';
import { frameAt } from '../../script/service/reading.ts';
import { stretchOf } from '../../script/service/script-state.ts';
import type { Offer, PlayerTurn } from '../model/challenge-state.ts';
import { formatPartition, parsePartition } from '../model/tools.ts';
import { type GameState, whyOverBudget } from './state.ts';

export interface ToolMove {
  readonly turn: PlayerTurn;
  readonly fault: Fault;
  /** The clicks that make it. A cure has none, because it is a button. */
  readonly gestures: readonly Gesture[];
}

/** Whoever may cause a fault may also end it. */
const CURES: Readonly<Record<FaultTool, Cure['label']>> = {
  crash: 'Recover',
  lie: 'Stop lying',
  corrupt: 'Repair',
  partition: 'Heal',
  delay: 'Stop delaying',
  drop: 'Stop dropping',
};

/** A partition of several replicas is a move too, but there are too many to list. */
export function listToolMoves({ challenge: { tools }, scene }: GameState): readonly ToolMove[] {
  if (tools.length === 0) return [];
  const frame = frameAt(stretchOf(scene));
  const cures = listCures(frame)
    .filter(({ label }) => tools.some((tool) => CURES[tool] === label))
    .map((cure) => ({ turn: nameCure(cure), fault: { commands: cure.commands }, gestures: [] }));
  return [
    ...tools.flatMap((tool) => listOnReplicas(tool, frame)),
    ...tools.filter(takesMessages).flatMap((tool) => listOnMessages(tool, frame)),
    ...cures,
  ];
}

export function listToolOffers(game: GameState): readonly Offer[] {
  return listToolMoves(game).map(({ turn, gestures: [gesture] }) => ({
    turn,
    replica: null,
    label: turn,
    choice: null,
    refused: whyOverBudget(game, liarsAfter(game, gesture)),
    ...(gesture && { gesture }),
  }));
}

export function findToolMove(game: GameState, turn: PlayerTurn): ToolMove | undefined {
  const side = parsePartition(turn);
  if (side.length < 2) return listToolMoves(game).find((move) => move.turn === turn);
  const frame = frameAt(stretchOf(game.scene));
  const { length } = frame.replicas;
  const isAllowed = game.challenge.tools.includes('partition') && turn.length <= limits.titleCharacters;
  const hasTwoSides = side.length < length && side.every((id) => id < length);
  return isAllowed && hasTwoSides ? cutOff(side, frame) : undefined;
}

/** Throws `NotNow` if the move is over the budget, or impossible. */
export async function afterToolMove(
  game: GameState,
  { turn, fault, gestures }: ToolMove,
): Promise<GameState> {
  const { scene } = game;
  const liars = liarsAfter(game, gestures[0]);
  const refused = whyOverBudget(game, liars);
  if (refused !== null) throw new NotNow(`expected an allowed action, found ${show(turn)} (${refused})`);
  const { planSession } = await import('../../../../session/faults/service.ts');
  const graded: Fault = 'tool' in fault ? { ...fault, isGraded: true } : fault;
  const planned = await planSession(scene.run, scene.cursor, graded, scene.now);
  if ('problem' in planned) throw new NotNow(planned.problem);
  // A fault at the very start is placed before the first event.
  const from = planned.changed.interventions.every(isBeforeStart) ? 0 : scene.cursor;
  const place = await afterChange({ run: scene.run, cursor: from }, planned.changed);
  return {
    ...game,
    scene: { ...scene, ...place, since: Math.min(scene.since, place.cursor) },
    moves: [...game.moves, turn],
    liars,
  };
}

function liarsAfter({ liars }: GameState, gesture: Gesture | undefined): readonly ReplicaId[] {
  const makesLiar = gesture?.tool === 'lie' || gesture?.tool === 'corrupt';
  return makesLiar ? [...new Set([...liars, Number(gesture.target)])] : liars;
}

function listOnReplicas(tool: FaultTool, frame: Frame): readonly ToolMove[] {
  return frame.replicas.flatMap(({ id: replica }) => {
    const target = { kind: 'replica', replica } as const;
    if (whyNotTarget(tool, target, frame) !== null) return [];
    if (tool === 'partition') return cutOff([replica], frame);
    const turn = `R${replica}: ${sentenceCase(tool)}`;
    return { turn, fault: { tool, target }, gestures: [{ tool, target: `${replica}` }] };
  });
}

/** Messages of one type on one link are told apart by a number. */
function listOnMessages(tool: FaultTool, { inFlight }: Frame): readonly ToolMove[] {
  const counts = new Map<string, number>();
  return inFlight.map(({ id, from, to, summary }) => {
    const name = `${endpointName(from)}: ${sentenceCase(tool)} ${summary.type} to ${endpointName(to)}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return {
      turn: count === 1 ? name : `${name} (${count})`,
      fault: { tool, target: { kind: 'message', id } },
      gestures: [{ tool, target: id }],
    };
  });
}

function cutOff(side: readonly ReplicaId[], frame: Frame): ToolMove {
  return {
    turn: formatPartition(side),
    fault: { commands: [partitionOff(side, frame)] },
    gestures: side.map((id) => ({ tool: 'partition', target: `${id}` })),
  };
}
