/** What the adversary of the guided search sees when it chooses its acts. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Envelope } from '../../core/kernel/trace.ts';
import type { ScenarioCommandBody } from '../../core/scenario/types.ts';
import type { Rng } from '../swarm/draw/rng.ts';
import type { Harness } from './harness.ts';
import type { SearchQuestion } from './text/progress.ts';

export type Acts = readonly ScenarioCommandBody[];

export interface AdversarySituation {
  readonly question: Pick<SearchQuestion, 'protocol' | 'replicas' | 'requests' | 'liars'>;
  readonly harness: Harness;
  readonly rng: Rng;
  /** The messages that were just sent and are on their way. */
  readonly inFlight: readonly Envelope[];
  /** The acts that are already chosen for the next instant. */
  readonly chosen?: Acts;
}

/** Some of the messages that were just sent. */
export function aimedAt({ rng, inFlight }: AdversarySituation): readonly Envelope[] {
  return rng.some('aimed', inFlight);
}

export function distinctTypes(inFlight: AdversarySituation['inFlight']): readonly string[] {
  return [...new Set(inFlight.map(({ message }) => message.type))];
}

export function ofType(
  inFlight: AdversarySituation['inFlight'],
  type: string,
): AdversarySituation['inFlight'] {
  return inFlight.filter(({ message }) => message.type === type);
}

/** Also those who begin to lie in the next instant. */
export function liarsOf(situation: AdversarySituation): readonly ReplicaId[] {
  const { harness, chosen = [] } = situation;
  const begins = (id: ReplicaId) => chosen.some((act) => act.do === 'behave' && act.replica === id);
  return allReplicas(situation).filter((id) => harness.engine.state.monitor.world.hasLied(id) || begins(id));
}

export function allReplicas({ harness }: AdversarySituation): readonly ReplicaId[] {
  return [...harness.engine.state.replicas.keys()];
}

export function isUp({ harness }: AdversarySituation, replica: ReplicaId): boolean {
  return harness.engine.state.replicas[replica]?.status === 'up';
}
