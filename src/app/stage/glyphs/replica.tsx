/**
 * A replica: a circle with its name, the votes that it holds, and its role in words. A leader wears a crown,
 * and a liar has a jagged edge. It is a button.
 */
import { currentRing } from '../../../session/frames/focus.ts';
import type { ReplicaFrame } from '../../../session/frames/frame.ts';
import { HALO, type Layout } from '../../widgets/geometry/geometry.ts';
import { HearsChip } from './hears-chip.tsx';
import { Label, Sign } from './label.tsx';
import { replicaLines, shownRings, type Telling } from './replica-lines.ts';
import { QuorumRing } from './ring.tsx';
import { isBlamed, leads, lies } from './roles.ts';

interface ReplicaProps {
  readonly replica: ReplicaFrame;
  readonly layout: Layout;
  readonly telling: Telling;
  /** Its name for screen readers. */
  readonly said: string;
  readonly selected: boolean;
  readonly tabbable: boolean;
}

/** The smallest diameters with room for "R12", and for two rounds of votes. */
const NAMED_FROM = 32;
const TWO_RINGS_FROM = 48;
const CROWN = 'M-8 3L-9.5 -7L-4 -2.5L0 -9L4 -2.5L9.5 -7L8 3z';
const TEETH = 14;

export function ReplicaGlyphView({ replica, layout, telling, said, selected, tabbable }: ReplicaProps) {
  const { id } = replica;
  const place = layout.replicas[id] ?? layout.centre;
  const { glyph: size, wavefront } = layout.level;
  const half = size / 2;
  const box = layout.labels[id];
  const blamed = isBlamed(replica, telling.frame);
  const letters = Math.min(15, Math.max(wavefront ? 11 : 12, size * 0.28));
  return (
    <g className={`seat${stateOf(replica)}${blamed ? ' is-blamed' : ''}`}>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG cannot contain HTML buttons. */}
      <g
        className="replica"
        transform={`translate(${place.x} ${place.y})`}
        role="button"
        tabIndex={tabbable ? 0 : -1}
        aria-pressed={selected}
        aria-label={said}
        data-replica={id}
      >
        <title>{said}</title>
        <circle className={selected ? 'halo is-selected' : 'halo'} r={half + (wavefront ? 2 : HALO - 1)} />
        {lies(replica) ? (
          <path className="ground" d={jagged(half)} />
        ) : (
          <circle className="ground" r={half} />
        )}
        {!wavefront && <Votes replica={replica} telling={telling} half={half} />}
        <text className="replica-name" y={letters * 0.36} fontSize={letters}>
          {size < NAMED_FROM && wavefront ? id : `R${id}`}
        </text>
        {leads(replica) && (
          <path
            className="crown"
            d={CROWN}
            transform={`translate(0 ${-half}) scale(${Math.min(1, size / 40)})`}
          />
        )}
        {blamed && !wavefront && <Sign kind="broken" x={-half * 0.8} y={-half * 0.8} />}
        <HearsChip replica={id} y={size < NAMED_FROM ? 0 : half - 1} />
      </g>
      {box !== undefined && (
        <Label lines={replicaLines(replica, telling, wavefront)} box={box} near={place} />
      )}
    </g>
  );
}

function stateOf({ id, status, glyph }: ReplicaFrame): string {
  if (glyph === null) return status === 'crashed' ? ' is-down' : ' is-unknown';
  if (status === 'paused') return ' is-paused';
  return glyph.weights?.[id] === 0 ? ' is-outside' : '';
}

/** Thin bands inside the rim, the first round of votes outermost. */
function Votes({
  replica,
  telling,
  half,
}: Pick<ReplicaProps, 'replica' | 'telling'> & { readonly half: number }) {
  const rings = shownRings(replica.glyph, telling);
  const edge = half - (lies(replica) ? 4 : 2);
  return (2 * half >= TWO_RINGS_FROM && rings.length <= 2 ? rings : currentRing(rings)).map((ring, index) => (
    <QuorumRing key={ring.label} ring={ring} radius={edge - 1.75 - 4.5 * index} />
  ));
}

function jagged(half: number): string {
  const depth = Math.min(2.5, half / 6);
  const points = Array.from({ length: 2 * TEETH }, (_, index) => {
    const [angle, reach] = [(index * Math.PI) / TEETH, index % 2 === 0 ? half + depth : half - depth];
    return `${(reach * Math.sin(angle)).toFixed(1)} ${(-reach * Math.cos(angle)).toFixed(1)}`;
  });
  return `M${points.join('L')}z`;
}
