/** Compares the report of a run with what its scenario expects. */
import { digestValue } from '../kernel/crypto/hash.ts';
import type { RunReport } from '../sim/report-types.ts';
import { verdictName } from './migrations/renamed-verdicts.ts';
import type { Expectation, Scenario } from './types.ts';

export type { RunReport } from '../sim/report-types.ts';

/** A difference between the report and the expectations. */
interface Difference {
  readonly sentence: string;
  /** The verdict is violated or missing. Commands that a user added do not excuse that. */
  readonly isBroken: boolean;
}

/** `excused` lists differences that do not count, because a user added commands or changed settings. */
export interface Unmet {
  readonly unmet: readonly string[];
  readonly excused: readonly string[];
}

export function checkExpectations(expect: Expectation, report: RunReport, isChanged: boolean): Unmet {
  if (isChanged) return unmetAfterActs(expect, report);
  return { unmet: unmetExpectations(expect, report), excused: [] };
}

/**
 * True if a scenario still has the expectations of its original, but other settings. Settings on the page
 * make such copies, and links and sessions store them.
 */
export function hasOtherSettings(scenario: Scenario, original: Scenario | null): boolean {
  // Older links with another load have lost the number of commits.
  if (
    original === null ||
    digestValue({ ...original.expect, ...scenario.expect }) !== digestValue(original.expect)
  )
    return false;
  const settingsOf = ({ seed, protocol, network, workload, applicationBugs = [] }: Scenario): string =>
    digestValue({ seed, protocol, network, workload, applicationBugs });
  return settingsOf(scenario) !== settingsOf(original);
}

/** One sentence for each difference. */
export function unmetExpectations(expect: Expectation, report: RunReport): readonly string[] {
  return differences(expect, report).map(({ sentence }) => sentence);
}

/**
 * For a run with added commands. The scenario's expectations fit only its own load and faults: a number of
 * commits, a view, or a verdict that is pending. So only violated verdicts count.
 */
function unmetAfterActs(expect: Expectation, report: RunReport): Unmet {
  const found = [...differences(expect, report), ...unnamedViolations(expect, report)];
  return {
    unmet: found.flatMap(({ sentence, isBroken }) => (isBroken ? [sentence] : [])),
    excused: found.flatMap(({ sentence, isBroken }) => (isBroken ? [] : [sentence])),
  };
}

function differences(expect: Expectation, report: RunReport): readonly Difference[] {
  const found: Difference[] = [];
  const verdicts = Object.entries(expect.verdicts);
  for (const [property, wanted] of verdicts) {
    const name = verdictName(property);
    const verdict = report.verdicts.find((candidate) => candidate.property === name);
    if (verdict?.verdict === wanted) continue;
    const instead =
      verdict === undefined ? noVerdict(name, report) : `${verdict.verdict} (${verdict.because})`;
    const isBroken = verdict === undefined || verdict.verdict === 'violated';
    found.push({ sentence: `expected ${property} ${wanted}, found ${instead}`, isBroken });
  }
  const { commits, view } = expect;
  // A forked slot has several entries, and counts by its first.
  const decided = report.commits.filter(
    ({ slot, digest }, at, all) => digest !== null && all[at - 1]?.slot !== slot,
  ).length;
  if (commits !== undefined && decided !== commits)
    found.push({ sentence: `expected ${commits} commits, found ${decided}`, isBroken: false });
  const reached = view === undefined ? null : commonView(report);
  if (view !== undefined && reached !== view)
    found.push({ sentence: `expected view ${view}, found ${reached ?? 'none'}`, isBroken: false });
  const empty = verdicts.length === 0 && commits === undefined && view === undefined;
  return empty ? violations(report) : found;
}

function noVerdict(property: string, { notPromised = {} }: RunReport): string {
  const reason = Object.entries(notPromised).find(([name]) => name === property);
  return reason === undefined ? 'no such verdict' : `none, which the protocol does not promise: ${reason[1]}`;
}

/**
 * Violated verdicts that the scenario does not mention. They are left out if it mentions a violated one, or
 * expects a violation.
 */
function unnamedViolations(expect: Expectation, report: RunReport): readonly Difference[] {
  const isNamed = differences(expect, report).some(({ isBroken }) => isBroken);
  return isNamed || Object.values(expect.verdicts).includes('violated') ? [] : violations(report);
}

/**
 * The highest view that f + 1 honest replicas have reached. A single replica that is cut off and changes
 * views alone does not count. Null if there are fewer than f + 1 honest replicas.
 */
export function commonView(report: RunReport): number | null {
  const { f, weights } = report.members?.at(-1) ?? { f: report.f, weights: undefined };
  const honest = [...report.replicas.entries()].filter(([, { behaviour }]) => behaviour === 'honest');
  let votes = 0;
  for (const [replica, { view }] of honest.sort(([, a], [, b]) => b.view - a.view)) {
    votes += weights?.[replica] ?? 1;
    if (votes > f) return view;
  }
  return null;
}

function violations(report: RunReport): readonly Difference[] {
  return report.verdicts
    .filter(({ verdict }) => verdict === 'violated')
    .map(({ property, because }) => ({
      sentence: `expected ${property} not violated, found violated (${because})`,
      isBroken: true,
    }));
}
