/** Puts the requests that replicas hold outside their logs into words. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { formatCount } from '../../../core/text/names.ts';
import type { Board } from '../../../session/frames/board.ts';
import type { HeldRequest, HeldRequests } from '../../../session/frames/requests.ts';
import { groupName } from '../../../session/narration/text/replicas.ts';
import { nameRequest } from '../../format/requests.ts';
import { textWidth } from '../parts/measure.ts';

const MS = 1_000;
const SECOND = 1_000_000;

export function heldHeading({ kind }: Pick<Board, 'kind'>): string {
  if (kind === 'tree') return 'Not in the chain';
  return kind === 'graph' ? 'Not in the graph' : 'Not in the log';
}

/** "Account 1", "Account 1’s read" */
function nameSender({ kind, account, client }: HeldRequest): string {
  // Account 0 is the gateway, which only signs for others.
  if (!account) return `Client ${client}`;
  return kind === 'read' ? `Account ${account}’s read` : `Account ${account}`;
}

/** "Account 1 +2" */
function nameWithCount(request: HeldRequest, more: number): string {
  return more > 0 ? `${nameSender(request)} +${more}` : nameSender(request);
}

/** "200 ms", "1.2 s", "14 s". It stays short, so that its column need not grow. */
function formatDuration(duration: TimeUs): string {
  if (duration < SECOND) return `${Math.floor(duration / MS)} ms`;
  const seconds = duration / SECOND;
  return `${seconds < 10 ? Math.floor(10 * seconds) / 10 : Math.floor(seconds)} s`;
}

/** The request that a replica has held longest, and its time: ["Account 1 +2", "200 ms"]. */
export function cellWords({ overdue, others }: HeldRequests): readonly [who: string, time: string] {
  const [oldest] = overdue;
  const more = overdue.length - 1 + others;
  return [nameWithCount(oldest, more), formatDuration(oldest.heldFor)];
}

/** "Not in the chain: Account 1 +1, 200 ms at R1, R2 and R3 · and more". It names as many senders as fit. */
export function summariseHeld(board: Board, width: number, font: number): string {
  const { held = [] } = board;
  const copies = held.flatMap(({ replica, overdue }) => overdue.map((request) => ({ ...request, replica })));
  const oldestFirst = copies.toSorted((a, b) => b.heldFor - a.heldFor);
  const phrases = [...groupBy(oldestFirst, nameSender).values()].flatMap((same) => {
    const [oldest] = same;
    if (oldest === undefined) return [];
    const time = formatDuration(oldest.heldFor);
    const isEven = same.every(({ heldFor }) => formatDuration(heldFor) === time);
    const replicas = [...new Set(same.map(({ replica }) => replica))];
    const requests = new Set(same.map(({ client, timestamp }) => `${client} ${timestamp}`));
    const name = nameWithCount(oldest, requests.size - 1);
    return `${name}, ${isEven ? '' : 'up to '}${time} at ${groupName(replicas)}`;
  });
  const hasOthers = held.some(({ others }) => others > 0);
  const lines = phrases.map((_, omitted) => {
    const more = omitted > 0 || hasOthers ? ['and more'] : [];
    return `${heldHeading(board)}: ${[...phrases.slice(0, phrases.length - omitted), ...more].join(' · ')}`;
  });
  return lines.find((line) => textWidth(line, font, true) <= width) ?? lines.at(-1) ?? '';
}

/** "Not in the log of R1 and R2: Account 1 pays 25 USD to account 2, held for 200 ms." */
export function describeHeld(board: Board): readonly string[] {
  const byWords = groupBy(board.held ?? [], ({ overdue, others }) => {
    const named = overdue.map((request) => `${nameRequest(request)}, held for ${inMs(request.heldFor)}`);
    return [...named, ...(others > 0 ? [`and ${formatCount(others, 'other request')}`] : [])].join('; ');
  });
  return [...byWords].map(
    ([words, alike]) =>
      `${heldHeading(board)} of ${groupName(alike.map(({ replica }) => replica))}: ${words}.`,
  );
}
