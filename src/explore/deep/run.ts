/** One seed of `swarm --deep`: it draws a setting, plays the adversary against it, and judges the run. */

import { known } from '../../assembly/known.ts';
import { invariant } from '../../core/kernel/assert.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { RunReport } from '../../core/sim/report-types.ts';
import type { Harness } from '../attack/harness.ts';
import type { Reach } from '../covered/reach.ts';
import type { FailingCase } from '../minimise/candidates/case.ts';
import { createRng } from '../swarm/draw/rng.ts';
import type { Ending } from './advance.ts';
import { type Failure, judge } from './judge.ts';
import { play } from './play.ts';
import { drawSetting, type Focus } from './setting.ts';
import { changeThresholds } from './thresholds.ts';

/** Its scenario and its commands repeat the run. */
export interface DeepRun extends FailingCase {
  readonly report: RunReport | null;
  readonly failure: Failure | null;
  readonly warning: Failure | null;
  readonly events: number;
  readonly ending: Ending;
}

/** A run announces its scenario, and then each of its commands before it takes effect. */
export type DeepProgress = FailingCase | Pick<FailingCase, 'commands'>;

interface DeepOptions {
  readonly onProgress?: ((progress: DeepProgress) => void) | undefined;
  readonly reach?: Reach;
  /** Planted bugs, with which a test checks the adversary. */
  readonly bugs?: readonly string[];
  /** Absent: the seed chooses it. */
  readonly focus?: Focus | undefined;
}

export async function runDeep(
  protocol: string,
  seed: number,
  { reach, bugs = [], focus, onProgress }: DeepOptions = {},
): Promise<DeepRun> {
  const rules = known.protocols[protocol];
  invariant(rules !== undefined, `expected a known protocol, found ${protocol}`);
  const rng = createRng(seed);
  const setting = await changeThresholds(rng, drawSetting(rng, seed, protocol, rules, focus));
  const scenario = { ...setting.scenario, protocol: { ...setting.scenario.protocol, bugs } };
  onProgress?.({ scenario, commands: [] });
  let ending: Ending = 'cut-short';
  const attack = async (harness: Harness, trace: readonly TraceEvent[]): Promise<void> => {
    harness.onCommands = (commands) => onProgress?.({ commands });
    ending = await play(harness, trace, setting, rng);
  };
  const { harness, report, failure, warning } = await judge(scenario, attack, reach);
  const { events, now } = harness.engine.state;
  return {
    scenario: { ...scenario, until: { ...scenario.until, ms: Math.max(1, now) / 1000 } },
    commands: harness.commands,
    report,
    failure,
    warning,
    events,
    ending,
  };
}
