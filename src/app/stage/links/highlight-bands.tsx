/** Draws a highlight below the ring: a broad band along each link, and a halo around each replica. */
import type { ReactNode } from 'react';
import type { Frame } from '../../../session/frames/frame.ts';
import type { Highlight } from '../../store/state/tools.ts';
import { toSvgPath } from '../../widgets/geometry/curve.ts';
import { endpointPosition, type Layout } from '../../widgets/geometry/geometry.ts';
import { curveForLink, lineBetween } from '../../widgets/geometry/link-curves.ts';
import type { LinkEnds } from '../../widgets/geometry/link-words.ts';
import { listLitLinks } from './highlight.ts';

interface HighlightBandsProps {
  readonly highlight: Highlight;
  readonly frame: Frame;
  readonly layout: Layout;
}

/** The width of a band, as a share of a replica's diameter. */
const BAND_SHARE = 0.3;

export function HighlightBands({ highlight, frame, layout }: HighlightBandsProps): ReactNode {
  const { glyph } = layout.level;
  const width = BAND_SHARE * glyph;
  const paths = new Set(listLitLinks(highlight, frame).map((link) => traceLink(link, layout)));
  const places = highlight.replicas.flatMap((replica) => layout.replicas[replica] ?? []);
  return (
    <g className="highlight" data-not-in-figure>
      {[...paths].map((path) => (
        <path key={path} d={path} strokeWidth={width} />
      ))}
      {places.map(({ x, y }) => (
        <circle key={`${x} ${y}`} cx={x} cy={y} r={glyph / 2 + 0.7 * width} />
      ))}
    </g>
  );
}

/** A client's link has no line, so its band follows the messages, and goes on to the replica. */
function traceLink([from, to]: LinkEnds, layout: Layout): string {
  if (typeof from === 'number' && typeof to === 'number') return toSvgPath(lineBetween(layout, from, to));
  const curve = curveForLink(layout, from, to);
  const replica = endpointPosition(layout, typeof from === 'number' ? from : to);
  const end = typeof from === 'number' ? curve.from : curve.to;
  return `${toSvgPath(curve)}M${end.x} ${end.y}L${replica.x} ${replica.y}`;
}
