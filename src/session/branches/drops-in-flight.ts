/**
 * A standing rule or a cut acts on what is sent after it. A person who makes one also means the messages
 * that the picture shows. So the action has a further command for each of them. In the same way,
 * lifting a rule that holds messages delivers them.
 */

import { fitsPattern } from '../../core/kernel/commands/standing-rules.ts';
import type { MessagePattern } from '../../core/kernel/commands/types.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import type { Flight, Frame } from '../frames/frame.ts';
import { isHeldBack } from '../frames/holding.ts';
import type { Intervention } from './intervention.ts';

/** Each drop is a command. More would make the page wait for seconds, so the rule then stands alone. */
export const MAX_DROPS = 1000;

export function dropsInFlight(pattern: MessagePattern, frame: Frame): readonly Intervention[] {
  return commandsInFlight([{ ...pattern, do: 'drop-all', atMs: 0 }], frame);
}

export function commandsInFlight(
  commands: readonly ScenarioCommand[],
  { inFlight, at }: Frame,
): readonly Intervention[] {
  const further = inFlight.flatMap((flight): readonly Intervention[] => {
    const cause = commands.find((command) => catches(command, flight));
    if (cause?.do === 'delay-all') return [{ do: 'delay', message: flight.id, byMs: cause.byMs }];
    return cause === undefined ? [] : [{ do: 'drop', message: flight.id }];
  });
  const lifts = commands.flatMap((command) => (command.do === 'lift' ? command : []));
  const deliveries = inFlight
    .filter(
      (flight) => isHeldBack(flight, at) && lifts.some((lift) => fitsPattern(lift, flight, flight.summary)),
    )
    .map(({ id }) => ({ do: 'deliver', message: id }));
  return further.length > MAX_DROPS ? deliveries : [...further, ...deliveries];
}

function catches(command: ScenarioCommand, flight: Flight): boolean {
  const { from, to, summary, atSender } = flight;
  if (command.do === 'drop-all') return fitsPattern(command, flight, summary);
  if (atSender) return false;
  if (command.do === 'delay-all') return fitsPattern(command, flight, summary);
  if (command.do === 'cut') return command.from === from && command.to === to;
  if (command.do !== 'partition' || typeof from !== 'number' || typeof to !== 'number') return false;
  return !command.groups.some((group) => group.includes(from) && group.includes(to));
}
