/** The claims and values of a run with a global stabilisation time, GST. */
import type { Gst } from '../../../../core/sim/network/network-config.ts';
import { Mistake } from '../model/mistake.ts';
import { type EventRange, frameAt, type StatePhrase, type ValuePhrase } from './reading.ts';

export const gstStates: readonly StatePhrase[] = [
  {
    form: 'GST has come',
    example: 'GST has come',
    means: 'all events before [GST](network.md#partial-synchrony) have happened',
    holds: (_, at) => (at.now ?? frameAt(at).nextAt ?? frameAt(at).at) >= gstOf(at).at,
  },
  {
    form: 'partial synchrony holds',
    example: 'partial synchrony holds',
    means: 'so far, no message was lost or late after GST, except those of faulty replicas',
    holds: (_, at) => {
      gstOf(at);
      const standing = at.run.recording.log.standingAt(frameAt(at).cursor);
      return !standing?.faults.lapses?.some(({ kind }) => kind === 'after-gst');
    },
  },
];

export const gstValues: readonly ValuePhrase[] = [
  {
    form: 'GST',
    example: 'GST',
    means: 'the global stabilisation time, in ms',
    read: (_, at) => gstOf(at).at / 1000,
  },
  {
    form: '(?:delta|Δ)',
    example: 'delta',
    means: 'the longest delay after GST, in ms; also `Δ`',
    read: (_, at) => gstOf(at).delta / 1000,
  },
];

function gstOf({ run }: EventRange): Gst {
  const { gst } = run.assembly.plan.network;
  if (gst !== undefined) return gst;
  throw new Mistake(`expected a line such as 'with: GST at 3000 ms, delta 25 ms', found a run without a GST`);
}
