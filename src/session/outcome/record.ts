/**
 * Reads what came of a run. The engine has folded the trace into its state, so this needs no recording, and
 * works in the same way for a run that has resumed from a checkpoint.
 */
import type { Assembly } from '../../assembly/assemble.ts';
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import { isHarm } from '../../core/kernel/verdicts/harm.ts';
import { nameOfValue } from '../../core/kernel/verdicts/values.ts';
import { isBusy } from '../../core/sim/clients.ts';
import { isEnvelope } from '../../core/sim/instant.ts';
import { everyone } from '../../core/sim/world/connected.ts';
import { isHeldBack } from '../frames/holding.ts';
import type { Ending, Outcome, ReplicaOutcome, Violation } from '../frames/outcome.ts';
import { taskOf } from '../frames/task.ts';
import { alarmHeadline } from '../history/text/alarms.ts';
import { findQuorum } from '../verdicts/obstacle.ts';
import { outcomeLimits } from './limits.ts';
import { isSplit, judgeNextRequest } from './next-request.ts';
import { readRequests } from './requests.ts';

/** @param ending by default, the run is taken to be over as it stands */
export function readRecord(assembly: Assembly, ending: Ending = judgeRest(assembly)): Outcome {
  const { engine, manifest } = assembly;
  const { monitor, leadership, agenda, now, replicas } = engine.state;
  const { world } = monitor;
  const violations = listViolations(assembly);
  const { requests, logs } = readRequests(assembly);
  const executed = requests.filter(({ slot, isLost }) => slot !== null && !isLost).length;
  const undecided = listUndecided(assembly);
  const quorum = findQuorum(world);
  const dissenters = listDissenters(assembly);
  const damaged = world.faultsNow().ever?.damaged ?? [];
  const [client, ...others] = new Set(requests.map((request) => request.client));
  return {
    ending,
    at: ending === 'violated' ? (violations[0]?.at ?? now) : now,
    requests,
    replicas: replicas.map(({ status }, id): ReplicaOutcome => {
      const isHonest = !world.hasLied(id);
      const isJudged = isHonest && status !== 'crashed';
      const log = logs[id] ?? [];
      const isBehind = isJudged && (log.length < executed || undecided.includes(id));
      return {
        id,
        status,
        isHonest,
        log,
        decision: readDecision(assembly, id),
        isBehind,
        state: isJudged && damaged.includes(id) ? judgeDamagedState(assembly, id) : 'sound',
        isCutOff: status === 'up' && quorum !== null && !quorum.includes(id),
        isStranded: isJudged && !isBehind && dissenters.includes(id),
      };
    }),
    leaders: leadership.leaders,
    leaderChanges: leadership.changes,
    isLeaderUnstable: listLateElections(assembly).length >= outcomeLimits.electionsWithoutCause,
    leaderWithoutEntry: findLeaderWithoutEntry(assembly),
    violations,
    convicted: [...new Set(monitor.accusations().map(({ replica }) => replica))].sort((a, b) => a - b),
    next: judgeNextRequest(assembly),
    isSplit: isSplit(world),
    playedLiars: [],
    ...(manifest.cluster.work && { isMined: true }),
    isHolding: agenda.find((item) => isEnvelope(item) && isHeldBack(item, now)) !== undefined,
    client: client !== undefined && others.length === 0 ? { id: client } : null,
    did: taskOf(manifest)?.did ?? null,
    viewWord: manifest.viewWord ?? 'view',
  };
}

/** The ending of a run in which nothing more happens. */
export function judgeRest(assembly: Assembly): Ending {
  if (listViolations(assembly).some((violation) => violation.isHarm)) return 'violated';
  return isAnyoneWaiting(assembly) ? 'stuck' : 'finished';
}

export function isAnyoneWaiting(assembly: Assembly): boolean {
  return assembly.engine.state.clients.some(isBusy) || listUndecided(assembly).length > 0;
}

/**
 * Harm comes before invariants. Within each, the one that the scenario is about leads, or else the earliest.
 */
export function listViolations({ engine, manifest, plan }: Assembly): readonly Violation[] {
  const { monitor } = engine.state;
  if (monitor.firstViolation() === null) return [];
  const violations = monitor
    .verdicts(() => null)
    .flatMap(({ property, verdict, kind, event, replicas, slot = null }): readonly Violation[] => {
      if (verdict !== 'violated' || event === null) return [];
      const headline = alarmHeadline({ property }, slot, manifest.spec, manifest.viewWord);
      const at = monitor.timeOfViolation(event) ?? engine.state.now;
      return [{ property, kind, isHarm: isHarm(property), at, event, replicas, slot, headline }];
    });
  const rank = ({ property, isHarm }: Violation): number =>
    (isHarm ? 0 : 2) + (property === plan.until.violated ? 0 : 1);
  return violations.sort((a, b) => rank(a) - rank(b) || a.event - b.event);
}

/** In a protocol with inputs: the honest replicas that run and have not decided. A sender knows its value. */
function listUndecided({ engine, manifest }: Assembly): readonly ReplicaId[] {
  const task = taskOf(manifest);
  if (task === undefined) return [];
  const { replicas, counts, monitor } = engine.state;
  const { world } = monitor;
  return [...replicas.keys()].filter(
    (id) => world.isUp(id) && !world.hasLied(id) && id !== task.sender && !counts.firstDecisionOf(id),
  );
}

/** Those that ask for a new leader, if a quorum does not. Empty where leaders take turns anyway. */
function listDissenters({ engine: { state, setup } }: Assembly): readonly ReplicaId[] {
  if (setup.placeOf === undefined) return [];
  const { world } = state.monitor;
  const dissenters = everyone(world).filter((id) => world.isUp(id) && setup.glyphOf?.(id)?.change);
  return findQuorum(world, (id) => !dissenters.includes(id)) === null ? [] : dissenters;
}

/** The times at which a leader took office after the last command and the last answer. */
export function listLateElections({ engine, plan }: Assembly): readonly TimeUs[] {
  const { leadership, counts, nextCommand } = engine.state;
  const since = Math.max(plan.commands[nextCommand - 1]?.at ?? 0, counts.acceptedRequests.at(-1)?.at ?? 0);
  return leadership.leaders.map(({ at }) => at).filter((at) => at > since);
}

function findLeaderWithoutEntry({ engine, manifest, host, plan }: Assembly): ReplicaId | null {
  const self = engine.state.leadership.leaders.at(-1)?.replica;
  const state = self === undefined ? null : host.memory(self);
  if (self === undefined || state === null) return null;
  const { replicas, faults, options } = plan;
  const waiting = manifest.waitingFor?.(state.protocol, { replicas, faults, options, self });
  const holdsUpOldEntry = waiting?.before?.[manifest.viewWord ?? 'view'] !== undefined;
  return holdsUpOldEntry && 'from' in waiting && waiting.from.length === 0 ? self : null;
}

function readDecision({ engine, manifest }: Assembly, replica: ReplicaId): ReplicaOutcome['decision'] {
  const values = manifest.spec?.values;
  const first = engine.state.counts.firstDecisionOf(replica);
  return values && first ? { value: nameOfValue(values, first.digest), at: first.at } : null;
}

/** Compares hashes, because a restart, a state transfer or the user may have repaired the damage. */
function judgeDamagedState({ engine, host, application }: Assembly, id: ReplicaId): ReplicaOutcome['state'] {
  const expected = engine.state.monitor.world.decidedLog(id)?.root ?? application.root(application.genesis);
  return application.root(host.lastMemory(id).application) === expected ? 'repaired' : 'corrupted';
}
