/** Draws an arrow from the liar to each receiver, in the colour of what that receiver hears. */

import { VolumeX } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { LiarChoice } from '../../../session/frames/liar-choice.ts';
import { initialOf } from '../../../session/frames/task.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { Button } from '../../widgets/button.tsx';
import { type Box, boxAround } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { type Layout, TEXT } from '../../widgets/geometry/geometry.ts';
import { useNamed } from '../../widgets/names.ts';
import { useNextOption } from '../gestures/gestures.ts';
import type { NamedOption } from './options.ts';
import { type Arrow, computeArrow, HEAD, towards } from './places.ts';

interface ArrowsProps {
  readonly choice: LiarChoice;
  readonly options: readonly NamedOption[];
  readonly layout: Layout;
  /** True if the pickers are elsewhere, so that the arrows must name their options themselves. */
  readonly hasBadges: boolean;
}

const BADGE = 16;

export function Arrows({ choice, options, layout, hasBadges }: ArrowsProps): ReactNode {
  const colourOf = useValueColours();
  const { crowd } = layout.level;
  const arrows = choice.receivers.map(({ replica, hears }) => {
    const option = options.find(({ id }) => id === hears);
    const arrow = computeArrow(layout, choice.liar, replica);
    const look = { 'data-colour': colourOf(option?.letter), 'data-silent': option?.isSilent };
    return { replica, option, arrow, look };
  });
  return (
    <>
      <svg
        className={crowd ? 'stage-svg choice-arrows is-crowd' : 'stage-svg choice-arrows'}
        viewBox={`0 0 ${layout.width} ${layout.height}`}
        aria-hidden="true"
      >
        {arrows.map(({ replica, option, arrow, look }) => (
          <g key={replica} {...look}>
            <ArrowView arrow={arrow} hasHead={!crowd && !option?.isSilent} />
          </g>
        ))}
      </svg>
      {hasBadges && (
        <svg
          className="stage-svg choice-badges"
          viewBox={`0 0 ${layout.width} ${layout.height}`}
          aria-hidden="true"
        >
          {arrows.map(({ replica, option, arrow, look }) => (
            <g key={replica} {...look}>
              {option && <Badge option={option} at={badgePlace(arrow, layout)} />}
            </g>
          ))}
        </svg>
      )}
    </>
  );
}

/** A button on each badge. It changes what one receiver hears while the pickers stand for groups. */
export function BadgeButtons({ choice, options, layout }: Omit<ArrowsProps, 'hasBadges'>): ReactNode {
  const named = useNamed();
  const selectNext = useNextOption();
  return choice.receivers.map(({ replica, hears }) => {
    const { x, y } = badgePlace(computeArrow(layout, choice.liar, replica), layout);
    return (
      <Button
        key={replica}
        look="choice-badge-button"
        style={{ left: x * layout.zoom, top: y * layout.zoom }}
        aria-label={named(`Change what R${replica} hears: ${options.find(({ id }) => id === hears)?.name}`)}
        onClick={() => selectNext(replica)}
      />
    );
  });
}

function ArrowView({ arrow: { from, to }, hasHead }: { readonly arrow: Arrow; readonly hasHead: boolean }) {
  const end = hasHead ? towards(to, from, HEAD - 1) : to;
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <>
      <line x1={from.x} y1={from.y} x2={end.x} y2={end.y} />
      {hasHead && (
        <path
          className="choice-head"
          d={`M0 0l${-HEAD} ${-HEAD / 2}v${HEAD}z`}
          transform={`translate(${to.x} ${to.y}) rotate(${degrees})`}
        />
      )}
    </>
  );
}

export function listBadgeBoxes(
  layout: Layout,
  liar: ReplicaId,
  receivers: readonly ReplicaId[],
): readonly Box[] {
  return receivers.map((id) => boxAround(badgePlace(computeArrow(layout, liar, id), layout), BADGE / 2));
}

/** Near the receiver, where the arrows are furthest apart. */
function badgePlace({ from, to }: Arrow, { level }: Layout): Point {
  if (level.crowd) return to;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return towards(to, from, Math.min(length / 2, HEAD + 1.5 * BADGE));
}

function Badge({ option, at }: { readonly option: NamedOption; readonly at: Point }): ReactNode {
  return (
    <g className="choice-badge" transform={`translate(${at.x} ${at.y})`}>
      <rect x={-BADGE / 2} y={-BADGE / 2} width={BADGE} height={BADGE} rx={4} />
      {option.isSilent ? (
        <VolumeX x={-TEXT / 2} y={-TEXT / 2} size={TEXT} />
      ) : (
        <text y={0.36 * TEXT} fontSize={TEXT}>
          {initialOf(option.letter ?? option.name)}
        </text>
      )}
    </g>
  );
}
