/** Finds what the replicas still waited for when they gave up on a view. */

import { votesTo } from '../../core/kernel/cluster.ts';
import type { View } from '../../core/kernel/ids.ts';
import { weightOf } from '../../core/kernel/members.ts';
import type { VoteCount } from '../../core/kernel/shown/reason.ts';
import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import { listOwnMessages } from '../../core/sim/loop.ts';
import { pluralOf } from '../../core/text/names.ts';
import { cachedSummary } from '../frames/frame-of.ts';
import type { Wait } from '../frames/reason.ts';
import { findWait } from '../narration/reasons/wait.ts';
import { styleOf } from '../narration/replica-facts.ts';
import type { Telling } from '../narration/sentences/facts.ts';
import { membersAtCursor } from '../run/members-at.ts';
import type { PageRun } from '../run/page-run.ts';

/** The waits of the replicas that had collected the most votes. */
export function findWaits(inView: readonly ReplicaEvent[], max: number, telling: Telling): readonly Wait[] {
  const { run } = telling;
  const timeouts = inView.flatMap((event) => {
    const votes = countVotesAtTimeout(event, run);
    return votes === null ? [] : { event, votes };
  });
  const best = timeouts.sort((a, b) => b.votes - a.votes).slice(0, max);
  return best.flatMap(({ event: { replica, index } }) => {
    const wait = findWait(replica, { ...telling, frame: run.frame(index) });
    return wait && best.length > 1 ? { ...wait, label: `${wait.label} at R${replica}` } : (wait ?? []);
  });
}

/** Null unless a timer ends a wait for messages in this event. */
function countVotesAtTimeout(event: ReplicaEvent, run: PageRun): number | null {
  const { manifest, engine } = run.assembly;
  const { replica, index, input } = event;
  if (input.kind !== 'timer') return null;
  const sent = listOwnMessages(event, engine.setup);
  if (sent.length === 0 && !manifest.cluster.clocked) return null;
  const state = run.recording.stateAt(replica, index);
  const waiting = state && manifest.waitingFor(state.protocol, run.contextOf(replica));
  if (!waiting) return null;
  if (!('needs' in waiting)) return 'message' in waiting ? 0 : null;
  // Votes for giving up would not have saved the view.
  const givesUp = sent.some(
    ({ type, answer }) => type === waiting.type || (answer && answer === waiting.subject.value),
  );
  return givesUp ? null : weightOf(waiting, waiting.from);
}

/** The votes of a view that were sent to the replica whose message then fails to come. */
export function findUnusedVotes(
  view: View,
  wait: Wait | undefined,
  events: readonly ReplicaEvent[],
  { run, frame }: Telling,
): VoteCount | undefined {
  if (wait?.needed !== 1) return undefined;
  const { manifest } = run.assembly;
  const collector = wait.missing[0]?.from;
  const votes = events.flatMap(({ replica, effects }) =>
    effects.flatMap((effect) => {
      if (effect.kind !== 'send' || effect.to !== collector || effect.resend) return [];
      const said = cachedSummary(effect.message, manifest);
      return said.view === view && styleOf(manifest, said)?.hue === 'vote1' ? { ...said, replica } : [];
    }),
  );
  const [first] = votes;
  if (!first?.digest) return undefined;
  const voters = new Set(votes.filter(({ digest }) => digest === first.digest).map(({ replica }) => replica));
  const members = membersAtCursor(run, frame.cursor).now;
  return {
    form: 'count',
    label: `${pluralOf(first.type)} sent to R${collector}`,
    value: first.digest,
    voters: [...voters].sort((a, b) => a - b),
    weights: members.weights,
    needed: votesTo('decide', members),
  };
}
