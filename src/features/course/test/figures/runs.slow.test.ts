/** The larger settings of the figures against real runs. `GST_STEP=100` takes every setting of Time. */
import { test } from 'vitest';
import { checkQuorums, checkTime } from '../../../../../test/support/figure-runs.ts';
import { RANGES } from '../../script/model/figures/settings.ts';

const { gst, timeout } = RANGES;
const list = ({ min, max, step }) =>
  Array.from({ length: (max - min) / step + 1 }, (_, at) => min + at * step);

test.each([6, 7, 8, 9, 10])('Quorums agrees with the runs of %i replicas', checkQuorums, 300_000);

test.each(list({ ...gst, step: Number(process.env.GST_STEP ?? gst.max) }))(
  'Time keeps its claims with GST at %i ms',
  async (at) => {
    for (const ms of list(timeout))
      for (const doubling of [0, 1]) await checkTime({ gst: at, timeout: ms, doubling });
  },
  300_000,
);
