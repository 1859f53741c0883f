/** Runs on after a loop's remedy until somebody decides, and says what came of it. */

import type { Slot } from '../../core/kernel/ids.ts';
import { commitsIn } from '../../core/kernel/verdicts/facts.ts';
import type { LoopEnding, LoopRemedy } from '../frames/loop.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';

/** @param executed the last slot that each replica had executed in the loop */
export async function findEnding(
  run: PageRun,
  from: number,
  remedy: LoopRemedy,
  executed: readonly Slot[],
): Promise<LoopEnding> {
  const { viewWord = 'view', bugs } = run.assembly.manifest;
  const change = remedy.kind === 'rules' ? 'With the real rule' : `With R${remedy.replica} down`;
  const decision = await findDecision(run, from, executed);
  if (decision === null) {
    const rest = 'So the loop may have another cause, such as a fault.';
    return { cursor: run.length, headline: `${change}, there is still no decision.`, rest };
  }
  const { replica, view, cursor } = decision;
  const rest =
    remedy.kind === 'rules'
      ? quoteRules(remedy.bugs.flatMap((bug) => bugs[bug]?.drops ?? []))
      : 'Nobody interrupts the remaining proposer any more, so its proposal is accepted.';
  return { cursor, headline: `${change}, R${replica} decides in ${viewWord} ${view}.`, rest };
}

function quoteRules(rules: readonly string[]): string {
  return rules.length === 0
    ? 'The rules are those of the paper again.'
    : `This applies again: “${rules.join(' ')}”`;
}

async function findDecision(run: PageRun, from: number, executed: readonly Slot[]) {
  const { recording, assembly } = run;
  for (let index = from; index < from + limits.eventsToEndLoop; index++) {
    await run.extend(() => run.length > index);
    const event = recording.event(index);
    if (event === undefined) return null;
    if (event.kind !== 'replica' || assembly.engine.state.monitor.world.hasLied(event.replica)) continue;
    const { replica } = event;
    const commit = commitsIn(event).find(({ slot }) => slot > (executed[replica] ?? 0));
    const state = commit && recording.stateAt(replica, index);
    // In a chain, the decided block is from an earlier view.
    if (state)
      return {
        replica,
        view: Math.max(commit.view, assembly.manifest.view(state.protocol)),
        cursor: index + 1,
      };
  }
  return null;
}
