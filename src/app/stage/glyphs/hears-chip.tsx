/** While a lie is composed, each replica shows the version that it will receive. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { hearsOf } from '../../store/state/composing.ts';

interface HearsChipProps {
  readonly replica: ReplicaId;
  /** The distance below the middle of the replica. */
  readonly y: number;
}

export function HearsChip({ replica, y }: HearsChipProps) {
  const word = useUi(({ composing }) => {
    if (composing === null) return null;
    return composing.liar === replica ? 'liar' : hearsOf(composing, replica);
  });
  if (word === null) return null;
  const width = 8 + 7 * word.length;
  return (
    <g transform={`translate(0 ${y})`}>
      <rect className="hears-chip" x={-width / 2} y={-9} width={width} height={18} rx={2} />
      <text className="hears-word" textAnchor="middle" y={4}>
        {word}
      </text>
    </g>
  );
}
