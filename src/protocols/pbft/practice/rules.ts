/** The rules of PBFT that practice asks about, in our own words, and common mistakes about them. */
import type { TaughtRule } from '../../../core/kernel/practice/practice.ts';
import type { PitfallSpec } from '../../../core/kernel/practice/tables.ts';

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
    says: 'A follower accepts only one PRE-PREPARE for each slot in a view.',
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
      'A replica sends a COMMIT once it has a quorum of matching votes, and not before. It counts the ' +
      'leader’s PRE-PREPARE and the followers’ PREPAREs, including its own.',
    cites: 'prepared',
  },
  'one-vote': {
    title: 'Nobody counts twice',
    says:
      'Each replica has one vote in each phase. The leader votes with its PRE-PREPARE, so a PREPARE ' +
      'from the leader does not count.',
    cites: 'prepare',
  },
  committed: {
    title: 'Deciding needs a quorum',
    says:
      'A replica decides once it has sent its COMMIT and has matching COMMITs from a quorum, and not ' +
      'before. Its own COMMIT counts.',
    cites: 'committed',
  },
  'old-view': {
    title: 'Ignore earlier views',
    says: 'Once a replica has left a view, it ignores all proposals and votes from that view.',
    fromChapter: 2,
    cites: 'start-view-change',
  },
  report: {
    title: 'Report what is prepared',
    says:
      'When a follower’s timer runs out, it sends a VIEW-CHANGE that reports exactly the values for ' +
      'which it is prepared.',
    fromChapter: 2,
    cites: 'start-view-change',
  },
  join: {
    title: 'Join f + 1 others',
    says:
      'A replica joins a view change once f + 1 other replicas have asked for later views. It then asks' +
      ' for the lowest of those views.',
    fromChapter: 2,
    cites: 'join',
  },
  'new-view': {
    title: 'Check the NEW-VIEW',
    says:
      'A follower accepts a NEW-VIEW if it contains a quorum of VIEW-CHANGEs, and its proposals follow ' +
      'from their reports.',
    fromChapter: 2,
    cites: 'new-view',
  },
  'false-new-view': {
    title: 'Refuse a false NEW-VIEW',
    says:
      'A follower works out the proposals from the VIEW-CHANGEs itself. It refuses a NEW-VIEW that ' +
      'proposes anything else, or that lacks a quorum of VIEW-CHANGEs.',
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
    says:
      'If different values are reported for a slot, the new leader proposes the value from the highest ' +
      'view.',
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
    says:
      'If a slot has no report but a later slot has one, the new leader fills the gap with a no-op. The' +
      ' slots after the last report stay free.',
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
