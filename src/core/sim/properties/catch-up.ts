/**
 * CATCH_UP: every correct replica that is up and connected reaches the slot that the others have executed. It
 * holds while no replica is behind. In each connected group, the property watches one slot at a time, and is
 * violated if a replica takes longer than the bound to reach it. When all have reached the slot, the highest
 * slot that any of them has executed is next.
 */
import type { ReplicaId, Slot, TimeUs } from '../../kernel/ids.ts';
import { weightOf } from '../../kernel/members.ts';
import type { TraceEvent } from '../../kernel/trace.ts';
import type { Verdict } from '../../kernel/verdicts/property.ts';
import { sign } from '../sign.ts';
import { connectedGroups, everyone, type Group, type Outsider, outsidersOf } from '../world/connected.ts';
import { membersNow } from '../world/membership.ts';
import type { TraceWorld } from '../world/trace-world.ts';
import { conditionsOf, explanation, hindranceOf, noLink, type Patience } from './patience.ts';
import {
  Eventually,
  type Explain,
  earliestOf,
  type SharedProperty,
  type TimedRule,
  type Violation,
  verdictOf,
} from './shared.ts';
import { milliseconds, replicaNames } from './words.ts';

/** One connected group. */
interface Watch {
  readonly members: Group;
  readonly isMember: ReadonlySet<ReplicaId>;
  /**
   * Where replicas learn only from a leader: those outside that may lead. Nothing is promised beside them.
   */
  readonly leaders: readonly Outsider[];
  /** The watched slot, the number of members below it, and the beginning and end of the wait. */
  target: Slot;
  behind: number;
  since: TimeUs;
  until: TimeUs;
}

interface Memory {
  violation: Violation | null;
  /** The version of the world when the groups were last determined; −1 before that. */
  version: number;
  watches: readonly Watch[];
  /** By replica: the last executed slot. */
  readonly executed: Slot[];
}

const id = 'catch-up';
const promise = 'Every honest replica that is up and connected has executed as far as the others.';
const never = Number.POSITIVE_INFINITY;

export function catchUp(replicas: number, patience: Patience): SharedProperty {
  const executed = new Array<Slot>(replicas).fill(0);
  return new Eventually(ruleOf(patience), { violation: null, version: -1, watches: [], executed });
}

function ruleOf(patience: Patience): TimedRule<Memory> {
  return {
    id,
    wants: sign.decided | sign.moved | sign.command | sign.due,
    deadline: ({ watches }) => earliestOf(watches),
    observe(memory, event, world) {
      const overdue = memory.watches.find(({ until }) => event.at > until);
      if (overdue !== undefined) memory.violation = tooLate(patience, memory, overdue, event);
      if (memory.version !== world.version) look(patience, memory, event.at, world);
      if (event.kind === 'replica') move(patience, memory, event.replica, event.at, world);
    },
    verdict,
    copy: ({ violation, version, watches, executed }) => ({
      violation,
      version,
      watches: watches.map((watch) => ({ ...watch })),
      executed: executed.slice(),
    }),
  };
}

function tooLate(patience: Patience, memory: Memory, watch: Watch, event: TraceEvent): Violation {
  const late = laggards(memory, watch, watch.target);
  const reason = explanation(late, 'catch-up', patience.explain);
  const verb = late.length === 1 ? 'has' : 'have';
  const waited = `${replicaNames(late)} ${verb} not executed slot ${watch.target}`;
  const others = `which another replica had executed ${milliseconds(event.at - watch.since)} before`;
  const because = `${waited}, ${others}${reason ? `; ${reason.clause}` : ''}.${patience.caveat}`;
  return { event: event.index, replicas: late, because };
}

/**
 * The replicas that are up, correct and connected have changed, so the wait starts again. It concerns the
 * heaviest groups, and all others that the protocol promises progress.
 */
