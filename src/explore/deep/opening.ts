/**
 * How a deep run begins. The cluster may first decide some slots undisturbed, so that there are checkpoints
 * and old messages. One replica may miss them, so that it has to catch up while the faults go on.
 */

import type { MessagePattern } from '../../core/kernel/commands/types.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { adversaryPowers } from '../../core/kernel/spec.ts';
import { cutClients } from '../attack/adversary.ts';
import { type Acts, allReplicas } from '../attack/situation.ts';
import { crash, cutOff, pause } from './faults.ts';
import type { Load } from './setting.ts';
import { type DeepSituation, findCurrentView, listHonest, listTypes } from './situation.ts';

export interface WarmUp {
  readonly slots: number;
  readonly begin: Acts;
  end(): Acts;
}

const warmUpSlots: Readonly<Record<Load, readonly number[]>> = {
  single: [0],
  tiny: [0, 0, 0, 1],
  short: [0, 2, 4, 8],
  steady: [4, 20, 20, 70],
};

export function drawWarmUp(situation: DeepSituation): WarmUp {
  const { rng, setting } = situation;
  const slots = setting.known.spec ? 0 : rng.pick('warm-up', warmUpSlots[setting.load]);
  if (slots === 0 || rng.chance('all-present', 0.25)) return { slots, begin: [], end: () => [] };
  const absent = setting.distant ?? rng.pick('absent', listHonest(situation));
  const { begin, end = [] } = rng.pick('absence', [crash, pause, cutOff])(situation, absent);
  return { slots, begin, end: () => [...end, ...hinderCatchUp(situation, absent)] };
}

/** The replica gets no help for a while, and may have to take part in a change of leader meanwhile. */
function hinderCatchUp(situation: DeepSituation, replica: ReplicaId): Acts {
  const { rng } = situation;
  const types = listTypes(situation, /neutral/);
  const lost = rng.pick('hindered', [[], rng.some('hindered-types', types), types]);
  const losses: Acts = lost.map((type) => ({ do: 'drop-all', type, to: [replica] }));
  const [proposal] = listTypes(situation, /proposal/);
  if (proposal === undefined || rng.chance('leader-stays', 0.5)) return losses;
  return [...losses, { do: 'drop-all', type: proposal, view: findCurrentView(situation) }];
}

/** Each of the next views may lose one phase on the way to some replicas, so that it ends half-finished. */
export function drawFirstFaults(situation: DeepSituation): Acts {
  const { rng, setting } = situation;
  if (!adversaryPowers(setting.known).delays) return [];
  const first = findCurrentView(situation);
  const views = rng.pick('disturbed-views', [0, 0, 0, 1, 2, 4, 8, 12]);
  const victim = rng.pick('victim', listHonest(situation));
  const patterns = Array.from({ length: views }, (_, index) =>
    drawLostPhase(situation, first + index, victim),
  );
  const losses: Acts = patterns.flat().map((pattern) => ({ do: 'drop-all', ...pattern }));
  return rng.chance('cuts-clients', 0.4) ? [...losses, ...cutClients(situation)] : losses;
}

/** Often only the victim hears the phase, or only it does not. So its state drifts away from the others. */
function drawLostPhase(situation: DeepSituation, view: number, victim: ReplicaId): readonly MessagePattern[] {
  const { rng } = situation;
  const types = listTypes(situation, /proposal|vote/).slice(0, 3);
  if (types.length === 0 || rng.chance('view-spared', 0.2)) return [];
  const all = allReplicas(situation);
  const others = all.filter((replica) => replica !== victim);
  const to = rng.pick('deaf-kind', [[victim], others, rng.some('deaf', all)]);
  return [{ type: rng.pick('lost-phase', types), view, to }];
}
