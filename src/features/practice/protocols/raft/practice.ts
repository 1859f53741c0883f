/** Practice for Raft: its runs, and what a follower, a candidate and a leader are asked. */

import { digestOf, type RaftMessage } from '../../../../protocols/raft/messages.ts';
import type { rules as protocolRules } from '../../../../protocols/raft/rules.ts';
import type { RaftState } from '../../../../protocols/raft/state.ts';
import type { CheckedPractice } from '../../model/pack/checked.ts';
import { wait } from '../../model/pack/parts.ts';
import type { PackPractice } from '../../model/pack/practice.ts';
import type {
  ChoiceSpec,
  Lookups,
  ReasonSpec,
  SituationSpec,
  TableRowSpec,
  TableSpec,
  ValuePattern,
} from '../../model/pack/tables.ts';
import { pitfalls, rules } from './rules.ts';

const TERMS = 'The message is from term {term}, and you are in term {state.currentTerm}.';
const LAST_ENTRY = '{lastSlot ? slot {lastSlot} of term {lastTerm} : none}';
const LOGS =
  'The candidate’s log {lastSlot ? ends in slot {lastSlot} with an entry from term {lastTerm} : is empty}. ' +
  'Yours {log.length ? ends in slot {log.length} with an entry from term {state.log.last.term} : is empty}.';
const APPEND =
  'term {term}, commit index {commit}, ' +
  'previous entry: {prevSlot ? slot {prevSlot} of term {prevTerm} : none}';
const ANSWER = 'term {term}, {ok ? matches up to slot {slot} : refused}';

const lookups = {
  log: { numbered: 'state.log', by: 'slot', startAt: '1' },
  offered: { numbered: 'entries', by: 'slot', startAt: 'prevSlot + 1' },
  conflict: { of: ['offered'], where: { 'value.term': '!= {state.log[it.slot - 1].term}' }, first: true },
  uncommitted: { of: ['log'], where: { slot: '> {state.commitIndex}' } },
  // After a refusal, the question is about the leader's last slot.
  askedSlot: [
    { when: { type: 'HEARTBEAT' }, is: 'prevSlot' },
    { when: { ok: true }, is: 'slot' },
    { is: 'log.length' },
  ],
  open: { of: ['uncommitted'], where: { slot: '{askedSlot}' }, first: true },
  // A replica that has not answered yet has −1.
  matched: { numbered: 'state.matchIndex', by: 'replica', startAt: '0' },
  othersWithSlot: { of: ['matched'], where: { value: '>= {askedSlot}' } },
  allWithSlot: { of: ['self', 'othersWithSlot'] },
  votedName: {
    when: { 'state.votedFor': '>= 0' },
    text: '{state.votedFor.isYou ? yourself : R{state.votedFor}}',
  },
} as const satisfies Lookups;

const entries = {
  label: 'entry',
  value: 'it.value.digest',
  text: 'term {it.value.term}',
} as const satisfies TableRowSpec;
const log = {
  title: 'Your log',
  columns: 'slot',
  rows: [{ ...entries, of: 'log' }],
} as const satisfies TableSpec;

const shown = {
  // §6 adds that a server ignores a candidate while it hears a leader.
  note: 'Only the rules in Figure 2 of the Raft paper apply.',
  facts: {
    role: '{state.role}',
    term: '{state.currentTerm}',
    'voted for': '{votedName ?? nobody}',
    'commit index': '{state.commitIndex}',
  },
  tables: [log],
} as const;

const oldTerm = {
  rule: 'old-term',
  when: { age: 'earlier' },
  why: TERMS,
  forbids: ['wait'],
} as const satisfies ReasonSpec;
const higherTerm = {
  rule: 'higher-term',
  when: { age: 'later' },
  why: TERMS,
  forbids: ['wait'],
} as const satisfies ReasonSpec;

const onTimer = {
  ...shown,
  on: ['election'],
  when: { 'state.role': 'follower' },
  choices: [
    wait,
    {
      action: 'REQUEST-VOTE',
      each: ['state.currentTerm', 'nextView'],
      text: 'Ask the others for votes in term {it}',
      does: { sent: { type: 'REQUEST-VOTE', term: '{it}' } },
    },
  ],
  reasons: [
    { rule: 'campaign', why: 'You have waited too long to hear from a leader in term {state.currentTerm}.' },
  ],
} as const satisfies SituationSpec;

const grant = {
  action: 'vote',
  each: ['state.currentTerm'],
  text: 'Vote for R{from}, and stay in term {it}',
  does: { sent: { type: 'VOTE', granted: true, term: '{it}' } },
  bug: { name: 'vote-forgotten', when: { rule: 'one-vote' } },
} as const satisfies ChoiceSpec;
const deny = {
  action: 'refuse',
  each: ['state.currentTerm'],
  text: 'Refuse R{from}, and stay in term {it}',
  does: { sent: { type: 'VOTE', granted: false, term: '{it}' } },
} as const satisfies ChoiceSpec;
const inOtherTerm = { unless: [{ age: 'current' }], each: ['term'] } as const;

