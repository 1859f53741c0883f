/** A replica's name in its disc. */
import type { ReactElement } from 'react';
import type { DisplayNames, ReplicaId } from '../../../core/kernel/ids.ts';
import { replicaName } from '../../../core/text/display-names.ts';
import { replicaInitial } from '../../../core/text/initials.ts';
import { useNames } from '../../widgets/names.ts';
import { estimateWidth } from './lines.ts';

const FONT = { min: 12, max: 16 };
/** The width of a bold letter, in font sizes. */
const LETTER = 0.66;
const BOLD = 1.08;

interface ReplicaNameProps {
  readonly id: ReplicaId;
  /** The diameter of the disc. */
  readonly size: number;
  readonly isInitial: boolean;
}

/** A long display name gets smaller letters, and is then abbreviated. */
export function ReplicaName({ id, size, isInitial }: ReplicaNameProps): ReactElement {
  const names = useNames();
  const name = fitName(id, size, names);
  const font = Math.max(FONT.min, Math.min(FONT.max, size * 0.31, size / (LETTER * [...name].length)));
  return (
    <text className="replica-name" y={font * 0.36} fontSize={font}>
      {isInitial ? replicaInitial(id, names) : name || replicaName(id, names)}
    </text>
  );
}

/** "Server 2" becomes "S2" if it does not fit, and "Frankfurt" becomes "Frank…". */
function abbreviate(name: string, size: number): string {
  const starts = [...name].map((_, end, letters) => `${letters.slice(0, end).join('').trim()}…`);
  const forms = [name, name.replace(/^(\p{L})\D*(\d+)$/u, '$1$2'), ...starts.slice(2).reverse()];
  return forms.find((form) => form.length <= 3 || BOLD * estimateWidth(form) <= size) ?? name;
}

/** Names whose abbreviations would be equal are shown as on their seats. */
function fitName(id: ReplicaId, size: number, names: DisplayNames | undefined): string {
  const whole = names?.replicas?.[id];
  if (whole === undefined) return '';
  const short = abbreviate(whole, size);
  const others = Object.entries(names?.replicas ?? {}).filter(([other]) => Number(other) !== id);
  const isShared = others.some(([, other]) => (short === whole ? other : abbreviate(other, size)) === short);
  return isShared ? replicaInitial(id, names) : short;
}
