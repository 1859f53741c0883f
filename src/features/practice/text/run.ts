/** Tells at the end of a round what the seat could not see. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import { type Scenario, toMicroseconds } from '../../../core/scenario/types.ts';

export function runTitle(protocol: string): string {
  return `Be a replica: a run of ${protocol}`;
}

/** @param until the time of the last decision */
export function listHappenings(
  { commands, network }: Scenario,
  { behaviours }: Manifest,
  until: TimeUs,
): readonly string[] {
  const describeLie = (as: string): string | undefined =>
    as === 'tell' ? 'changes or withholds some messages' : behaviours[as]?.title;
  const lies = commands.flatMap((command) =>
    command.do === 'behave' && command.as !== 'honest'
      ? `R${command.replica} is the liar. It ${describeLie(command.as)}.`
      : [],
  );
  const faults = commands.flatMap((command) => {
    if (toMicroseconds(command.atMs) > until) return [];
    if (command.do === 'crash') return `R${command.replica} crashed.`;
    return command.do === 'partition' || command.do === 'cut'
      ? 'At times, some replicas could not reach the others.'
      : [];
  });
  const loss =
    network.lossRate > 0
      ? [`The network lost about ${Math.round(network.lossRate * 100)} % of the messages.`]
      : [];
  return [...new Set([...(lies.length > 0 ? lies : ['Nobody lied.']), ...faults, ...loss])];
}
