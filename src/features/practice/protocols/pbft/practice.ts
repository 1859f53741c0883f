/** Practice for PBFT: its runs, and what is asked about the three phases and the view change. */

import { nullDigest, type PbftMessage } from '../../../../protocols/pbft/messages.ts';
import type { rules as protocolRules } from '../../../../protocols/pbft/rules.ts';
import type { PbftState } from '../../../../protocols/pbft/state.ts';
import type { CheckedPractice } from '../../model/pack/checked.ts';
import { TOO_FEW, wait } from '../../model/pack/parts.ts';
import type { PackPractice } from '../../model/pack/practice.ts';
import type {
  ContentSpec,
  CountSpec,
  Lookups,
  ReasonSpec,
  SituationSpec,
  TableRowSpec,
  TableSpec,
  ValuePattern,
} from '../../model/pack/tables.ts';
import { pitfalls, rules } from './rules.ts';

const LEADER_VOTE_NOTE = 'The leader’s PRE-PREPARE counts as its PREPARE vote.';
const NEWEST = 'The most recent report for slot {slot} names {highest.digest}, from view {highest.view}.';

const lookups = {
  leader: { is: 'state.view.leader' },
  mode: { is: 'state.mode.phase.view.activeState' },
  viewName: [{ when: { mode: 'normal' }, text: 'view' }, { text: 'changing to view' }],
  // A timer names no slot. It is about the first open one.
  slot: { is: 'open.slot' },
  open: { of: ['state.slots.members'], where: { request: true, certificate: false }, first: true },
  entry: { of: ['state.slots.members'], where: { slot: '{slot}' }, first: true },
  // The value of the message stands for the proposal while the replica has none.
  proposed: { of: ['entry.proposal.digest', 'digest'], first: true },
  prepares: { is: 'entry.prepares.votes' },
  prepareVotes: { of: ['entry.proposal', 'prepares'] },
  // The value for which this message is a PREPARE vote. A second PRE-PREPARE for a slot is none.
  votedFor: [
    { when: { type: 'PREPARE' }, is: 'digest' },
    { when: { type: 'PRE-PREPARE', 'entry.proposal': false }, is: 'digest' },
  ],
  commits: { is: 'entry.commits.votes' },
  ownCommit: { of: ['commits'], where: { replica: '{self}', digest: '{digest}' } },
  held: { of: ['state.changes'], where: { view: '{view}' } },
  notFromSender: { of: ['state.changes'], where: { replica: '!= {from}' } },
  later: { of: ['notFromSender', 'message'], where: { view: '> {state.view}' }, sortBy: 'replica' },
} as const satisfies Lookups;

const facts = {
  '{viewName}': '{state.view}',
  leader: '{leader.isYou ? you : R{leader}}',
  quorum: '{quorum}',
} as const;
const votes = {
  title: 'Slot {slot} in view {entry ? {entry.view} : {state.view}}',
  columns: 'replica',
  rows: [
    { label: 'PRE-PREPARE', of: 'entry.proposal', value: 'it.digest' },
    { label: 'PREPARE', of: 'prepares', value: 'it.digest' },
    { label: 'COMMIT', of: 'commits', value: 'it.digest' },
  ],
} as const satisfies TableSpec;
const reports = {
  each: ['changes'],
  label: '{it.replica.isYou ? you report : R{it.replica} reports}',
  of: 'it.prepared.proposal',
  value: 'it.digest',
  text: 'view {it.view}',
} as const satisfies TableRowSpec;

const ownVote = { replica: '{self}', slot: '{slot}', digest: '{it}' } as const satisfies ValuePattern;
/** Our replica counts only a liar's first vote. In §4.2, a second one counts if it matches the proposal. */
const secondVoteMatches = {
  'after.evidence.second': { slot: '{slot}', digest: '{proposed}' },
} as const satisfies ValuePattern;

