/** The rules of HotStuff that practice asks about, and common mistakes about them. */

import { type isPlanted, rules as table } from '../../../../protocols/hotstuff/rules.ts';
import type { TaughtRule } from '../../model/pack/practice.ts';
import type { PitfallSpec } from '../../model/pack/tables.ts';

/** The part of a rule that a bug drops, as its row words it. Practice adds what its questions turn on. */
function wordsOf(bug: Parameters<typeof isPlanted>[1]): string {
  return table.bugs[bug]?.drops ?? '';
}

export const rules = {
  vote: {
    title: 'Vote for a safe block',
    says:
      'A replica votes for the leader’s block if it extends the replica’s locked block, or if it ' +
      'carries a QC from a later view than the locked block.',
    cites: 'vote',
  },
  'lock-holds': {
    title: 'Respect the lock',
    says:
      `${wordsOf('lock-ignored')} ` +
      'The new block must carry a QC from a later view than the locked block.',
    cites: 'vote',
    asked: 'often',
    runs: {
      cutAt: [null],
      lies: [2, 3].map((replica) => ({ as: 'old-certificate', replica, by: 3 })),
      network: { lossRate: 0 },
    },
  },
  'view-closed': {
    title: 'No vote after giving up',
    says: 'A replica does not vote in a view in which it has already voted or sent a TIMEOUT.',
    cites: 'timeout',
    source: 'Yin et al. 2019, §6; for TIMEOUTs, Gelashvili et al. 2022, §2',
  },
  lock: {
    title: 'Two certificates lock',
    says:
      'When a replica sees the QC for a block, it locks on that block’s parent, provided that the ' +
      'parent is newer than its current lock.',
    cites: 'lock',
  },
  commit: {
    title: 'Three certificates commit',
    says: `${wordsOf('view-gaps')} They must form a chain, and the first of them is committed.`,
    cites: 'commit',
  },
  'view-gap': {
    title: 'Views must be consecutive',
    says: `${wordsOf('view-gaps')} If a view is missing between them, they commit nothing.`,
    cites: 'commit',
  },
  join: {
    title: 'Join f + 1 others',
    says:
      'A replica gives up on its view as soon as f + 1 other replicas have done so. Otherwise it waits ' +
      'until its own timer runs out.',
    cites: 'join',
    asked: 'seldom',
  },
  'next-view': {
    title: 'A quorum ends the view',
    says: 'A replica leaves its view once it has TIMEOUTs from a quorum. Its own TIMEOUT counts.',
    cites: 'timed-out',
    asked: 'seldom',
  },
  certify: {
    title: 'A quorum certifies',
    says:
      'Once the next leader has a quorum of votes for a block, it combines them into a QC and proposes ' +
      'a child of that block.',
    cites: 'vote-counted',
    leader: true,
  },
  'highest-qc': {
    title: 'Extend the highest QC',
    says:
      'A new leader builds on the block with the highest QC that it has seen, including the QCs in ' +
      'TIMEOUT messages.',
    cites: 'propose',
    source: 'Yin et al. 2019, §5–6; for TIMEOUTs, Gelashvili et al. 2022, §2',
    leader: 'proposal',
  },
} as const satisfies Readonly<Record<string, TaughtRule>>;

export const pitfalls = [
  { rule: 'view-gap', mistake: 'any three certified blocks in a chain commit the first' },
  {
    rule: 'commit',
    when: { committed: true },
    mistake: 'one or two certificates are enough to commit a block',
  },
] as const satisfies readonly PitfallSpec[];
