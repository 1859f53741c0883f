/** The messages on their way between the cities. They move with the run's clock, outside of React. */
import { useLayoutEffect, useRef } from 'react';
import { usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { MessageMark } from '../../../app/widgets/marks.tsx';
import type { Flight } from '../../../session/frames/frame.ts';
import type { Atlas } from './atlas.ts';
import { type Marks, placeOfFlight } from './marks.ts';

interface FlightsProps {
  readonly flights: readonly Flight[];
  readonly atlas: Atlas;
  readonly tokens: Marks['tokens'];
}

export function Flights({ flights, atlas, tokens }: FlightsProps) {
  const { clock } = usePage();
  const styles = useUi((state) => state.info?.protocol.messages);
  const layer = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const marks = layer.current?.querySelectorAll('span');
    const place = () => {
      for (const [at, flight] of flights.entries()) {
        const { x, y, heading } = placeOfFlight(atlas, tokens, flight, clock.time());
        marks?.[at]?.style.setProperty('translate', `${x}px ${y}px`);
        marks?.[at]?.style.setProperty('--heading', `${heading}rad`);
      }
    };
    place();
    return clock.subscribe(place);
  }, [clock, flights, atlas, tokens]);
  return (
    <div ref={layer} aria-hidden="true">
      {flights.map(({ id, summary }) => (
        <span key={id} className="map-flight">
          <MessageMark style={styles?.find(({ type }) => type === summary.type)} hollow={summary.hollow} />
        </span>
      ))}
    </div>
  );
}