const onRequestVote = {
  ...shown,
  on: ['REQUEST-VOTE'],
  choices: [
    { ...grant, when: { age: 'later' }, rule: 'higher-term', whyNot: TERMS },
    { ...deny, when: { age: 'later' }, rule: 'higher-term', whyNot: TERMS },
    grant,
    deny,
    { ...grant, ...inOtherTerm, text: 'Vote for R{from}, and move to term {it}' },
    { ...deny, ...inOtherTerm, text: 'Refuse R{from}, and move to term {it}' },
  ],
  reasons: [
    oldTerm,
    {
      rule: 'one-vote',
      when: { age: 'current', votedName: true },
      unless: [{ 'state.votedFor': '{from}' }],
      why: 'You have already voted for {votedName} in term {term}.',
    },
    { rule: 'old-log', when: { 'refused.why': 'log-behind' }, why: LOGS },
    { rule: 'vote', why: `You have not voted for anybody else in term {term}. ${LOGS}` },
  ],
} as const satisfies SituationSpec;

const logGap = {
  rule: 'log-check',
  when: { 'refused.why': 'log-gap' },
  why: 'Your log has no entry from term {prevTerm} in slot {prevSlot}.',
} as const satisfies ReasonSpec;

const refuseLeader = {
  action: 'refuse',
  text: 'Refuse the leader’s message',
  storedAs: 'Answer no',
  rule: 'log-check',
  whyNot:
    '{prevSlot ? Your log has an entry from term {prevTerm} in slot {prevSlot} : ' +
    'The message names no previous entry}, so the check passes.',
} as const satisfies ChoiceSpec;

const onEntries = {
  ...shown,
  on: ['APPEND-ENTRIES'],
  choices: [
    { ...refuseLeader, doesNot: { sent: { type: 'APPENDED', ok: true } } },
    {
      action: 'accept',
      each: ['prevSlot + entries.length', 'log.length', 'log.length + entries.length'],
      unless: [{ it: 0 }],
      text: 'Accept, so that your log ends at slot {it}',
      storedAs: 'Answer yes; your log then ends at slot {it}',
      does: { sent: { type: 'APPENDED', ok: true }, 'after.log.length': '{it}' },
    },
  ],
  reasons: [
    oldTerm,
    logGap,
    {
      rule: 'conflict',
      // A conflict deletes the end of the log.
      when: { 'state.log': true },
      unless: [{ 'after.log[log.length - 1].term': '{state.log.last.term}' }],
      why: 'Your entry in slot {conflict.slot} is from a different term than the leader’s.',
    },
    {
      rule: 'late-entries',
      unless: [{ 'after.log.length': '{prevSlot + entries.length}' }],
      why: 'You already have all of these entries, with the same terms.',
    },
    {
      rule: 'log-check',
      why: 'Your log matches up to the new entries, and none of them conflicts with yours.',
    },
  ],
} as const satisfies SituationSpec;

const onHeartbeat = {
  ...shown,
  on: ['HEARTBEAT'],
  when: { uncommitted: true, prevSlot: '>= {state.commitIndex}' },
  // An entry of the leader's own term is known to match, so committing it would be no mistake.
  unless: [{ commit: '> {prevSlot}', 'log.length': '> {prevSlot}', 'state.log.last.term': '{term}' }],
  choices: [
    { ...refuseLeader, doesNot: { sent: { type: 'HEARTBEAT-REPLY', ok: true } } },
    {
      action: 'accept',
      each: ['state.commitIndex', 'prevSlot', 'commit', 'log.length'],
      when: { it: '>= {state.commitIndex}' },
      text: 'Accept, so that your commit index is {it}',
      storedAs: 'Answer yes; your commit index then is {it}',
      does: { sent: { type: 'HEARTBEAT-REPLY', ok: true }, 'after.commitIndex': '{it}' },
    },
  ],
  reasons: [
    oldTerm,
    logGap,
    {
      rule: 'follow-commit',
      why: 'The leader’s commit index is {commit}, and your logs are known to match up to slot {prevSlot}.',
    },
  ],
} as const satisfies SituationSpec;

const follow = {
  action: 'follow',
  text: 'Step down and become a follower',
  storedAs: 'Step down, and follow',
  rule: 'higher-term',
  whyNot: TERMS,
  does: { 'after.role': 'follower' },
} as const satisfies ChoiceSpec;
const leads = { 'after.role': 'leader' } as const satisfies ValuePattern;
const keepsEntry = { 'after.log[asked - 1].term': '{state.log.last.term}' } as const satisfies ValuePattern;

