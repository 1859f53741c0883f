/**
 * Describes a move with a tool or with several effects, because the run's caption tells only the last one.
 */
import type { Endpoint } from '../../../../../core/kernel/ids.ts';
import { endpointNames, formatCount } from '../../../../../core/text/names.ts';
import type { Intervention } from '../../../../../session/branches/intervention.ts';
import { describeGestures, joinClauses, listFaults } from '../../../lessons/text/moves.ts';
import { frameAt } from '../../../script/service/reading.ts';
import { stretchOf } from '../../../script/service/script-state.ts';
import type { GameState } from '../state.ts';
import { findToolMove } from '../tools.ts';

/** Empty if the last turn was no such move, or if the run has gone on since. */
export function describeMove(before: GameState, game: GameState): string {
  const move = game.moves[before.moves.length];
  if (move === undefined || game.elapsed > before.elapsed) return '';
  const gestures = findToolMove(before, move)?.gestures ?? [];
  if (gestures.length > 0) return describeGestures(gestures, frameAt(stretchOf(before.scene)), String).move;
  const commands = game.scene.run.session.interventions.slice(before.scene.run.session.interventions.length);
  if (commands.length < 2) return '';
  if (commands.every((command) => command.do === 'drop')) return describeDrops(commands, before);
  // A cut or a rule also takes the messages that are on their way.
  const isLasting = commands.some((command) => ['cut', 'drop-all', 'delay-all'].includes(command.do));
  const faults = isLasting ? commands.filter((command) => !('message' in command)) : commands;
  if (faults.every((fault) => isPlainFault(fault, faults))) return `You ${joinClauses(listFaults(faults))}.`;
  return `You made the move “${move}”.`;
}

/** True if the lessons' words for this fault say all that it does. */
function isPlainFault({ do: name, from, to, view }: Intervention, all: readonly Intervention[]): boolean {
  if (name === 'cut') return all.some((other) => other.from === to && other.to === from);
  return ['crash', 'pause', 'expire', 'drop-all', 'delay-all'].includes(name) && view === undefined;
}

function describeDrops(commands: readonly Intervention[], { scene }: GameState): string {
  const { inFlight } = frameAt(stretchOf(scene));
  const dropped = inFlight.filter(({ id }) => commands.some(({ message }) => message === id));
  const [type, other] = new Set(dropped.map(({ summary }) => summary.type));
  const messages = formatCount(dropped.length, other === undefined ? `${type} message` : 'message');
  const name = (ends: readonly Endpoint[]): string => endpointNames([...new Set(ends)].sort());
  const senders = name(dropped.map(({ from }) => from));
  return `You dropped ${messages} from ${senders} to ${name(dropped.map(({ to }) => to))}.`;
}
