/**
 * The properties that every report must have. They share the runs of one seed, and count how often their
 * premises were true, so that the test can tell when it has checked nothing.
 */
import { isDeepStrictEqual } from 'node:util';
import { known } from '../../../src/assembly/known.ts';
import {
  type GuaranteeName,
  guaranteeOf,
  type ToleranceName,
} from '../../../src/core/kernel/verdicts/assumptions.ts';
import { findLimitation } from '../../../src/core/run/broken-promises.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import type { Rng } from '../../../src/explore/swarm/draw/rng.ts';
import { fixtures } from '../fixtures.ts';
import { drawPlantedRun, drawRuleAction, drawRun, rngFor, withCommonCorruption } from './draw.ts';
import { checkNamedFaults } from './named-faults.ts';
import { canStillLose, commandsIn, hasFork, isUnfinished, judgeResults, targetsOf } from './oracle.ts';
import { type Outcome, play, type Run } from './play.ts';
import { checkRepeatedSplit } from './repeated-split.ts';

export const properties = {
  idleRule: 'a rule that matches no message changes no verdict and no reason',
  quorum: 'a larger quorum never lowers the stated tolerance for safety',
  timing: 'timing excuses no fork unless safety assumes it',
  safety: 'safety holds within its stated assumptions',
  agreement: 'there is no fork within the stated assumptions of agreement',
  liveness: 'liveness holds within its stated assumptions',
  client: 'a client that accepts a wrong result violates a verdict',
  repeatedSplit: 'a partition that repeats the split by a crashed relay changes no verdict and no lapse',
  namedFaults: 'without the faults that it names, a stall ends or names only other causes',
};

/** A run goes on until its last command, and for as long as it owes an answer. */
function needsMore(run: Run): boolean {
  const { scenario, report } = run;
  const lastMs = Math.max(scenario.commands.at(-1)?.atMs ?? 0, scenario.network.gst?.atMs ?? 0);
  if (report.simulatedMs <= lastMs) return true;
  return report.guarantees.liveness.applies && Boolean(findWait(run)) && !findViolation(run, 'liveness');
}

export async function checkSeed(id: string, seed: number): Promise<readonly Outcome[]> {
  const run = await play(drawRun(id, seed), 500, needsMore);
  const results = await judgeResults(run.scenario, run.trace);
  const outcomes = [
    await checkIdleRule(run, rngFor(id, seed)),
    ...(await checkLateRule(run, rngFor(id, seed))),
    ...(await checkQuorums(run)),
    checkSafety(run, results),
    judgeGuarantee('agreement', run, hasFork(run.trace) ? 'a fork' : undefined),
    checkLiveness(run),
    checkClient(run, results),
    await checkRepeatedSplit(run.scenario, rngFor(id, seed)),
    ...(await checkNamedFaults(run, (scenario) => play(scenario, 500, needsMore))),
  ];
  if (seed % 5 === 0 && results.length > 0) {
    const corrupted = await play(withCommonCorruption(run.scenario), 500);
    outcomes.push(checkClient(corrupted, await judgeResults(corrupted.scenario, corrupted.trace)));
  }
  if (fixtures[id].safetyAssumesTiming) return outcomes;
  const planted = seed % 2 === 0 ? [await play(drawPlantedRun(id, seed), 300)] : [];
  return [...outcomes, ...[run, ...planted].map(checkTiming)];
}

function findViolation({ report }: Run, guarantee: GuaranteeName): string | undefined {
  const found = report.verdicts.find(
    (each) => each.verdict === 'violated' && guaranteeOf(each) === guarantee,
  );
  return found && `${found.property}: ${found.because}`;
}

function findWait({ scenario, trace, report }: Run): string | undefined {
  const pending = report.verdicts.find(({ verdict }) => verdict === 'pending');
  const waits = isUnfinished(scenario, trace, known.protocols[report.protocol].spec);
  return waits ? `unfinished at ${report.simulatedMs} ms: ${pending?.because}` : undefined;
}

