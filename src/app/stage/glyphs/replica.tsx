/**
 * A replica: a circle with its name, the votes that it holds, and its role in words. A leader wears a crown,
 * and a liar has a jagged edge. It is a button.
 */

import type { ReplicaFrame } from '../../../session/frames/frame.ts';
import { isOldLeader } from '../../../session/frames/old-leader.ts';
import type { MarkAttributes } from '../../store/hooks/use-focus.ts';
import { HALO, type Layout } from '../../widgets/geometry/geometry.ts';
import { CROWN, jagged } from '../../widgets/geometry/outlines.ts';
import { HearsChip } from './hears-chip.tsx';
import { Label, Sign } from './label.tsx';
import { heldColour, replicaLines, shownRing, type Telling, voterOf } from './replica-lines.ts';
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
  readonly mark?: MarkAttributes;
}

/** The smallest diameter with room for "R12". */
const NAMED_FROM = 32;

export function ReplicaGlyphView(props: ReplicaProps) {
  const { replica, layout, telling, said, selected, tabbable, mark } = props;
  const { id } = replica;
  const place = layout.replicas[id] ?? layout.centre;
  const { glyph: size, crowd } = layout.level;
  const half = size / 2;
  const box = layout.labels[id];
  const ring = shownRing(voterOf(replica, telling.frame), telling);
  const blamed = isBlamed(replica, telling.frame);
  const letters = Math.min(15, Math.max(crowd ? 11 : 12, size * 0.28));
  return (
    <g className={`seat${stateOf(replica)}${blamed ? ' is-blamed' : ''}`} {...mark}>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG cannot contain HTML buttons. */}
      <g
        className="replica"
        transform={`translate(${place.x} ${place.y})`}
        role="button"
        tabIndex={tabbable ? 0 : -1}
        aria-pressed={selected}
        aria-label={said}
        aria-current={mark?.['aria-current']}
        data-replica={id}
        data-colour={heldColour(replica, telling)}
      >
        <title>{said}</title>
        <circle className={selected ? 'halo is-selected' : 'halo'} r={half + (crowd ? 2 : HALO - 1)} />
        {lies(replica) ? (
          <path className="ground is-liar" d={jagged(half)} />
        ) : (
          <circle className="ground" r={half} />
        )}
        {ring !== undefined && !crowd && <QuorumRing ring={ring} radius={half - (lies(replica) ? 6 : 4)} />}
        <text className="replica-name" y={letters * 0.36} fontSize={letters}>
          {size < NAMED_FROM && crowd ? id : `R${id}`}
        </text>
        {leads(replica) && (
          <path
            className={isOldLeader(replica, telling.frame) ? 'crown is-old' : 'crown'}
            d={CROWN}
            transform={`translate(0 ${-half}) scale(${Math.min(1, size / 40)})`}
          />
        )}
        {blamed && !crowd && <Sign kind="broken" x={-half * 0.8} y={-half * 0.8} />}
        <HearsChip replica={id} y={size < NAMED_FROM ? 0 : half - 1} />
      </g>
      {box !== undefined && <Label lines={replicaLines(replica, telling)} box={box} near={place} />}
    </g>
  );
}

function stateOf({ id, status, glyph }: ReplicaFrame): string {
  if (glyph === null) return status === 'crashed' ? ' is-down' : ' is-unknown';
  if (status === 'paused') return ' is-paused';
  return glyph.weights?.[id] === 0 ? ' is-outside' : '';
}
