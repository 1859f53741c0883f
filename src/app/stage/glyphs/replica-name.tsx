/** A replica's name in its disc, and its initial on a seat. */
import type { ReactElement } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { replicaInitial, replicaName, shortenName } from '../../../core/text/display-names.ts';
import { useNames } from '../../widgets/jsx-runtime.ts';

const FONT = { min: 12, max: 16 };
/** The width of a bold letter, in font sizes. */
const LETTER = 0.66;

interface ReplicaNameProps {
  readonly id: ReplicaId;
  /** The diameter of the disc. */
  readonly size: number;
  readonly isInitial: boolean;
}

/** A long display name gets smaller letters, and is then abbreviated. */
export function ReplicaName({ id, size, isInitial }: ReplicaNameProps): ReactElement {
  const names = useNames();
  const room = Math.max(3, Math.floor(size / (LETTER * FONT.min)));
  const name = abbreviate(names?.replicas?.[id] ?? '', room);
  const font = Math.max(FONT.min, Math.min(FONT.max, size * 0.31, size / (LETTER * [...name].length)));
  return (
    <text className="replica-name" y={font * 0.36} fontSize={font}>
      <Verbatim text={isInitial ? replicaInitial(id, names) : name || replicaName(id, names)} />
    </text>
  );
}

/** "Server 2" becomes "S2" if it does not fit. */
function abbreviate(name: string, room: number): string {
  return name.length > room ? shortenName(name.replace(/^(\p{L})\D*(\d+)$/u, '$1$2'), room) : name;
}

/** A bare string gets no display names, so the user's "R1" is not taken for ours. */
function Verbatim({ text }: { readonly text: string }): string {
  return text;
}

export function ReplicaInitial({ id }: { readonly id: ReplicaId }): string {
  return replicaInitial(id, useNames());
}
