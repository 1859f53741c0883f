/**
 * The clients' column in the sandbox: a name, and below it what they ask for, or the seats for replies. A
 * phone has no room for it, and shows the seats below the ring.
 */

import type { ReactNode } from 'react';
import { replicaName, splitWords } from '../../../core/text/display-names.ts';
import { replicaInitial } from '../../../core/text/initials.ts';
import type { ClientFrame, Frame } from '../../../session/frames/frame.ts';
import { isFooled, listNameForms, nameClient, referToPayer } from '../../../session/frames/text/clients.ts';
import { valueColour } from '../../format/value-colours.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { type Box, LEADING } from '../../widgets/geometry/boxes.ts';
import { CLIENTS_SHOWN, endpointPosition, type Layout, TEXT } from '../../widgets/geometry/geometry.ts';
import { asDisplayed } from '../../widgets/measured-names.ts';
import { useNamed } from '../../widgets/names.ts';
import { useOpenChoice } from '../gestures/gestures.ts';
import { cutLines, listStaying, tagLetter, ValueTag } from './client.tsx';
import { Label, Sign } from './label.tsx';
import { estimateWidth, fitLines, type LabelLine, SIGN_WIDTH } from './lines.ts';
import { chooseClient, countReplies, type ReplySeat, type ShownClient, seatReplies } from './reply-seats.ts';
import './client-column.css';

const SEAT = { pitch: 21, height: 18, padding: 6, inRow: 3 } as const;
const TAG_WIDTH = 21;

interface ClientRepliesProps {
  readonly frame: Frame;
  readonly layout: Layout;
  readonly hasBubble: boolean;
}

export function ClientReplies({ frame, layout, hasBubble }: ClientRepliesProps): ReactNode {
  const selected = useUi(({ selection }) => (selection?.kind === 'client' ? selection.client : null));
  const isRowFree = useOpenChoice() === null && !hasBubble;
  const clients = layout.hasClientColumn ? listStaying(frame, layout) : frame.clients;
  const shown = chooseClient({ ...frame, clients }, selected);
  if (shown === undefined) return null;
  return (
    <svg
      className="stage-svg stage-figures"
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      fontSize={TEXT}
      aria-hidden="true"
    >
      {layout.hasClientColumn ? (
        <Column {...shown} frame={frame} layout={layout} isSelected={selected !== null} />
      ) : (
        isRowFree && <Row {...shown} frame={frame} layout={layout} />
      )}
    </svg>
  );
}

interface PartProps extends ShownClient {
  readonly frame: Frame;
  readonly layout: Layout;
}

/** The count stands below the seats, if the row is high enough. */
function Row({ client, tally, frame, layout: { replyRow: row } }: PartProps): ReactNode {
  if (tally === undefined || row === undefined) return null;
  const seats = seatReplies(client, tally);
  const start = row.left + SIGN_WIDTH;
  const pitch = (row.right - start) / Math.max(SEAT.inRow, seats.length);
  // While a card gives way to the stage, the stage is too narrow for any seat.
  if (pitch < 2 * SEAT.padding + 4) return null;
  const count = `${nameClient(client, frame) ?? 'The client'} has ${countReplies(client, tally)[0]}`;
  const below = { ...row, left: start, top: row.top + SEAT.pitch };
  return (
    <>
      <Sign kind={isFooled(tally) ? 'broken' : 'client'} x={row.left + 6} y={row.top + SEAT.height / 2} />
      {seats.map((seat, index) => {
        const left = start + index * pitch;
        const box = { ...row, left, right: left + pitch - 4 };
        return <Seat key={seat.senders.join() || -1 - index} seat={seat} frame={frame} box={box} />;
      })}
      <Label lines={[{ forms: [count], tone: 'plain' }]} box={below} near={{ x: 0, y: 0 }} />
    </>
  );
}

