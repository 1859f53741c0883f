/** Finds what the faults of one moment do to each replica, and whether a quorum can still form. */
import { coversLink, HOLD_TIME, type StandingRule } from '../../core/kernel/commands/standing-rules.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { weightOf } from '../../core/kernel/members.ts';
import { isLockStep, plainSpec } from '../../core/kernel/spec.ts';
import { hasChangedRules } from '../../core/run/changed-thresholds.ts';
import { ruleSender } from '../frames/fault-tools.ts';
import { linkName, type Picture } from '../frames/picture.ts';
import { membersAtCursor } from '../run/members-at.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Trouble } from './changes.ts';

export interface Health {
  /** By replica. A trouble stays the same object for as long as it lasts. */
  readonly troubles: readonly (Trouble | undefined)[];
  /** True also in a protocol that needs none. */
  readonly hasQuorum: boolean;
  /** The liars, or else the liars and delayed replicas, if every quorum needs one of them. */
  readonly needed: readonly Trouble[];
  /** The rules that drop only some of the messages of a replica. */
  readonly narrowRules: readonly StandingRule[];
  /** True if there is such a rule, or a cut link between replicas that others still connect. */
  readonly isLossy: boolean;
}

const ABSENCES: readonly (Trouble['kind'] | undefined)[] = ['down', 'paused', 'silent', 'muted', 'cut-off'];

export function readHealth(run: PageRun, cursor: number, before: Health | null): Health {
  const { cluster, spec = plainSpec } = run.assembly.manifest;
  const picture = run.recording.pictureAt(cursor);
  const members = membersAtCursor(run, cursor).now;
  const everyone = [...picture.replicas.keys()];
  const own = everyone.map((id) => findOwnTrouble(picture, id));
  const heard = everyone.filter((id) => !ABSENCES.includes(own[id]));
  const groups = listGroups(picture, heard);
  // Of two equal groups, the one that is cut off has fewer links, counting those to absent replicas.
  const countLinks = ([id = 0]: readonly ReplicaId[]): number =>
    everyone.filter((other) => isOpen(picture, id, other)).length;
  const [best = []] = groups.sort(
    (a, b) => weightOf(members, b) - weightOf(members, a) || countLinks(b) - countLinks(a),
  );
  const troubles = everyone.map((replica) => {
    const isDeafToo =
      own[replica] === 'muted' && best.length > 0 && !best.some((id) => isOpen(picture, id, replica));
    const isCutOff = isDeafToo || (heard.includes(replica) && !best.includes(replica));
    const kind = isCutOff ? 'cut-off' : own[replica];
    const earlier = before?.troubles[replica];
    return kind && (earlier?.kind === kind ? earlier : { kind, replica });
  });
  // With a changed rule, a decision may need fewer votes.
  const needsQuorum = !cluster.work && !isLockStep(spec) && !hasChangedRules(run.assembly);
  const isQuorum = (ids: readonly ReplicaId[]): boolean =>
    !needsQuorum || weightOf(members, ids) >= members.quorum;
  const hasQuorum = isQuorum(best);
  const unreliable = best.flatMap((id) => troubles[id] ?? []);
  const liars = unreliable.filter(({ kind }) => kind === 'lying');
  const isNeeded = (group: readonly Trouble[]): boolean =>
    hasQuorum && !isQuorum(best.filter((id) => !group.some(({ replica }) => replica === id)));
  const needed = [liars, unreliable].find(isNeeded) ?? [];
  const hasCutLink = best.some((from) => best.some((to) => picture.cuts.has(linkName(from, to))));
  const narrowRules = (picture.rules ?? []).filter((rule) => isBlocking(rule) && ruleSender(rule) === null);
  return { troubles, hasQuorum, needed, narrowRules, isLossy: hasCutLink || narrowRules.length > 0 };
}

/** True if the others hear nothing of a replica with this trouble. */
export function isAbsence(trouble: Trouble | undefined): boolean {
  return ABSENCES.includes(trouble?.kind);
}

export function listAbsent({ troubles }: Health): readonly Trouble[] {
  return troubles.flatMap((trouble) => (trouble && isAbsence(trouble) ? trouble : []));
}

function findOwnTrouble({ replicas, rules = [] }: Picture, id: ReplicaId): Trouble['kind'] | undefined {
  const { status = 'up', behaviour = 'honest' } = replicas[id] ?? {};
  if (status !== 'up') return status === 'crashed' ? 'down' : 'paused';
  if (behaviour === 'silent') return 'silent';
  const others = [...replicas.keys()].filter((other) => other !== id);
  const own = rules.filter(
    (rule) => rule.pattern.from !== undefined && others.every((to) => coversAll(rule, id, to)),
  );
  if (own.some(isBlocking)) return 'muted';
  if (behaviour !== 'honest') return 'lying';
  return own.length > 0 ? 'delayed' : undefined;
}

/** Replicas may pass votes on, so any chain of links joins a group. */
function listGroups(picture: Picture, replicas: readonly ReplicaId[]): ReplicaId[][] {
  const left = new Set(replicas);
  const groups: ReplicaId[][] = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    // The loop also visits the replicas that it adds.
    for (const member of group)
      for (const other of left) {
        if (!isOpen(picture, member, other) && !isOpen(picture, other, member)) continue;
        left.delete(other);
        group.push(other);
      }
    groups.push(group);
  }
  return groups;
}

function isOpen({ groups, cuts, rules = [] }: Picture, from: ReplicaId, to: ReplicaId): boolean {
  if (cuts.has(linkName(from, to))) return false;
  if (groups.some((group) => group.includes(from) !== group.includes(to))) return false;
  return !rules.some((rule) => isBlocking(rule) && coversAll(rule, from, to));
}

function coversAll({ pattern }: StandingRule, from: ReplicaId, to: ReplicaId): boolean {
  return pattern.type === undefined && pattern.view === undefined && coversLink(pattern, from, to);
}

function isBlocking({ by }: StandingRule): boolean {
  return by === undefined || by === HOLD_TIME;
}
