/**
 * The lies of Tendermint, besides those that every protocol has. A liar signs with its own key only, so what
 * it signs twice in one round convicts it. So does a vote against its lock, if no polka explains that vote.
 */
import {
  type Behaviour,
  type Digest,
  defineEdits,
  inventedDigest,
  type LieOutcome,
  type LieTurn,
  perCopy,
  replacing,
  requestName,
  rivalClient,
  sendTo,
  sides,
  sidesOrHalves,
  sign,
} from '../kit/index.ts';
import {
  id,
  messages,
  nil,
  proposal,
  type Signed,
  type TendermintMessage,
  type Vote,
  votes,
} from './messages.ts';
import { logOf, type TendermintState } from './state.ts';

type Turn = LieTurn<TendermintState>;

/** Every proposed request waits until it is executed. */
export const edits = defineEdits<TendermintMessage, TendermintState>(messages, {
  digests: (_of, place) => [
    ...place.state.waiting.map(({ request, digest }) => ({
      value: requestName(request),
      text: `request ${request.timestamp} of ${request.client}`,
      digest,
    })),
    { value: 'nil', text: 'no value', digest: nil, unreal: true },
    inventedDigest('a value that nobody proposed', place),
  ],
});

export const behaviours: Readonly<Record<string, Behaviour<TendermintState>>> = {
  equivocate: {
    title: 'tells some replicas another value, in proposals and votes',
    parameters: {
      ...sides('Who is told the truth, as all others are.', 'Who is told the other request.'),
      ...rivalClient('The client whose request it prefers as the other one. It then hides its valid round.'),
    },
    outbound: equivocate,
  },
  amnesia: {
    title: 'forgets what it is locked on, and votes for whatever is proposed',
    parameters: {},
    outbound: replacing(['PREVOTE', 'PRECOMMIT'], (message, { state, ctx }) => {
      const vote = message as Vote;
      const [value] = logOf(state, vote.round).PROPOSAL.groups;
      return vote.digest === nil && value !== undefined ? voteFor(value.digest, vote, ctx) : null;
    }),
  },
};

/**
 * Another waiting request takes the place of the real value, in all messages of a slot. Two such liars out of
 * four can let both values win. A proposer that knows only one request lets side `b` wait for a second one.
 * Its memory is what it withholds in this round.
 */
function equivocate({ effects, state, parameters, ctx, memory }: Turn): LieOutcome {
  const { b } = sidesOrHalves(parameters, ctx);
  const { rival } = parameters;
  // The polka of a valid round is for the real value, so nobody would prevote another one that names it.
  const asNew = rival !== undefined && { validRound: -1 };
  const isCurrent = ({ slot, round }: Signed): boolean => slot === state.h && round === state.round;
  const earlier = ((memory ?? []) as readonly Signed[]).filter(isCurrent); // as the last turn returned it
  const withheld = new Map<Signed['type'], Signed>();
  const changed = perCopy([...sendTo(b, earlier), ...effects], ctx, (copy) => {
    const message = copy.message as Signed;
    if (message.replica !== ctx.self || copy.kind === 'reply' || !b.includes(copy.to)) return [copy];
    const digest = id(message);
    if (digest === nil) return [copy];
    const others = state.waiting.filter((request) => request.digest !== digest);
    const other = others.find(({ request }) => request.client === rival) ?? others[0];
    const isProposal = message.type === 'PROPOSAL';
    if (other === undefined) {
      if (!isCurrent(message) || !(isProposal || withheld.has('PROPOSAL'))) return [copy];
      withheld.set(message.type, message);
      return [];
    }
    const lie = isProposal
      ? sign(ctx, proposal, { ...message, ...asNew, request: other.request })
      : voteFor(other.digest, message, ctx);
    return [{ ...copy, message: lie }];
  });
  return { effects: changed, memory: withheld.size > 0 ? [...withheld.values()] : null };
}

function voteFor(digest: Digest, { type, slot, round }: Vote, ctx: Turn['ctx']): Vote {
  return sign(ctx, votes[type], { slot, round, digest });
}
