/** A gap in PBFT's log, which the next view fills with a null request (OSDI'99 §4.4). */
import { crash, drop } from '../../../core/scenario/builders.ts';
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import { pay } from '../../../core/scenario/one-payment.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { opening } from './runs.ts';

export const gap: ScenarioSource = {
  ...opening,
  id: 'pbft-gap',
  title: 'A gap in the log',
  story: [
    'Three payments are in flight at once, and the proposal for slot 2 is lost on every link.',
    'Slot 3 is committed, but cannot be executed before slot 2. Then the leader crashes.',
    'The new leader fills slot 2 with a no-op, keeps slot 3, and gives the lost payment slot 4.',
  ],
  commands: [pay(0, 2), pay(0, 3), ...drop(25, 'r0>1#2', 'r0>2#2', 'r0>3#2'), ...crash(90, 0)],
  expect: { verdicts: safeAndLive, commits: 3, view: 1 },
};
