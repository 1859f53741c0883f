/**
 * The slashing conditions (Buterin et al. 2020, §4.7), and the votes that a validator keeps to apply them.
 */
import { broadcast, type Done, persist, recheck, type StepContext } from '../kit/index.ts';
import {
  type Attest,
  blockDigest,
  type GasperMessage,
  type SignedBlock,
  type Vote,
  voteText,
} from './messages.ts';
import { epochOf } from './options.ts';
import { slashes } from './reasons.ts';
import { cite, isPlanted } from './rules.ts';
import type { Turn } from './state.ts';
import { withSlashed } from './store.ts';

/** Votes are kept for this many epochs, one for each signer and epoch. */
export const epochsKept = 16;

export type Offence = 'double-vote' | 'surround-vote' | 'double-block';
type Bugs = Pick<StepContext, 'bugs'>;

/** What two votes of one signer prove; null if an honest validator may sign both. */
export function offenceOfVotes(vote: Vote, other: Vote, ctx: Bugs): Offence | null {
  if (vote.target === other.target) return voteText(vote) === voteText(other) ? null : 'double-vote';
  const [early, late] = vote.target < other.target ? [vote, other] : [other, vote];
  return late.source < early.source && !isPlanted(ctx, 'surround-allowed') ? 'surround-vote' : null;
}

export function findOffence(
  message: Attest | SignedBlock,
  other: Attest | SignedBlock,
  ctx: Bugs,
): Offence | null {
  if (message.replica !== other.replica) return null;
  if (message.type === 'ATTEST' && other.type === 'ATTEST') return offenceOfVotes(message, other, ctx);
  if (message.type === 'ATTEST' || other.type === 'ATTEST') return null;
  return message.slot === other.slot && blockDigest(message) !== blockDigest(other) ? 'double-block' : null;
}

/** Slashes the signer if the two messages convict it, and passes them on. */
export function slashIfConflicting(
  turn: Turn,
  first: Attest | SignedBlock,
  second: Attest | SignedBlock,
): Done {
  const { state, ctx } = turn;
  const { replica: signer } = first;
  const offence = findOffence(first, second, ctx);
  if (offence === null || state.slashed.includes(signer)) return;
  const evidence = [...state.evidence, { replica: signer, first, second }];
  turn.state = { ...withSlashed(state, signer), evidence };
  const message = { type: 'EVIDENCE', first, second } as const;
  persist(turn, `evidence/${signer}`, message);
  cite(turn, offence, { signer, ...offenceDetails(first, second) }, () => slashes(first, second));
  broadcast<GasperMessage>(turn, message);
  recheck(turn, 'head');
}

function offenceDetails(first: Attest | SignedBlock, second: Attest | SignedBlock): Record<string, number> {
  if (first.type === 'BLOCK' || second.type === 'BLOCK') return { view: first.slot };
  const [inner, outer] = first.target < second.target ? [first, second] : [second, first];
  return { source: inner.source, target: inner.target, from: outer.source, to: outer.target };
}

/** Compares a vote with its signer's others. Returns true if it is the first one for its epoch. */
export function keepVote(turn: Turn, vote: Attest): boolean {
  const known = turn.state.votes[vote.replica] ?? [];
  if (known.includes(vote)) return false;
  for (const other of known) slashIfConflicting(turn, other, vote);
  const oldest = epochOf(turn.state.slot) - epochsKept;
  if (vote.target < oldest || known.some(({ target }) => target === vote.target)) return false;
  const kept = [...known.filter(({ target }) => target >= oldest), vote];
  turn.state = { ...turn.state, votes: turn.state.votes.with(vote.replica, kept) };
  return true;
}
