/**
 * Recognises a failure of Quorumscope itself. If a built-in protocol with all its rules breaks a promise, our
 * replicas or our verdicts are far more likely to be wrong than the paper.
 */
import { firstMembers } from '../core/kernel/members.ts';
import type { OwnOption, OwnValue } from '../core/kernel/options.ts';
import type { Verdict } from '../core/kernel/verdicts/property.ts';
import { findBrokenPromises, type JudgedRun } from '../core/run/broken-promises.ts';
import { noCause } from '../core/run/stall/explain.ts';
import type { RunReport } from '../core/sim/report-types.ts';
import { causeWords } from '../core/text/stall.ts';
import type { Assembly } from './assemble.ts';
import { loaded } from './loaded.ts';

type Setup = Pick<Assembly, 'manifest' | 'plan'>;

/** Names only the first broken promise, because later ones usually follow from it. */
export function reportOwnMistake(
  setup: Setup,
  run: JudgedRun,
): Pick<RunReport, 'verdicts' | 'probableMistake'> {
  const { title, viewWord = 'view' } = setup.manifest;
  const broken = isUnchangedBuiltIn(setup) ? findBrokenPromises(run) : [];
  const [first] = broken.toSorted((a, b) => (a.event ?? 0) - (b.event ?? 0));
  if (first === undefined) return { verdicts: run.verdicts };
  const text =
    'This is probably a mistake in Quorumscope, ' +
    `because ${title} should keep this guarantee under the conditions of this run.`;
  return {
    verdicts: run.verdicts.map((each) => (broken.includes(each) ? withoutBlame(each, viewWord) : each)),
    probableMistake: { property: first.property, text },
  };
}

function isUnchangedBuiltIn({ manifest, plan }: Setup): boolean {
  if (manifest.source !== undefined || loaded.customIds.includes(manifest.id)) return false;
  if (plan.bugs.length > 0 || plan.applicationBugs.length > 0) return false;
  if (plan.faults !== manifest.cluster.faultsOf(firstMembers(plan).total)) return false;
  const options = Object.entries(manifest.options ?? {});
  return !options.some(([name, option]) => changesRule(option, plan.options.own?.[name]));
}

/** A flag that is on by default stands for a rule, so switching it off drops that rule. */
function changesRule(option: OwnOption, value: OwnValue | undefined): boolean {
  return value !== option.default && ('essential' in option || option.default === true);
}

/** The protocol had to get past the faults in its way, so they do not explain the stall. */
function withoutBlame(verdict: Verdict, viewWord: string): Verdict {
  const sentences = [...causeWords(verdict.stall?.causes ?? [], viewWord), noCause];
  const because = sentences.reduce((text, sentence) => text.replace(sentence, ''), verdict.because);
  return { ...verdict, because: because.trim() };
}
