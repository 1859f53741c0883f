/**
 * Makes an attack as short as it can. It shrinks the run as it was found, and as a schedule of single steps,
 * and keeps the one with the shorter explanation. Its work is counted in events, so every machine gets the
 * same.
 */
import { getManifest } from '../../../assembly/loaded.ts';
import { invariant } from '../../../core/kernel/assert.ts';
import { liarsTolerated } from '../../../core/kernel/cluster.ts';
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { type ScenarioCommand, toMicroseconds } from '../../../core/scenario/types.ts';
import { findCauses, getReceived } from '../../explain/causes.ts';
import { caseCandidates } from '../candidates/candidates.ts';
import { countRequests, type FailingCase } from '../candidates/case.ts';
import type { Simplifier } from '../candidates/scenario.ts';
import { limits } from '../limits.ts';
import { usualOptions } from '../minimise.ts';
import { createShrinker } from '../shrink/shrinker.ts';
import { type Replayed, replay, withoutAims } from './replay.ts';
import { asSteps } from './steps.ts';

const ends: readonly string[] = ['replica', 'from', 'to'];

/** More than all commands that a replica can save. */
const REPLICA_WEIGHT = 100_000;

type FailingRun = Replayed & { readonly violation: NonNullable<Replayed['violation']> };

interface ShrinkBounds {
  isStopped(): boolean;
  readonly fewestReplicas: number;
}

/**
 * `found` must violate the verdict.
 * @param isStopped is called between two trials. Null: the attack keeps its steps.
 */
export async function shortenAttack(
  found: FailingCase & { readonly fewestReplicas?: number; readonly keepsScenario?: boolean },
  verdict: string,
  isStopped: (() => boolean) | null,
): Promise<FailingRun> {
  const { violation, ...run } = await replay(found, verdict);
  invariant(violation !== null, `expected an attack that can be repeated, found ${verdict} kept`);
  const whole = { ...run, violation };
  const { fewestReplicas = 0 } = found;
  const shorten = found.keepsScenario ? dropCommands : shortest;
  const best = isStopped === null ? whole : await shorten(whole, { isStopped, fewestReplicas });
  const paid = await replay(withMoney(best.played), verdict, patienceFor(best));
  const chosen = fails(paid) && paid.violation.event === best.violation.event ? paid : best;
  return { ...chosen, played: withoutAims(chosen.played) };
}

async function shortest(whole: FailingRun, bounds: ShrinkBounds): Promise<FailingRun> {
  const { scenario, commands } = whole.played;
  const isSchedule = 2 * commands.filter((command) => command.do === 'deliver').length > commands.length;
  const timed = isSchedule ? null : await shrunk(whole, false, bounds);
  // People step through an attack on their own file. One on a built-in protocol they watch, with its timing.
  const isBuiltIn = getManifest(scenario.protocol.id).source === undefined;
  if (timed !== null && isBuiltIn && timed.played.commands.length <= limits.attack.fewActs) return timed;
  const schedule = bounds.isStopped() ? null : await toSchedule(timed ?? whole);
  if (schedule === null) return timed ?? shrunk(whole, false, bounds);
  const stepwise = await shrunk(schedule, true, bounds);
  return timed !== null && explanationLength(timed) < explanationLength(stepwise) ? timed : stepwise;
}

/**
 * Leaves out each command in turn, from the last to the first. A step serves only
 * later ones, so this takes far fewer trials than `shortest`, and it leaves the rules as they were asked for.
 */
async function dropCommands(whole: FailingRun, { isStopped }: ShrinkBounds): Promise<FailingRun> {
  const schedule = isStopped() ? null : await toSchedule(whole);
  let best = schedule ?? whole;
  let left: number = limits.attack.events;
  for (let index = best.played.commands.length - 1; index >= 0 && left > 0 && !isStopped(); index--) {
    const candidate = { ...best.played, commands: best.played.commands.toSpliced(index, 1) };
    const until = schedule ? lastTimeOf(candidate) : undefined;
    const tried = await replay(candidate, whole.violation.property, patienceFor(best), until);
    left -= limits.attack.eventsPerTrial + tried.events.length;
    if (fails(tried)) best = tried;
  }
  return best;
}

/** Null if the run violates its verdict in no form of a schedule. */
async function toSchedule(run: FailingRun): Promise<FailingRun | null> {
  for (const isSpoken of [true, false]) {
    const steps = asSteps(run, isSpoken);
    const tried = steps && (await replay(steps, run.violation.property, undefined, lastTimeOf(steps)));
    if (tried !== null && fails(tried)) return tried;
  }
  return null;
}

