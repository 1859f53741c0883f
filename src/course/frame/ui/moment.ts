/** A moment of a run, to which a lesson or a challenge can return. */
import type { Page } from '../../../app/store/hooks/use-store.ts';
import { runOf } from '../../../app/store/state/teaching.ts';
import type { Problem } from '../../../session/open/call.ts';
import type { SessionSource } from '../../../session/run/sources.ts';

export type Stage = Pick<Page, 'store' | 'engine'>;

export interface Moment {
  /** A session file. */
  readonly session: unknown;
  readonly cursor: number;
  /** The replica whose knowledge is shown; absent: everything is shown. */
  readonly viewer?: number | undefined;
}

export function momentNow({ store }: Stage): Moment {
  const { info, cursor, frame } = store.getState();
  return { session: info?.session, cursor, viewer: frame?.viewer };
}

/** Plays to a later moment of the open run, and jumps to any other. */
export async function goTo(page: Stage, { session, cursor, viewer }: Moment): Promise<Problem | null> {
  const { actions } = page.store.getState();
  if (runOf(momentNow(page).session) === runOf(session))
    await actions.move({ kind: 'event', target: cursor });
  else {
    const problem = await openRun(page, { kind: 'json', value: session }, cursor);
    if (problem !== null) return problem;
  }
  if (momentNow(page).viewer !== viewer) await actions.setLocalView(viewer ?? null);
  return null;
}

export async function openRun({ store }: Stage, source: SessionSource, at?: number): Promise<Problem | null> {
  if (await store.getState().actions.open(source, at)) return null;
  return { problem: store.getState().notices.scenario?.text ?? 'the run could not be opened' };
}
