/** The map: land, cities and links as a drawing, with the messages and the tokens above it. */

import { ZoomIn, ZoomOut } from 'lucide-react';
import { memo, useLayoutEffect, useMemo, useRef } from 'react';
import * as v from 'valibot';
import { MessageMark } from '../../../app/parts/message-mark.tsx';
import { useEntryState } from '../../../app/routes/kept.ts';
import { useActions, usePage } from '../../../app/store/hooks/use-store.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { useSize } from '../../../app/widgets/use-size.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import type { AwaitedMessage } from '../model/cost.ts';
import { drawnCities, isCutBetween, occupiedCities, type Placement } from '../model/placement.ts';
import { type MapRun, replicaProgress } from '../model/run.ts';
import { mapWords } from '../text/map.ts';
import { createAtlas, createPolarAtlas, type MapGeometry } from './geometry.ts';
import { layoutMarks, type Marks, placeOfFlight } from './marks.ts';
import { Token } from './token.tsx';
import './world.css';

interface WorldProps {
  readonly placement: Placement;
  readonly run: MapRun;
  /** Null until the run is open. */
  readonly frame: Frame | null;
  /** This many steps of the critical path have arrived. */
  readonly done: number;
  readonly isPhone: boolean;
}

export function World(props: WorldProps) {
  const { placement, isPhone } = props;
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  const [wantsWorld, setWantsWorld] = useEntryState('whole world', v.boolean(), false);
  const cities = occupiedCities(placement);
  const isOneContinent = new Set(cities.map(({ continent }) => continent)).size === 1;
  const canZoom = cities.length > 1 && (isOneContinent || isPhone);
  const isNear = canZoom && !wantsWorld;
  const isPolar = isNear && !isOneContinent;
  const geometry = useMemo(() => {
    if (size === null) return null;
    const focus = occupiedCities(placement);
    return isPolar ? createPolarAtlas(size, focus) : createAtlas(size, isNear ? focus : null);
  }, [size, isNear, isPolar, placement]);
  const Icon = wantsWorld ? ZoomIn : ZoomOut;
  return (
    <section className="map-world flex-fill" ref={box} aria-label={mapWords.map}>
      {geometry !== null && <Layers {...props} geometry={geometry} />}
      {isPolar && <p className="map-view hint">{mapWords.polar}</p>}
      {canZoom && (
        <Button look="map-zoom" onClick={() => setWantsWorld(!wantsWorld)}>
          <Icon size={14} />{' '}
          <span className={isPhone ? 'visually-hidden' : undefined}>
            {wantsWorld ? mapWords.zoomIn : mapWords.zoomOut}
          </span>
        </Button>
      )}
    </section>
  );
}

function Layers({ placement, run, frame, done, geometry }: WorldProps & { readonly geometry: MapGeometry }) {
  const marks = useMemo(() => layoutMarks(geometry, placement, run), [geometry, placement, run]);
  const flights = frame?.inFlight.filter(({ idle }) => !idle) ?? [];
  return (
    <>
      <Drawing {...{ placement, geometry, marks, done }} />
      <Flights flights={flights} awaited={run.steps[done]} geometry={geometry} tokens={marks.tokens} />
      {marks.numbers
        .filter(({ number }) => number <= done + 1)
        .map(({ number, x, y }) => (
          <span key={number} className="map-mark map-number" style={{ left: x, top: y }} aria-hidden="true">
            {number}
          </span>
        ))}
      {marks.tokens.map((token) => (
        <Token
          key={token.who}
          {...{ token, placement, geometry }}
          standing={
            frame && typeof token.who === 'number' ? replicaProgress(frame, token.who, run.slot) : null
          }
        />
      ))}
    </>
  );
}

type DrawingProps = Pick<WorldProps, 'placement' | 'done'> &
  Readonly<{ geometry: MapGeometry; marks: Marks }>;

const Drawing = memo(({ placement, geometry, marks, done }: DrawingProps) => {
  const lines = (pairs: Marks['links']) => pairs.map((pair) => geometry.line(...pair)).join('');
  const links = (isCut: boolean) =>
    lines(marks.links.filter((pair) => isCutBetween(placement, ...pair) === isCut));
  return (
    <svg width={geometry.width} height={geometry.height} aria-hidden="true">
      <path className="map-land" d={geometry.land} />
      <path className="map-link" d={links(false)} />
      <path className="map-link is-cut" d={links(true)} />
      <path className="map-link is-critical" d={lines(marks.ways.slice(0, done + 1).flat())} />
      {drawnCities(placement).map((city) => (
        <circle key={city.name} cx={geometry.pointOf(city).x} cy={geometry.pointOf(city).y} r={2}>
          <title>{city.name}</title>
        </circle>
      ))}
      {marks.tokens.map(({ who, city, x, y }) => (
        <line key={who} x1={x} y1={y} x2={geometry.pointOf(city).x} y2={geometry.pointOf(city).y} />
      ))}
      {marks.numbers.slice(0, done + 1).map(({ number, x, y, anchor }) => (
        <path key={number} className="map-pointer" d={`M${x} ${y}L${anchor.x} ${anchor.y}`} />
      ))}
      {marks.names.map(({ name, x, y }) => (
        <text key={name} x={x} y={y + 4}>
          {name}
        </text>
      ))}
    </svg>
  );
});

interface FlightsProps {
  readonly flights: readonly Flight[];
  /** The message that the caption follows. */
  readonly awaited: AwaitedMessage | undefined;
  readonly geometry: MapGeometry;
  readonly tokens: Marks['tokens'];
}

/** The messages on their way between the cities. They move with the run's clock, outside of React. */
function Flights({ flights, awaited, geometry, tokens }: FlightsProps) {
  const { clock } = usePage();
  const { select } = useActions();
  const layer = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const marks = layer.current?.querySelectorAll('span');
    const place = () => {
      for (const [at, flight] of flights.entries()) {
        const { x, y, heading } = placeOfFlight(geometry, tokens, flight, clock.time());
        marks?.[at]?.style.setProperty('translate', `${x}px ${y}px`);
        marks?.[at]?.style.setProperty('--heading', `${heading}rad`);
      }
    };
    place();
    return clock.subscribe(place);
  }, [clock, flights, geometry, tokens]);
  return (
    <div ref={layer} aria-hidden="true">
      {flights.map(({ id, from, to, summary }) => (
        <span
          key={id}
          className="map-flight"
          data-awaited={from === awaited?.from && to === awaited.to && summary.type === awaited.type}
          onPointerDown={() => select({ kind: 'message', id })}
        >
          <MessageMark type={summary.type} summary={summary} />
        </span>
      ))}
    </div>
  );
}
