/** What happened at a mark on a lane of the diagram. */
import type { SimCommand } from '../../../core/kernel/commands/types.ts';
import type { Endpoint, TimeUs } from '../../../core/kernel/ids.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { parseEnvelopeId } from '../../../core/kernel/trace.ts';
import { describeCommand } from '../../../core/text/commands.ts';
import { endpointName } from '../../../core/text/names.ts';

/**
 * A mark on a lane of the diagram. `name`: the state that was reached. `command`: what was done to the run.
 */
interface OnLane {
  readonly kind: string;
  readonly lane: Endpoint | null;
  readonly name: string;
  readonly number: number | null;
  readonly at: TimeUs;
  readonly command?: SimCommand;
}

/** "R2 prepared, slot 3, 40 ms", "c0 asks, 0 ms", "R1 crashes, 120 ms" */
export function laneMarkWords({ kind, lane, name, number, at, command }: OnLane): string {
  // The diagram does not know the titles of the lies. A click on the mark tells which one it is.
  if (command?.do === 'behave' && command.as !== 'honest') return `R${command.replica} lies, ${inMs(at)}`;
  if (command !== undefined)
    return `${describeCommand(command, () => 'one more request', describeMessage(command))}, ${inMs(at)}`;
  const what =
    kind === 'submitted'
      ? 'asks'
      : kind === 'accepted'
        ? 'accepts a result'
        : kind === 'executed' && name === ''
          ? `executed slot ${number}`
          : `${name}${number === null ? '' : `, slot ${number}`}`;
  return `${lane === null ? '' : `${endpointName(lane)} `}${what}, ${inMs(at)}`;
}

function describeMessage(command: SimCommand): string | null {
  if (!('message' in command) || typeof command.message !== 'string') return null;
  const { from, to } = parseEnvelopeId(command.message);
  return `a message from ${endpointName(from)} to ${endpointName(to)}`;
}
