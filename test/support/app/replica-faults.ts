/**
 * The faults and cures that one replica can have at a moment, as the commands that tools and sentences give.
 */
import type { Intervention } from '../../../src/session/branches/intervention.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';

export function listReplicaFaults(frame: Frame, replica: number): Record<string, readonly Intervention[]> {
  const { status, behaviour } = frame.replicas[replica];
  const others = [...frame.replicas.keys()].filter((id) => id !== replica);
  const lost = others.filter((id) => frame.cuts.some((link) => link.includes(id) && link.includes(replica)));
  const groups = (frame.groups.length > 0 ? frame.groups : [others])
    .map((group) => group.filter((id) => id !== replica))
    .filter((group) => group.length > 0);
  const possible = {
    crash: status !== 'crashed' && { do: 'crash', replica },
    recover: status === 'crashed' && { do: 'recover', replica },
    'lose-disk': { do: 'lose-disk', replica },
    pause: status === 'up' && { do: 'pause', replica },
    resume: status === 'paused' && { do: 'resume', replica },
    isolate: lost.length < others.length && {
      do: 'partition',
      groups: [...groups, [replica]].sort((a, b) => a[0] - b[0]),
    },
    rejoin: lost.length > 0 && { do: 'heal' },
    honest: behaviour !== 'honest' && status !== 'crashed' && { do: 'behave', replica, as: 'honest' },
  };
  return Object.fromEntries(
    Object.entries(possible).flatMap(([name, command]) => (command ? [[name, [command]]] : [])),
  );
}
