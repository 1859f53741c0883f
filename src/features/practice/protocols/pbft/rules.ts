/** The rules of PBFT that practice asks about, and common mistakes about them. */

import { type isPlanted, rules as table } from '../../../../protocols/pbft/rules.ts';
import type { TaughtRule } from '../../model/pack/practice.ts';
import type { PitfallSpec } from '../../model/pack/tables.ts';

/** The part of a rule that a bug drops, as its row words it. Practice adds what its questions turn on. */
function wordsOf(bug: Parameters<typeof isPlanted>[1]): string {
  return table.bugs[bug]?.drops ?? '';
}

export const rules = {
  prepare: {
    title: 'Vote for the proposal',
    says:
      'A follower sends a PREPARE when it accepts the leader’s PRE-PREPARE, and only for the value that' +
      ' the leader proposed.',
    cites: 'pre-prepared',
  },
  'one-proposal': {
    title: 'One proposal per slot',
    says: wordsOf('votes-twice'),
    cites: 'pre-prepared',
    runs: {
      cutAt: [null],
      lies: [
        {
          as: 'tell',
          replica: 0,
          lies: [{ type: 'PRE-PREPARE', slot: 2, versions: [{ to: [1, 2, 3], edits: { slot: 1 } }] }],
        },
      ],
    },
  },
  prepared: {
    title: 'COMMIT needs a quorum',
    says:
      `${wordsOf('short-prepare-quorum')} ` +
      'It then sends COMMIT. The PRE-PREPARE and its own PREPARE count.',
    cites: 'prepared',
  },
  'one-vote': {
    title: 'Nobody counts twice',
    says: `${wordsOf('duplicates-counted')} ${wordsOf('primary-prepares')} Its PRE-PREPARE is its vote.`,
    cites: 'prepare',
  },
  committed: {
    title: 'Deciding needs a quorum',
    says:
      `${wordsOf('short-commit-quorum')} They must match, and include the replica’s own. ` +
      'A replica decides as soon as it has them.',
    cites: 'committed',
  },
  'old-view': {
    title: 'Ignore earlier views',
    says: `${wordsOf('commits-after-leaving')} It then ignores that view’s proposals and votes.`,
    fromChapter: 2,
    cites: 'start-view-change',
  },
  report: {
    title: 'Report what is prepared',
    says: `${wordsOf('empty-prepared-set')} A follower sends one when its timer runs out.`,
    fromChapter: 2,
    cites: 'start-view-change',
  },
  join: {
    title: 'Join f + 1 others',
    says: `${wordsOf('nobody-joins')} If they ask for different views, it takes the lowest.`,
    fromChapter: 2,
    cites: 'join',
  },
  'new-view': {
    title: 'Check the NEW-VIEW',
    says: `${wordsOf('new-view-unchecked')} They accept it if its proposals follow from a quorum of them.`,
    fromChapter: 2,
    cites: 'new-view',
  },
  'false-new-view': {
    title: 'Refuse a false NEW-VIEW',
    says: `${wordsOf('new-view-unchecked')} They refuse it if a proposal is wrong or a quorum is missing.`,
    fromChapter: 2,
    cites: 'new-view',
    asked: 'often',
    runs: {
      lies: ['other', 'other', 'missing', 'extra', 'small'].map((how) => ({
        as: 'wrong-o',
        replica: 1,
        how,
      })),
      network: { lossRate: 0.15 },
    },
  },
  gather: {
    title: 'Wait for a quorum',
    says: 'A new leader sends its NEW-VIEW once it has VIEW-CHANGEs from a quorum, including its own.',
    fromChapter: 2,
    cites: 'send-new-view',
    leader: true,
  },
  'carry-over': {
    title: 'Keep what may be decided',
    says: 'If just one value is reported as prepared in a slot, the new leader must propose it there again.',
    fromChapter: 2,
    cites: 'send-new-view',
    leader: 'proposal',
  },
  'highest-view': {
    title: 'The highest view wins',
    says: wordsOf('lowest-view-wins'),
    fromChapter: 2,
    cites: 'send-new-view',
    asked: 'often',
    // With these slow links, only the leader of each view is prepared.
    runs: {
      replicas: [4],
      cutAt: [null],
      lies: [],
      network: {
        lossRate: 0,
        links: [
          ...[1, 0, 3, 2].map((to, from) => ({ from, to, delayMs: { min: 500, max: 900 } })),
          { from: 'c0', to: 1, cut: true },
        ],
      },
    },
    leader: 'proposal',
  },
  unreported: {
    title: 'Slots without a report',
    says: `${wordsOf('gaps-unfilled')} These are no-ops. The slots after the last report stay free.`,
    fromChapter: 2,
    cites: 'send-new-view',
    runs: {
      cutAt: [null],
      lies: [
        { as: 'silent', replica: 0 },
        { as: 'sequence-jump', replica: 0, by: 1 },
      ],
    },
    leader: 'proposal',
  },
} as const satisfies Readonly<Record<string, TaughtRule>>;

export const pitfalls = [
  { rule: 'highest-view', mistake: 'a new leader may pick any reported value, or its own' },
  { rule: 'unreported', when: { reports: true }, mistake: 'a new leader can skip a slot without a report' },
  {
    rule: 'report',
    when: { count: '{needed - 1}' },
    mistake: 'a replica reports every value for which it has sent a PREPARE',
  },
  {
    rule: 'prepared',
    when: { hasEnough: true, 'entry.proposal': false },
    mistake: 'PREPAREs are enough without the PRE-PREPARE',
  },
  {
    rule: 'false-new-view',
    when: { 'refused.why': 'new-view-wrong-proposal' },
    mistake: 'a quorum of VIEW-CHANGEs justifies whatever a NEW-VIEW proposes',
  },
  {
    rule: 'join',
    when: { hasEnough: true, 'later.view': '!= {view}' },
    mistake: 'f + 1 replicas must ask for the same view, or that a replica follows the highest view',
  },
] as const satisfies readonly PitfallSpec[];
