/** Whether the playhead has reached the end of the run, and a key of all that decides how it ends. */
import type { SessionFile } from '../../../core/scenario/types.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { UiState } from '../state/state.ts';
import { isOver } from './move-shown.ts';

const keys = new WeakMap<RunInfo, string>();

/** Changes with everything that can change how the run ends, and not with the playhead. */
export function selectOutcomeKey({ info }: Pick<UiState, 'info'>): string {
  if (info === null) return '';
  const key = keys.get(info) ?? createKey(info);
  keys.set(info, key);
  return key;
}

export function selectHasEnded({ landed, info, stopped }: UiState): boolean {
  if (landed === null || info === null) return false;
  const isDone = stopped?.kind === 'done' && !stopped.isAhead;
  return isDone || ['endless', 'stuck', 'nothing-left'].includes(stopped?.kind ?? '') || isOver(landed, info);
}

function createKey({ session: file, generation, viewer }: RunInfo): string {
  // The engine sends the open branch as a session file, except in a local view.
  const { scenario, seed, commands = [] } = (file as SessionFile | null)?.session ?? {};
  // The outcome already allows for what Deliver preselects for a liar.
  const acts = commands.filter((command) => !('preselected' in command));
  return JSON.stringify([generation, viewer, scenario, seed, acts]);
}
