/**
 * Outlines the groups of a point on the ring, or on the rows of a board. The second outline is dashed, and
 * each label has the outline of its group.
 */
import { type ReactNode, useContext, useLayoutEffect } from 'react';
import type { PlacedRows } from '../../../../../app/board/parts/row-overlay.ts';
import { useValueColours } from '../../../../../app/parts/value-chip.tsx';
import { OwnLabelsContext, type RingDrawing } from '../../../../../app/stage/glyphs/additions.ts';
import { placeReplicaLabel } from '../../../../../app/stage/glyphs/label.tsx';
import { type ShownVotes, seatedVoters } from '../../../../../app/stage/glyphs/votes.ts';
import { type Block, column, padded } from '../../../../../app/stage/reason/blocks.tsx';
import { type BubbleStyle, words } from '../../../../../app/stage/reason/pieces.tsx';
import { useFocus } from '../../../../../app/store/hooks/use-focus.ts';
import type { Point } from '../../../../../app/widgets/geometry/curve.ts';
import { endpointPosition } from '../../../../../app/widgets/geometry/geometry.ts';
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import { endpointNames } from '../../../../../core/text/names.ts';
import { markKey } from '../../../../../session/frames/step-focus.ts';
import type { PointGroup } from '../../model/point.ts';
import { countedVotes } from '../accounts/ring-label.tsx';
import '../../../../../app/stage/reason/reason.css';
import './groups.css';

interface GroupsProps {
  readonly groups: readonly PointGroup[];
}

/** The distance from a replica to the first outline, and from there to the second. */
const MARGINS = { first: 5.5, next: 3.5 } as const;
/** In px. A narrower stage has no room for labels inside its ring. */
const LABELS_FROM = 560;

interface RingGroupsProps extends GroupsProps, RingDrawing {
  /** Says whether the labels have to stand below the picture. */
  readonly onCrowded: (isCrowded: boolean) => void;
}

export function RingGroups({ groups: all, telling, layout, onCrowded }: RingGroupsProps): ReactNode {
  const colourOf = useValueColours();
  const hasAccounts = useContext(OwnLabelsContext) !== null;
  const seats = telling.frame.replicas.flatMap(
    (replica) =>
      (hasAccounts
        ? countedVotes(replica, telling)
        : placeReplicaLabel(replica, telling, layout, true)?.votes) ?? [],
  );
  const isSeated = (group: PointGroup): boolean =>
    seats.some((votes) => votes.colour === colourOf(group.value) && hasSameCount(votes, group));
  const groups = all.every(isSeated) ? [] : all;
  const focus = useFocus();
  const { inFlight, fates } = telling.frame;
  const messages = [...inFlight, ...fates.filter(({ fate }) => fate !== 'taken'), ...(focus?.arrived ?? [])];
  const hasMessages = messages.some(({ id }) => focus?.marks[markKey.message(id)] !== false);
  const isBusy = hasMessages || telling.operators !== undefined || telling.frame.links.length > 0;
  const isCrowded = groups.length > 0 && (isBusy || layout.width * layout.zoom < LABELS_FROM);
  useLayoutEffect(() => {
    onCrowded(isCrowded);
    return () => onCrowded(false);
  }, [isCrowded, onCrowded]);
  const { centre, radii, level } = layout;
  const radius = level.glyph / 2 + MARGINS.first;
  const width = 1.7 * (radii.x - radius);
  const labels = column(drawGroupLabels(groups, { width, density: 'low', names: {}, colourOf }), { gap: 3 });
  const placesOf = (ids: readonly ReplicaId[]): Point[] =>
    ids.toSorted((a, b) => a - b).map((id) => endpointPosition(layout, id));
  return (
    <g className="point-groups">
      {groups.map(({ label, value, members }, index) => (
        <g key={`${label} ${members}`} className={`point-group is-${index}`} data-colour={colourOf(value)}>
          <path d={outlineAround(placesOf(members), radius + index * MARGINS.next)} />
        </g>
      ))}
      {placesOf(listShared(groups) ?? []).map(({ x, y }) => (
        <circle key={`${x} ${y}`} className="point-shared" cx={x} cy={y} r={radius} />
      ))}
      <g transform={`translate(${centre.x - labels.width / 2} ${centre.y - labels.height / 2})`}>
        {!isCrowded && labels.node}
      </g>
    </g>
  );
}