/** @param isSchedule the commands keep their times, and the last one must violate the verdict */
async function shrunk(start: FailingRun, isSchedule: boolean, bounds: ShrinkBounds): Promise<FailingRun> {
  const { isStopped, fewestReplicas } = bounds;
  const smaller: Simplifier = (of) =>
    of.scenario.protocol.replicas > fewestReplicas ? fewerReplicas(of) : [];
  const usual = caseCandidates(usualOptions(start.played), { keepsTimes: isSchedule });
  const shrinker = createShrinker(start.played, {
    candidates: {
      ...usual,
      places: (of) => [smaller, ...usual.places(of).map(withOwnClients)],
      weight: (of) => usual.weight(of) + REPLICA_WEIGHT * of.scenario.protocol.replicas,
    },
    key: (of) => digestText(JSON.stringify(of)),
    maxRuns: limits.minimiseRuns,
  });
  let best = start;
  for (let left: number = limits.attack.events; shrinker.question !== null && left > 0 && !isStopped();) {
    const { candidate } = shrinker.question;
    const maxEvents = Math.min(patienceFor(start), patienceFor(best));
    const until = isSchedule ? lastTimeOf(candidate) : undefined;
    const tried = await replay(candidate, start.violation.property, maxEvents, until);
    left -= limits.attack.eventsPerTrial + tried.events.length;
    if (fails(tried)) best = tried;
    shrinker.answer({ breaks: fails(tried), final: true });
  }
  return best;
}

/** Requests that share a client wait for each other, which makes an attack longer. */
function withOwnClients(place: Simplifier): Simplifier {
  return (of) =>
    place(of).filter(
      (next) => next.scenario.workload.clients >= Math.min(of.scenario.workload.clients, countRequests(next)),
    );
}

function fails(run: Replayed): run is FailingRun {
  return run.violation !== null && !run.hasLapse;
}

function patienceFor({ violation }: FailingRun): number {
  const { factor, more } = limits.attack.trialLength;
  return factor * violation.event + more;
}

/** The search needs no money in the accounts, but a reader does. */
function withMoney({ scenario, commands }: FailingCase): FailingCase {
  const payers = new Set(scenario.workload.commands.flatMap(({ account }) => Number(account) || []));
  const opening = [...payers].map((account) => ({ account, asset: 'USD', amount: '100' }));
  return { scenario: { ...scenario, workload: { ...scenario.workload, opening } }, commands };
}

/** What a liar says arrives a microsecond later. */
function lastTimeOf({ commands }: FailingCase): number {
  return toMicroseconds(commands.at(-1)?.atMs ?? 0) + 1;
}

/** An explanation has about one line for each thing that is said, however many replicas say it. */
function explanationLength({ played: { scenario }, events, violation }: FailingRun): number {
  const { summary } = getManifest(scenario.protocol.id);
  const said = findCauses(events, violation)
    .flatMap((event) => getReceived(event) ?? [])
    .map(({ message }) => summary(message))
    .map(({ type, view, slot, digest }) => `${type} ${view} ${slot} ${digest}`);
  return REPLICA_WEIGHT * scenario.protocol.replicas + new Set(said).size;
}

/**
 * The same case in a smaller cluster: one replica is left out, and those after it move up. The smaller
 * cluster must still tolerate the liars, or the attack would prove nothing.
 */
function fewerReplicas({ scenario, commands }: FailingCase): readonly FailingCase[] {
  const { faults: _faults, ...protocol } = scenario.protocol;
  const { cluster } = getManifest(protocol.id);
  const replicas = protocol.replicas - 1;
  if (replicas < cluster.least || protocol.weights !== undefined) return [];
  return Array.from({ length: protocol.replicas }, (_, back) => replicas - back).flatMap((gone) => {
    const left = without(commands, gone);
    const liars = new Set(left.flatMap((command) => (command.do === 'behave' ? [command.replica] : [])));
    if (liars.size > liarsTolerated(cluster, replicas)) return [];
    const network = { ...scenario.network, links: without(scenario.network.links, gone) };
    return [{ scenario: { ...scenario, protocol: { ...protocol, replicas }, network }, commands: left }];
  });
}

/** Without the commands or links that concern this replica. Every list of numbers is taken for replicas. */
function without<T extends ScenarioCommand | object>(items: readonly T[], gone: ReplicaId): readonly T[] {
  const renumber = (replica: number): number => (replica > gone ? replica - 1 : replica);
  const inList = (value: unknown): unknown =>
    Array.isArray(value)
      ? value
          .filter((item) => item !== gone)
          .map((item) => (typeof item === 'number' ? renumber(item) : inList(item)))
      : value;
  const inId = /(?<=^r|>)\d+/g;

  function renumberField(key: string, value: unknown): unknown {
    if (key === 'message' && typeof value === 'string')
      return value.replace(inId, (digits) => `${renumber(Number(digits))}`);
    return typeof value === 'number' && ends.includes(key) ? renumber(value) : inList(value);
  }

  const concerns = ([key, value]: readonly [string, unknown]): boolean =>
    key === 'message'
      ? `${value}`.match(inId)?.includes(`${gone}`) === true
      : ends.includes(key) && value === gone;
  return (
    items
      .map((item) => Object.entries(item))
      .filter((entries) => !entries.some(concerns))
      // Only numbers of replicas change, so each item keeps its type.
      .map(
        (entries) => Object.fromEntries(entries.map(([key, value]) => [key, renumberField(key, value)])) as T,
      )
  );
}