const phase = {
  when: { slot: '<= {options.windowSlots}', 'entry.certificate': false },
  unless: [
    { age: 'later' },
    { age: 'current', mode: 'changing' },
    { entry: { 'proposal.digest': '!= {empty}', request: false } },
    { type: 'PRE-PREPARE', 'entry.proposal.digest': '{digest}' },
    secondVoteMatches,
    // A quorum of COMMITs proves a decision even to a replica that is not prepared, so deciding is no
    // mistake.
    { 'entry.commits.groups.count': '>= {quorum}' },
    { type: 'COMMIT', hasEnough: true, ownCommit: false },
    { type: 'COMMIT', hasEnough: true, age: 'earlier' },
  ],
  note: `The slot number is valid. ${LEADER_VOTE_NOTE}`,
  facts,
  tables: [votes],
  // A vote that the replica has sent is not offered, because it may always send it again.
  choices: [
    wait,
    {
      action: 'PREPARE',
      each: ['digest', 'proposed'],
      unless: [{ leader: '{self}' }, { prepares: ownVote }],
      text: 'Send PREPARE for {it}',
      rule: 'prepare',
      whyNot: 'This {type} is only a vote, and not a proposal from the leader.',
      does: { sent: { type: 'PREPARE', ...ownVote } },
    },
    {
      action: 'COMMIT',
      each: ['digest', 'proposed'],
      unless: [{ commits: ownVote }],
      text: 'Send COMMIT for {it}',
      rule: 'prepared',
      whyNot: TOO_FEW,
      count: {
        of: 'prepareVotes',
        where: { digest: '{it}' },
        senderIf: { votedFor: '{it}' },
        needed: 'quorum',
        what: 'PREPARE votes for {it}',
      },
      does: { sent: { type: 'COMMIT', ...ownVote } },
    },
    {
      action: 'decide',
      each: ['digest', 'proposed'],
      text: 'Decide {it} in slot {slot}',
      rule: 'committed',
      whyNot: TOO_FEW,
      count: {
        of: 'commits',
        where: { digest: '{it}' },
        senderIf: { type: 'COMMIT', digest: '{it}' },
        needed: 'quorum',
        what: 'COMMITs for {it}',
      },
      does: { 'after.slots.members.certificate': { slot: '{slot}', digest: '{it}' } },
      bug: { name: 'no-commit-phase', when: { commits: ownVote } },
    },
  ],
} as const satisfies Omit<SituationSpec, 'on' | 'reasons'>;

const oldView = {
  rule: 'old-view',
  when: { age: 'earlier' },
  why: 'This {type} is from view {view}, which you have already left.',
  forbids: ['PREPARE', 'COMMIT', 'decide'],
} as const satisfies ReasonSpec;
const countedBefore = {
  rule: 'one-vote',
  why: 'You have already counted R{from}’s {type}.',
} as const satisfies ReasonSpec;
const notProposed = {
  unless: [{ 'entry.proposal.digest': '{digest}' }],
  why: 'You have not accepted a PRE-PREPARE for {digest}.',
} as const;
const matchingPrepares = {
  of: 'prepareVotes',
  where: { digest: '{proposed}' },
  needed: 'quorum',
  what: 'PREPARE votes for {proposed ?? }',
} as const satisfies CountSpec;

const onPrePrepare = {
  ...phase,
  on: ['PRE-PREPARE'],
  reasons: [
    oldView,
    {
      rule: 'one-proposal',
      when: { 'entry.proposal': true },
      why: 'You have already accepted {proposed} for slot {slot}.',
      forbids: ['PREPARE'],
    },
    { rule: 'prepare', why: 'R{from} is the leader, and this is its first proposal for slot {slot}.' },
  ],
} as const satisfies SituationSpec;

const onPrepare = {
  ...phase,
  on: ['PREPARE'],
  count: matchingPrepares,
  reasons: [
    oldView,
    {
      rule: 'one-vote',
      when: { from: '{view.leader}' },
      why: 'R{from} is the leader, so its PREPARE does not count as another vote.',
      forbids: ['COMMIT'],
    },
    { ...countedBefore, when: { 'prepares.replica': '{from}' }, forbids: ['COMMIT'] },
    { rule: 'prepared', ...notProposed },
    {
      rule: 'committed',
      when: { 'commits.replica': '{self}' },
      why: 'You have already sent your COMMIT, so another PREPARE changes nothing.',
    },
    { rule: 'prepared', why: '{counted} The leader’s PRE-PREPARE is included in that count.' },
  ],
} as const satisfies SituationSpec;

