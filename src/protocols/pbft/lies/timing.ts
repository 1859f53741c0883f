/**
 * Lies about timing and receivers: a primary that is barely fast enough, a primary that leaves out backups,
 * and VIEW-CHANGEs without a reason.
 */
import {
  type Behaviour,
  countIn,
  type Effect,
  type LieTurn,
  perCopy,
  replicasIn,
  type StepContext,
  sign,
  thresholdOf,
  type View,
} from '../../kit/index.ts';
import { type ViewChange, viewChange } from '../messages.ts';
import { entriesOf, type PbftState } from '../state.ts';
import { quorumOf } from '../turn.ts';

export const slowPrimary: Behaviour<PbftState> = {
  title: 'as leader proposes just before the others lose patience',
  parameters: {
    share: {
      kind: 'count',
      least: 1,
      most: 100,
      optional: true,
      says: 'Percent of the request timeout that it waits. Default: 75.',
    },
  },
  outbound({ effects, parameters, memory, ctx }) {
    const late = Math.floor((ctx.options.requestTimeout * countIn(parameters.share, [1, 100], 75)) / 100);
    const slow = perCopy(effects, ctx, (copy) =>
      copy.kind === 'send' && copy.message.type === 'PRE-PREPARE' ? [{ ...copy, late }] : [copy],
    );
    return { effects: slow, memory };
  },
};

/** The primary and q − 1 backups form a quorum. The others learn of the slot from COMMITs. */
export const ppToSome: Behaviour<PbftState> = {
  title: 'as leader proposes to q − 1 followers only',
  parameters: {
    to: { kind: 'replicas', optional: true, says: 'Replicas that get proposals. Default: the first q − 1.' },
  },
  outbound({ effects, parameters, memory, ctx }) {
    const named = replicasIn(parameters.to, ctx);
    const others = Array.from({ length: ctx.replicas }, (_, id) => id).filter((id) => id !== ctx.self);
    const told: readonly unknown[] =
      named.length > 0 ? named : others.slice(0, thresholdOf(ctx, 'prepareQuorum', quorumOf(ctx)) - 1);
    const some = perCopy(effects, ctx, (copy) =>
      copy.message.type !== 'PRE-PREPARE' || told.includes(copy.to) ? [copy] : [],
    );
    return { effects: some, memory };
  },
};

/** Asks for another view with every vote. f such liars have no effect: replicas join only f + 1 others. */
export const prematureViewChange: Behaviour<PbftState> = {
  title: 'asks for view changes without a reason',
  parameters: {
    perInput: { kind: 'count', least: 1, most: 8, optional: true, says: 'Views asked for with each vote.' },
    vote: {
      kind: 'choice',
      choices: ['COMMIT', 'PREPARE'],
      optional: true,
      inFilesOnly: true,
      says: 'The vote with which it asks. The default is COMMIT.',
    },
  },
  outbound: (turn) => {
    const { state, ctx } = turn;
    const many = countIn(turn.parameters.perInput, [1, 8], 1);
    const wanted = ((turn.memory as View | null) ?? state.view) + 1;
    const vote = turn.parameters.vote === 'PREPARE' ? 'PREPARE' : 'COMMIT';
    const views = hasVoted(turn, vote) ? Array.from({ length: many }, (_, i) => wanted + i) : [];
    const changes = views.map((view): Effect => ({ kind: 'broadcast', message: changeTo(view, state, ctx) }));
    return { effects: [...turn.effects, ...changes], memory: views.at(-1) ?? turn.memory };
  },
};

/** Sends a VIEW-CHANGE for an old view with every vote, and in place of every correct VIEW-CHANGE. */
export const staleViewChange: Behaviour<PbftState> = {
  title: 'asks for views that are past',
  parameters: {},
  outbound: (turn) => {
    const { state, ctx, effects, memory } = turn;
    const stale = { kind: 'broadcast', message: changeTo(Math.max(0, state.view - 1), state, ctx) } as const;
    const told = effects.map((effect): Effect => {
      const speaks = effect.kind === 'broadcast' || effect.kind === 'send';
      return speaks && effect.message.type === 'VIEW-CHANGE' ? { ...effect, message: stale.message } : effect;
    });
    return { effects: hasVoted(turn, 'COMMIT') ? [...told, stale] : told, memory };
  },
};

function hasVoted({ effects }: LieTurn<PbftState>, vote: string): boolean {
  return effects.some((effect) => effect.kind === 'broadcast' && effect.message.type === vote);
}

/** The VIEW-CHANGE of an honest replica, except for its view. */
function changeTo(view: View, state: PbftState, ctx: StepContext): ViewChange {
  const prepared = entriesOf(state).flatMap((entry) =>
    entry.prepared !== null && entry.prepared.proposal.view < view ? [entry.prepared] : [],
  );
  const { slot: stableSlot, proof: checkpoints } = state.stable;
  return sign(ctx, viewChange, { view, stableSlot, checkpoints, prepared });
}
