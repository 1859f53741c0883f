/**
 * Minimises a failing run. The search itself is in shrink/; this file answers its trials with runs of the
 * real engine. A trial is stopped if it has not failed soon after the event at which the original run failed.
 * The final trials, which show that no single command can be removed, may take much longer.
 */

import { assemble } from '../../assembly/assemble.ts';
import { findScenario } from '../../assembly/catalogue/catalogue.ts';
import { known } from '../../assembly/known.ts';
import { runScenario } from '../../assembly/run.ts';
import { workloadRows } from '../../assembly/workload.ts';
import { invariant } from '../../core/kernel/assert.ts';
import { digestText } from '../../core/kernel/crypto/hash.ts';
import { type Envelope, envelopeId } from '../../core/kernel/trace.ts';
import { drive } from '../../core/run/drive.ts';
import { findCrossFieldError } from '../../core/scenario/checks/cross-check.ts';
import { verdictName } from '../../core/scenario/migrations/renamed-verdicts.ts';
import { fillNames } from '../../core/scenario/rows/rows.ts';
import type { OperationRow, Scenario, ScenarioCommand, ScenarioOptions } from '../../core/scenario/types.ts';
import { validateScenario } from '../../core/scenario/validate.ts';
import type { RunReport } from '../../core/sim/report-types.ts';
import { describeCommand } from '../../core/text/commands.ts';
import { plural, wholeSentence } from '../../core/text/names.ts';
import type { Problem } from '../../session/open/call.ts';
import { envelopeWords } from '../../session/run/command-words.ts';
import { brokeAssumption } from '../swarm/draw/keep.ts';
import { caseCandidates } from './candidates/candidates.ts';
import { countRequests, createCase, type FailingCase, toScenario, toSessionFile } from './candidates/case.ts';
import { limits } from './limits.ts';
import type { TrialLength } from './shrink/minimise.ts';
import { createShrinker } from './shrink/shrinker.ts';
import type { MinimalAct, Minimised, MinimiseProgress } from './types.ts';

export interface FailingRun {
  /** With all commands: the scenario's own, followed by the session's. */
  readonly scenario: Scenario;
  readonly rows: readonly OperationRow[];
  /** The property that must stay violated; null for the first one that the run violates. */
  readonly verdict: string | null;
  /** The event count at which the page saw the violation. Used when the scenario would end earlier. */
  readonly seenAt: number | null;
}

export interface MinimiseOptions {
  readonly onProgress?: (progress: MinimiseProgress) => void;
  /** Called between two trials. */
  readonly isStopped?: () => boolean;
  /** Awaited between two trials, so that the thread can receive a stop. */
  readonly yieldThread?: () => Promise<void>;
  readonly maxRuns?: number;
}

/** The smallest session found, or why there is nothing to minimise. */
export async function minimise(run: FailingRun, options: MinimiseOptions = {}): Promise<Minimised | Problem> {
  const failure = await findFailure(withoutJoins(run));
  if ('problem' in failure) return failure;
  const { whole, verdict } = failure;
  const { onProgress, isStopped, yieldThread, maxRuns = limits.minimiseRuns } = options;
  const shrinker = createShrinker(whole, {
    candidates: caseCandidates(usualOptions(whole)),
    key: caseKey,
    maxRuns,
  });
  const of = whole.commands.length;
  let soonest = failure.events;
  for (let { question } = shrinker; question !== null; { question } = shrinker) {
    if (isStopped?.() === true) break;
    const maxEvents = eventsFor(question.trialLength, failure.events, soonest);
    const answer = await trial(question.candidate, failure, maxEvents);
    if (answer.breaks) soonest = Math.min(soonest, answer.events);
    shrinker.answer(answer);
    onProgress?.({ runs: shrinker.runs, commands: shrinker.best.commands.length, of });
    await yieldThread?.();
  }
  const { best, runs, complete, doubts } = shrinker;
  const heldFor = doubts === 0 ? null : fullTrialLength(failure.events);
  return {
    ...(await describeSmallestCase(best, verdict)),
    of,
    requestsOf: countRequests(whole),
    runs,
    complete,
    heldFor,
  };
}

/** Removes the links between the commands of one act, so that each command can be removed alone. */
function withoutJoins(run: FailingRun): FailingRun {
  const commands = run.scenario.commands.map(({ joins: _joins, ...command }) => command as ScenarioCommand);
  return { ...run, scenario: { ...run.scenario, commands } };
}

/**
 * The number of events after which a trial is stopped. `whole` and `soonest` are the events that the original
 * run and the quickest failing run needed.
 */
function eventsFor(trialLength: TrialLength, whole: number, soonest: number): number {
  if (trialLength === 'full') return fullTrialLength(whole);
  const { factor, more } = limits.trialLength[trialLength];
  return Math.ceil((trialLength === 'long' ? whole : soonest) * factor) + more;
}

/** A limit for runs that would never end. */
function fullTrialLength(whole: number): number {
  const { factor, min } = limits.trialLength.full;
  return Math.max(min, whole * factor);
}

interface Failure {
  readonly whole: FailingCase;
  readonly verdict: string;
  readonly events: number;
  readonly hasLapse: boolean;
}

