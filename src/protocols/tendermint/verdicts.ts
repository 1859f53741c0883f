/**
 * Tendermint's own verdicts, and what convicts a replica. They read only the trace. A polka is a quorum of
 * PREVOTEs for one value in one round, whoever received them.
 */

import {
  type Digest,
  type EvidenceRules,
  type HasQuorum,
  type Heard,
  type LostDiskRule,
  type Message,
  oneQuorum,
  type PropertyConfig,
  type Read,
  type ReplicaId,
  type SentVote,
  type SentVoteJudge,
  type Slot,
  sentVoteProperties,
  stated,
  type Vote,
  votersFor,
  wasKnown,
} from '../kit/index.ts';
import type { Proposal } from './messages.ts';

/** Verdicts take no value from the protocol that they judge. */
const nil: Digest = '0'.repeat(64);

const place = ({ view, slot }: Pick<Vote, 'view' | 'slot'>): string => `in round ${view} of slot ${slot}`;

export function tendermintProperties({ options }: PropertyConfig, read: Read) {
  // Under a lowered quota, a replica may have dropped early messages. Only its lock then shows what it saw.
  const validValue = proposesAgain(options.quota === undefined ? findSeenPolka : () => undefined);
  return sentVoteProperties('tendermint', read, {
    'one-polka': ['At most one value had a polka in every round.', oneQuorum('PREVOTE', place)],
    'lock-rule': ['No honest replica precommitted without a polka, or prevoted against its lock.', lockRule],
    'valid-value': ['No honest replica proposed a new value after it had seen a polka.', validValue],
  });
}

/** L23, L29, L36: a PRECOMMIT needs a polka in its own round, and only a later polka opens the lock. */
const lockRule: SentVoteJudge = (vote, { heard }, isQuorum) => {
  const { phase, signer, digest, isCorrect } = vote;
  if (!isCorrect || phase === 'PROPOSAL' || digest === nil) return null;
  const hasPolka: HasQuorum = ({ slot, view: last }, since = last) => {
    const isPolka = (other: SentVote) =>
      other.phase === 'PREVOTE' && other.digest === digest && isQuorum(votersFor(heard, other));
    return (
      heard.get(slot)?.some((other) => since <= other.view && other.view <= last && isPolka(other)) ?? false
    );
  };
  const lock = findLock(heard, vote);
  const without = `precommitted {digest} ${place(vote)}, which has no polka there`;
  const wrong =
    phase === 'PRECOMMIT'
      ? !hasPolka(vote) && without
      : lock && evidence.together(lock, vote, () => null, hasPolka);
  return wrong ? { replicas: [signer], ...stated(`R${signer} ${wrong}.`, { digest }) } : null;
};

/** L15, L16, L42: a proposer repeats what it is locked on, or what the last round backed. */
function proposesAgain(findPolka: typeof findSeenPolka): SentVoteJudge {
  return (proposal, memory, isQuorum) => {
    const { phase, signer, digest, isCorrect, message } = proposal;
    if (!isCorrect || phase !== 'PROPOSAL') return null;
    const backed = findPolka(proposal, memory, isQuorum) ?? findLock(memory.heard, proposal);
    if (backed === undefined || backed.view <= (message as Proposal).validRound) return null;
    const known = `though it had seen a polka for {backed} ${place(backed)}`;
    const sentence = `R${signer} proposed {digest} ${place(proposal)}, ${known}.`;
    return { replicas: [signer], ...stated(sentence, { digest, backed: backed.digest }) };
  };
}

/** The proposal of the round before, if this proposer took part in that round and received its polka. */
function findSeenPolka(
  proposal: SentVote,
  { heard, facts }: Parameters<SentVoteJudge>[1],
  isQuorum: (replicas: readonly ReplicaId[]) => boolean,
): SentVote | undefined {
  const { signer, view, slot } = proposal;
  const last = heard.get(slot)?.filter((vote) => vote.view === view - 1) ?? [];
  if (!last.some((vote) => vote.signer === signer)) return undefined;
  const seen = last.filter((vote) => wasKnown(vote, proposal, facts));
  const votes = (value: Digest) => seen.filter((vote) => vote.phase === 'PREVOTE' && vote.digest === value);
  const isBacked = (value: Digest) => isQuorum(votes(value).map((vote) => vote.signer));
  return seen.find((vote) => vote.phase === 'PROPOSAL' && isBacked(vote.digest));
}

/** The last value before this round that the replica precommitted. */
function findLock(heard: Heard, { slot, signer, view }: SentVote): SentVote | undefined {
  const own = heard.get(slot)?.filter((vote) => vote.signer === signer && vote.phase === 'PRECOMMIT');
  return own?.findLast((vote) => vote.view < view && vote.digest !== nil);
}

/** Besides two votes in one round, a vote against a lock convicts, if no polka explains it. */
export const evidence: Omit<EvidenceRules, 'statements' | 'seal'> = {
  alone: () => null,
  compared: { PREVOTE: 'PRECOMMIT', PRECOMMIT: 'PREVOTE' },
  together(first, second, _heightOf, hasQuorum) {
    if (first.slot !== second.slot) return null;
    const [lock, vote] = first.phase === 'PRECOMMIT' ? [first, second] : [second, first];
    if (lock.phase !== 'PRECOMMIT' || vote.phase !== 'PREVOTE') return null;
    if (lock.view >= vote.view || lock.digest === vote.digest || lock.digest === nil || vote.digest === nil)
      return null;
    if (hasQuorum({ ...vote, view: vote.view - 1 }, lock.view)) return null;
    return `precommitted one value ${place(lock)} and prevoted another ${place(vote)}, with no polka between`;
  },
  order: ({ slot }) => ({ rank: slot, agreesUpTo: slot - 1 }),
  place,
};

/** Votes count in one slot only, so nothing forgotten matters once the slot is decided. */
export const lostDisk: LostDiskRule = {
  viewOf(message, sender) {
    const { slot = 0, replica } = message as Message & { readonly slot?: Slot; readonly replica?: ReplicaId };
    return replica === sender ? slot : 0;
  },
  isOver: (forgotten, { decided }) => decided >= forgotten.view,
};
