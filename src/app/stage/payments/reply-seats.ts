/** Chooses the client whose replies the stage shows, and fits them into a few seats. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import { repliesWords } from '../../../core/text/names.ts';
import type { ClientFrame, Frame, ReplyTally, ShownReply } from '../../../session/frames/frame.ts';
import { isFooled } from '../../../session/frames/text/clients.ts';

export const MAX_REPLY_SEATS = 4;
export const SEAT = { pitch: 21, height: 18, padding: 6 } as const;

export interface ReplySeat {
  readonly senders: readonly number[];
  readonly says: string;
  readonly look: 'counts' | 'differs' | 'loses' | 'fools' | 'empty';
}

export interface ShownClient {
  readonly client: ClientFrame;
  /** Absent until replies are on their way. */
  readonly tally: ReplyTally | undefined;
}

/** The selected client, or the one that the caption is about, or the one whose replies are due next. */
export function chooseClient(frame: Frame, selected: string | null): ShownClient | undefined {
  const { clients, inFlight, narration } = frame;
  const told = narration?.request;
  const awaitsReplies = ({ id, request, tallies }: ClientFrame): boolean =>
    request?.state === 'waiting' &&
    (request.equal.length > 0 || !!tallies?.[0]?.missing || inFlight.some(({ to }) => to === id));
  const client =
    clients.find(({ id }) => id === (selected ?? told?.client)) ??
    clients.find(awaitsReplies) ??
    clients.find(({ request }) => request?.state === 'waiting') ??
    clients[0];
  if (client === undefined) return undefined;
  if (client.id === told?.client)
    return { client, tally: client.tallies?.find(({ timestamp }) => timestamp === told.timestamp) };
  const tally = client.tallies?.[0];
  // An old answer would be taken for that of the caption's client, who stands elsewhere on the stage.
  const keepsAnswer = tally?.isAccepted && (told === undefined || client.id === selected);
  return { client, tally: keepsAnswer || awaitsReplies(client) ? tally : undefined };
}

/** If there are too many replies for a seat each, equal ones share a seat. */
export function seatReplies({ request }: ClientFrame, tally: ReplyTally): readonly ReplySeat[] {
  const { replies, isAccepted, missing } = tally;
  const differing = replies.filter(({ standing }) => standing === 'differs');
  const counted = replies.filter(({ standing }) => standing === 'counts');
  const lacking = request?.weights ? 1 : Math.max(1, (request?.threshold ?? 1) - counted.length);
  const free = isAccepted ? 0 : lacking;
  const fits = differing.length + counted.length + free <= MAX_REPLY_SEATS;
  const seat = (some: readonly ShownReply[], look: ReplySeat['look']): readonly ReplySeat[] =>
    [...groupBy(some, ({ from, version }) => (fits ? from : version)).values()].map((equal) => ({
      senders: equal.map(({ from }) => from),
      says: equal[0].says,
      look,
    }));
  const why = missing && (missing.withheld.length > 0 ? 'withheld' : 'lost');
  const empty: ReplySeat = { senders: [], says: why ?? (fits ? '' : `${free} more`), look: 'empty' };
  return [
    ...seat(differing, isAccepted ? 'loses' : 'differs'),
    ...seat(counted, isFooled(tally) ? 'fools' : 'counts'),
    ...new Array<ReplySeat>(fits ? free : Math.min(1, free)).fill(empty),
  ].slice(-MAX_REPLY_SEATS);
}

/** "1 of 2 equal replies", and its shorter forms. */
export function countReplies({ request }: ClientFrame, tally: ReplyTally): readonly string[] {
  if (request === null) return [];
  const senders = tally.replies.filter(({ standing }) => standing === 'counts').map(({ from }) => from);
  const held = weightOf(request, senders);
  const needed = tally.isAccepted && !request.weights ? held : request.threshold;
  const count = `${held} of ${needed}`;
  return request.weights ? [`${count} votes`, count] : [repliesWords(count, needed), `${count} equal`];
}
