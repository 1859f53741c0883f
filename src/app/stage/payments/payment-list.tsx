/** The list of payments beside the ring. Each row is a button, and stands for its client. */

import { type ReactNode, useLayoutEffect } from 'react';
import { groupDigits } from '../../../core/text/names.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { isSameRequest } from '../../../session/frames/requests.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { describeTally } from '../../../session/frames/text/clients.ts';
import { followedId } from '../../format/followed.ts';
import { nameRequest } from '../../format/requests.ts';
import { valueColour } from '../../format/value-colours.ts';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { type Box, LEADING } from '../../widgets/geometry/boxes.ts';
import { TEXT } from '../../widgets/geometry/geometry.ts';
import { useNamed } from '../../widgets/names.ts';
import { Label, RowView } from '../glyphs/label.tsx';
import { type ListPlaces, PADDING, type PlacedList, type PlacedRow, placePayments } from './places.ts';
import { SEAT } from './reply-seats.ts';
import { Seat } from './seat.tsx';
import { listStateLines } from './words.ts';
import './payment-list.css';

interface PaymentListProps {
  readonly frame: Frame;
  readonly box: Box;
  readonly onPlaced: (places: ListPlaces) => void;
}

export function PaymentList({ frame, box, onPlaced }: PaymentListProps): ReactNode {
  const selected = useUi(({ selection }) => (selection?.kind === 'client' ? selection.client : null));
  const list = placePayments(frame, box, selected);
  // As text, so that the rest of the stage is laid out again only when a row has moved.
  const places = JSON.stringify(list.places);
  useLayoutEffect(() => onPlaced(JSON.parse(places)), [places, onPlaced]);
  const heading = frame.viewer === undefined ? ['Payments'] : [`Known to R${frame.viewer}`, 'Payments'];
  const restForms = countRest(list);
  const lineAt = (top: number): Box => ({ ...box, left: box.left + PADDING.x, top, bottom: top + LEADING });
  const drawLine = (forms: readonly string[], top: number): ReactNode => (
    <Label lines={[{ forms, tone: 'muted' }]} box={lineAt(top)} near={{ x: 0, y: 0 }} />
  );
  return (
    <g className="payment-list" fontSize={TEXT}>
      {drawLine(heading, box.top - 1)}
      {list.rows.map((row) => (
        <Row
          key={followedId(row.request)}
          row={row}
          frame={frame}
          rest={row === list.rows.at(-1) ? restForms[0] : undefined}
        />
      ))}
      {drawLine(restForms, list.moreTop)}
    </g>
  );
}

function countRest({ rows, more: { waiting, answered } }: PlacedList): readonly string[] {
  const rest = `${groupDigits(waiting + answered)} more`;
  if (waiting + answered === 0) return rows.length === 0 ? ['none yet'] : [];
  if (waiting === 0) return [`${rest}, all done`, rest];
  return answered === 0 ? [`${rest} waiting`, rest] : [`${rest}, ${groupDigits(waiting)} waiting`, rest];
}

interface RowProps {
  readonly row: PlacedRow;
  readonly frame: Frame;
  /** The count of the payments without a row. The arrow keys cannot reach it, so the last row tells it. */
  readonly rest: string | undefined;
}

function Row({ row, frame, rest }: RowProps): ReactNode {
  const named = useNamed();
  const mark = useMarks();
  const { request, box, tag, title, titleLeft, lines, seats } = row;
  const { followed } = frame;
  const left = box.left + PADDING.x;
  const top = box.top + PADDING.y;
  const texts = [...title, ...lines];
  // Firefox joins the lines of a drawing without spaces: "Alice to Tom25 USDon its way".
  const spokenTexts = texts.map(({ text, isTyped }) => (isTyped ? text : named(text))).join(', ');
  const description = describeRow(row, frame);
  const seatsTop = top + texts.length * LEADING + 1;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG cannot contain HTML buttons.
    <g
      className="payment"
      role="button"
      tabIndex={-1}
      aria-pressed={followed !== undefined && 'client' in followed && isSameRequest(followed, request)}
      aria-description={named(rest === undefined ? description : `${description}. And ${rest}`)}
      data-client={request.client}
      data-timestamp={request.timestamp}
      {...mark(markKey.endpoint(request.client))}
    >
      <rect
        className="payment-frame"
        x={box.left}
        y={box.top}
        width={box.right - box.left}
        height={box.bottom - box.top}
        rx={5}
      />
      <g
        className={request.letter ? 'client-value' : 'payment-blank'}
        data-colour={valueColour(frame, request.letter)}
      >
        <rect x={left} y={top + 1} width={tag} height={LEADING - 1} rx={3} />
        {request.letter && (
          <text x={left + tag / 2} y={top + 13}>
            {request.letter}
          </text>
        )}
      </g>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG cannot contain HTML elements. */}
      {/* biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: only the row is interactive. */}
      <g className="label" role="group" aria-label={spokenTexts}>
        {texts.map((line, index) => (
          <RowView
            key={line.text}
            row={line}
            x={index === 0 ? titleLeft : left}
            top={top + index * LEADING}
            share={0}
          />
        ))}
      </g>
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: the description tells the replies. */}
      <g aria-hidden="true">
        {seats.map((seat, index) => (
          <Seat
            key={seat.senders.join() || -1 - index}
            seat={seat}
            frame={frame}
            box={{ ...box, left, right: box.right - PADDING.x, top: seatsTop + index * SEAT.pitch }}
          />
        ))}
      </g>
    </g>
  );
}

/** A screen reader gets every line in its longest form, also those for which the row has no room. */
function describeRow({ request, seats }: PlacedRow, frame: Frame): string {
  const letter = request.letter ? `, called ${request.letter}` : '';
  const states = listStateLines(request, frame).map(({ forms }) => forms[0]);
  const tallies = frame.clients.find(({ id }) => id === request.client)?.tallies;
  const tally = tallies?.find(({ timestamp }) => timestamp === request.timestamp);
  const replies = tally && seats.length > 0 ? `. Replies: ${describeTally(tally)}` : '';
  return `${nameRequest(request)}${letter}: ${states.join('; ')}${replies}`;
}
