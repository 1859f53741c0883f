/**
 * The votes of four replicas in the first rounds of one slot, for exam questions. The votes alone determine
 * each replica's lock, and so what it may prevote next (lines 22 to 40 of Algorithm 1).
 */

import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { ExamRandom } from '../../model/pack/exam.ts';
import { range } from '../../model/pack/parts.ts';

export const REPLICAS = range(0, 3);
export const QUORUM = 3;

/** The replicas that are not listed voted nil. */
export interface VotedRound {
  readonly value: string;
  readonly prevoters: readonly ReplicaId[];
  readonly precommitters: readonly ReplicaId[];
}

export type VotedRounds = readonly VotedRound[];

/** A proposal with its valid round, or a lock. The round is −1 if there is none. */
export interface ValueFromRound {
  readonly value: string | undefined;
  readonly round: number;
}

export function findLock(rounds: VotedRounds, replica: ReplicaId): ValueFromRound {
  const round = rounds.findLastIndex(({ precommitters }) => precommitters.includes(replica));
  return { round, value: rounds[round]?.value };
}

/** The proposal of this value that names its latest polka. A liar can add its PREVOTE to any round. */
export function bestProposal(
  rounds: VotedRounds,
  value: string,
  liars: readonly ReplicaId[] = [],
): ValueFromRound {
  const hasPolka = (round: VotedRound): boolean =>
    round.value === value && new Set([...round.prevoters, ...liars]).size >= QUORUM;
  return { value, round: rounds.findLastIndex(hasPolka) };
}

export function listPrevoters(rounds: VotedRounds, proposal: ValueFromRound): readonly ReplicaId[] {
  return REPLICAS.filter((replica) => {
    const lock = findLock(rounds, replica);
    return lock.round <= proposal.round || lock.value === proposal.value;
  });
}

/** The next leader proposes its lock, or a later polka that it has seen. Without either, it is free. */
export function randomProposal(
  rounds: VotedRounds,
  random: ExamRandom,
): ValueFromRound & { readonly value: string } {
  const lock = findLock(rounds, rounds.length % REPLICAS.length);
  const polkas = rounds.flatMap(({ value, prevoters }, round) =>
    prevoters.length >= QUORUM ? { value, round } : [],
  );
  const fresh = ['A', 'B'].map((value) => ({ value, round: -1 }));
  return random.pick(
    'proposal',
    [...fresh, ...polkas].filter(({ round }) => round >= lock.round),
  );
}

/** Three rounds without a decision. The liars ignore their locks. */
export function randomRounds(random: ExamRandom, liars: readonly ReplicaId[] = []): VotedRounds {
  const rounds: VotedRound[] = [];
  for (const leader of range(0, 2)) {
    const proposal = randomProposal(rounds, random);
    const willing = [...listPrevoters(rounds, proposal), ...liars];
    // Somebody prevotes nil, because a replica needs mixed PREVOTEs to time out.
    const prevoters = [...new Set([leader, ...random.shuffled('prevoters', REPLICAS.length)])]
      .filter((replica) => willing.includes(replica))
      .slice(0, random.pick('prevotes', [2, 3, 3, 3]));
    const locks = prevoters.length >= QUORUM ? random.pick('locks', [0, 1, 1, 1, 2]) : 0;
    const precommitters = random.shuffled('precommitters', REPLICAS.length).slice(0, locks);
    rounds.push({ value: proposal.value, prevoters, precommitters });
  }
  return rounds;
}
