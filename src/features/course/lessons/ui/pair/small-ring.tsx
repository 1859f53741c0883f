/**
 * A ring that fits into half of a phone's picture. It shows only the faults, and the values that the
 * replicas hold and were told.
 */

import { type ReactNode, useRef } from 'react';
import { useValueColours } from '../../../../../app/parts/value-chip.tsx';
import { useMarks } from '../../../../../app/store/hooks/use-focus.ts';
import { useUi } from '../../../../../app/store/hooks/use-store.ts';
import type { Point } from '../../../../../app/widgets/geometry/curve.ts';
import { onRing, replicaAngle } from '../../../../../app/widgets/geometry/geometry.ts';
import { starOutline } from '../../../../../app/widgets/geometry/outlines.ts';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { type Size, useSize } from '../../../../../app/widgets/use-size.ts';
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import { markKey } from '../../../../../session/frames/step-focus.ts';
import { initialOf } from '../../../../../session/frames/task.ts';
import type { ReplicaSummary, RunMoment } from '../../model/pair.ts';

/** From this width in px on, there is room for two lines beside a replica. */
const WIDE = 300;

interface SmallRingProps {
  readonly moment: RunMoment;
  readonly viewer: ReplicaId;
}

export function SmallRing(props: SmallRingProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div className="pair-drawing" ref={box}>
      {size && <Drawing {...props} size={size} />}
    </div>
  );
}

function Drawing({ moment, viewer, size }: SmallRingProps & { readonly size: Size }): ReactNode {
  const named = useNamed();
  const { replicas, links, told } = moment;
  const colourOf = useValueColours();
  const marks = useMarks();
  const did = useUi(({ frame }) => frame?.task?.did ?? 'executed');
  const isWide = size.width >= WIDE;
  const isCrowded = replicas.length > (isWide ? 5 : 4);
  const { radius, placeOf } = layOut(replicas.length, size);
  const wordsOf = ({ fault, value, isUndecided }: ReplicaSummary): string[] =>
    [fault ?? [], value ? `${isUndecided ? 'holds' : did} ${value}` : []].flat();
  const shortWords = (replica: ReplicaSummary): string[] => {
    const { fault, value } = replica;
    const isShort = fault || isCrowded || (value?.length ?? 0) > 2;
    return isShort ? [[fault, value].filter(Boolean).join(', ')] : wordsOf(replica);
  };
  return (
    <svg role="img" aria-label={named(describe(moment, wordsOf))}>
      <Links links={links} placeOf={placeOf} />
      {(isCrowded ? [] : told).map(({ from, to, value }) => (
        <Told key={`${from} ${to}`} from={placeOf(from)} to={placeOf(to)} radius={radius} value={value} />
      ))}
      {replicas.map((replica) => {
        const { id, fault, value } = replica;
        const { x, y } = placeOf(id);
        const lines = isWide && replicas.length <= 7 ? wordsOf(replica) : shortWords(replica);
        const isPole = id === 0 || 2 * id === replicas.length;
        return (
          <g
            key={id}
            className="pair-replica"
            {...marks(markKey.endpoint(id))}
            transform={`translate(${x} ${y})`}
            data-fault={fault}
            data-colour={colourOf(value)}
            data-viewer={id === viewer || undefined}
          >
            {fault === 'lying' ? <path d={starOutline(radius)} /> : <circle r={radius} />}
            <text className="pair-name">{named(`R${id}`)}</text>
            {lines.map((line, at) => (
              <text
                key={line}
                className={fault && at === 0 ? 'pair-fault' : undefined}
                dy={`${at * 1.2 + (isPole ? 0 : 0.7)}em`}
                {...(isPole
                  ? { x: radius + 5, y: (id === 0 ? -0.4 : 0.4) * radius }
                  : { y: radius + (isWide ? 3 : 2), textAnchor: 'middle' })}
              >
                {named(line)}
              </text>
            ))}
          </g>
        );
      })}
    </svg>
  );
}

interface RingLayout {
  readonly radius: number;
  readonly placeOf: (id: ReplicaId) => Point;
}

/** The ring is stretched to fill its box. With an odd number, the lowest replicas have their words below. */
function layOut(count: number, { width, height }: Size): RingLayout {
  const radius = Math.max(12, Math.min(width / 15, height / Math.max(9, count * 1.5)));
  const unit = Array.from({ length: count }, (_, id) => onRing({ x: 0, y: 0 }, 1, replicaAngle(id, count)));
  const [right, bottom] = [Math.max(0.5, ...unit.map(({ x }) => x)), Math.max(0, ...unit.map(({ y }) => y))];
  const below = count % 2 === 0 ? 2 : width < WIDE ? 18 : 34;
  const [across, down] = [(width * 0.31) / right, (height - 2 * radius - 3 - below) / (1 + bottom)];
  const placeOf = (id: ReplicaId): Point => {
    const { x = 0, y = 0 } = unit[id] ?? {};
    return { x: width / 2 + x * across, y: radius + 3 + (y + 1) * down };
  };
  return { radius, placeOf };
}

/** Each kind of fault is named once, on its widest link. */
function Links({ links, placeOf }: Pick<RunMoment, 'links'> & Pick<RingLayout, 'placeOf'>): ReactNode {
  return ([null, 'slow', 'cut'] as const).map((fault) => {
    const lines = links
      .filter((link) => link.fault === fault)
      .map(({ ends }) => ({ a: placeOf(ends[0]), b: placeOf(ends[1]) }))
      .sort((p, q) => Math.abs(q.a.x - q.b.x) - Math.abs(p.a.x - p.b.x));
    const [widest] = lines;
    return (
      <g key={fault ?? ''} className="pair-links" data-fault={fault}>
        <path d={lines.map(({ a, b }) => `M${a.x} ${a.y}L${b.x} ${b.y}`).join('')} />
        {fault && widest && (
          <text
            className="pair-fault"
            textAnchor="middle"
            x={(widest.a.x + widest.b.x) / 2}
            y={(widest.a.y + widest.b.y) / 2}
          >
            {fault}
          </text>
        )}
      </g>
    );
  });
}

interface ToldProps extends Pick<RingLayout, 'radius'> {
  readonly from: Point;
  readonly to: Point;
  readonly value: string;
}

function Told({ from, to, radius, value }: ToldProps): ReactNode {
  const colour = useValueColours()(value);
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const [length, angle] = [Math.hypot(dx, dy), (Math.atan2(dy, dx) * 180) / Math.PI];
  const tip = length - radius - 3;
  const disc = Math.max(8, radius * 0.45);
  return (
    <g
      className="pair-told"
      data-colour={colour}
      transform={`translate(${from.x} ${from.y}) rotate(${angle})`}
    >
      <path d={`M${radius} 0H${tip}m0 0l-6 -3v6z`} />
      <g transform={`translate(${Math.max(radius + disc, length * 0.34)}) rotate(${-angle})`}>
        <circle r={disc} />
        <text className="pair-name">{value.length > 2 ? initialOf(value) : value}</text>
      </g>
    </g>
  );
}

function describe(
  { replicas, links, told }: RunMoment,
  wordsOf: (replica: ReplicaSummary) => string[],
): string {
  return [
    ...replicas.map((replica) => `R${replica.id}: ${wordsOf(replica).join(', ') || 'running'}.`),
    ...links.flatMap(({ ends: [a, b], fault }) =>
      fault ? `The link between R${a} and R${b} is ${fault}.` : [],
    ),
    ...told.map(({ from, to, value }) => `R${from} sent ${value} to R${to}.`),
  ].join(' ');
}
