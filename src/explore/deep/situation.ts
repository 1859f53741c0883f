/**
 * What the adversary of a deep run sees. It extends what the guided search sees, whose moves it also makes.
 */

import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { type Acts, type AdversarySituation, allReplicas } from '../attack/situation.ts';
import type { DeepSetting } from './setting.ts';

export interface DeepSituation extends AdversarySituation {
  readonly setting: DeepSetting;
  /** The first events of the run. */
  readonly trace: readonly TraceEvent[];
  /** The events of the last instant. */
  readonly events: readonly TraceEvent[];
}

/** One part of the adversary. It is asked after every instant, and may remember what it has done. */
export type Strategy = (situation: DeepSituation) => Acts;

export function listHonest(situation: DeepSituation): readonly ReplicaId[] {
  return allReplicas(situation).filter((replica) => !situation.setting.liars.includes(replica));
}

export function listExecutedSlots(situation: DeepSituation): readonly number[] {
  return listHonest(situation).map(situation.harness.engine.state.monitor.world.executedSlot);
}

export function findCurrentView(situation: DeepSituation): number {
  const { manifest, host } = situation.harness.parts;
  if (situation.harness.engine.state.events === 0) return 0;
  return Math.max(
    ...listHonest(situation).map((replica) => manifest.view(host.lastMemory(replica).protocol)),
  );
}

/** The types of message with these hues, in the order of the protocol's phases. */
export function listTypes({ harness }: DeepSituation, hues: RegExp): readonly string[] {
  const { types } = harness.parts.manifest.grammar;
  return types.filter(({ looks }) => hues.test(looks.hue)).map(({ type }) => type);
}

export function listOthers(situation: DeepSituation, replica: ReplicaId): readonly ReplicaId[] {
  return allReplicas(situation).filter((other) => other !== replica);
}
