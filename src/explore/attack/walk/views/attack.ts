/**
 * One attack that is generated view by view. The first views leave the replicas in different states. From
 * there the adversary tries two endings: it silences the faulty replicas and heals the network, or it leads
 * the others to one decision and then to the opposite one.
 */

import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import type { Rng } from '../../../swarm/draw/rng.ts';
import { limits } from '../../limits.ts';
import { shuffle } from '../aim.ts';
import { WalkCluster } from '../cluster.ts';
import type { Experience } from '../experience.ts';
import type { StepCache } from '../step-cache.ts';
import { decidesAfterHealing, type Healing } from './heal.ts';
import { type ViewFaults, ViewSchedule } from './schedule.ts';
import type { SplitStyle } from './split.ts';

export interface ViewAdversary extends ViewFaults {
  readonly liars: readonly ReplicaId[];
  /** How many honest replicas may crash at the end. */
  readonly crashes: number;
  /** How many replicas must decide after the network is healed. With `none`, it is not healed. */
  readonly deciders: 'all' | 'one' | 'none';
  /** False: the run does not go on to two decisions. */
  readonly seeksFork: boolean;
  /** The numbers of views with a new lock, from which a run draws one. */
  readonly lockCounts: readonly number[];
}

export interface ViewAttack {
  readonly cluster: WalkCluster;
  /** The ending after which the run seems to stall. Null if it does not, and then it may have forked. */
  readonly stall: Healing | null;
}

const styles: readonly SplitStyle[] = [
  'locks',
  'locks',
  'locks',
  'locks',
  'mixed',
  'mixed',
  'mixed',
  'wasted',
];

export function attackByViews(
  steps: StepCache,
  adversary: ViewAdversary,
  rng: Rng,
  experience: Experience,
): ViewAttack {
  const replicas = steps.starts.length;
  const cluster = new WalkCluster(steps, adversary.liars, null);
  if (adversary.deciders === 'all' && rng.chance('leaves-behind', 0.2))
    return leaveBehind(cluster, adversary, rng, experience);

  const schedule = new ViewSchedule(cluster, adversary, rng, experience);
  const style = rng.pick('style', styles);
  const maxViews = limits.leadsPerReplica * replicas;
  if (style === 'locks') schedule.play(style, maxViews, rng.pick('splits', adversary.lockCounts));
  else schedule.play(style, rng.whole('views', style === 'wasted' ? replicas : 1, maxViews));
  const failure = tryHealing(cluster, adversary, rng);
  if (failure !== null || !adversary.seeksFork) return failure ?? { cluster, stall: null };

  if (cluster.decided.size === 0) schedule.play('decides', replicas);
  const [decision] = cluster.decided.values();
  if (decision === undefined) return { cluster, stall: null };
  schedule.forgeDecision(Number(steps.sides.ofCommit(decision.commit) === 0));
  if (!cluster.isForked) schedule.play('decides', replicas);
  return { cluster, stall: null };
}

/** Scatters single votes over many views, and tries whether they add up to a decision that can be undone. */
export function attackByOldVotes(
  steps: StepCache,
  adversary: ViewAdversary,
  rng: Rng,
  experience: Experience,
): ViewAttack {
  const replicas = steps.starts.length;
  const cluster = new WalkCluster(steps, adversary.liars, null);
  const schedule = new ViewSchedule(cluster, adversary, rng, experience);
  for (let view = 0; view < limits.leadsPerReplica * replicas; view++) {
    schedule.play('alone', 1);
    if (!schedule.decideByOldVotes()) continue;
    schedule.play('decides', replicas);
    break;
  }
  return { cluster, stall: null };
}

/** One replica stays in the first view and hears nothing, while the others decide in a later one. */
function leaveBehind(
  cluster: WalkCluster,
  adversary: ViewAdversary,
  rng: Rng,
  experience: Experience,
): ViewAttack {
  const replicas = cluster.locals.length;
  const down = [...adversary.down, rng.pick('left-behind', cluster.honest)];
  const schedule = new ViewSchedule(cluster, { ...adversary, down }, rng, experience);
  // A liar leads the view of the decision, because its proposal need never reach that replica.
  const [leader = rng.whole('views', 1, replicas)] = adversary.liars;
  schedule.play('wasted', leader === 0 ? replicas : leader);
  schedule.play('decides', replicas);
  return tryHealing(cluster, adversary, rng) ?? { cluster, stall: null };
}

/** Heals a copy of the cluster. Null if the copy neither stalls nor forks. */
function tryHealing(cluster: WalkCluster, adversary: ViewAdversary, rng: Rng): ViewAttack | null {
  if (cluster.isForked) return { cluster, stall: null };
  if (adversary.deciders === 'none') return null;
  const { steps, liars, history } = cluster;
  const stall = drawHealing(cluster, adversary, rng);
  const healed = new WalkCluster(steps, liars, history);
  if (!decidesAfterHealing(healed, stall)) return { cluster: new WalkCluster(steps, liars, history), stall };
  return healed.isForked ? { cluster: healed, stall: null } : null;
}

/** Mostly silences those who have done the least, so that the states of the others still differ. */
function drawHealing(cluster: WalkCluster, adversary: ViewAdversary, rng: Rng): Healing {
  const { liars, down, crashes, deciders } = adversary;
  const countVotes = (id: ReplicaId) =>
    cluster.actions.filter(({ to, action }) => to.replica === id && (action?.side ?? null) !== null).length;
  const shuffled = shuffle(rng, cluster.honest).filter((id) => !down.includes(id));
  const ranked = rng.chance('idle-first', 0.6)
    ? shuffled.toSorted((a, b) => countVotes(a) - countVotes(b))
    : shuffled;
  const crashed = ranked.slice(0, crashes);
  return {
    silenced: [...liars, ...down, ...crashed],
    lost: [...liars, ...down, ...crashed.filter(() => rng.chance('lost', 0.5))],
    needsAll: deciders === 'all',
  };
}
