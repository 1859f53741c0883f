/** The lines with which the report of a run begins: its verdicts, and what came of it. */
import { type Assembly, assembleAgain } from '../../assembly/assemble.ts';
import { isHarm } from '../../core/kernel/verdicts/harm.ts';
import type { RunReport } from '../../core/scenario/expect.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { formatCount, groupDigits, joinWithAnd, plural, wholeSentence } from '../../core/text/names.ts';
import type { Outcome } from '../../session/frames/outcome.ts';
import { withoutMarks } from '../../session/narration/text/values.ts';
import { outcomeLimits } from '../../session/outcome/limits.ts';
import { type Aspect, listConsequences } from '../../session/outcome/model/aspects.ts';
import { readRecord } from '../../session/outcome/record.ts';
import { describeAspect } from '../../session/outcome/text/outcome.ts';
import { playOn } from '../../session/outcome/watch-ending.ts';

/** A run stops where its scenario says, which may be before the end that the page would announce. */
export interface RunRecords {
  readonly stopped: Outcome;
  readonly final: Outcome;
}

/** These are no harm, so the verdicts come first. */
const HARMLESS: readonly Aspect[] = ['leader', 'convicted', 'repaired', 'next', 'stranded'];

/** Plays a copy on, and leaves the run as it is. */
export async function readRecords(run: Assembly, commands: readonly ScenarioCommand[]): Promise<RunRecords> {
  const { engine, host, planner } = run;
  const { events } = engine.state;
  const stopped = readRecord(run);
  // A run that has stopped inside an instant cannot be resumed, so its copy has to repeat it.
  const isTooLong = engine.ended === 'limit' || (!engine.atRest && events > outcomeLimits.eventsInAll.least);
  if (isTooLong) return { stopped, final: readRecord(run, 'limit') };
  const copy = assembleAgain({ ...run, planner: (all) => planner(all, true) }, commands, () => undefined);
  if (engine.atRest) {
    copy.engine.restore(engine.mark());
    copy.host.restore(host.mark());
  }
  // A user's protocol may throw in a step that its run never took, and that must not fail the run.
  const ending = await playOn(copy, events).catch(() => null);
  if (ending === null) return { stopped, final: readRecord(run, 'limit') };
  const final = readRecord(copy, ending);
  const isBetterAsItStands = final.ending === 'limit' && engine.ended === 'quiet';
  return { stopped, final: isBetterAsItStands ? stopped : final };
}

/** The first line has the verdicts and the main consequence. Each further consequence gets its own. */
export function describeResult(report: RunReport, records?: RunRecords): readonly string[] {
  const violation = findMainViolation(report, records?.final);
  const verdicts = violation ? describeViolation(report, violation) : describeVerdicts(report);
  if (records === undefined) return [verdicts];
  const { final } = records;
  const consequences = listConsequences(final);
  const isInVerdicts = (aspect: Aspect): boolean => {
    if (aspect === 'unknown-end') return final.ending === 'limit' || consequences.includes('unanswered');
    if (aspect === 'invariant') return violation !== undefined;
    return aspect === 'harm' && violation?.property === final.violations[0]?.property;
  };
  // Nobody asks about a further request while an earlier one waits.
  const isRelevant = (aspect: Aspect): boolean => aspect !== 'next' || final.ending === 'finished';
  const told = consequences.filter((aspect) => isRelevant(aspect) && !isInVerdicts(aspect));
  const [first, ...others] = told.map((aspect) => describeConsequence(aspect, records));
  const [main] = told;
  if (main === undefined) return [verdicts];
  const areVerdictsFirst = violation !== undefined || HARMLESS.includes(main) || !hasHappened(main, records);
  return [areVerdictsFirst ? `${verdicts} ${first}` : `${first} ${verdicts}`, ...others];
}

function hasHappened(aspect: Aspect, { stopped, final }: RunRecords): boolean {
  const isSame = describeAspect(aspect, stopped) === describeAspect(aspect, final);
  return isSame && listConsequences(stopped).includes(aspect);
}

function describeConsequence(aspect: Aspect, records: RunRecords): string {
  const clause = describeAspect(aspect, records.final);
  const named = aspect === 'harm' ? `${clause} (${records.final.violations[0]?.property})` : clause;
  return withoutMarks(wholeSentence(hasHappened(aspect, records) ? named : `if the run goes on, ${named}`));
}

type Verdict = RunReport['verdicts'][number];

function listViolated({ verdicts }: RunReport): readonly Verdict[] {
  return verdicts.filter(({ verdict }) => verdict === 'violated');
}

/** The record ranks the violations. Without it, a fork still says more than the lemma on the way to it. */
function findMainViolation(report: RunReport, record?: Outcome): Verdict | undefined {
  const violated = listViolated(report);
  const ranked = (record?.violations ?? []).flatMap(
    ({ property }) => violated.find((verdict) => verdict.property === property) ?? [],
  );
  const all = [...ranked, ...violated];
  return all.find(({ property }) => isHarm(property)) ?? all[0];
}

function describeViolation(report: RunReport, { property, event }: Verdict): string {
  const when = event === null ? '' : ` at event ${event}`;
  const others = listViolated(report).length - 1;
  const rest = others === 0 ? '' : `, and also violates ${formatCount(others, 'other verdict')}`;
  return `The run violates ${property}${when}${rest}.`;
}

function describeVerdicts({ verdicts, replicas, guarantees, endedBecause, simulatedMs }: RunReport): string {
  if (endedBecause === 'limit') return 'No verdict is violated so far, but the run is incomplete.';
  if (replicas.every(({ behaviour }) => behaviour !== 'honest'))
    return 'No verdict is violated, but only because all replicas are faulty.';
  const time = `after ${groupDigits(simulatedMs)} ms`;
  const pending = verdicts.filter(({ verdict }) => verdict === 'pending').map(({ property }) => property);
  if (pending.length > 0) {
    const waiting = `${joinWithAnd(pending)} ${plural(pending.length, 'is', 'are')} still pending`;
    return `No verdict is violated, but ${waiting} ${time}.`;
  }
  const isLucky = guarantees?.safety.applies === false;
  return `Every verdict holds ${time}${isLucky ? ', although safety was not guaranteed' : ''}.`;
}
