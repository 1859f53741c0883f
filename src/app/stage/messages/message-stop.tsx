/** A button over the mark of the message that has the keyboard focus. It moves with the mark. */

import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';
import { joinWithAnd } from '../../../core/text/names.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import { endpointName, inMs } from '../../format/names.ts';
import { describeMessage } from '../../format/value-names.ts';
import { carriedLetters } from '../../format/values.ts';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { pointAt } from '../../widgets/geometry/curve.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import { curveForLink } from '../../widgets/geometry/link-curves.ts';
import { useNamed } from '../../widgets/names.ts';
import type { MessageLayer } from './message-layer.ts';
import { flightProgress } from './message-path.ts';

interface MessageStopProps {
  readonly flight: Flight;
  readonly layer: RefObject<MessageLayer | null>;
  readonly layout: Layout;
  readonly onLeave: () => void;
}

export function MessageStop({ flight, layer, layout, onLeave }: MessageStopProps) {
  const named = useNamed();
  const { clock } = usePage();
  const { pickTarget } = useActions();
  const frame = useUi((state) => state.frame);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const place = () => {
      const element = button.current;
      if (element === null) return;
      const share = flightProgress(flight, { time: clock.time(), stepped: false });
      const own = pointAt(curveForLink(layout, flight.from, flight.to), share);
      const { x, y } = layer.current?.find(flight.id) ?? own;
      element.style.left = `${x * layout.zoom}px`;
      element.style.top = `${y * layout.zoom}px`;
    };
    place();
    return clock.subscribe(place);
  }, [clock, flight, layer, layout]);
  // The previous message's button has just gone, and the focus must not seem lost.
  useLayoutEffect(() => button.current?.focus({ preventScroll: true }), []);
  return (
    <button
      ref={button}
      type="button"
      className="message-stop"
      data-message={flight.id}
      aria-label={frame === null ? undefined : named(describeFlight(flight, frame))}
      onClick={(event) => {
        event.stopPropagation();
        void pickTarget({ kind: 'message', id: flight.id });
      }}
      onBlur={onLeave}
    />
  );
}

function describeFlight({ summary, from, to, dueAt, unsure }: Flight, frame: Frame): string {
  const when = unsure === true ? 'sent, fate unknown' : `due ${inMs(dueAt)}`;
  const ends = `from ${endpointName(from)} to ${endpointName(to)}`;
  const letters = carriedLetters(frame, summary);
  const carried = letters.length === 0 ? '' : `, carries ${joinWithAnd(letters)}`;
  return `${describeMessage(summary.text, frame)}${carried}, ${ends}, ${when}`;
}
