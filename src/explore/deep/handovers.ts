/**
 * The faults of the smallest runs, which have one payment and no liar. One replica after the other fails just
 * as it proposes or decides, and nothing else happens. Among random faults, such a plain sequence is too
 * rare.
 */

import { dropAll, isolate } from '../attack/leaders/network.ts';
import { type Acts, aimedAt } from '../attack/situation.ts';
import { decidesAlone, type FaultTrigger, sendsOneOf } from './moments.ts';
import { type DeepSituation, listTypes, type Strategy } from './situation.ts';

interface Handovers {
  readonly strategy: Strategy;
  /** True when all faults have happened, and a few further proposals have followed. */
  isOver(): boolean;
}

export function drawHandovers(start: DeepSituation): Handovers {
  const { rng } = start;
  const proposes = sendsOneOf(listTypes(start, /proposal/));
  const failures = rng.pick('handovers', [1, 1, 2, 2, 3]);
  const moments = Array.from({ length: failures }, () =>
    rng.pick<FaultTrigger>('handover', [proposes, decidesAlone]),
  );
  let proposalsLeft = rng.pick('later-proposals', [0, 1, 1, 2, 3]);
  let failed = -1;
  const strategy: Strategy = (situation): Acts => {
    const isTrigger = moments[0] ?? proposes;
    const steps = situation.events.filter((event) => event.kind === 'replica');
    const step = steps.find((event) => event.replica !== failed && isTrigger(event, situation));
    if (step === undefined) return [];
    if (moments.shift() === undefined) {
      proposalsLeft--;
      return [];
    }
    failed = step.replica;
    const inFlight = situation.inFlight.filter(({ from }) => from === failed);
    const losses = dropAll(rng.pick('unheard', [inFlight, aimedAt({ ...situation, inFlight })]));
    const crashes = moments.length === 0 && rng.chance('last-crashes', 0.5);
    return crashes
      ? [{ do: 'crash', replica: failed }, ...losses]
      : [...losses, ...isolate(situation, failed)];
  };
  return { strategy, isOver: () => moments.length === 0 && proposalsLeft <= 0 };
}
