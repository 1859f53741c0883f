/** An example of every form of a reason, for the tests of its picture and of its words. */
import type { ShownPart, ShownReason } from '../../src/session/frames/reason.ts';
import { markValue } from '../../src/session/narration/text/values.ts';

const lock = { value: 'a', isLock: true, note: 'round 0' };
const votes = { label: 'COMMITs', value: 'a', needed: 3 };
const report = (from: number, value: string | null, note: string) => ({ from, value, note });

export const PARTS = {
  comparison: {
    form: 'comparison',
    left: { label: 'R0 proposes', value: 'b', note: 'round 1' },
    relation: '≠',
    right: { label: 'Its lock', ...lock },
  },
  logs: {
    form: 'comparison',
    left: {
      label: 'The new chain',
      log: [
        { value: 'a', note: '1' },
        { value: 'empty', note: '2' },
      ],
    },
    relation: 'does not extend',
    right: { label: 'Its chain', log: [], text: 'view 3' },
  },
  change: { form: 'change', before: lock, after: { ...lock, value: 'b', note: 'round 1' } },
  failedCount: { form: 'count', ...votes, voters: [2] },
  largeCount: { form: 'count', ...votes, voters: [...Array(43).keys()], needed: 43 },
  weightedCount: { form: 'count', ...votes, voters: [0, 2], needed: 7, weights: [4, 3, 2, 1] },
  reports: {
    form: 'reports',
    label: 'VIEW-CHANGE reports',
    reports: [
      report(1, null, 'nothing prepared'),
      { ...report(2, 'a', 'prepared in view 0'), signers: [0, 2, 3] },
      report(3, null, 'nothing prepared'),
    ],
    chosen: 'a',
  },
  manyReports: {
    form: 'reports',
    label: 'PROMISEs',
    reports: [...Array(11).keys()].map((from) => report(from, from === 10 ? 'a' : 'b', `ballot ${from}`)),
    chosen: 'a',
  },
  timeout: { form: 'timeout', label: 'No proposal from R0', waited: 300_000 },
  wait: {
    form: 'wait',
    ...votes,
    voters: [0, 3],
    missing: [
      { from: 1, cause: 'dropped' },
      { from: 2, cause: 'crashed' },
    ],
  },
  localWait: { form: 'wait', ...votes, voters: [0, 3], missing: [{ from: 1 }, { from: 2 }] },
};

export function reasonWith(parts: readonly ShownPart[], changes: Partial<ShownReason> = {}): ShownReason {
  const outcome = `R1 prevotes ${markValue('B')}`;
  const names = { a: 'A', b: 'B', empty: '' };
  return { replica: 1, alike: [], event: 4, isEarlier: false, parts, outcome, names, ...changes };
}
