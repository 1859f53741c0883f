/** What progress a stage demands in the search, as data and in words. */
import { stalledViews } from '../../../core/kernel/verdicts/values.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import { limits } from './limits.ts';
import type { StoredAttack, WorkshopStage } from './stage.ts';

type ProgressRules = Pick<
  WorkshopStage,
  'solves' | 'verdicts' | 'attacks' | 'liars' | 'hasTimeouts' | 'budget'
>;

interface ProgressDemand {
  /** Null if progress is demanded with all inputs and faults. */
  readonly settings:
    | readonly { readonly inputs: readonly number[]; readonly faulty: readonly number[] }[]
    | null;
  readonly hasLiar: boolean;
  readonly hasTimeouts: boolean;
}

/** Without a verdict on progress, the adversary has only the powers that the attacks with progress use. */
export function findProgressDemand(stage: ProgressRules): ProgressDemand {
  const { solves, verdicts, liars, hasTimeouts } = stage;
  if (verdicts.includes(solves === 'broadcast' ? 'validity' : 'termination'))
    return { settings: null, hasLiar: liars > 0, hasTimeouts };
  const attacks = stage.attacks.filter(({ needsProgress }) => needsProgress);
  return {
    settings: attacks.flatMap((attack) =>
      attack.inputs.map((inputs) => ({ inputs, faulty: listFaulty(attack) })),
    ),
    hasLiar: attacks.some(({ liar }) => liar !== null),
    hasTimeouts: hasTimeouts && attacks.some(needsGrowingTimers),
  };
}

/** An attack may rely on the first leader's lies, or on what a replica sends before it crashes. */
function listFaulty({ liar, steps: [first] }: StoredAttack): readonly number[] {
  if (liar !== null) return liar === 0 ? [] : [liar];
  return first?.kind === 'crash' ? first.replicas : [];
}

export function needsGrowingTimers({ needsProgress, delay }: StoredAttack): boolean {
  return needsProgress && (delay ?? 0) >= 1;
}

/** The runs of the search for stalls, which come on top of the stage's budget. */
export function countStallRuns({ budget }: Pick<WorkshopStage, 'budget'>): number {
  return Math.ceil(budget * limits.stallShare);
}

export function describeProgress(stage: ProgressRules): readonly string[] {
  const { settings, hasLiar, hasTimeouts } = findProgressDemand(stage);
  const verb = stage.solves === 'broadcast' ? 'deliver' : 'decide';
  const titles = stage.attacks.flatMap(({ needsProgress, title }) => (needsProgress ? `“${title}”` : []));
  const harder = [hasLiar ? 'the faulty replica lies' : [], hasTimeouts ? 'timers run out early' : []].flat();
  const owed = [`Progress: every honest replica must ${verb} in ${joinWithAnd(titles)}.`];
  if (settings && stage.budget > 0) {
    owed.push('The search also tries these faults with other orders of arrival.');
    if (harder.length > 0)
      owed.push(`If ${harder.join(' or ')} there, at least one honest replica must ${verb}.`);
  }
  const rule =
    'A run has stalled if, once the network is timely (GST), the replicas fall silent or pass ' +
    `${stalledViews} views with an honest leader and still do not ${verb}. Your timers can use any unit.`;
  return stage.verdicts.includes('termination') ? [rule] : [owed.join(' '), rule];
}
