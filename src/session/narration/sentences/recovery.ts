/** Tells what a replica loses by a crash: its office, or the state that was only in its memory. */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Fact } from '../../frames/narration.ts';
import { viewName } from '../../frames/text/glyphs.ts';
import { hasSlots, type Telling } from './facts.ts';

/** Empty unless the last event is the recovery of a leader that is now a follower. */
export function formerLeaderWords(telling: Telling): string {
  const { run, frame } = telling;
  if (frame.line === null || frame.viewer !== undefined) return '';
  const event = run.recording.glance(frame.line.event);
  if (event?.kind !== 'command' || event.command.do !== 'recover' || event.refused !== null) return '';
  const id = event.command.replica;
  const glyph = frame.replicas[id]?.glyph;
  if (glyph?.role !== 'follower' || !wasLeaderAtCrash(id, telling)) return '';
  const returns = 'It was the leader when it crashed, but it comes back as a follower.';
  const successor = frame.replicas
    .filter((other) => other.glyph?.leaders.includes(other.id) && other.glyph.view > glyph.view)
    .toSorted((a, b) => (b.glyph?.view ?? 0) - (a.glyph?.view ?? 0))[0];
  if (!successor?.glyph) return returns;
  return `${returns} It does not know yet that R${successor.id} leads ${viewName(successor.glyph)}.`;
}

/** Empty unless the delivery begins with a replay from disk, which yields no facts of its own. */
export function restartWords({ run, start }: Telling): string {
  const event = run.recording.glance(start);
  const isReplay = event?.kind === 'replica' && event.input.kind === 'recover';
  return isReplay ? `R${event.replica} starts again from what its disk holds.` : '';
}

function wasLeaderAtCrash(id: ReplicaId, { run, earlier }: Telling): boolean {
  const isCrash = ({ kind, event: index }: Fact): boolean => {
    const event = kind === 'command' ? run.recording.glance(index) : undefined;
    if (event?.kind !== 'command' || event.refused !== null) return false;
    return event.command.do === 'crash' && event.command.replica === id;
  };
  const crash = earlier.findLast(isCrash);
  const state = crash && run.recording.stateAt(id, crash.event);
  return !!state && run.assembly.manifest.glyph(state.protocol, run.contextOf(id)).leaders.includes(id);
}

/** Empty unless the last event is a crash that takes a replica's state back to an earlier slot. */
export function lostStateWords({ run, frame }: Telling): string {
  if (frame.line === null || frame.viewer !== undefined || !hasSlots(frame)) return '';
  const event = run.recording.glance(frame.line.event);
  if (event?.kind !== 'command' || event.command.do !== 'crash' || event.refused !== null) return '';
  const id = event.command.replica;
  const kept = frame.replicas[id]?.onDisk?.executedSlot;
  const before = run.recording.stateAt(id, frame.line.event);
  if (kept === undefined || !before) return '';
  const { executedSlot } = run.assembly.manifest.glyph(before.protocol, run.contextOf(id));
  if (executedSlot <= kept) return '';
  const earlier = kept === 0 ? 'the start' : `slot ${kept}`;
  return `The state after slot ${executedSlot} was only in its memory, so its hash goes back to ${earlier}.`;
}
