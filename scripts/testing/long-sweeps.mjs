/**
 * The test files that CI leaves to the soak: searches, enumerations, random sessions and large sizes.
 * `npm test -- NAME` runs them too.
 */

export const LONG_SWEEPS = [
  'src/features/compare/test/cause-sweep',
  'src/features/course/test/challenge-tries',
  'src/features/market/test/{extreme-contracts,greedy/trader,market.property}',
  'src/features/proofs/test/random-runs',
  'src/features/rollup/test/greedy',
  'src/features/situations/test/*/{enumeration,exhaustive,random-runs}',
  'src/features/teaching/test/grading/gradebook-variations',
  'src/protocols/*/test/work',
  'test/cli/custom/copy',
  'test/core/{kernel/new-command,ledger/extreme-rows,scenario/schema-agrees}',
  'test/explore/{attack/view-change,deep/adversary,thresholds}',
  'test/session/{choices/random-choices,faults/random-edits,open/carried-sessions}',
  'test/simulation/{deep,growth,gst,swarm,thresholds,tolerances}',
].map((path) => `${path}.slow.test.ts`);

export const LONG_WALKS = [
  'test/e2e/acts/random-walk.spec.ts',
  'test/e2e/hosting/{base-alone,translator}.spec.ts',
];