/** The rule names a view that is never reached, or a type on links that never carry it. */
function drawIdleRule({ trace, report }: Run, rng: Rng) {
  const type = rng.pick('idle-type', known.protocols[report.protocol].types);
  const replicas = rng.some('idle-ends', [...Array(report.n).keys()]);
  const view = 987_654;
  const pattern = rng.pick('idle', [
    { view },
    { view, type },
    { view, from: replicas },
    { type, to: type === 'REPLY' ? replicas : ['c0'] },
  ]);
  const times = trace
    .filter(({ kind, at }) => kind === 'command' && at < trace.at(-1).at)
    .map(({ at }) => at);
  return { atMs: rng.pick('idle-time', [0, ...times]) / 1000, ...drawRuleAction(rng), ...pattern };
}

async function checkIdleRule(run: Run, rng: Rng): Promise<Outcome> {
  const rule = drawIdleRule(run, rng);
  const scenario = { ...run.scenario, commands: [...run.scenario.commands, rule] };
  const other = await play(scenario, run.trace.length + 1);
  return compareVerdicts(run, other, {
    'idle rules in stalled runs': run.report.verdicts.some(({ stall }) => stall),
  });
}

/** The rule or its lifting comes after the end of a run that has ended by itself. */
async function checkLateRule(run: Run, rng: Rng): Promise<readonly Outcome[]> {
  if (run.report.endedBecause !== 'quiet') return [];
  const rule = drawIdleRule(run, rng);
  const atMs = Math.ceil(run.report.simulatedMs) + rng.pick('late-by', [1, 700, 5000]);
  const { type, view, from, to } = rule;
  const lifting = JSON.parse(JSON.stringify({ atMs, do: 'lift', type, view, from, to }));
  const added = rng.pick('late', [[{ ...rule, atMs }], [rule, lifting]]);
  const scenario = { ...run.scenario, commands: [...run.scenario.commands, ...added] };
  return [compareVerdicts(run, await play(scenario, run.trace.length + 500), { 'late idle rules': 1 })];
}

function compareVerdicts(run: Run, other: Run, counts: Outcome['counts']): Outcome {
  // The rule is an event itself, so the times of events are compared instead of their numbers.
  const [before, after] = [run, other].map(({ report, trace }) => [
    ...report.verdicts.map((verdict) => ({ ...verdict, event: trace[verdict.event]?.at })),
    report.guarantees,
    report.tolerance,
  ]);
  const changed = before.findIndex((each, i) => !isDeepStrictEqual(each, after[i]));
  const [was, is] = [before, after].map((list) => JSON.stringify(list[changed]));
  return {
    property: 'idleRule',
    scenario: other.scenario,
    failure: changed < 0 ? undefined : `${was} became ${is}`,
    counts,
  };
}

/** Series of settings with a growing quorum: by each option for its size, or by f where f raises it. */
function growingQuorums({ protocol }: Scenario): readonly (readonly Scenario['protocol'][])[] {
  // Weights decide f.
  if (protocol.weights !== undefined) return [];
  const { id, replicas, options } = protocol;
  const { cluster } = known.protocols[id];
  const sizes = Array.from({ length: replicas }, (_, i) => i + 1);
  const byOption = (fixtures[id].quorumOptions ?? []).map((name) =>
    sizes.map((size) => ({ ...protocol, options: { ...options, own: { ...options.own, [name]: size } } })),
  );
  const raising = [1, 2].filter((f) => cluster.quorum(replicas, f) > cluster.quorum(replicas, f - 1));
  return [...byOption, ...raising.map((f) => [f - 1, f].map((faults) => ({ ...protocol, faults })))];
}

async function checkQuorums({ scenario: drawn }: Run): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const series of growingQuorums(drawn)) {
    let smaller = null;
    for (const protocol of series) {
      const scenario = { ...drawn, protocol, commands: [] };
      const { safety } = (await play(scenario, 1)).report.guarantees;
      if (smaller !== null) {
        const isLower = safety.liars < smaller.liars || safety.faulty < smaller.faulty;
        const failure = isLower ? `"${smaller.assumes}" became "${safety.assumes}"` : undefined;
        outcomes.push({ property: 'quorum', scenario, failure, counts: { 'pairs of quorums': 1 } });
      }
      smaller = safety;
    }
  }
  return outcomes;
}

const timingKinds = /cut|delay|absence|message|round|gst|timeouts|disconnected/;

