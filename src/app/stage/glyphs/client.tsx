/** The clients of a stage without a list of payments: a figure for each, and what they ask for. */

import { weightOf } from '../../../core/kernel/members.ts';
import { clientName } from '../../../core/text/display-names.ts';
import { shareOfVotes } from '../../../core/text/member-changes.ts';
import { endpointNames, formatCount, plural, repliesWords } from '../../../core/text/names.ts';
import type { ClientFrame, Frame } from '../../../session/frames/frame.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import {
  describeTally,
  isPerson,
  listNameForms,
  nameClient,
  referToPayer,
} from '../../../session/frames/text/clients.ts';
import { valueColour } from '../../format/value-colours.ts';
import type { MarkAttributes } from '../../store/hooks/use-focus.ts';
import { LEADING } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { CLIENTS_SHOWN, type Layout, TEXT } from '../../widgets/geometry/geometry.ts';
import { useNamed } from '../../widgets/names.ts';
import { Label, Sign } from './label.tsx';
import { type LabelLine, lineBreakOptions } from './lines.ts';

interface ClientsProps {
  readonly frame: Frame;
  readonly layout: Layout;
  readonly selected: string | null;
  /** True leaves out what they ask for and what they are told. */
  readonly isQuiet: boolean;
  /** True if an answered client says whose replies it has believed. */
  readonly namesReplies?: boolean | undefined;
  /** By client: the letter of its request, where a lesson names it. */
  readonly letters?: Readonly<Record<string, string>> | undefined;
  readonly mark?: (...keys: readonly string[]) => MarkAttributes;
}

export function Clients(props: ClientsProps) {
  const named = useNamed();
  const { frame, layout, selected, isQuiet, namesReplies, letters, mark } = props;
  const { clientRadius: half, clientLabel } = layout;
  const hasSeats = layout.replyRow !== undefined;
  const hidden = frame.clients.length - layout.clients.length;
  const hasPeople = frame.names?.clients !== undefined;
  const staying = listStaying(frame, layout);
  const rows = layout.showsReplies ? Math.round((clientLabel.bottom - clientLabel.top) / LEADING) : Infinity;
  return (
    <>
      {layout.clients.map(({ x, y }, index) => {
        const client = frame.clients[index];
        if (client === undefined) return null;
        const isAlone = frame.clients.length === 1;
        const isGroup = hidden > 0 && index === layout.clients.length - 1;
        const hasIcon = isAlone || (isPerson(client, frame) && !isGroup);
        // Equal icons are told apart by the letters of their requests.
        const ownLetter = hasIcon && !isAlone ? tagLetter(client) : undefined;
        const letter = letters?.[client.id] ?? ownLetter;
        const isNamed = hasNameInside(layout, index) || hidden > 0;
        const name = isNamed && client.request ? clientName(client.onlyAccount, frame.names) : null;
        const face = name ? (
          <text y={4}>{[...name].slice(0, 3).join('')}</text>
        ) : (
          <Sign kind="client" x={0} y={0} />
        );
        // "+2" makes sense only after another figure.
        const groupFace =
          index === 0 ? <Sign kind="client" x={0} y={0} /> : <text y={4}>{`+${hidden + 1}`}</text>;
        const withoutIcon = isGroup ? groupFace : <text y={4}>{client.id}</text>;
        const isInRow = layout.clients.some((other) => isNextTo(other, { x, y }, half));
        const tag = placeTag(layout, isInRow, x, name !== null);
        const more = isGroup ? ` and ${hidden} more` : '';
        return (
          // biome-ignore lint/a11y/useSemanticElements: SVG cannot contain HTML buttons.
          <g
            key={client.id}
            className={hasPeople ? 'client is-outlined' : 'client'}
            fontSize={TEXT}
            transform={`translate(${x} ${y})`}
            role="button"
            tabIndex={-1}
            aria-pressed={client.id === selected}
            aria-label={named(
              `${describeClient(client, hasSeats)}${letter ? `, called ${letter}` : ''}${more}`,
            )}
            data-client={client.id}
            {...mark?.(markKey.endpoint(client.id))}
          >
            <rect
              className="ground"
              x={-half - 3}
              y={-half}
              width={2 * half + 6}
              height={2 * half}
              rx={hasPeople ? half / 2 : half}
            />
            {hasIcon ? face : withoutIcon}
            {letter && <ValueTag letter={letter} colour={valueColour(frame, letter)} {...tag} />}
          </g>
        );
      })}
      <g {...mark?.(...frame.clients.map(({ id }) => markKey.endpoint(id)))}>
        {frame.clients.map((client, index) => {
          const box = layout.movedClients?.get(index);
          if (box === undefined) return null;
          const below = { ...box, top: box.top + 2 * half + 2 };
          const near = { x: (box.left + box.right) / 2, y: 0 };
          return <Label key={client.id} lines={ownLines(client, frame)} box={below} near={near} />;
        })}
        {staying.length > 0 && (
          <Label
            lines={
              isQuiet
                ? [nameLine(staying, frame)]
                : [
                    ...clientLines({ ...frame, clients: staying }, rows),
                    ...(namesReplies ? replyLines(frame) : []),
                  ]
            }
            box={clientLabel}
            near={{ x: 0, y: clientLabel.bottom }}
          />
        )}
      </g>
    </>
  );
}

