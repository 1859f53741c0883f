/** Turns a highlight into the links that it lights. */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import type { Highlight } from '../../store/state/tools.ts';
import type { LinkEnds } from '../../widgets/geometry/link-words.ts';

/** The messages that have a mark on the stage: those in flight, and those that have just ended. */
function listMarkedMessages({ inFlight, fates, earlierDrops = [] }: Frame): readonly Flight[] {
  return [...inFlight, ...fates, ...earlierDrops];
}

/** A relayed message lights each link on its way. */
export function listLitLinks({ links, messages }: Highlight, frame: Frame): readonly LinkEnds[] {
  const ids = new Set(messages);
  const flights = listMarkedMessages(frame).filter(({ id }) => ids.has(id));
  const exists = (end: Endpoint): boolean =>
    typeof end === 'number' ? end < frame.replicas.length : frame.clients.some(({ id }) => id === end);
  return [...links, ...flights.flatMap(listHops)].filter(
    ([from, to]) => from !== to && exists(from) && exists(to),
  );
}

function listHops({ from, via = [], to }: Flight): readonly LinkEnds[] {
  const senders = [from, ...via.map(({ replica }) => replica)];
  return senders.map((sender, hop) => [sender, senders[hop + 1] ?? to]);
}
