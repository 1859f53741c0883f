/**
 * The glyph of a replica: crown, view, phase, votes, state root and faults. It is a button: a click or Enter
 * selects the replica, the context menu and the f key open its faults.
 */

import { memo } from 'react';
import type { Ring, RingSegment } from '../../../core/kernel/present.ts';
import { currentRing, ringsOf } from '../../../session/frames/focus.ts';
import type { ReplicaFrame } from '../../../session/frames/frame.ts';
import { ROUNDS } from '../../theme/tokens.ts';
import { angleOf, type Layout, labelDrop, labelRoom, labelSide } from '../../widgets/geometry/geometry.ts';
import { Badges, badgesOf, Contradiction, CutRim, Teeth } from './badges.tsx';
import { Core } from './core.tsx';
import { describeReplica } from './description.ts';
import { HearsChip } from './hears-chip.tsx';
import { ReplicaLabels } from './labels.tsx';
import { MemberTag } from './member-tag.tsx';
import { QuorumRing } from './ring.tsx';
import type { RootMark } from './root-mark.ts';

interface ReplicaProps {
  readonly replica: ReplicaFrame;
  readonly layout: Layout;
  readonly slot: number;
  readonly mark: RootMark;
  readonly selected: boolean;
  readonly tabbable: boolean;
  readonly blocked: boolean;
  readonly commonView: number;
  /** Letter of the replica's value at the slot, if the slot is contested. */
  readonly letter: string | null;
  /** The highest slot that a running replica has executed. */
  readonly furthest: number;
  /** Direction of the replica's cut; null for none. */
  readonly cut: number | null;
  /** Number of the protocol's rounds of votes. */
  readonly ringCount: number;
  /** True if the replica's acts contradict those of another one, at the event that broke a promise. */
  readonly contradicts: boolean;
}

export const ReplicaGlyphView = memo(function ReplicaGlyphView(props: ReplicaProps) {
  const { replica, layout, slot, mark, selected, tabbable, blocked, letter, commonView, furthest, cut } =
    props;
  const { contradicts } = props;
  const place = layout.replicas[replica.id] ?? layout.centre;
  const half = layout.level.glyph / 2;
  const side = labelSide(layout, replica.id);
  const words = describeReplica(replica, slot, mark, letter);
  const said = contradicts ? `${words}, contradicts` : words;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG cannot contain HTML buttons.
    <g
      className={classOf(replica, selected)}
      transform={`translate(${place.x} ${place.y})`}
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-pressed={selected}
      aria-label={said}
      data-replica={replica.id}
    >
      <title>{said}</title>
      <circle className="ground" r={half} />
      {selected && <circle className="selection" r={half + 6} />}
      <Rings
        replica={replica}
        slot={slot}
        half={half}
        detail={layout.level.detail}
        letter={letter}
        seats={layout.replicas.length}
        ringCount={props.ringCount}
      />
      <Middle replica={replica} mark={mark} half={half} detail={layout.level.detail} />
      {cut !== null && <CutRim radius={half + 5} towards={cut} />}
      {replica.behaviour !== 'honest' && <Teeth radius={half} />}
      {saysLittle(layout) && (
        <SmallMarks replica={replica} angle={angleOf(replica.id, layout.replicas.length)} half={half} />
      )}
      <Badges kinds={badgesOf(replica)} radius={half + 2} />
      {contradicts && <Contradiction radius={half + 2} />}
      {half >= NAMED_FROM && <MemberTag replica={replica} y={side.y > half ? -half - 7 : half + 7} />}
      <HearsChip replica={replica.id} />
      <ReplicaLabels
        replica={replica}
        slot={slot}
        side={side}
        room={labelRoom(layout, replica.id)}
        drop={labelDrop(layout, replica.id)}
        level={layout.level}
        compact={layout.compact}
        mark={mark}
        blocked={blocked}
        furthest={furthest}
        letter={letter}
        showView={saysView(layout) || replica.glyph?.view !== commonView}
      />
    </g>
  );
});

function classOf({ id, status, heard, glyph }: ReplicaFrame, selected: boolean): string {
  const known = heard === undefined ? '' : ' is-heard';
  const outside = glyph?.weights?.[id] === 0 ? ' is-outside' : '';
  return `replica is-${status}${known}${outside}${selected ? ' is-selected' : ''}`;
}

type MiddleProps = Pick<RingsProps, 'replica' | 'half' | 'detail'> & Pick<ReplicaProps, 'mark'>;

