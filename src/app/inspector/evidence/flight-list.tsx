/**
 * The messages in flight, by due time, and the messages that the last event delivered, refused or lost. A
 * click opens a message.
 */

import type { Flight, FlightEnd, Frame } from '../../../session/frames/frame.ts';
import { endpointName, formatCount, inMs } from '../../format/names.ts';
import { describeMessage } from '../../format/value-names.ts';
import { MessageMark } from '../../parts/message-mark.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';

/** Most lines shown; the rest is only counted. */
const maxLines = 60;

export function FlightList() {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  if (frame === null) return null;
  const { fates, inFlight } = frame;
  return (
    <>
      {fates.length > 0 && (
        <section className="insp-section">
          <h3>In the last event</h3>
          <ul className="divided">
            {fates.slice(0, maxLines).map((fate) => (
              <FlightLine key={fate.id} flight={fate} when={fateWords(fate)} />
            ))}
          </ul>
        </section>
      )}
      <section className="insp-section">
        <h3>{named(headingText(frame))}</h3>
        <ul className="divided">
          {inFlight.slice(0, maxLines).map((flight) => (
            <FlightLine key={flight.id} flight={flight} when={dueWords(flight)} />
          ))}
        </ul>
        {inFlight.length > maxLines && (
          <p className="hint">and {inFlight.length - maxLines} more, due later</p>
        )}
      </section>
    </>
  );
}

/** A replica knows what it sent, but not whether it is still in flight. */
function headingText({ viewer, wayHidden, inFlight: { length } }: Frame): string {
  if (wayHidden === true) return 'What was sent is not shown';
  if (viewer !== undefined)
    return length === 0 ? 'Nothing sent lately' : `${formatCount(length, 'message')} sent lately`;
  return length === 0 ? 'Nothing is on its way' : `${formatCount(length, 'message')} on the way`;
}

function dueWords({ unsure, dueAt }: Flight): string {
  return unsure === true ? 'sent, may not have arrived' : `due ${inMs(dueAt)}`;
}

function FlightLine({ flight, when }: { readonly flight: Flight; readonly when: string }) {
  const named = useNamed();
  const { select } = useActions();
  const frame = useUi((state) => state.frame);
  return (
    <li>
      <button
        type="button"
        className="list-row bare"
        onClick={() => select({ kind: 'message', id: flight.id })}
      >
        <MessageMark type={flight.summary.type} summary={flight.summary} />
        <span className="flex-fill">
          {named(endpointName(flight.from))} → {named(endpointName(flight.to))}{' '}
          {frame && named(describeMessage(flight.summary.text, frame))}
        </span>
        <span className="hint">{when}</span>
      </button>
    </li>
  );
}

function fateWords({ fate, why }: FlightEnd): string {
  return why === null ? fate : `${fate}: ${why}`;
}
