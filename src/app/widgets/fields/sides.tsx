/** Puts each replica on one of several sides: a group of a partition, a version of a lie. */

import { useId } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { endpointName } from '../../format/names.ts';
import { useNamed } from '../names.ts';
import './sides.css';

interface SidesProps<Side extends string> {
  readonly replicas: readonly ReplicaId[];
  readonly sides: readonly Side[];
  readonly sideOf: (replica: ReplicaId) => Side;
  readonly onPut: (replica: ReplicaId, side: Side) => void;
}

export function Sides<Side extends string>({ replicas, sides, sideOf, onPut }: SidesProps<Side>) {
  const named = useNamed();
  const name = useId();
  return (
    <div className="sides flex-wrap">
      {replicas.map((replica) => (
        <fieldset key={replica}>
          <legend className="beside">
            <span>{named(endpointName(replica))}</span>
          </legend>
          {sides.map((side) => (
            <label key={side}>
              <input
                type="radio"
                name={`${name}${replica}`}
                checked={sideOf(replica) === side}
                onChange={() => onPut(replica, side)}
              />
              <span>{side}</span>
            </label>
          ))}
        </fieldset>
      ))}
    </div>
  );
}
