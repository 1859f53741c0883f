/**
 * What is drawn while a screen loads: an empty ring with a dot that goes round. index.html has the same
 * figure for the time before the first script has run.
 */
import { useState } from 'react';

/** It fills the nearest positioned box. */
export function Loading() {
  // A figure that replaces another one goes on with its motion, and does not fade in again.
  const [since] = useState(() => {
    const before = globalThis.document?.querySelector<HTMLElement>('.loading');
    return before ? Number(before.dataset.since ?? 0) : performance.now();
  });
  const [elapsed] = useState(() => performance.now() - since);
  const style = { '--elapsed': `${Math.round(elapsed)}ms` };
  return (
    <div className="loading" role="progressbar" aria-label="Loading" data-since={since} style={style}>
      <svg width="120" height="120" viewBox="-60 -60 120 120" aria-hidden="true">
        <circle r="44" fill="none" stroke="gray" />
        <circle className="loading-dot" cy="-44" r="5" fill="gray" />
        <path d="M0-44h0M44 0h0M0 44h0M-44 0h0" stroke="gray" strokeWidth="22" strokeLinecap="round" />
      </svg>
    </div>
  );
}
