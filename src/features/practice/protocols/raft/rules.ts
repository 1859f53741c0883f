/** The rules of Raft that practice asks about, and common mistakes about them. */

import { type isPlanted, rules as table } from '../../../../protocols/raft/rules.ts';
import type { TaughtRule } from '../../model/pack/practice.ts';
import type { PitfallSpec } from '../../model/pack/tables.ts';

/** The part of a rule that a bug drops, as its row words it. Practice adds what its questions turn on. */
function wordsOf(bug: Parameters<typeof isPlanted>[1]): string {
  return table.bugs[bug]?.drops ?? '';
}

export const rules = {
  campaign: {
    title: 'Start an election',
    says:
      'When its election timer runs out, a replica starts the next term, votes for itself and asks the ' +
      'others for their votes.',
    cites: 'campaign',
  },
  vote: {
    title: 'Grant a vote',
    says:
      'A replica votes for a candidate whose log is at least as up to date as its own, unless it has ' +
      'already voted for somebody else in that term.',
    cites: 'vote',
  },
  'one-vote': {
    title: 'One vote per term',
    says: 'A replica votes for at most one candidate in each term.',
    cites: 'vote',
  },
  'old-log': {
    title: 'No vote for an old log',
    says:
      `${wordsOf('any-candidate')} ` +
      'It compares the terms of the last entries first, and the lengths of the logs if those ' +
      'terms are equal.',
    cites: 'vote',
  },
  'old-term': {
    title: 'Reject earlier terms',
    says:
      'A replica refuses requests from earlier terms, and ignores replies from earlier terms. It never ' +
      'goes back to an earlier term.',
    cites: 'deposed',
    source: 'Ongaro and Ousterhout 2014, §5.1; for replies, Ongaro’s TLA+ specification',
  },
  'higher-term': {
    title: 'The higher term wins',
    says:
      'A replica that sees a higher term moves to that term and becomes a follower. It does not step ' +
      'down for a reply from its own term or an earlier term.',
    cites: 'deposed',
  },
  'log-check': {
    title: 'Check the previous entry',
    says:
      'A follower accepts the leader’s message if its log contains the previous entry that the message ' +
      'names, with the same term, and refuses it otherwise. It appends only the entries that it is missing.',
    cites: 'store',
  },
  conflict: {
    title: 'Replace conflicting entries',
    says:
      'If a follower has an entry from a different term in the same slot as a new entry, it deletes its' +
      ' own entry and all later entries.',
    cites: 'store',
    asked: 'often',
    runs: { cutAt: ['APPEND-ENTRIES'] },
  },
  'late-entries': {
    title: 'Keep matching entries',
    says:
      `${wordsOf('always-truncate')} It does not append entries that it already has. ` +
      'So a message that merely arrives late makes its log neither shorter nor longer.',
    cites: 'store',
    source: 'Ongaro and Ousterhout 2014, §5.5, Figure 2',
    runs: { cutAt: [null], network: { duplicateRate: 0.5 } },
  },
  'follow-commit': {
    title: 'Follow the commit index',
    says:
      `${wordsOf('commit-unchecked')} ` +
      'It follows the leader’s commit index as far as the message shows such a match.',
    cites: 'follow-commit',
  },
  elected: {
    title: 'A majority elects',
    says:
      'A candidate becomes the leader once a majority has voted for it in its current term. Its own ' +
      'vote counts.',
    cites: 'elected',
    leader: true,
  },
  'append-only': {
    title: 'A leader only appends',
    says: `${wordsOf('tail-dropped')} It adds new entries only at the end.`,
    cites: 'append',
    leader: 'proposal',
  },
  committed: {
    title: 'A majority commits',
    says:
      'A leader commits an entry from its own term once a majority stores it. The leader’s own copy ' +
      'counts.',
    cites: 'committed',
    leader: true,
  },
  'old-entry': {
    title: 'Old entries are not counted',
    says: `${wordsOf('old-term-counted')} An older entry is committed only together with such an entry.`,
    cites: 'old-term',
    asked: 'often',
    runs: { own: [{ electionMs: 60, heartbeatMs: 40, noOp: false }], network: { lossRate: 0.15 } },
    leader: true,
  },
} as const satisfies Readonly<Record<string, TaughtRule>>;

export const pitfalls = [
  { rule: 'old-entry', mistake: 'every entry that a majority stores is committed' },
  {
    rule: 'conflict',
    mistake: 'a follower refuses entries that conflict with its own, or appends them at the end',
  },
  { rule: 'late-entries', mistake: 'a follower deletes everything after the entries that it receives' },
  {
    rule: 'old-log',
    when: { age: 'later', lastSlot: '>= {log.length}' },
    mistake: 'a higher term and a log that is long enough earn a vote',
  },
] as const satisfies readonly PitfallSpec[];
