/** Which liars the user controls at a moment of a run. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { CommandEvent } from '../../core/kernel/trace.ts';
import type { PageRun } from '../run/page-run.ts';

export function listControlled(run: PageRun, cursor: number): ReadonlySet<ReplicaId> {
  const liars = new Set<ReplicaId>();
  for (const { command } of listCommandsBefore(run, cursor)) {
    if (command.do === 'control') liars.add(command.replica);
    if (command.do === 'behave' && command.also !== true) liars.delete(command.replica);
    if (command.do === 'choose' && command.stands === true) liars.delete(command.replica);
  }
  return liars;
}

/** The commands that were carried out before the cursor. */
export function listCommandsBefore({ recording }: PageRun, cursor: number): readonly CommandEvent[] {
  return recording.log.commands.slice().filter(({ index, refused }) => index < cursor && refused === null);
}