function look(patience: Patience, memory: Memory, at: TimeUs, world: TraceWorld): void {
  memory.version = world.version;
  const groups = connectedGroups(world, everyone(world));
  const votes = (group: Group = []): number => weightOf(membersNow(world.membership), group);
  const isLed = world.cluster.model === 'crash' && world.cluster.work === undefined;
  memory.watches = groups
    .filter((group) => votes(group) === votes(groups[0]) || hindranceOf(world, group) === null)
    .map((members) => {
      const leaders = isLed ? outsidersOf(world, members) : [];
      return { members, isMember: new Set(members), leaders, target: 0, behind: 0, since: at, until: never };
    });
  for (const watch of memory.watches) aim(patience, memory, watch, at, world);
}

/** The replica of this event may have executed slots, or restored a snapshot. */
function move(patience: Patience, memory: Memory, replica: ReplicaId, at: TimeUs, world: TraceWorld): void {
  const before = memory.executed[replica] as Slot; // one entry per replica
  const after = world.executedSlot(replica);
  if (before === after) return;
  memory.executed[replica] = after;
  for (const watch of memory.watches) {
    if (!watch.isMember.has(replica)) continue;
    if (before < watch.target && after >= watch.target) watch.behind--;
    if (before >= watch.target && after < watch.target) watch.behind++;
    // The last member that had the watched slot can lose it in a restart.
    if (watch.behind === 0 || watch.behind === watch.members.length) aim(patience, memory, watch, at, world);
  }
}

/** Watches the highest slot that a member has executed, if another member has not reached it. */
function aim(patience: Patience, memory: Memory, watch: Watch, at: TimeUs, world: TraceWorld): void {
  const { members, leaders } = watch;
  const target = highest(memory, watch);
  watch.behind = laggards(memory, watch, target).length;
  watch.target = watch.behind === 0 ? 0 : target;
  watch.since = at;
  watch.until = never;
  if (watch.target === 0 || leaders.length > 0 || hindranceOf(world, members) !== null) return;
  const missed = target - Math.min(...members.map((member) => memory.executed[member] as Slot));
  const bound = patience.bound({ ahead: 0, missed, ...conditionsOf(world, [members]) });
  watch.until = Math.max(at, world.settledAt) + bound;
}

function highest({ executed }: Memory, { members }: Watch): Slot {
  let slot = 0;
  for (const replica of members) slot = Math.max(slot, executed[replica] as Slot); // one entry per replica
  return slot;
}

function laggards({ executed }: Memory, { members }: Watch, slot: Slot): Group {
  return members.filter((replica) => (executed[replica] as Slot) < slot); // one entry per replica
}

function verdict(memory: Memory, explain: Explain): Verdict {
  const behind = (watch: Watch): Group => laggards(memory, watch, highest(memory, watch));
  const watches = memory.watches.filter((watch) => behind(watch).length > 0);
  if (memory.violation !== null || watches.length === 0)
    return verdictOf({ id, kind: 'eventually' }, memory.violation, promise);
  const top = Math.max(...watches.map((watch) => highest(memory, watch)));
  const late = [...new Set(watches.flatMap(behind))].sort((a, b) => a - b);
  const verb = late.length === 1 ? 'has' : 'have';
  const reason = lostLeader(watches, late) ?? explanation(late, 'catch-up', explain)?.clause;
  const because = `${replicaNames(late)} ${verb} not reached slot ${top}, which others have reached`;
  return {
    property: id,
    kind: 'eventually',
    verdict: 'pending',
    event: null,
    replicas: late,
    because: `${because}${reason === undefined ? '' : `; ${reason}`}.`,
  };
}

function lostLeader(watches: readonly Watch[], late: Group): string | undefined {
  const found = watches
    .flatMap(({ leaders }) => leaders)
    .map(({ replica, apart }) => ({ replica, apart: apart.filter((member) => late.includes(member)) }))
    .find(({ apart }) => apart.length > 0);
  return found && `${noLink(found)}, which may be the leader`;
}