/** True if two figures of this radius stand in a row, and leave no room for a tag between them. */
function isNextTo(one: Point, other: Point, radius: number): boolean {
  const apart = Math.abs(one.x - other.x);
  return one.y === other.y && apart > 0 && apart < 6 * radius;
}

/** A crowded side of a cut has no room for a name beside the figure. */
function hasNameInside({ movedClients, clientRadius }: Layout, index: number): boolean {
  const box = movedClients?.get(index);
  return box !== undefined && box.bottom - box.top < 2 * clientRadius + LEADING;
}

/** The clients that have not moved to a side of a cut. */
function listStaying({ clients }: Frame, { movedClients }: Layout): readonly ClientFrame[] {
  return clients.filter((_, index) => !movedClients?.has(index));
}

/** A longer name does not fit on a tag, and the board shows it. */
function tagLetter({ request }: ClientFrame): string | undefined {
  return request?.letter?.length === 1 ? request.letter : undefined;
}

/** The words of a client that stands by itself. */
function ownLines(client: ClientFrame, frame: Frame): LabelLine[] {
  return [{ forms: listNameForms(client, frame), tone: 'strong' }, stateLine(client, [])];
}

function ValueTag({ letter, colour, x, y }: Point & { readonly letter: string; readonly colour: string }) {
  return (
    <g className="client-value" data-colour={colour} transform={`translate(${x} ${y})`}>
      <rect x={-9} y={-7} width={17} height={17} rx={3} />
      <text x={-0.5} y={6}>
        {letter}
      </text>
    </g>
  );
}

/** The tag's place from its client's middle. It clears the next client, and the words above and below. */
function placeTag(layout: Layout, isInRow: boolean, x: number, hasName: boolean): Point {
  const { clientRadius: half, width } = layout;
  const aside = half + (hasName ? 10 : 5);
  const isAtEdge = x + aside + half > width;
  if (!isInRow) return { x: isAtEdge ? -aside : aside, y: 4 - half };
  return { x: half - 1, y: half };
}

/** It tells how many replies are needed only when the picture does, because a lesson may ask for that. */
export function describeClient(client: ClientFrame, hasSeats: boolean): string {
  const { request, unknown } = client;
  if (unknown === true) return `Client ${client.id}, whose requests are not known here`;
  if (request === null) return `Client ${client.id}, no request yet`;
  const held = `${weightOf(request, request.equal)} of ${request.threshold}`;
  const showsCount = hasSeats || request.equal.length > 0;
  const waiting = showsCount ? `waiting, ${repliesWords(held, request.threshold, request)}` : 'waiting';
  const outcome = request.outcome ?? waiting;
  const tally = client.tallies?.[0];
  const replies = tally?.replies.length || tally?.missing ? `. Replies: ${describeTally(tally)}` : '';
  return `Client ${client.id}: ${request.text}, ${outcome}${replies}`;
}

