/**
 * Small marks beside words that show the importance of feed lines. The word beside a mark says
 * the same, so marks are hidden from screen readers.
 */

import type { FeedLine } from '../../session/frames/frame.ts';
import './marks.css';

export function WeightMark({ weight }: { readonly weight: FeedLine['weight'] }) {
  if (weight === 'quiet' || weight === 'normal')
    return <span className="mark mark-none" aria-hidden="true" />;
  if (weight === 'violation')
    return (
      <svg className="mark mark-violated" viewBox="0 0 16 16" aria-hidden="true">
        <rect className="mark-fill" x="1" y="1" width="14" height="14" />
        <path className="mark-cross" d="M4 4 12 12M12 4 4 12" />
      </svg>
    );
  return (
    <svg className={`mark mark-${weight}`} viewBox="0 0 16 16" aria-hidden="true">
      {weight === 'milestone' ? (
        <rect x="4" y="4" width="8" height="8" />
      ) : (
        <path d="M9 1 4 9h4l-1 6 5-8H8z" />
      )}
    </svg>
  );
}
