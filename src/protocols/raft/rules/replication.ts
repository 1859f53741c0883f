/** The rules by which a leader of Raft copies its log to the followers, and commits it. */
import type { RuleRow } from '../../kit/index.ts';

const paper = 'Ongaro and Ousterhout 2014';
const section = 'Replicating the log';

export const replicationRules = {
  append: {
    title: 'append',
    source: `${paper}, §5.3`,
    state: 'stored',
    line: {
      section,
      when: 'I lead and a request arrives',
      action: 'I append it with my term, and send each follower the entries that it lacks.',
    },
    sentence: 'R{self} fills {entries:slot} of its log in term {term}, from slot {slot} on.',
    bugs: {
      'tail-dropped': {
        title: 'RM13: a new leader tidies its log',
        drops: 'A leader never deletes entries from its own log.',
        instead: 'A new leader deletes the entries that it does not know to be committed.',
        why: 'A new leader may delete committed entries.',
      },
    },
  },
  store: {
    title: 'store',
    source: `${paper}, §5.3`,
    state: 'stored',
    line: {
      section,
      when:
        'the leader sends entries, and I have the one before them, ' +
        '[with the same term](previous-term-unchecked)',
      action:
        'I cut the rest of my log [at the first conflict](always-truncate), add what I lack, ' +
        'and acknowledge.',
      waitsFor: ['APPEND-ENTRIES'],
    },
    sentence: 'R{self} accepts the entries of R{from}, and stores {entries} more, up to slot {slot}.',
    caption: {
      kind: 'step',
      says: '{who} {stores|store} the entries of R{from} up to slot {slot}.',
      why: 'An entry counts only when the leader has committed it.',
      cases: {
        overwritten: {
          kind: 'step',
          says:
            '{who} {overwrites|overwrite} {lost} in slot {conflict} with ' +
            'the entry of the leader R{from}.',
          why: 'The old entry of term {oldTerm} conflicts with the leader’s entry of term {newTerm}.',
          isKey: true,
        },
        deleted: {
          kind: 'step',
          says:
            '{who} {replaces|replace} {oldEntry} in slot {conflict} and everything after it ({later}) ' +
            'with the entries of R{from}.',
          why: 'The logs conflict at slot {conflict}, so every old entry from that slot on has to go.',
          isKey: true,
        },
        cut: {
          kind: 'step',
          says: '{who} {deletes|delete} the entries after slot {slot}, although none of them conflicts.',
          isKey: true,
        },
      },
      refusals: {
        'log-gap': {
          says: '{who} {tells|tell} {sender} that {its log does|their logs do} not match at slot {slot}.',
          why:
            'A follower takes new entries only if it has the entry before them, ' +
            'so the leader steps back until the logs match.',
        },
      },
    },
    refusals: { 'log-gap': 'slot {slot} of term {term} is missing' },
    bugs: {
      'always-truncate': {
        title: 'RM5: logs are always cut',
        drops: 'A follower deletes entries only if they conflict with the leader’s.',
        instead: 'A follower deletes everything after the entries that it receives.',
        why: 'An old message may delete newer entries.',
      },
      'previous-term-unchecked': {
        title: 'RM16: any previous entry will do',
        drops: 'A follower checks the term of the entry before the new ones.',
        instead: 'A follower only checks that its log is long enough.',
        why: 'A follower keeps an old leader’s entry, and executes it in place of the committed one.',
      },
    },
  },
  acknowledge: {
    title: 'acknowledge',
    source: `${paper}, §5.3`,
    line: {
      action:
        'I [save entries to disk](log-forgotten) before I acknowledge them. ' +
        'I acknowledge my log [only as far as the leader’s message shows that it ' +
        'matches](own-length-acked). If I lack the entry before the new ones, I refuse them, and the ' +
        'leader tries again from an earlier slot.',
    },
    sentence: 'A follower acknowledges only the entries that it has compared with those of the leader.',
    bugs: {
      'own-length-acked': {
        title: 'RM6: the whole log counts',
        drops: 'A follower acknowledges only entries that it has matched with the leader’s log.',
        instead: 'A follower acknowledges its whole log.',
        why: 'Old entries may count as new ones.',
        source: 'Ongaro’s TLA+ specification of Raft, HandleAppendEntriesRequest',
      },
      'log-forgotten': {
        title: 'RM17: the log is not on disk',
        drops: 'A replica saves its entries to disk.',
        instead: 'A replica loses its entries when it restarts.',
        why: 'After a restart, a majority may lack a committed entry, and elect a leader that replaces it.',
        source: 'Ongaro and Ousterhout 2014, Figure 2',
        dropsWrite: 'log',
      },
    },
  },
  committed: {
    title: 'committed',
    source: `${paper}, §5.3, §5.4.2`,
    state: 'committed',
    line: {
      section,
      when:
        'an entry [of my term](old-term-counted) is sent to [and acknowledged by](sent-counted) ' +
        '{replicationQuorum} replicas, counting me',
      action: 'I commit it and all entries before it. My next messages tell the followers.',
      waitsFor: ['APPENDED'],
    },
    sentence: 'The log is committed up to slot {slot}: a quorum ({needed:replica}) stores it.',
    caption: {
      kind: 'decision',
      says: '{who} {commits|commit} {value}.',
      why: 'That part of the log is now stored by {needed:replica}, which is enough.',
      cases: {
        inherited: {
          kind: 'decision',
          says: '{who} {commits|commit} {value}.',
          why: 'Slot {slot} is from its own term, and commits the entries of earlier terms along with it.',
          isKey: true,
        },
        joint: {
          kind: 'decision',
          says: '{who} {commits|commit} {value}.',
          why:
            'A majority of the old members stores that part of the log, ' +
            'and so does a majority of the new.',
        },
      },
    },
    bugs: {
      'sent-counted': {
        title: 'RM10: sent means stored',
        drops: 'A leader counts an entry as stored only when the follower acknowledges it.',
        instead: 'A leader counts an entry as stored once it has sent it.',
        why: 'Lost entries may be committed too.',
      },
    },
  },
  'old-term': {
    title: 'entry of an old term',
    source: `${paper}, §5.4.2`,
    line: 'committed',
    sentence: 'Slot {slot} is of an old term. R{self} commits it with its first entry of term {term}.',
    caption: {
      cases: {
        'first-quorum': {
          kind: 'quorum',
          says: 'A quorum stores {digest} in slot {slot}, but the leader {who} may not commit it yet.',
          isKey: true,
        },
        first: {
          kind: 'quorum',
          says: 'A majority stores {digest} in slot {slot}, but the leader {who} may not commit it yet.',
          why: 'That entry of term {oldTerm} is safe only once a majority has an entry of term {term}.',
          isKey: true,
        },
      },
    },
    bugs: {
      'old-term-counted': {
        title: 'RM1: old entries count',
        drops: 'A leader commits by counting replicas only for entries of its own term.',
        instead: 'A leader commits any entry that a majority stores.',
        why: 'A later leader can still replace a committed entry.',
      },
    },
  },
  'follow-commit': {
    title: 'committed, follower',
    source: `${paper}, §5.3, Figure 2`,
    state: 'committed',
    line: {
      section,
      when: 'the leader says how far its log is committed',
      action:
        'I commit mine that far, [but only the part that its message shows to match](commit-unchecked).',
      waitsFor: ['commit'],
    },
    sentence: 'The leader has committed its log up to slot {slot}, so R{self} commits its own that far.',
    caption: {
      kind: 'decision',
      says: '{who} {executes|execute} {value}.',
      why: 'The leader has reported that this part of the log is committed.',
      whyMisled:
        'The liar calls its entry committed, and followers believe a leader’s entries and commit index ' +
        'without proof.',
    },
    bugs: {
      'commit-unchecked': {
        title: 'RM4: unchecked commits',
        drops: 'A follower commits only entries that it has matched with the leader’s log.',
        instead: 'A follower commits whatever it holds up to the leader’s commit index.',
        why: 'Old leaders’ entries are executed.',
      },
    },
  },
  executed: {
    title: 'executed',
    source: `${paper}, §5.3`,
    state: 'executed',
    line: {
      section,
      when: 'an entry is committed',
      action: 'I execute it after all earlier ones. If I lead, I reply to the client.',
    },
    sentence: 'R{self} executes slot {slot}.',
  },
} as const satisfies Readonly<Record<string, RuleRow>>;
