/** Finds the votes in which a liar that the user plays has departed from the honest replicas. */
import { isSameStatement, statementOf } from '../../core/kernel/choice.ts';
import type { Digest, Endpoint, ReplicaId } from '../../core/kernel/ids.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import type { Frame } from '../frames/frame.ts';
import { cachedSummary } from '../frames/frame-of.ts';
import { hasValue } from '../frames/letters.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { citesOf, isOrdering, listSendings, type Sending, styleOf } from './replica-facts.ts';

export interface FalseVote {
  readonly liar: ReplicaId;
  /** The index of the step that sends it. */
  readonly event: number;
  /** The vote of the honest replicas. */
  readonly truth: MessageSummary & { readonly digest: Digest };
  /** What the liar has sent instead. Undefined if it has only kept its vote back. */
  readonly sent: MessageSummary | undefined;
  /** The honest, running replicas that get this message, or that get nothing. */
  readonly misled: readonly ReplicaId[];
}

/** The recent ones, in their order. Empty in a local view, which must not know who lies. */
export function listFalseVotes(run: PageRun, frame: Frame): readonly FalseVote[] {
  const { manifest } = run.assembly;
  const played = run.session.interventions.flatMap((act) => (act.do === 'control' ? act.replica : []));
  if (played.length === 0 || frame.viewer !== undefined || frame.task !== undefined) return [];
  const isHonest = (end: Endpoint): end is ReplicaId =>
    typeof end === 'number' && !frame.faulty.liars.includes(end);
  const isVote = (message: MessageSummary): boolean =>
    isOrdering(manifest, message) && styleOf(manifest, message)?.hue !== 'proposal';
  const listVotes = (step: ReplicaEvent): readonly Sending[] =>
    listSendings(manifest, step.sent).filter(({ message }) => isVote(message));

  const steps = listRecentSteps(run, frame.cursor);
  const honestVotes = steps.filter(({ replica }) => isHonest(replica)).flatMap(listVotes);
  const found: FalseVote[] = [];
  for (const step of steps.filter(({ replica }) => played.includes(replica) && !isHonest(replica))) {
    const add = (about: MessageSummary, sent: FalseVote['sent'], receivers: readonly Endpoint[]): void => {
      const same = honestVotes
        .map(({ message }) => message)
        .filter((message) => isSameStatement(statementOf(message), statementOf(about)));
      const truth = same.find(hasValue);
      const misled = receivers.filter(isHonest).filter((id) => frame.replicas[id]?.status !== 'crashed');
      if (truth === undefined || misled.length === 0) return;
      if (same.some(({ digest }) => digest === sent?.digest)) return;
      found.push({ liar: step.replica, event: step.index, truth, sent, misled });
    };
    const cites = citesOf(step);
    const withheld = cites.flatMap((cite) => (cite.withheld ? cachedSummary(cite.withheld, manifest) : []));
    for (const { rule, because } of cites) {
      const vote = withheld.find((message) => message.type === because.type && isVote(message));
      if (rule === 'lie/nothing' && vote && Array.isArray(because.to)) add(vote, undefined, because.to);
    }
    for (const { message, others } of listVotes(step)) add(message, message, others);
  }
  return found;
}

function listRecentSteps({ recording }: PageRun, cursor: number): readonly ReplicaEvent[] {
  const steps: ReplicaEvent[] = [];
  for (let index = Math.max(0, cursor - limits.eventsPerSection); index < cursor; index++) {
    const event = recording.glance(index);
    if (event?.kind === 'replica') steps.push(event);
  }
  return steps;
}
