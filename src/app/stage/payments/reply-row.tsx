/** A lesson that shows people and their balances has the seats for replies in a row below the ring. */

import type { ReactNode } from 'react';
import type { Frame } from '../../../session/frames/frame.ts';
import { isFooled, nameClient } from '../../../session/frames/text/clients.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import type { Box } from '../../widgets/geometry/boxes.ts';
import { useOpenChoice } from '../gestures/gestures.ts';
import { Label, Sign } from '../glyphs/label.tsx';
import { SIGN_WIDTH } from '../glyphs/lines.ts';
import { chooseClient, countReplies, SEAT, seatReplies } from './reply-seats.ts';
import { Seat } from './seat.tsx';

const LEAST_SEATS = 3;

/** The count stands below the seats, if the row is high enough. */
export function ReplyRow({ frame, row }: { readonly frame: Frame; readonly row: Box }): ReactNode {
  const selected = useUi(({ selection }) => (selection?.kind === 'client' ? selection.client : null));
  const isChoosing = useOpenChoice() !== null;
  const { client, tally } = chooseClient(frame, selected) ?? {};
  if (client === undefined || tally === undefined || isChoosing) return null;
  const seats = seatReplies(client, tally);
  const start = row.left + SIGN_WIDTH;
  const pitch = (row.right - start) / Math.max(LEAST_SEATS, seats.length);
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
