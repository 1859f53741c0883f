/** Describes what is wrong with a replica. */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { titleClause } from '../../../core/text/lies.ts';
import type { Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import { viewName } from '../../../session/frames/text/glyphs.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { endpointName, endpointNames, othersThan } from '../../format/names.ts';

export interface ReplicaCondition {
  readonly kind: 'crashed' | 'paused' | 'liar' | 'corrupted' | 'cut';
  readonly text: string;
}

/** All abnormal conditions; empty for a replica that is up, honest, undamaged and connected. */
export function listConditions(
  frame: Frame,
  replica: ReplicaFrame,
  info?: RunInfo | null,
): readonly ReplicaCondition[] {
  const found: ReplicaCondition[] = [];
  if (replica.status === 'crashed')
    found.push({ kind: 'crashed', text: 'It is down, so it receives and sends nothing.' });
  if (replica.status === 'paused')
    found.push({ kind: 'paused', text: 'It is paused, so its messages and timers wait.' });
  if (replica.behaviour !== 'honest') {
    const told = [replica.behaviour, ...(replica.also ?? [])];
    const lies = info?.protocol.behaviours
      .flatMap(({ id, title }) => (told.includes(id) ? titleClause(title) : []))
      .join(', and ');
    found.push({
      kind: 'liar',
      text: `It lies${lies ? `: ${lies}` : ''}. The others do not know.`,
    });
  }
  if (replica.corrupted) {
    found.push({
      kind: 'corrupted',
      text: 'A balance was damaged, and no stable checkpoint has healed it yet.',
    });
  }
  if (replica.cutOff) found.push({ kind: 'cut', text: reachText(frame, replica.id) });
  return found;
}

/** "leader of view 0, normal" */
export function describeRole(replica: ReplicaFrame): string {
  const { glyph } = replica;
  if (glyph === null) return 'down';
  if (viewName(glyph) === '') return glyph.role ?? 'leader';
  const role = glyph.leaders.includes(replica.id) ? 'leader of ' : '';
  return `${role}${viewName(glyph)}, ${glyph.mode}`;
}

/** Describes the cuts by direction: "R0 is cut from R1; it does not reach R2." */
export function reachText(frame: Frame, id: ReplicaId): string {
  const others = othersThan(id, frame.replicas.length);
  const isCut = (from: ReplicaId, to: ReplicaId) => frame.cuts.some(([a, b]) => a === from && b === to);
  const both = others.filter((other) => isCut(id, other) && isCut(other, id));
  const out = others.filter((other) => isCut(id, other) && !isCut(other, id));
  const back = others.filter((other) => !isCut(id, other) && isCut(other, id));
  if (both.length + out.length + back.length === 0) return `${endpointName(id)} reaches everyone.`;
  if (both.length === others.length) return `${endpointName(id)} reaches nobody.`;
  const parts = [
    both.length === 0 ? '' : `is cut from ${endpointNames(both)}`,
    out.length === 0 ? '' : `does not reach ${endpointNames(out)}`,
    back.length === 0 ? '' : `hears nothing from ${endpointNames(back)}`,
  ];
  return `${endpointName(id)} ${parts.filter((part) => part !== '').join('; it ')}.`;
}
