/** What Home says about its run, in words that a newcomer knows. */

import { actsAsLeader, isLiar } from '../../../../app/stage/glyphs/roles.ts';
import { endpointNames } from '../../../../core/text/names.ts';
import type { Frame, ReplicaFrame } from '../../../../session/frames/frame.ts';
import type { RunInfo } from '../../../../session/open/run-info.ts';
import { countRunning, hasForked } from './demo.ts';

export interface DemoStatus {
  readonly outcome: 'working' | 'stuck' | 'lying' | 'lie-failed' | 'forked';
  readonly text: string;
}

export function describeStatus(frame: Frame, info: RunInfo): DemoStatus {
  const { quorum } = info.cluster;
  const all = frame.replicas.length;
  const running = countRunning(frame);
  const liars = frame.replicas
    .filter((replica) => isLiar(replica) && replica.status === 'up')
    .map(({ id }) => id);
  if (hasForked(frame)) {
    const honest = endpointNames(frame.broken?.replicas.toSorted() ?? []);
    return {
      outcome: 'forked',
      text: `The lie has worked. ${honest} are honest, but made different payments.`,
    };
  }
  if (running < quorum) {
    const text = `With ${all - running} replicas down, no new payment can get ${quorum} votes.`;
    return { outcome: 'stuck', text };
  }
  const down = frame.replicas.filter(({ status }) => status === 'crashed').map(({ id }) => id);
  const isDown = down.length > 0 ? `${endpointNames(down)} is down. ` : '';
  if (liars.length > 0 && hasEndedInStep(frame)) {
    const who = down.length > 0 ? 'others' : 'honest replicas';
    return { outcome: 'lie-failed', text: `${isDown}The lie has failed. The ${who} have the same ledger.` };
  }
  if (liars.length > 0) {
    const lying = `${endpointNames(liars)} ${liars.length === 1 ? 'is' : 'are'} lying.`;
    return { outcome: 'lying', text: `${isDown}${lying} Will the honest replicas still agree?` };
  }
  if (running === all)
    return { outcome: 'working', text: `All ${all} replicas are running. A payment needs ${quorum} votes.` };
  const others = frame.replicas.some(actsAsLeader) ? 'still have enough votes' : 'need a new leader';
  return { outcome: 'working', text: `${isDown}The others ${others}.` };
}

/** True if the run rests, and its record shows no honest replica with another ledger. */
function hasEndedInStep({ closing }: Frame): boolean {
  return closing?.consequences.every(({ aspect }) => aspect !== 'behind' && aspect !== 'corrupted') ?? false;
}

/** For screen readers and the tooltip: "R0, the leader, is running. Press to crash it." */
export function nameReplica(replica: ReplicaFrame): string {
  if (replica.status === 'crashed') return `R${replica.id}, a replica, has crashed. Press to recover it.`;
  const role = actsAsLeader(replica) ? 'the leader' : 'a replica';
  return `R${replica.id}, ${role}, is ${isLiar(replica) ? 'lying' : 'running'}. Press to crash it.`;
}
