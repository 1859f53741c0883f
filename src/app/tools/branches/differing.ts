/** Lists the replicas and clients that differ between two branches at one moment. Pure. */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import { renumberAfter } from '../../../core/text/display-names.ts';
import type { ClientFrame, Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import { shortDigest } from '../../format/names.ts';

export interface SeatDifference {
  readonly seat: Endpoint;
  /** "R2: view 1 here, 0 there" */
  readonly words: string;
}

/**
 * Replicas in order, then clients.
 * @param same false if two protocols run: their replicas go through different phases, so only clients count
 */
export function differingSeats(here: Frame, there: Frame, same = true): readonly SeatDifference[] {
  const replicas = (same ? here.replicas : []).flatMap((replica) => {
    const other = there.replicas[replica.id];
    return other === undefined
      ? []
      : firstDifference(`R${replica.id}`, replica.id, replicaFacts(replica), replicaFacts(other), here.names);
  });
  const clients = here.clients.flatMap((client) => {
    const other = there.clients.find(({ id }) => id === client.id);
    return other === undefined
      ? []
      : firstDifference(client.id, client.id, clientFacts(client, same), clientFacts(other, same));
  });
  return [...replicas, ...clients];
}

/** Names and values, the most important first. */
type Facts = readonly (readonly [string, string])[];

function replicaFacts({ status, behaviour, glyph, root }: ReplicaFrame): Facts {
  return [
    ['status', status],
    ['behaviour', behaviour],
    [glyph?.viewWord ?? 'view', String(glyph?.view ?? 'none')],
    ['mode', glyph?.mode ?? 'none'],
    ['executed slot', String(glyph?.executedSlot ?? 'none')],
    ['state', shortDigest(root)],
    ...(glyph?.slots ?? []).map(({ slot, phase }) => [`slot ${slot}`, phase] as const),
  ];
}

function clientFacts({ accepted, rejected, request }: ClientFrame, same: boolean): Facts {
  const results = [
    ['accepted', String(accepted)],
    ['rejected', String(rejected)],
  ] as const;
  if (!same) return results;
  return [
    ...results,
    ['request', request === null ? 'none' : request.state],
    ['equal replies', String(request?.equal.length ?? 0)],
  ];
}

function firstDifference(
  name: string,
  seat: Endpoint,
  here: Facts,
  there: Facts,
  names?: Frame['names'],
): readonly SeatDifference[] {
  const others = new Map(there);
  const mine = new Map(here);
  for (const [fact, value] of here) {
    const other = others.get(fact) ?? 'not begun';
    if (other !== value)
      return [{ seat, words: `${name}: ${fact} ${value} here, ${renumberAfter(fact, other, names)} there` }];
  }
  const only = there.find(([fact]) => !mine.has(fact));
  return only === undefined ? [] : [{ seat, words: `${name}: ${only[0]} not begun here, ${only[1]} there` }];
}