/**
 * A single client also says whom it cannot reach, and what it asks for until the board names payments.
 * @param rows if there are more clients than this, those that are done come last
 */
export function clientLines(frame: Frame, rows: number = Infinity): LabelLine[] {
  const { clients, cuts, board } = frame;
  const [first, second] = clients;
  if (first === undefined) return [];
  if (second !== undefined) {
    const answered = clients.filter(({ request }) => request?.equal.length);
    if (answered.length === 0) return [nameLine(clients, frame)];
    // Once one client has a reply, it matters who still waits.
    const waiting = clients.filter(({ request }) => request?.equal.length === 0);
    const shown = [...answered, ...waiting];
    const isDone = ({ request }: ClientFrame): number => Number(request?.state !== 'waiting');
    if (shown.length > rows) shown.sort((a, b) => isDone(a) - isDone(b));
    const [common, ...others] = shown.map((client) =>
      stateLine(client, [referToPayer(shown, frame) ?? formatCount(shown.length, 'client')]),
    );
    if (common && others.length > 0 && others.every(({ forms }) => forms[0] === common.forms[0]))
      return [common];
    return shown
      .slice(0, CLIENTS_SHOWN)
      .map((client) =>
        stateLine(
          client,
          isPerson(client, frame) ? listNameForms(client, frame) : [`client ${client.id}`, client.id],
        ),
      );
  }
  const name = nameClient(first, frame) ?? 'client';
  const lines = [stateLine(first, [name]), ...cutLines(first, cuts)];
  const { request } = first;
  if (request !== null && !board?.key.length)
    lines.push({ forms: lineBreakOptions(request.operation?.text ?? request.text), tone: 'muted' });
  return lines;
}

function cutLines({ id }: ClientFrame, cuts: Frame['cuts']): LabelLine[] {
  const lost = new Set(cuts.filter((link) => link.includes(id)).flat());
  lost.delete(id);
  const forms = [`cut off from ${endpointNames([...lost])}`, `${formatCount(lost.size, 'link')} cut`];
  return lost.size === 0 ? [] : [{ forms, tone: 'muted' }];
}

/** "matching replies from R1 and R2", once the only client has its answer. */
function replyLines({ clients: [first, second] }: Frame): LabelLine[] {
  const { outcome, equal = [] } = first?.request ?? {};
  if (second !== undefined || !outcome || equal.length < 2) return [];
  const forms = [`matching replies from ${endpointNames(equal)}`, `${equal.length} matching replies`];
  return [{ forms, tone: 'muted' }];
}

/** "Alice", "client", "2 clients waiting" */
function nameLine(clients: Frame['clients'], frame: Frame): LabelLine {
  const payer = referToPayer(clients, frame);
  if (payer !== null) return { forms: [payer], tone: 'strong' };
  const waiting = clients.filter(({ request }) => request?.state === 'waiting').length;
  const busy = waiting === 0 ? [] : [`${formatCount(waiting, 'client')} waiting`, `${waiting} waiting`];
  return { forms: [...busy, plural(clients.length, 'client')], tone: 'muted', sign: 'client' };
}

/** "client: 1 of 2 replies", "c1: done" */
function stateLine({ request }: ClientFrame, names: readonly string[]): LabelLine {
  if (request === null) return { forms: names, tone: 'muted' };
  const { outcome, state, equal, threshold, balance } = request;
  const lineWithName = (words: readonly string[]): LabelLine => ({
    forms: [...words.flatMap((word) => names.map((name) => `${name}: ${word}`)), ...words],
    tone: outcome === null ? 'muted' : 'plain',
  });
  if (balance !== undefined) return lineWithName([`reads ${balance}`]);
  if (outcome !== null)
    return lineWithName(state === 'rejected' ? ['refused by the ledger', 'refused'] : ['done']);
  const [held, needed] = [weightOf(request, equal), threshold].map(
    (votes) => shareOfVotes(votes, request) ?? votes,
  );
  const count = `${held} of ${needed}`;
  return lineWithName(equal.length === 0 ? ['waiting', 'waits'] : [`${count} replies`, count]);
}
