/** Finds the loop in which a run is at some moment, from the nearest checkpoint and the events since. */

import type { Loop } from '../../core/sim/loop.ts';
import type { LoopFrame } from '../frames/loop.ts';
import type { PageRun } from '../run/page-run.ts';

export function loopAt({ recording, assembly, length }: PageRun, cursor: number): Loop | null {
  if (cursor === length) return assembly.engine.state.loops.find();
  const checkpoint = recording.checkpointBefore(cursor);
  const finder = checkpoint.engine.loops.clone();
  for (const event of recording.slice(checkpoint.cursor, cursor)) {
    finder.observe(event, {
      hasLied: (replica) => recording.log.standingAt(event.index)?.faults.lied.includes(replica) ?? false,
    });
  }
  return finder.find();
}

export function loopFrameAt(run: PageRun, cursor: number): { readonly loop?: LoopFrame } {
  const { index, viewChanges } = run.recording.log;
  // Most runs never leave their first view, and so their frames need no search.
  const loop = (viewChanges.at(0)?.cursor ?? cursor) < cursor ? loopAt(run, cursor) : null;
  if (loop === null) return {};
  const { period, repeats, second, recent } = loop;
  const from = index.timeOf(second.event);
  const to = index.timeOf((recent[period] ?? second).event);
  return { loop: { period, repeats, middle: { from, to, repeats: repeats - 2 } } };
}