/** The state root, or the replica's number if there is no room for more. */
function Middle({ replica, mark, half, detail }: MiddleProps) {
  const { id, root, corrupted, status } = replica;
  // The first screen leaves out the hex digits; the small pictures are enough to compare states.
  return (
    <>
      {detail === 'number' ? (
        <text className="number" y={4}>
          {id}
        </text>
      ) : (
        <Core
          root={root}
          mark={mark}
          radius={coreRadius(half, detail)}
          hex={half >= 40}
          corrupted={corrupted}
        />
      )}
      {status === 'crashed' && <path className="saltire" d={saltire(half * 0.5)} />}
    </>
  );
}

interface RingsProps {
  readonly replica: ReplicaFrame;
  readonly slot: number;
  readonly half: number;
  readonly detail: Layout['level']['detail'];
  readonly letter: string | null;
  readonly seats: number;
  readonly ringCount: number;
}

function Rings({ replica, slot, half, detail, letter, seats, ringCount }: RingsProps) {
  const { glyph } = replica;
  const isDown = glyph === null && replica.onDisk !== undefined;
  const known = ringsOf(glyph ?? replica.onDisk ?? null, slot);
  const isOver = glyph === null || glyph.executedSlot >= slot;
  // Before the first vote the rings are drawn empty.
  const rings = known.length > 0 || isOver ? known : unheard(seats, ringCount, glyph.weights);
  const shown = detail === 'all' ? rings : currentRing(rings);
  if (shown.length === 0) return <Bare half={half} executed={glyph !== null} />;
  if (detail === 'number') return <CountArc ring={shown[0] as Ring} radius={half - 2} />;
  const core = coreRadius(half, detail);
  const pitch = (half - 1 - core - 2) / shown.length;
  const dashed = glyph !== null && glyph.change !== null;
  return shown.map((ring, index) => (
    <QuorumRing
      key={ring.label}
      ring={ring}
      inner={core + 2 + index * pitch + 1}
      outer={core + 2 + (index + 1) * pitch - 1}
      dashed={dashed}
      hollow={isDown}
      letter={letter}
    />
  ));
}

/** Marks for glyphs without a text: a crown for the primary, a diamond during a view change. */
function SmallMarks({ replica, angle, half }: SmallMarksProps) {
  const { glyph, id } = replica;
  if (glyph === null) return null;
  const reach = half + 9;
  return (
    <>
      {glyph.leaders.includes(id) && half < NAMED_FROM && (
        <text
          className="crown is-alone"
          x={reach * Math.sin(angle)}
          y={4 - reach * Math.cos(angle)}
          textAnchor="middle"
        >
          ♛
        </text>
      )}
      {glyph.change !== null && (
        <path
          className="mode-mark"
          d="M0 -6L6 0L0 6L-6 0z"
          transform={`translate(${-half * 0.8} ${-half * 0.8})`}
        />
      )}
    </>
  );
}

/** Half of the smallest glyph that has its name beside it. */
const NAMED_FROM = 20;

interface SmallMarksProps {
  readonly replica: ReplicaFrame;
  readonly angle: number;
  readonly half: number;
}

/** A glyph without votes or without a state. It has a seal if the slot was executed. */
function Bare({ half, executed }: { readonly half: number; readonly executed: boolean }) {
  return (
    <>
      <circle className="rim" r={half - 1} />
      {executed && <circle className="seal" r={half - 5} pathLength={1} transform="rotate(-90)" />}
    </>
  );
}

/** @param seats number of replicas */
function unheard(seats: number, count: number, weights: Ring['weights']): readonly Ring[] {
  return Array.from({ length: count }, (_, index) => ({
    label: `round ${index + 1}`,
    hue: ROUNDS[index] ?? 'vote1',
    segments: new Array<RingSegment>(seats).fill('none'),
    count: 0,
    threshold: seats,
    ...(weights && { weights }),
    proposer: null,
  }));
}

/** The progress of the votes as an arc, clockwise from 12 o'clock. A glyph of 28 px has no room for more. */
function CountArc({ ring, radius }: { readonly ring: Ring; readonly radius: number }) {
  const share = Math.min(1, ring.count / ring.threshold);
  const length = 2 * Math.PI * radius;
  return (
    <g className={`hue-${ring.hue}`}>
      <circle className="rim" r={radius + 1} />
      <circle
        className={share === 1 ? 'count-arc is-reached' : 'count-arc'}
        r={radius - 1}
        transform="rotate(-90)"
        strokeDasharray={`${share * length} ${length}`}
      />
    </g>
  );
}

function saysLittle({ level }: Layout): boolean {
  return level.detail === 'name' || level.detail === 'number';
}

function saysView({ level }: Layout): boolean {
  return level.detail !== 'name';
}

function coreRadius(half: number, detail: Layout['level']['detail']): number {
  return half * (detail === 'one-ring' ? 0.7 : 0.6);
}

function saltire(reach: number): string {
  return `M${-reach} ${-reach}L${reach} ${reach}M${reach} ${-reach}L${-reach} ${reach}`;
}
