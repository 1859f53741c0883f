/**
 * Chooses the fatal step among the causes of a violation, with no knowledge of the protocol. It is where an
 * honest replica did what no safe protocol of this shape allows. The mistake in the code may lie before it.
 */
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import type { ReplicaAction } from './replica-actions.ts';
import type { FatalStep } from './text/explanation.ts';

export interface Blamed {
  readonly kind: FatalStep['kind'];
  readonly action: ReplicaAction;
  /** The earlier action that it contradicts. */
  readonly against?: ReplicaAction | undefined;
  /** The liar on whose word alone the replica acts. */
  readonly liar?: ReplicaId;
}

export interface FatalStepInput {
  /** What honest replicas sent and decided on the way to the violation, in order. */
  readonly actions: readonly ReplicaAction[];
  readonly property: string;
  /** The reason of the verdict, which may name the type of the faulty message. */
  readonly because?: string;
  readonly event: number;
  readonly replicas: readonly ReplicaId[];
  readonly slot: number | null;
  /** The protocol need not withstand liars, so it may rely on those who propose. */
  readonly trustsProposers: boolean;
  /** The liar whose message caused this event, if any. */
  readonly lyingSender: (event: number) => ReplicaId | undefined;
}

export function findFatalStep(evidence: FatalStepInput): Blamed | null {
  const { property, event, replicas, slot } = evidence;
  const actions = evidence.actions.filter((action) => slot === null || (action.slot ?? slot) === slot);
  const decisions = actions.filter((action) => action.type === null && replicas.includes(action.replica));
  const second = decisions.findLast((action) => action.event === event);
  const first = second && decisions.find(({ slot, value }) => slot === second.slot && value !== second.value);
  if (first && second) {
    const misled = evidence.trustsProposers ? findMisled([first, second], evidence) : null;
    return misled ?? inFork(actions, first, second, evidence.trustsProposers);
  }
  const last = evidence.actions.filter((action) => action.event === event);
  const twice = last.map((action) => votedTwice(evidence.actions, action)).find((found) => found !== null);
  if (twice && property === 'no-equivocation') return twice;
  const isUnfounded = second !== undefined && (property === 'validity' || property === 'integrity');
  const backing = isUnfounded ? actions.find((action) => action.value === second.value) : undefined;
  if (backing) return { kind: 'unfounded', action: backing };
  const words = evidence.because?.split(/[^\w-]+/) ?? [];
  const named = last.find(({ type }) => type !== null && words.includes(type));
  const action = second ?? named ?? last.at(-1);
  return action ? { kind: 'last', action } : null;
}

/** The decision that a liar has announced before any honest replica backed its value. */
function findMisled(decisions: readonly ReplicaAction[], evidence: FatalStepInput): Blamed | null {
  for (const action of decisions) {
    const liar = evidence.lyingSender(action.event);
    const isBacked = evidence.actions.some(
      ({ type, value, event }) =>
        type !== null && value !== null && value === action.value && event < action.event,
    );
    if (liar !== undefined && !isBacked) return { kind: 'unfounded', action, liar };
  }
  return null;
}

/** Two replicas have decided different values. The first rule that fits chooses. */
function inFork(
  actions: readonly ReplicaAction[],
  first: ReplicaAction,
  second: ReplicaAction,
  trustsProposers: boolean,
): Blamed {
  const backing = (value: Digest | null): readonly ReplicaAction[] =>
    actions.filter((action) => action.type !== null && action.value === value);
  const rivals = actions.filter(
    (action) => action.type !== null && [first.value, second.value].includes(action.value),
  );
  const contradiction = rivals
    .map((action) => votedTwice(rivals, action) ?? (action.isVote ? inOlderView(actions, action) : null))
    .find((found) => found !== null);
  if (contradiction) return contradiction;
  // What a replica sends once it has decided may name any view.
  const lastFor = ({ value, event }: ReplicaAction): ReplicaAction | undefined =>
    backing(value)
      .filter((action) => action.event <= event && !action.isAfterDecision)
      .toSorted((a, b) => (a.view ?? 0) - (b.view ?? 0))
      .at(-1);
  const isSwapped = (lastFor(first)?.view ?? 0) > (lastFor(second)?.view ?? 0);
  const [earlier, later] = isSwapped ? [second, first] : [first, second];
  const against = lastFor(earlier);
  const after = backing(later.value).filter((action) => (action.view ?? 0) >= (against?.view ?? 0));
  const [proposal] = after;
  if (trustsProposers && proposal) {
    // Nobody could have told the proposer of a value that came later. Its proposal may be its own vote.
    const [old] = backing(earlier.value);
    const back = old && old.event > proposal.event ? inOlderView(actions, old) : null;
    return back ?? { kind: 'proposal', action: proposal, against };
  }
  const votes = after.filter(({ isVote }) => isVote);
  for (const action of votes) {
    const own = backing(earlier.value).findLast(
      (candidate) => isBefore(candidate, action) && candidate.isVote,
    );
    if (own && own.view !== action.view) return { kind: 'both-sides', action, against: own };
  }
  // The first vote only repeats a proposal. What follows rests on a count of votes.
  const action = votes.find(({ type }) => type !== votes[0]?.type) ?? later;
  const alike = actions.find(({ type, value }) => type === action.type && value === earlier.value);
  return { kind: 'threshold', action, against: alike ?? against };
}

function isBefore(earlier: ReplicaAction, action: ReplicaAction): boolean {
  return earlier.replica === action.replica && earlier.event <= action.event && earlier !== action;
}

function votedTwice(actions: readonly ReplicaAction[], action: ReplicaAction): Blamed | null {
  const { type, view, slot, value } = action;
  const against = actions
    .slice(0, actions.indexOf(action))
    .find(
      (candidate) =>
        isBefore(candidate, action) &&
        candidate.type === type &&
        candidate.view === view &&
        candidate.slot === slot &&
        candidate.value !== value,
    );
  return type !== null && against ? { kind: 'twice', action, against } : null;
}

function inOlderView(actions: readonly ReplicaAction[], action: ReplicaAction): Blamed | null {
  const { view, isAfterDecision } = action;
  if (view === null || isAfterDecision) return null;
  const against = actions.findLast(
    (candidate) =>
      candidate.event < action.event &&
      isBefore(candidate, action) &&
      candidate.type !== null &&
      (candidate.view ?? 0) > view,
  );
  return against ? { kind: 'older-view', action, against } : null;
}
