/** The scrubber for the keyboard and for screen readers: an invisible native slider over the events. */

import type { ReactNode } from 'react';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { inMs } from '../../format/names.ts';
import { useActions, useCursor, useUi } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';

/** Shortest scrubber, and most free room. Going there waits until that many events are simulated. */
const MIN_LENGTH = 32;
const MAX_FREE = 1_024;

interface Known {
  /** First event of the scrubber. */
  readonly start: number;
  /** Event after the last one that is known. */
  readonly known: number;
  readonly ended: boolean;
}

export function PlayheadSlider(): ReactNode {
  const named = useNamed();
  const info = useUi((state) => state.info);
  const cursor = useCursor();
  const at = useUi((state) => state.frame?.at ?? 0);
  const { scrubTo } = useActions();
  if (info === null) return null;
  const known = Math.max(cursor, info.length);
  const end = stripEnd({ start: sliderStart(info), known, ended: info.ended !== null });
  const near = info.marks.findLast((mark) => mark.cursor <= cursor);
  const words =
    `event ${cursor} of ${known}, ` + `${inMs(at)}${near === undefined ? '' : `, after: ${near.text}`}`;
  return (
    <input
      type="range"
      className="scrubber-range"
      aria-label="Playhead"
      aria-valuetext={named(words)}
      min={Math.min(cursor, sliderStart(info))}
      max={end}
      step={1}
      value={cursor}
      onChange={(change) => scrubTo(change.target.valueAsNumber)}
    />
  );
}

/** The slider starts at the first event of the run that the reader sees. */
function sliderStart({ start = 0, length }: RunInfo): number {
  return Math.min(start, length);
}

/** The slider's last event. Unless the run has ended, it leaves room to go beyond the known events. */
export function stripEnd({ start, known, ended }: Known): number {
  if (ended) return Math.max(start + 1, known);
  const events = Math.max(MIN_LENGTH, known - start);
  const doubled = 2 ** Math.ceil(Math.log2(events));
  return start + Math.min(doubled, events + MAX_FREE);
}
