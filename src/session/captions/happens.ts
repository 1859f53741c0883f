/** Tells whether an event is what a caption waits for. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { ReplicaEvent, TraceEvent } from '../../core/kernel/trace.ts';
import type { Caption } from '../../core/scenario/types.ts';
import { lastUpTo } from '../history/last-up-to.ts';
import type { RunLog } from '../history/run-log.ts';

export function happens(caption: Caption, event: TraceEvent, { marks }: RunLog): boolean {
  const { on, replica } = caption;
  const isAt = (id: ReplicaId | undefined): boolean => replica === undefined || replica === id;
  if (on === 'leader' || on === 'violated') {
    const mark = marks[lastUpTo(marks, ({ cursor }) => cursor, event.index + 1)];
    if (mark?.cursor !== event.index + 1) return false;
    return on === 'leader' ? (mark.leaders ?? []).some(isAt) : mark.broken !== undefined;
  }
  switch (event.kind) {
    case 'command': {
      const { command, refused } = event;
      return command.do === on && refused === null && (!('replica' in command) || isAt(command.replica));
    }
    case 'client':
      return on === 'answered' && event.action.kind === 'received' && event.action.accepted !== null;
    case 'replica':
      return isAt(event.replica) && does(event, caption);
    case 'lost':
      return false;
  }
}

function does({ effects, sent }: ReplicaEvent, { on, slot }: Caption): boolean {
  if (on === 'decided')
    return effects.some((one) => one.kind === 'commit' && one.slot === (slot ?? one.slot));
  if (on === 'refused') return effects.some(({ kind }) => kind === 'refuse');
  return (
    effects.some((one) => one.kind === 'cite' && one.rule === on) ||
    sent.some(({ message }) => message.type === on)
  );
}
