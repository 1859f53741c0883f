/**
 * The message log that the rules of Algorithm 1 read. A message counts in its own round, once that round has
 * begun. Each value has its own voters, so a second vote of a liar counts for its value too, and both votes
 * are evidence.
 */
import {
  addFor,
  countFor,
  type Done,
  hasReplica,
  isMember,
  keepEvidence,
  keepWaiting,
  moreThanAThird,
  quotaOf,
  type Refusal,
  type ReplicaId,
  type Request,
  refusal,
  refuseAs,
  type Tally,
  takeKept,
  type View,
  voteIn,
  weightOf,
} from '../kit/index.ts';
import {
  id,
  type Proposal,
  type Relay,
  type Signed,
  type TendermintMessage,
  type Vote,
  valueName,
} from './messages.ts';
import { cite, isPlanted, refuse } from './rules.ts';
import { logOf, signal, type TendermintState, type Turn } from './state.ts';
import { quorumOf, validateProposer, validatorsOf } from './validators.ts';

/** Limits on what an adversary could make grow. */
export const limits = {
  /** Messages of one signer that are kept for later. */
  laterEach: 32,
  /** Values that one signer may name in a round. A value that more than a third name always counts. */
  valuesEach: 4,
} as const;

/**
 * "from proposer(h, round)" of L22, L28, L36 and L49, and "vr < round" of L28. Other proposals never enter
 * the log.
 */
export function validateProposal(turn: Turn, message: TendermintMessage): Refusal | null {
  const proposal = message.type === 'RELAY' ? getProposal(message) : message;
  if (proposal?.type !== 'PROPOSAL') return null;
  const { round, validRound } = proposal;
  const order = validRound < round ? null : refusal('no-earlier-round', { validRound, round });
  return validateProposer(turn, proposal) ?? order;
}

/** `validateRelay` refuses a RELAY with a proposal of another height or round. */
function getProposal(relay: Relay): Proposal | undefined {
  return relay.proposals.find(({ slot, round }) => slot === relay.slot && round === relay.round);
}

/** A request is a candidate for getValue(). The first one schedules timeoutPropose (L21). */
export function addRequest(turn: Turn, request: Request): Done {
  if (keepWaiting(turn, request, turn.state.h)) signal(turn, 'waited');
}

/** Takes in a valid message, from anybody and in any order. */
export function addMessage(turn: Turn, message: Signed): Done {
  const { h, round } = turn.state;
  if (message.slot < h) return;
  if (message.slot > h || message.round > round) return keepForLater(turn, message);
  return message.type === 'PROPOSAL' ? addProposal(turn, message) : addVote(turn, message);
}

function addProposal(turn: Turn, proposal: Proposal): Done {
  if (!addToTally(turn, proposal)) return;
  const { slot, round, replica: proposer, request } = proposal;
  addRequest(turn, request);
  if (proposer !== turn.ctx.self) cite(turn, 'proposal', { proposer, digest: id(proposal), slot, round });
}

function addVote(turn: Turn, vote: Vote): Done {
  const { type, round, digest, replica: signer } = vote;
  if (!addToTally(turn, vote) || signer === turn.ctx.self) return;
  const votes = countFor(logOf(turn.state, round)[type], digest);
  const needed = quorumOf(turn.state, type);
  cite(turn, 'vote-counted', { signer, type, digest: valueName(digest), round, count: votes, needed });
}

/** Adds the signer's weight to the value. Returns false if the message does not count. */
function addToTally(turn: Turn, message: Signed): boolean {
  const { type, slot, round, replica } = message;
  const weight = validatorsOf(turn.state).weights[replica] ?? 0;
  if (weight === 0) {
    refuse(turn, 'not-a-member', { signer: replica, slot });
    return false;
  }
  const before = logOf(turn.state, round);
  const tally: Tally<Signed> = before[type];
  if (hasReplica(tally.heard, replica) && !admitsSecond(turn, message, tally)) return false;
  const after = { ...before, [type]: addFor(tally, id(message), message, weight) };
  turn.state = { ...turn.state, log: { ...turn.state.log, [round]: after } };
  return true;
}

/**
 * The signer has sent a message of this type and round before. Another one is evidence. It still counts for
 * another value, because other replicas may have seen a polka that needs it.
 */
function admitsSecond(turn: Turn, message: Signed, { groups }: Tally<Signed>): boolean {
  const { type, slot, round, replica: signer, signature } = message;
  const before = groups.flatMap(({ votes }) => voteIn(votes, signer) ?? []);
  const value = id(message);
  const same = before.find((candidate) => id(candidate) === value);
  if (same?.signature === signature) return false;
  const first = same ?? (before[0] as Signed); // the signer was heard
  if (keepEvidence(turn, first, message)) cite(turn, 'evidence', { signer, type, slot, round });
  if (same !== undefined) return false;
  if (isPlanted(turn.ctx, 'first-vote-only')) return false;
  const most = quotaOf(turn.ctx.options, limits.valuesEach);
  if (before.length < most) return true;
  // More than a third include an honest replica, so liars alone cannot fill the log with values.
  const others = Math.max(...Object.values(logOf(turn.state, round)).map((tally) => countFor(tally, value)));
  if (others >= moreThanAThird(validatorsOf(turn.state).total)) return true;
  refuse(turn, 'too-many-values', { signer, most, slot, round });
  return false;
}

/** Only the latest messages of a signer are kept. Older ones come again in answer to a STATUS. */
function keepForLater(turn: Turn, message: Signed): Done {
  const { later } = turn.state;
  const { type, slot, round, replica: signer } = message;
  const same = later.filter((kept) => kept.replica === signer);
  if (same.some(({ signature }) => signature === message.signature)) return;
  const oldest = same.length < quotaOf(turn.ctx.options, limits.laterEach) ? undefined : same[0];
  turn.state = { ...turn.state, later: [...later.filter((kept) => kept !== oldest), message] };
  cite(turn, 'later', { self: turn.ctx.self, signer, type, slot, round });
}

/** Adds the kept messages whose round has begun. Only now is it certain who proposes in it. */
export function addEarlyMessages(turn: Turn): Done {
  const { h, round, later } = turn.state;
  const due = later.filter((kept) => kept.slot === h && kept.round <= round);
  turn.state = { ...turn.state, later: later.filter((kept) => kept.slot >= h && !due.includes(kept)) };
  for (const message of due) {
    const bad = validateProposal(turn, message);
    takeKept(turn, message, () => (bad === null ? addMessage(turn, message) : refuseAs(turn, bad)));
  }
}

/** L55: a later round of this height with messages of f + 1 replicas, which is more than a third. */
export function roundAhead(
  state: TendermintState,
): { readonly round: View; readonly signers: readonly ReplicaId[] } | undefined {
  const members = validatorsOf(state);
  const here = state.later.filter((kept) => kept.slot === state.h && isMember(members, kept.replica));
  return [...new Set(here.map(({ round }) => round))]
    .map((round) => ({ round, signers: signersOf(here.filter((kept) => kept.round === round)) }))
    .findLast(({ signers }) => weightOf(members, signers) >= moreThanAThird(members.total));
}

export function signersOf(messages: readonly Signed[]): readonly ReplicaId[] {
  return [...new Set(messages.map(({ replica }) => replica))].sort((a, b) => a - b);
}