/** Neighbouring rows of a group share one outline. */
export function RowGroups({ groups, rows, top, height, width }: GroupsProps & PlacedRows): ReactNode {
  const colourOf = useValueColours();
  return groups.map(({ label, value, members }, index) => {
    const isIn = [...rows.map(({ replicas }) => replicas.every((id) => members.includes(id))), false];
    const firsts = [...isIn.keys()].filter((row) => isIn[row] && !isIn[row - 1]);
    const inset = 2 * index;
    return (
      <g
        key={`${label} ${members}`}
        className={`point-groups point-group is-${index}`}
        data-colour={colourOf(value)}
      >
        {firsts.map((first) => (
          <rect
            key={first}
            x={inset - 3}
            y={top + first * height + inset}
            width={width + 6 - 2 * inset}
            height={(isIn.indexOf(false, first) - first) * height - 2 * inset}
            rx={6}
          />
        ))}
      </g>
    );
  });
}

/** "Votes for A: 2 (3 needed)", and for two groups who is in both. */
export function drawGroupLabels(groups: readonly PointGroup[], style: BubbleStyle): Block[] {
  const drawLabel = (text: string, className: string, value?: string): Block => {
    const label = padded(words(text, 'strong', style), 6, 2, 'point-label');
    const node = (
      <g className={`reason-bubble ${className}`} data-colour={style.colourOf(value)}>
        {label.node}
      </g>
    );
    return { ...label, node };
  };
  const labels = groups.map((group, index) =>
    drawLabel(nameGroup(group), `point-group is-${index}`, group.value),
  );
  const shared = listShared(groups);
  if (shared === null) return labels;
  const both = shared.length === 0 ? 'Nobody is in both' : `In both: ${endpointNames(shared)}`;
  return [...labels, drawLabel(both, 'point-shared')];
}

function nameGroup({ label, members, votes = members.length, needed }: PointGroup): string {
  const count = needed === undefined ? `${votes}` : `${votes} (${needed} needed)`;
  return `${label}: ${count.replaceAll(' ', '\u00a0')}`;
}

/** Null unless the point is about what two groups share. */
function listShared([first, second]: readonly PointGroup[]): readonly ReplicaId[] | null {
  if (first === undefined || second === undefined || first.needed !== undefined) return null;
  return first.members.filter((id) => second.members.includes(id));
}

function hasSameCount({ ring }: ShownVotes, { members, needed }: PointGroup): boolean {
  const seated = seatedVoters(ring);
  const isComplete = seated.length === Math.min(members.length, ring.threshold);
  return ring.threshold === needed && isComplete && seated.every((id) => members.includes(id));
}

/** A closed line at this distance around places that follow each other clockwise on the ring. */
function outlineAround(places: readonly Point[], radius: number): string {
  const [first] = places;
  if (first === undefined) return '';
  const corners = places.length > 1 ? places : [first, { ...first, x: first.x + 0.1 }];
  const sides = corners.map((from, index) => {
    const to = corners[index + 1] ?? first;
    const scale = radius / Math.hypot(to.x - from.x, to.y - from.y);
    const shift = ({ x, y }: Point): string =>
      `${x + scale * (to.y - from.y)} ${y - scale * (to.x - from.x)}`;
    return { start: shift(from), end: shift(to) };
  });
  const path = sides.map(({ start, end }) => `A${radius} ${radius} 0 0 1 ${start}L${end}`);
  return `M${sides.at(-1)?.end}${path.join('')}z`;
}
