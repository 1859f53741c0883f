/** The focus as a sentence: "In focus: R1 and R2; 3 PREPARE messages from R1 to R0; slot 1 at R2." */
import { counted, endpointNames, inList } from '../../../../core/text/names.ts';
import type { PictureMark } from './marks.ts';

export function focusWords(marks: readonly PictureMark[]): string {
  const groupOf = ({ kind, label }: PictureMark): string => (kind === 'endpoint' ? kind : `${kind} ${label}`);
  const groups = [...new Set(marks.map(groupOf))].map((key) => marks.filter((mark) => groupOf(mark) === key));
  return groups.length === 0 ? '' : `In focus: ${groups.map(groupWords).join('; ')}.`;
}

function groupWords(group: readonly PictureMark[]): string {
  const { kind, label = '' } = group[0] ?? {};
  const ends = (index: number): string =>
    endpointNames([...new Set(group.flatMap(({ owners }) => owners[index] ?? []))].sort());
  if (kind === 'endpoint') return inList(group.map((mark) => mark.label));
  if (kind === 'message') return `${counted(group.length, `${label} message`)} from ${ends(0)} to ${ends(1)}`;
  return kind === 'block' || kind === 'card' ? label : `${label} at ${ends(0)}`;
}
