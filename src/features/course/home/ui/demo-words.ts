/** What Home says about its run, in words that a newcomer knows. */

import { actsAsLeader, isLiar } from '../../../../app/stage/glyphs/roles.ts';
import { endpointNames } from '../../../../core/text/names.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import type { Frame, ReplicaFrame } from '../../../../session/frames/frame.ts';
import type { Outcome } from '../../../../session/frames/outcome.ts';
import type { RunInfo } from '../../../../session/open/run-info.ts';

export interface DemoStatus {
  readonly outcome: 'working' | 'stuck' | 'lying' | 'lie-failed' | 'forked';
  readonly text: string;
}

export function describeCalm({ replicas, cluster }: RunInfo): DemoStatus {
  const text = `All ${replicas} replicas are running. A payment needs ${cluster.quorum} votes.`;
  return { outcome: 'working', text };
}

/** It asks for the record only after a fault, so that a first visit need not load its code. */
export async function findStatus(engine: EngineApi, frame: Frame, info: RunInfo): Promise<DemoStatus> {
  const isCalm = frame.replicas.every((replica) => replica.status === 'up' && !isLiar(replica));
  const record = isCalm ? null : await engine.outcomeAt(frame.cursor);
  return record === null ? describeCalm(info) : describeRecord(record, frame, info);
}

function describeRecord(record: Outcome, frame: Frame, { cluster }: RunInfo): DemoStatus {
  const { violations, replicas, next } = record;
  const fork = violations.find(({ property }) => property === 'agreement');
  if (fork !== undefined) {
    const honest = endpointNames(fork.replicas.toSorted());
    const text = `The lie has worked. ${honest} are honest, but made different payments.`;
    return { outcome: 'forked', text };
  }
  const down = replicas.filter(({ status }) => status === 'crashed').map(({ id }) => id);
  if (next.kind === 'no-quorum') {
    const text = `With ${down.length} replicas down, no new payment can get ${cluster.quorum} votes.`;
    return { outcome: 'stuck', text };
  }
  const isDown = down.length > 0 ? `${endpointNames(down)} is down. ` : '';
  const liars = replicas.filter(({ isHonest, status }) => !isHonest && status === 'up').map(({ id }) => id);
  if (liars.length === 0) {
    const others = next.kind === 'needs-leader' ? 'need a new leader' : 'still have enough votes';
    return { outcome: 'working', text: `${isDown}The others ${others}.` };
  }
  const isResting = frame.closing !== undefined;
  if (isResting && replicas.every(({ isBehind, state }) => !isBehind && state !== 'corrupted')) {
    const who = down.length > 0 ? 'others' : 'honest replicas';
    return { outcome: 'lie-failed', text: `${isDown}The lie has failed. The ${who} have the same ledger.` };
  }
  const lying = `${endpointNames(liars)} ${liars.length === 1 ? 'is' : 'are'} lying.`;
  return { outcome: 'lying', text: `${isDown}${lying} Will the honest replicas still agree?` };
}

/** For screen readers and the tooltip: "R0, the leader, is running. Press to crash it." */
export function nameReplica(replica: ReplicaFrame): string {
  if (replica.status === 'crashed') return `R${replica.id}, a replica, has crashed. Press to recover it.`;
  const role = actsAsLeader(replica) ? 'the leader' : 'a replica';
  return `R${replica.id}, ${role}, is ${isLiar(replica) ? 'lying' : 'running'}. Press to crash it.`;
}
