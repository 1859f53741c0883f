/** Says on which side of GST the run is. No replica knows that, so a local view leaves it out. */
import { Wifi, WifiOff } from 'lucide-react';
import type { ReactElement } from 'react';
import { inMs } from '../../core/kernel/time-text.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import type { Frame } from '../../session/frames/frame.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { useDetailLive } from './announcement-level.ts';

interface GstStatusProps {
  readonly frame: Pick<Frame, 'at' | 'viewer'>;
  readonly info: Pick<RunInfo, 'gst' | 'stableBeforeGst'>;
}

export function GstStatus({ frame, info: { gst, stableBeforeGst } }: GstStatusProps): ReactElement | null {
  const live = useDetailLive();
  if (gst === undefined || frame.viewer !== undefined) return null;
  const at = toMicroseconds(gst.atMs);
  const delta = inMs(toMicroseconds(gst.deltaMs));
  const isBefore = frame.at < at;
  const Icon = isBefore && !stableBeforeGst ? WifiOff : Wifi;
  const before = stableBeforeGst
    ? `, but the usual delay is already within ${delta}`
    : `: the network is unstable until ${inMs(at)}`;
  return (
    <span className="chip is-over" aria-live={live}>
      <Icon size={14} />
      <span>
        {isBefore ? 'Before' : 'After'} GST
        <span className="gst-detail">{isBefore ? before : `: messages arrive within ${delta}`}</span>
      </span>
    </span>
  );
}