const onVote = {
  ...shown,
  on: ['VOTE'],
  when: { uncommitted: false, 'state.role': 'candidate' },
  count: { of: 'state.votes', senderIf: { granted: true }, needed: 'quorum', what: 'votes' },
  tables: [
    log,
    {
      title: 'Votes for you in term {state.currentTerm}',
      columns: 'replica',
      rows: [{ label: 'vote', of: 'state.votes', text: '✓' }],
    },
  ],
  choices: [
    wait,
    follow,
    { action: 'lead', text: 'Become the leader of term {state.currentTerm}', does: leads },
  ],
  reasons: [oldTerm, higherTerm, { rule: 'elected', why: '{counted}' }],
} as const satisfies SituationSpec;

/** With an open entry at the end of its log, a candidate is asked about that slot and about the next. */
const onVoteWithOpenEntry = {
  ...onVote,
  when: { uncommitted: true, 'state.role': 'candidate' },
  each: ['log.length', 'log.length + 1'],
  choices: [
    { ...wait, rule: 'elected', whyNot: '{counted}' },
    follow,
    {
      action: 'lead',
      text: 'Become leader, with {state.log.last.digest} from term {state.log.last.term} in slot {asked}',
      storedAs: 'Lead: slot {asked} must hold {state.log.last.digest} of term {state.log.last.term}',
      does: { ...leads, ...keepsEntry },
    },
    {
      action: 'append',
      text: 'Become leader, with slot {asked} free for a new entry',
      storedAs: 'Lead: slot {asked} is free for a new entry',
      does: leads,
      doesNot: keepsEntry,
    },
  ],
  reasons: [
    {
      rule: 'append-only',
      when: { cited: { rule: 'raft/elected' } },
      why: '{counted} Slot {log.length} may already be committed, so new entries go after it.',
    },
    ...onVote.reasons,
  ],
} as const satisfies SituationSpec;

/** It asks about one slot only, because the paper lets a leader commit any slot that fulfils the rule. */
const onAnswer = {
  ...shown,
  on: ['APPENDED', 'HEARTBEAT-REPLY'],
  when: { open: true, 'state.role': 'leader' },
  // §5.4.2 grants that an old entry on every server could safely be called committed.
  unless: [{ count: '{replicas}' }],
  count: {
    of: 'allWithSlot',
    senderIf: { ok: true },
    needed: 'quorum',
    what: 'copies of the entry in slot {askedSlot}',
  },
  tables: [
    log,
    {
      title: 'Logs that are known to match yours',
      columns: 'replica',
      rows: [
        { label: 'up to slot', of: 'matched', text: '{it.replica.isYou ? {log.length} : {it.value ?? 0}}' },
      ],
    },
  ],
  choices: [
    {
      action: 'commit',
      text: 'Stay leader, and commit up to slot {askedSlot}',
      does: { ...leads, 'after.commitIndex': '{askedSlot}' },
    },
    {
      action: 'wait',
      text: 'Stay leader, and commit nothing',
      does: { ...leads, 'after.commitIndex': '{state.commitIndex}' },
    },
    follow,
  ],
  reasons: [
    oldTerm,
    higherTerm,
    {
      rule: 'old-entry',
      when: { hasEnough: true },
      unless: [{ 'open.value.term': '{term}' }],
      why: 'A majority stores slot {askedSlot}, but that entry is from the earlier term {open.value.term}.',
    },
    { rule: 'committed', why: '{counted}' },
  ],
} as const satisfies SituationSpec;

const tables = {
  rules,
  runs: {
    replicas: [3, 5, 5],
    own: [
      { electionMs: 90, heartbeatMs: 50, noOp: true },
      { electionMs: 90, heartbeatMs: 50, noOp: false },
    ],
    lies: [],
    cutAt: [null, 'APPEND-ENTRIES'],
    requests: [3, 5],
  },
  timers: ['election', 'candidacy', 'heartbeat'],
  messages: {
    'REQUEST-VOTE': { text: `term {term}, last entry: ${LAST_ENTRY}` },
    VOTE: { text: 'term {term}, {granted ? granted : refused}' },
    'APPEND-ENTRIES': {
      text: APPEND,
      table: {
        title: 'Its entries',
        columns: 'slot',
        firstSlot: 'prevSlot + 1',
        rows: [{ ...entries, of: 'offered' }],
      },
    },
    HEARTBEAT: { text: APPEND },
    APPENDED: { text: ANSWER },
    'HEARTBEAT-REPLY': { text: ANSWER },
  },
  viewField: { message: 'term', state: 'currentTerm' },
  emptyValue: { digest: digestOf({ term: 0, request: null }), name: 'no-op' },
  unless: [{ 'state.base.slot': true }],
  situations: [onTimer, onRequestVote, onEntries, onHeartbeat, onVote, onVoteWithOpenEntry, onAnswer],
  pitfalls,
  lookups,
} as const satisfies PackPractice;

export const practice: CheckedPractice<
  { id: 'raft'; state: RaftState; message: RaftMessage; rules: typeof protocolRules },
  typeof tables
> = tables;
