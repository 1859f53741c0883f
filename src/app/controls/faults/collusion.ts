/** Liars that act together, and the two groups of replicas that they tell different things. */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import { sidesAgainst } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';

export function collusionCommands(liars: readonly ReplicaId[], frame: Frame): readonly Intervention[] {
  const sides = sidesAgainst(liars, frame);
  return liars.map((replica) => ({
    do: 'behave',
    replica,
    as: 'collude',
    with: liars.filter((other) => other !== replica),
    ...sides,
  }));
}

/** Cuts the links between the two groups that the liars tell different things, and asks for two payments. */
export function splitAndPay(frame: Frame): readonly Intervention[] {
  const liars = frame.replicas.filter(({ behaviour }) => behaviour !== 'honest').map(({ id }) => id);
  const { a, b } = sidesAgainst(liars, frame);
  const cuts = a.flatMap((from) =>
    b.flatMap((to) => [
      { do: 'cut', from, to },
      { do: 'cut', from: to, to: from },
    ]),
  );
  return [...cuts, { do: 'submit' }, { do: 'submit' }];
}
