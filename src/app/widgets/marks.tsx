/**
 * Small marks beside words: verdicts, and the importance of feed lines. The word beside a mark says
 * the same, so marks are hidden from screen readers.
 */

import type { Verdict } from '../../core/kernel/verdicts/property.ts';
import type { FeedLine } from '../../session/frames/frame.ts';
import './marks.css';

/** A hollow circle for holds, a half-filled one for pending, a filled square with a cross for violated. */
export function VerdictMark({ verdict }: { readonly verdict: Verdict['verdict'] }) {
  return (
    <svg className={`mark mark-${verdict}`} viewBox="0 0 16 16" aria-hidden="true">
      {verdict === 'violated' ? (
        <>
          <rect className="mark-fill" x="1" y="1" width="14" height="14" />
          <path className="mark-cross" d="M4 4 12 12M12 4 4 12" />
        </>
      ) : (
        <circle className="mark-line" cx="8" cy="8" r="6" />
      )}
      {verdict === 'pending' && <path className="mark-half" d="M8 2a6 6 0 0 1 0 12z" />}
    </svg>
  );
}

export function WeightMark({ weight }: { readonly weight: FeedLine['weight'] }) {
  if (weight === 'quiet' || weight === 'normal')
    return <span className="mark mark-none" aria-hidden="true" />;
  if (weight === 'violation') return <VerdictMark verdict="violated" />;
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
