/** The common clock of a protocol in lock-step: which round it is, and a box for each round that fills up. */

import { useEffect, useRef } from 'react';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { Rounds } from '../../session/open/run-info.ts';
import { usePage } from '../store/hooks/use-store.ts';
import { LEADING } from '../widgets/geometry/boxes.ts';
import type { Layout } from '../widgets/geometry/geometry.ts';
import { useNamed } from '../widgets/names.ts';
import { Label } from './glyphs/label.tsx';
import './round-clock.css';

interface RoundClockProps {
  readonly rounds: Rounds;
  readonly at: TimeUs;
  readonly layout: Layout;
}

const [MAX_WIDTH, HEIGHT] = [96, 9];
/** With more rounds, the bar has no boxes. */
const MAX_BOXES = 12;

/** From the longest words to the shortest. */
export function roundWords({ length, count }: Rounds, at: TimeUs): readonly string[] {
  const round = Math.floor(at / length) + 1;
  if (count === null) return [`round ${round}`];
  if (round > count) return [`end of round ${count}`, 'the end'];
  return [`round ${round} of ${count}`, `round ${round}/${count}`, `${round} of ${count}`];
}

/** How much of the bar is filled. Without a last round, it stands for the current one. */
export function shareOver({ length, count }: Rounds, at: TimeUs): number {
  return count === null ? (at % length) / length : Math.min(1, at / (count * length));
}

export function RoundClock({ rounds, at, layout }: RoundClockProps) {
  const named = useNamed();
  const { clock } = usePage();
  const filled = useRef<SVGRectElement>(null);
  const { left, top, right } = layout.clientLabel;
  const width = Math.min(MAX_WIDTH, right - left);
  // The time on display moves in every animation frame, which must render no component.
  useEffect(() => {
    const draw = () => filled.current?.setAttribute('width', String(width * shareOver(rounds, clock.time())));
    draw();
    return clock.subscribe(draw);
  }, [clock, rounds, width]);
  const forms = roundWords(rounds, at);
  const boxes = rounds.count !== null && rounds.count <= MAX_BOXES ? rounds.count : 1;
  const borders = Array.from({ length: boxes }, (_, box) => `M${(box * width) / boxes} 0v${HEIGHT}`);
  return (
    <svg
      className="stage-svg stage-figures round-clock"
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="img"
      aria-label={named(`Clock: ${forms[0]}`)}
    >
      <Label
        lines={[{ forms, tone: 'strong' }]}
        box={{ left, top, right, bottom: top + LEADING }}
        near={{ x: 0, y: top }}
      />
      <g transform={`translate(${left} ${top + LEADING + 3})`}>
        <rect ref={filled} height={HEIGHT} />
        <path d={`M0 0h${width}v${HEIGHT}H0${borders.join('')}`} />
      </g>
    </svg>
  );
}