/** Safety never lapses for a reason of timing, and it applies if nothing but timing went wrong. */
function checkTiming({ scenario, report, trace }: Run): Outcome {
  const { applies, broken, timing, because } = report.guarantees.safety;
  const { cluster } = known.protocols[report.protocol];
  const faulty = targetsOf(trace, 'behave', 'corrupt', 'lose-disk').size;
  const hasOtherExcuse =
    faulty > (cluster.model === 'crash' ? 0 : Math.floor((report.n - 1) / 3)) ||
    scenario.protocol.faults !== undefined ||
    scenario.protocol.weights !== undefined ||
    scenario.commands.some((command) => command.do === 'members') ||
    fixtures[report.protocol].quorumOptions?.some((name) => scenario.protocol.options.own?.[name]) ||
    trace.some(({ effects }) => effects?.some(({ rule }) => rule && rule === cluster.leakRule));
  const isExcused = broken.some(({ kind }) => timingKinds.test(kind)) || (!applies && !hasOtherExcuse);
  const isUntimely =
    commandsIn(trace, 'drop', 'delay').length > 0 ||
    trace.some(({ sent }) => sent.some(({ lost, ruleDelay }) => lost || ruleDelay));
  return {
    property: 'timing',
    scenario,
    failure: isExcused || timing !== 'asynchrony' ? because : undefined,
    counts: { 'forks with bad timing and no other excuse': isUntimely && !hasOtherExcuse && hasFork(trace) },
  };
}

/** A failure is an exception only if a declared limitation explains it, and the network is still faulty. */
function judgeGuarantee(property: ToleranceName, run: Run, found?: string, counts = {}): Outcome {
  const { scenario, report } = run;
  const { applies, onlyByRepaired } = report.guarantees[property];
  // Replicas must survive these faults in turn, although the report does not promise it.
  if (!applies && !onlyByRepaired)
    return { property, scenario, counts: { [`${property} lost outside its assumptions`]: Boolean(found) } };
  const mayBeLimited = found && property === 'liveness' && canStillLose(scenario, run.trace);
  const limitation = mayBeLimited && report.verdicts.map(findLimitation).find(Boolean);
  return {
    property,
    scenario,
    failure: limitation ? undefined : found,
    counts: {
      ...counts,
      [`runs within the assumptions of ${property}`]: 1,
      [`runs with a topology within the assumptions of ${property}`]: scenario.network.topology !== undefined,
      [`runs with weights or new members within the assumptions of ${property}`]:
        report.members !== undefined,
      ...(limitation && { [`exceptions: ${limitation.kind}`]: 1 }),
    },
  };
}

type Results = Awaited<ReturnType<typeof judgeResults>>;

function checkSafety(run: Run, results: Results): Outcome {
  const { report, trace } = run;
  const isUnsafe = hasFork(trace) || results.some(({ isRight }) => !isRight);
  const found = findViolation(run, 'safety') ?? (isUnsafe ? 'a fork or a wrong result' : undefined);
  const liars = targetsOf(trace, 'behave').size;
  const isAtLimit = liars > 0 && liars === report.guarantees.safety.liars;
  const usual = known.protocols[report.protocol].cluster.faultsOf(report.n);
  return judgeGuarantee('safety', run, found, {
    'runs with as many liars as stated': isAtLimit,
    'runs with as many liars as a larger quorum states': isAtLimit && liars > usual,
  });
}

/** A report could pass by blaming the network for every stall, so the scenario must support that excuse. */
function checkLiveness(run: Run): Outcome {
  const { broken, because } = run.report.guarantees.liveness;
  if (broken.some(({ kind }) => kind === 'disconnected') && !canStillLose(run.scenario, run.trace))
    return { property: 'liveness', scenario: run.scenario, failure: `false excuse: ${because}`, counts: {} };
  const wait = run.report.endedBecause === 'violation' ? undefined : findWait(run);
  return judgeGuarantee('liveness', run, findViolation(run, 'liveness') ?? wait);
}

/** Without a fork there is one decided log, and then the verdict on clients must itself be violated. */
function checkClient(run: Run, results: Results): Outcome {
  const wrong = results.filter(({ isRight }) => !isRight);
  const { verdict } = run.report.verdicts.find(({ property }) => property === 'client-sound') ?? {};
  const isNoticed = hasFork(run.trace) ? findViolation(run, 'safety') : verdict === 'violated';
  return {
    property: 'client',
    scenario: run.scenario,
    failure: wrong.length > 0 && !isNoticed ? `the result of ${wrong[0].id} is wrong` : undefined,
    counts: { 'accepted results': results.length, 'runs with a wrong accepted result': wrong.length > 0 },
  };
}