function Column({
  client,
  tally,
  frame,
  layout,
  isSelected,
}: PartProps & { readonly isSelected: boolean }): ReactNode {
  const lastRow = layout.clientRows?.at(-1);
  // A list has names and states of its own, so only one client's replies or request stand below it.
  const column = { ...layout.clientLabel, ...(lastRow && { top: lastRow.bottom + LEADING / 2 }) };
  const middle = { x: (column.left + column.right) / 2, y: 0 };
  const top = lastRow
    ? column.top + LEADING + 2
    : endpointPosition(layout, client.id).y + layout.clientRadius + 6;
  const body = { ...column, top };
  const listed = tally || isSelected ? [client] : listStaying(frame, layout);
  const name: LabelLine = { forms: nameClients(listed, frame), tone: 'strong' };
  const seats = tally ? seatReplies(client, tally) : [];
  const fitsSeats = body.top + seats.length * SEAT.pitch <= layout.foot.bottom;
  if (lastRow && !(fitsSeats && (tally || isSelected))) return null;
  const notes = cutLines(client, frame.cuts);
  if (tally && isFooled(tally)) notes.unshift({ forms: ['wrong answer'], tone: 'broken', sign: 'broken' });
  if (tally) notes.unshift({ forms: countReplies(client, tally), tone: 'plain' });
  const requests = tally ? [] : listRequests(listed, body);
  const notesTop = requests.at(-1)?.bottom ?? body.top + seats.length * SEAT.pitch;
  const listsAllPayments = frame.board?.key.every(
    ({ letter, refused, skipped, isLost }) =>
      !(refused || skipped || isLost) &&
      requests.some((request) => request.letter === letter && request.fits),
  );
  return (
    <g className={listsAllPayments ? 'lists-all-payments' : undefined}>
      <Label lines={[name]} box={column} near={middle} />
      {requests.map(({ id, letter, line, ...box }) => (
        <g key={id}>
          {letter && (
            <ValueTag letter={letter} colour={valueColour(frame, letter)} x={body.left + 9} y={box.top + 6} />
          )}
          <Label lines={[line]} box={box} near={letter ? { x: 0, y: 0 } : middle} />
        </g>
      ))}
      {seats.map((seat, row) => (
        <Seat
          key={seat.senders.join() || -1 - row}
          seat={seat}
          frame={frame}
          box={{ ...body, top: body.top + row * SEAT.pitch }}
        />
      ))}
      <Label lines={notes} box={{ ...body, top: notesTop }} near={middle} />
    </g>
  );
}

function nameClients(clients: readonly ClientFrame[], frame: Frame): readonly string[] {
  const [first] = clients;
  if (first && clients.length === 1) return listNameForms(first, frame);
  return [referToPayer(clients, frame) ?? `${clients.length} clients`];
}

/** The open requests, each with the box of its words. */
function listRequests(clients: readonly ClientFrame[], body: Box) {
  const rows = clients.length < CLIENTS_SHOWN ? 3 : 2;
  let bottom = body.top;
  return clients.slice(0, CLIENTS_SHOWN).flatMap((client) => {
    const { id, request } = client;
    if (request?.state !== 'waiting') return [];
    const words =
      request.operation?.short ?? (request.account === undefined ? request.text : 'read the balance');
    const letter = tagLetter(client);
    const left = body.left + (letter ? TAG_WIDTH : 0);
    const line: LabelLine = {
      forms: [wrapWords(words, body.right - left), 'waiting'],
      tone: 'plain',
    };
    const top = bottom;
    const fitted = fitLines([line], body.right - left, rows);
    bottom += fitted.length * LEADING + 5;
    return { ...body, left, top, bottom, id, letter, line, fits: fitted[0]?.text !== 'waiting' };
  });
}

function wrapWords(text: string, width: number): string {
  const rows: string[] = [];
  for (const word of splitWords(text)) {
    const fits = rows.length > 0 && estimateWidth(asDisplayed(`${rows.at(-1)} ${word}`)) <= width;
    rows.push(fits ? `${rows.pop()} ${word}` : word);
  }
  return rows.join('\n');
}

interface SeatProps {
  readonly seat: ReplySeat;
  readonly frame: Frame;
  readonly box: Box;
}

function Seat({ seat: { senders, says, look }, frame: { names }, box }: SeatProps): ReactNode {
  const named = useNamed();
  const width = box.right - box.left;
  const right = width - SEAT.padding;
  const [first = 0] = senders;
  const room = right - SEAT.padding - estimateWidth(says) - 4;
  const hasRoom = estimateWidth(replicaName(first, names)) <= room;
  const sender = hasRoom ? replicaName(first, names) : replicaInitial(first, names);
  return (
    <g className={`reply-seat is-${look}`} transform={`translate(${box.left} ${box.top})`}>
      <rect width={width} height={SEAT.height} rx={5} />
      {senders.length > 0 && (
        <text x={SEAT.padding} y={13.3}>
          {senders.length > 1 ? `${senders.length} ×` : sender}
        </text>
      )}
      <text className="reply-value" x={right} y={13.3}>
        {named(room < TEXT ? says.replace(/\s[A-Z]+$/, '') : says)}
      </text>
    </g>
  );
}
