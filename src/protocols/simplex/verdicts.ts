/** The two lemmas on which the safety of Simplex rests (Chan and Pass 2023, §3), judged by the trace. */
import {
  type EvidenceRules,
  type LostDiskRule,
  oneQuorum,
  type Property,
  type PropertyConfig,
  type Read,
  type SentVoteJudge,
  sentVoteProperties,
  twoThirds,
  votersFor,
} from '../kit/index.ts';
import type { Counted } from './messages.ts';

const place: EvidenceRules['place'] = ({ view }) => `in height ${view}`;
const opposite: Readonly<Record<string, string>> = { SKIP: 'FINALIZE', FINALIZE: 'SKIP' };

export function simplexProperties({ replicas }: PropertyConfig, read: Read): readonly Property[] {
  // A SKIP and a FINALIZE name no block, so they count as votes for an empty digest.
  const readVotes: Read = (message) =>
    read(message).map((statement) =>
      statement.phase in opposite ? { ...statement, digest: '' } : statement,
    );
  return sentVoteProperties('simplex', readVotes, {
    'one-block': ['At most one block of every height was notarised.', oneQuorum('VOTE', place)],
    'final-or-skipped': [
      'No height had both a quorum of FINALIZEs and a quorum of SKIPs.',
      finalOrSkipped(twoThirds(replicas)),
    ],
  });
}

function finalOrSkipped(needed: number): SentVoteJudge {
  return (vote, { heard }) => {
    const { view, slot, digest } = vote;
    const phase = opposite[vote.phase];
    if (phase === undefined) return null;
    const others = votersFor(heard, { phase, view, slot, digest });
    const voters = votersFor(heard, vote);
    if (voters.length < needed || others.length < needed) return null;
    const both = voters.filter((id) => others.includes(id)).sort((a, b) => a - b);
    const names = both.map((id) => `R${id}`).join(', ');
    const because = `Height ${view} has quorums of FINALIZEs and of SKIPs: ${names} signed both.`;
    return { replicas: both, because };
  };
}

/**
 * Two blocks or two VOTEs in one height convict, and so do a SKIP and a FINALIZE. A VOTE and a SKIP do not.
 */
export const evidence: Omit<EvidenceRules, 'statements' | 'seal'> = {
  alone: () => null,
  compared: opposite,
  together: (first, second) =>
    first.view === second.view ? `signed a SKIP and a FINALIZE ${place(first)}` : null,
  order: ({ view }) => ({ rank: view, agreesUpTo: view - 1 }),
  place,
};

/** What a replica signs binds it in one height only. So a final block of that height or above frees it. */
export const lostDisk: LostDiskRule = {
  viewOf(message, sender) {
    if (!['PROPOSE', 'VOTE', 'SKIP', 'FINALIZE'].includes(message.type)) return 0;
    const { replica, height } = message as Counted;
    return replica === sender ? height : 0;
  },
  isOver: (forgotten, { decidedView }) => decidedView >= forgotten.view,
};