/** Finds the violation: as the run is, after other violations, or beyond the scenario's own end. */
async function findFailure(run: FailingRun): Promise<Failure | Problem> {
  const { seenAt } = run;
  const verdict = run.verdict === null ? null : verdictName(run.verdict);
  // Rows keep their names when others are left out.
  const whole = createCase(run.scenario, fillNames(run.rows, known.application));
  const first = await firstFailure(whole, verdict, {});
  const past = first === null && verdict !== null ? awaiting(whole, verdict) : null;
  const found = past === null ? first : await firstFailure(past, verdict, {});
  if (found !== null || seenAt === null) return found ?? { problem: nothingBroken(verdict) };
  const openEnded = withUntil(whole, limits.openEndedMs);
  const later = await firstFailure(openEnded, verdict, { maxEvents: seenAt + 1 });
  if (later === null) return { problem: nothingBroken(verdict) };
  return { ...later, whole: withUntil(whole, Math.ceil(2 * later.simulatedMs) + 1) };
}

async function firstFailure(
  whole: FailingCase,
  verdict: string | null,
  options: { readonly maxEvents?: number },
) {
  const report = await runCase(whole, options);
  const broken = report?.verdicts.filter((candidate) => candidate.verdict === 'violated') ?? [];
  // A run with too many liars can go on after its first violation.
  if (whole.scenario.until.violated === undefined) broken.sort((a, b) => (a.event ?? 0) - (b.event ?? 0));
  const first = broken.find(({ property }) => verdict === null || property === verdict);
  if (report === null || first === undefined) return null;
  const { events, simulatedMs } = report;
  return { whole, verdict: first.property, events, simulatedMs, hasLapse: brokeAssumption(report) };
}

function nothingBroken(verdict: string | null): string {
  const expected = verdict === null ? 'a violated verdict' : `${verdict} violated`;
  return `expected ${expected}, found a run that does not break it: there is nothing to minimise`;
}

function withUntil({ scenario, commands }: FailingCase, ms: number): FailingCase {
  return { scenario: { ...scenario, until: { quiet: false, ms } }, commands };
}

/** The same case, ended only by this violation. */
function awaiting({ scenario, commands }: FailingCase, violated: string): FailingCase {
  return { scenario: { ...scenario, until: { ...scenario.until, violated } }, commands };
}

const impossible = { breaks: false, final: true, events: 0 } as const;

/** A run that kept the protocol's assumptions must not shrink into one that breaks them. */
async function trial(candidate: FailingCase, { verdict, hasLapse }: Failure, maxEvents: number) {
  if (findCrossFieldError(toScenario(candidate), known) !== null) return impossible;
  const report = await runCase(candidate, { maxEvents });
  const isFair = report !== null && (hasLapse || !brokeAssumption(report));
  const breaks =
    isFair && report.verdicts.find(({ property }) => property === verdict)?.verdict === 'violated';
  return { breaks, final: breaks || report?.endedBecause !== 'limit', events: report?.events ?? 0 };
}

/** Null when the rows are invalid, such as more requests than there are rows. */
async function runCase(of: FailingCase, options: { readonly maxEvents?: number }): Promise<RunReport | null> {
  const scenario = toScenario(of);
  const rows = workloadRows(scenario, null);
  return rows.ok ? runScenario(scenario, rows.value, { ...options, hashes: false }) : null;
}

/** Runs the smallest case once more to describe it. */
export async function describeSmallestCase(best: FailingCase, property: string) {
  const scenario = toScenario(best);
  const rows = workloadRows(scenario, null);
  invariant(rows.ok, 'rows of a case that ran expected');
  const { commands, seed } = scenario;
  const acts: MinimalAct[] = [];
  const source = { scenario, rows: rows.value, seed, commands, openEnded: false };
  const named = new Map<unknown, Envelope | null>(
    commands.map((command) => ['message' in command && command.message, null]),
  );
  const assembly = await assemble(source, (event) => {
    if (event.kind === 'command') {
      const { command, at } = event;
      const about = envelopeWords(assembly, named.get('message' in command && command.message) ?? null);
      const { application, manifest } = assembly;
      acts.push({
        at,
        text: describeCommand(
          command,
          application.describeOperation,
          about,
          manifest.behaviours,
          manifest.viewWord,
        ),
      });
    }
    for (const sent of event.sent) if (named.has(envelopeId(sent))) named.set(envelopeId(sent), sent);
  });
  const { engine, host } = assembly;
  await drive(engine, host, () => true);
  const verdict = engine.state.monitor.verdicts().find((candidate) => candidate.property === property);
  const because = verdict?.because ?? '';
  const left = `${commands.length} ${plural(commands.length, 'command is', 'commands are')} left`;
  const story = [
    `The smallest run found that still violates ${property}: ${left}.`,
    wholeSentence(because).slice(0, STORY_LENGTH),
  ];
  return {
    verdict: property,
    because,
    event: verdict?.event ?? 0,
    events: engine.state.events,
    session: toSessionFile(best, story, (id) => findScenario(id, known)),
    acts,
    commands: commands.length,
    requests: countRequests(best),
  };
}

const STORY_LENGTH = 600;

/** A digest, because thousands of trials with thousands of commands would fill the memory. */
export function caseKey(of: FailingCase): string {
  return digestText(JSON.stringify(toScenario(of)));
}

/** The options of a scenario that names only its authenticator. */
export function usualOptions({ scenario }: FailingCase): ScenarioOptions {
  const { id, replicas, options } = scenario.protocol;
  // This option is part of the verdict, so a simpler case keeps it.
  const kept = options.own?.relativeTime === true && { own: { relativeTime: true } };
  const bare = validateScenario(
    {
      version: 1,
      id: 'usual',
      protocol: { id, replicas, options: { authenticator: options.authenticator, ...kept } },
    },
    known,
  );
  return bare.ok ? bare.value.protocol.options : options;
}