const onCommit = {
  ...phase,
  on: ['COMMIT'],
  count: {
    of: 'commits',
    where: { digest: '{digest}' },
    needed: 'quorum',
    what: 'COMMITs for {digest}',
  },
  reasons: [
    oldView,
    { ...countedBefore, when: { 'commits.replica': '{from}' }, forbids: ['decide'] },
    { rule: 'committed', ...notProposed },
    { rule: 'committed', why: '{counted}' },
  ],
} as const satisfies SituationSpec;

const reportsSlot = {
  sent: { type: 'VIEW-CHANGE', 'prepared.proposal.slot': '{slot}' },
} as const satisfies ValuePattern;

const onTimer = {
  on: ['request'],
  // The learner sees only the votes of this view.
  when: { 'open.proposal': true },
  unless: [{ 'open.prepared.proposal.view': '!= {state.view}' }, { leader: '{self}' }, secondVoteMatches],
  count: matchingPrepares,
  note: LEADER_VOTE_NOTE,
  facts,
  tables: [votes],
  choices: [
    wait,
    { action: 'report', text: 'Send VIEW-CHANGE, and report {proposed} for slot {slot}', does: reportsSlot },
    {
      action: 'report nothing',
      text: 'Send VIEW-CHANGE, and report nothing for slot {slot}',
      does: { sent: { type: 'VIEW-CHANGE' } },
      doesNot: reportsSlot,
    },
  ],
  reasons: [
    {
      rule: 'report',
      why: 'You need {needed} votes for {proposed} to be prepared. Counting the leader’s, you have {count}.',
    },
  ],
} as const satisfies SituationSpec;

const outdated = { 'state.changes[from].view': '> {view}' } as const satisfies ValuePattern;

/**
 * Our replica keeps only the newest VIEW-CHANGE of each sender. §4.5.2 also allows the view of an older one,
 * so no lower view is offered.
 */
const onViewChange = {
  on: ['VIEW-CHANGE'],
  when: { age: 'later' },
  unless: [outdated, { 'view.leader': '{self}' }],
  count: { of: 'later', needed: 'weakQuorum', what: 'requests for a later view' },
  facts,
  tables: [
    {
      title: 'VIEW-CHANGEs received',
      columns: 'replica',
      rows: [{ label: 'to view', of: 'state.changes', text: '{it.view}' }],
    },
  ],
  choices: [
    wait,
    {
      action: 'VIEW-CHANGE',
      each: ['later.view'],
      text: 'Send VIEW-CHANGE to view {it}',
      does: { sent: { type: 'VIEW-CHANGE', view: '{it}' } },
    },
  ],
  reasons: [{ rule: 'join', why: '{counted}' }],
} as const satisfies SituationSpec;

const onViewChangeAsLeader = {
  on: ['VIEW-CHANGE'],
  when: { age: 'current', leader: '{self}', mode: 'changing' },
  // A later VIEW-CHANGE may have replaced one that would complete the quorum of §4.4.
  unless: [{ hasEnough: false, later: true }, outdated],
  reports: { of: ['held.prepared.proposal', 'prepared.proposal'] },
  count: { of: 'held', needed: 'quorum', what: 'VIEW-CHANGEs' },
  facts,
  tables: [
    {
      title: 'VIEW-CHANGEs to view {view} received',
      columns: 'slot',
      rows: [{ ...reports, each: ['held'] }],
    },
  ],
  choices: [
    { ...wait, rule: 'gather', whyNot: '{counted}' },
    {
      action: 'NEW-VIEW',
      each: ['reports.digest', 'empty'],
      text: 'Send a NEW-VIEW with {it} for slot {slot}',
      does: { sent: { type: 'NEW-VIEW', proposals: { slot: '{slot}', digest: '{it}' } } },
      bug: { name: 'new-view-unchecked', when: { hasEnough: true, highest: true } },
    },
    {
      action: 'leave free',
      text: 'Send a NEW-VIEW that omits slot {slot}',
      does: { sent: { type: 'NEW-VIEW' } },
      doesNot: { sent: { type: 'NEW-VIEW', proposals: { slot: '{slot}' } } },
    },
  ],
  reasons: [
    { rule: 'gather', when: { hasEnough: false }, why: '{counted}' },
    { rule: 'highest-view', when: { hasRival: true }, why: NEWEST },
    { rule: 'carry-over', when: { highest: true }, why: NEWEST },
    {
      rule: 'unreported',
      why:
        'Nobody reports a value for slot {slot}, ' +
        '{reports ? but a later slot has a report : or for a later one}.',
    },
  ],
} as const satisfies SituationSpec;

