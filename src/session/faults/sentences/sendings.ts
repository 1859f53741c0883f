/** Finds the moments at which replicas send something new, so that a crash can be moved to one of them. */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { watchForEnd } from '../../playback/outlook.ts';
import type { PageRun } from '../../run/page-run.ts';

export interface Sending {
  readonly at: TimeUs;
  readonly type: string;
}

/** How far the search goes on each side of the crash, in events, and the most moments that it takes there. */
const SEARCHED_EVENTS = 2_000;
const MOMENTS_PER_SIDE = 4;

/** The moments nearest to a time, in their order. */
export async function listSendings(
  run: PageRun,
  replicas: readonly ReplicaId[],
  near: TimeUs,
): Promise<readonly Sending[]> {
  const { manifest, engine } = run.assembly;
  await run.extend(() => engine.state.now >= near);
  const cursor = run.recording.log.index.cursorAt(near);
  const isOver = watchForEnd(run);
  await run.extend(() => run.length >= cursor + SEARCHED_EVENTS || isOver());
  const byTime = new Map<TimeUs, Sending>();
  for (const { sent, at } of run.recording.slice(cursor - SEARCHED_EVENTS, cursor + SEARCHED_EVENTS)) {
    const news = sent.find(
      ({ from, resend, message }) =>
        replicas.some((id) => id === from) && !resend && !manifest.idleTypes.includes(message.type),
    );
    if (news !== undefined) byTime.set(at, { at, type: manifest.summary(news.message).type });
  }
  const sendings = [...byTime.values()];
  const before = sendings.filter(({ at }) => at < near).slice(-MOMENTS_PER_SIDE);
  return [...before, ...sendings.filter(({ at }) => at >= near).slice(0, MOMENTS_PER_SIDE)];
}
