/** The rules of Raft beyond Figure 2: clients, snapshots, changes of members, and the options. */
import { changeRules, type RuleRow } from '../../kit/index.ts';

const paper = 'Ongaro and Ousterhout 2014';
const thesis = 'Ongaro 2014, Consensus: Bridging Theory and Practice';

const memberRules = changeRules(`${thesis}, §4.1 and §4.2`);

export const detailRules = {
  accept: {
    title: 'client: accept',
    appliedBy: 'firstReply',
    source: 'Ongaro and Ousterhout 2014, §8',
    line: { when: 'I am a client and the first reply arrives', action: 'I believe it.' },
    sentence: 'A client accepts the first reply: replicas crash, but they do not lie.',
  },
  read: {
    title: 'read index',
    source: `${thesis}, §6.4`,
    line: {
      when: 'I lead and a client only wants to read',
      action:
        'I answer once I have executed all that may have been committed before, [and a quorum has ' +
        'confirmed that I still lead](read-unconfirmed). [Answers that I asked for before this read do ' +
        'not count](late-confirmations).',
      waitsFor: ['CONFIRMED'],
    },
    sentence: 'R{self} notes that the read of {client} must see the log up to slot {slot}.',
    refusals: { 'not-leader': 'only a leader answers a read' },
  },
  'read-answered': {
    title: 'read answered',
    source: `${thesis}, §6.4`,
    line: 'read',
    sentence: 'R{self} answers the read of {client} from its state after slot {slot}, without an entry.',
    bugs: {
      'read-unconfirmed': {
        title: 'RM15: a leader answers reads alone',
        drops: 'A leader checks with a majority before it answers a read.',
        instead: 'A leader answers reads on its own.',
        why: 'A deposed leader reports a stale balance.',
      },
      'late-confirmations': {
        title: 'RM20: late confirmations count',
        drops: 'Only confirmations that the leader asked for after a read arrived count for that read.',
        instead: 'Any confirmation of the term counts for all waiting reads.',
        why: 'An old confirmation lets a deposed leader report a stale balance.',
      },
    },
  },
  snapshot: {
    title: 'snapshot',
    source: `${paper}, §7`,
    line: {
      action:
        'I regularly replace old entries with a snapshot of my state. If I lack entries that the ' +
        'leader has deleted, I take its snapshot.',
    },
    sentence: 'R{self} keeps the state after slot {slot}, and deletes the log before its last snapshot.',
    caption: {
      kind: 'checkpoint',
      says: '{who} {takes|take} a snapshot of the state after slot {slot}.',
      why: 'A snapshot replaces old entries, so the log does not grow for ever.',
    },
  },
  install: {
    title: 'install snapshot',
    source: `${paper}, §7`,
    line: 'snapshot',
    sentence: 'R{self} lacks entries that R{from} has deleted, and takes the state after slot {slot}.',
    caption: {
      kind: 'restored',
      says: '{who} {catches|catch} up by installing the snapshot of slot {slot} from R{from}.',
      why: 'R{from} has deleted the missing entries, so it has sent its state instead.',
    },
    refusals: { 'bad-snapshot': 'it is not a state of the ledger' },
  },
  'change-waits': {
    title: 'a change waits',
    source: 'Ongaro 2015, Bug in single-server membership changes',
    line: {
      when: 'I lead and am asked to change the members',
      action:
        'I first wait until I have committed the previous change [and an entry of my own ' +
        'term](change-too-early).',
    },
    sentence: 'R{self} changes members only after an entry of its term and the last change are committed.',
    bugs: {
      'change-too-early': {
        title: 'RM12: members change too early',
        drops: 'A leader commits an entry of its own term before it changes the members.',
        instead: 'A new leader may change the members at once.',
        why: 'Two leaders’ majorities may share no replica.',
      },
    },
  },
  ...memberRules,
  members: {
    ...memberRules.members,
    line: {
      when: 'I store a change of the members',
      action:
        'it counts at once, even before it is committed. If it removes me, I stop leading once ' +
        'it is committed.',
    },
  },
  retired: {
    title: 'leader removed',
    source: `${thesis}, §4.1 and §4.2`,
    line: 'members',
    sentence: 'The removal of R{self} is committed, so it stops leading.',
  },
  joint: {
    title: 'joint consensus',
    source: `${paper}, §6`,
    line: {
      when: 'I store a change of several members',
      action:
        'I need a majority of the new members [and a majority of the old](new-members-only). Once ' +
        'that entry is committed, the leader appends a second one, which leaves only the new members.',
    },
    sentence: 'From slot {from} on, R{self} needs two majorities: one of {old}, and one of {next}.',
    bugs: {
      'new-members-only': {
        title: 'RM14: only the new members count',
        drops: 'Changing several members needs majorities of both the old and the new members.',
        instead: 'A majority of the new members is enough.',
        why: 'Old and new majorities may share no replica.',
      },
    },
  },
  'pre-campaign': {
    title: 'ask for pre-votes',
    source: `${thesis}, §9.6`,
    line: {
      action:
        'With pre-vote, I begin a term only after a quorum says that it would vote for me. I say so ' +
        'to others if I hear no leader, and their log would get my vote.',
      waitsFor: ['PRE-VOTE'],
    },
    sentence: 'R{self} hears no leader and asks for pre-votes for term {term}, which has not begun.',
    caption: {
      kind: 'timeout',
      says: '{who} {times|time} out and {asks|ask} for pre-votes for term {term}.',
      why: 'A pre-vote tests whether an election could be won, without raising the term.',
    },
  },
  'pre-vote': {
    title: 'pre-vote',
    source: `${thesis}, §9.6`,
    line: 'pre-campaign',
    sentence: 'R{self} gives R{from} a pre-vote for term {term}. It keeps its own term and its vote.',
    caption: { kind: 'step', says: '{who} {gives|give} R{from} a pre-vote for term {term}.' },
    refusals: { 'leader-heard': 'R{leader} still leads, as far as this replica knows' },
  },
  unheard: {
    title: 'no quorum answers',
    source: `${thesis}, §6.2 and §4.2.3`,
    state: 'follower',
    line: {
      action:
        'With CheckQuorum, I stop leading if no quorum answers for an election timeout, and I ignore ' +
        'candidates while I hear a leader.',
    },
    sentence: 'No quorum has answered the last {beats:heartbeat} of R{self}. It stops leading term {term}.',
    caption: {
      kind: 'timeout',
      says: '{who} steps down as the leader of term {term}.',
      why: 'No majority has answered its last {beats:heartbeat}.',
    },
  },
} as const satisfies Readonly<Record<string, RuleRow>>;