const entersView = { cited: { rule: 'pbft/new-view', view: '{view}' } } as const satisfies ValuePattern;

const onNewView = {
  on: ['NEW-VIEW'],
  unless: [{ age: 'earlier' }, { age: 'current', mode: 'normal' }, { 'changes.stableSlot': '> 0' }],
  facts,
  tables: [],
  choices: [
    { action: 'accept', text: 'Accept this NEW-VIEW', does: entersView },
    { action: 'refuse', text: 'Refuse this NEW-VIEW', doesNot: entersView },
  ],
  reasons: [
    {
      rule: 'false-new-view',
      when: { 'refused.why': 'new-view-too-small' },
      why: 'A NEW-VIEW needs {refused.needed} VIEW-CHANGEs, but this message contains only {refused.found}.',
    },
    {
      rule: 'false-new-view',
      when: { 'refused.why': 'new-view-wrong-proposals', 'proposals.last.slot': '> {refused.needed}' },
      why:
        'The reports call for no proposal in slot {proposals.last.slot}, ' +
        'but the leader proposes {proposals.last.digest}.',
    },
    {
      rule: 'false-new-view',
      when: { 'refused.why': 'new-view-wrong-proposals' },
      why:
        'The reports call for a value for each slot up to {refused.needed}, ' +
        'but the leader proposes {proposals ? only {proposals.digest} : nothing}.',
    },
    {
      rule: 'false-new-view',
      when: { 'refused.why': 'new-view-wrong-proposal' },
      why:
        'The reports call for {refused.expected} for slot {refused.slot}, ' +
        'but the leader proposes {proposals[refused.slot - 1].digest}.',
    },
    {
      rule: 'new-view',
      why: 'The message contains a quorum of VIEW-CHANGEs, and its proposals match their reports.',
    },
  ],
} as const satisfies SituationSpec;

const vote = { value: 'digest', text: 'view {view}, slot {slot}' } as const satisfies ContentSpec;

const tables = {
  rules,
  runs: {
    replicas: [4, 4, 4, 7],
    own: [{}],
    cutAt: [null, 'PRE-PREPARE', 'COMMIT'],
    requests: [2, 3],
    lies: [
      { as: 'equivocate' },
      { as: 'double-vote' },
      { as: 'hide-certificate' },
      { as: 'wrong-o' },
      { as: 'wrong-o', how: 'small' },
    ],
  },
  unrelatedBugs: ['no-pre-prepare'],
  timers: ['request', 'new-view'],
  messages: {
    'PRE-PREPARE': vote,
    PREPARE: vote,
    COMMIT: vote,
    'VIEW-CHANGE': {
      text: 'to view {view}{prepared ?  : , nothing prepared}',
      table: {
        title: 'Its report',
        when: { prepared: true },
        columns: 'slot',
        rows: [{ ...reports, each: ['message'] }],
      },
    },
    'NEW-VIEW': {
      text: 'view {view}, which R{view.leader} leads',
      table: {
        title: 'Its VIEW-CHANGEs and proposals',
        columns: 'slot',
        rows: [reports, { label: 'it proposes', of: 'proposals', value: 'it.digest' }],
      },
    },
  },
  viewField: { message: 'view', state: 'view' },
  emptyValue: { digest: nullDigest, name: 'no-op' },
  unless: [{ 'state.stable.slot': true }],
  situations: [onPrePrepare, onPrepare, onCommit, onTimer, onViewChange, onViewChangeAsLeader, onNewView],
  pitfalls,
  lookups,
} as const satisfies PackPractice;

export const practice: CheckedPractice<
  { id: 'pbft'; state: PbftState; message: PbftMessage; rules: typeof protocolRules },
  typeof tables
> = tables;
