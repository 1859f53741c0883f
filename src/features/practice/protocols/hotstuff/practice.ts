/** Practice for HotStuff: its runs, the three questions that a proposal raises, and the end of a view. */

import type { rules as protocolRules } from '../../../../protocols/hotstuff/rules.ts';
import type { CertifiedMessage } from '../../../../protocols/kit/certified/messages.ts';
import type { CertifiedState } from '../../../../protocols/kit/index.ts';
import type { CheckedPractice } from '../../model/pack/checked.ts';
import { wait } from '../../model/pack/parts.ts';
import type { PackPractice } from '../../model/pack/practice.ts';
import type { ChoiceSpec, Lookups, SituationSpec, TableSpec, ValuePattern } from '../../model/pack/tables.ts';
import { pitfalls, rules } from './rules.ts';

const VOTE_NOTE =
  'There are no dummy blocks. You stop voting in a view once you have sent a TIMEOUT for it. A ' +
  'quorum certificate (QC) starts the next view.';
const CHAIN_NOTE = 'There are no dummy blocks, so a parent is direct only if it is from the previous view.';
const PACEMAKER_NOTE =
  'As in DiemBFT, you give up on a view once f + 1 others have, and a quorum of TIMEOUTs ends the view.';
/** §6 lets a pacemaker propose at any time, and on any parent. */
const LEADER_NOTE = 'You propose as in Algorithm 3 of the paper, once the previous view has ended.';
const VIEWS =
  'The block’s QC is from view {certified.view}, and your locked block is from view {state.lock.view}.';
const OPEN_BLOCKS = 'With this QC, the newest certified blocks after your last commit are {openNames}.';

const lookups = {
  // A vote of a QC names its block. The QC of genesis has no votes.
  certified: { of: ['justify', 'state.tree.genesis'], first: true },
  newestCertified: { of: ['state.highQC', 'state.tree.genesis'], first: true },
  grandparent: { is: 'certified.block.parent' },
  dueView: [{ when: { 'state.view': '> {certified.view}' }, is: 'state.view' }, { is: 'certified.view + 1' }],
  viewAfter: { is: 'view + 1' },
  chain: { of: ['certified.block', 'grandparent', 'grandparent.parent'] },
  // The `length` of a block is that of its chain, and so its slot.
  open: { of: ['chain'], where: { length: '> {state.final.length}' } },
  openNames: { of: ['open'], sortBy: 'view', text: '{it.blockName} (view {it.view})' },
  // The tree lists the blocks of view 1 first.
  recent: { of: ['state.tree.views.members[view - 1]', 'state.tree.views.members[view - 2]'] },
  parents: {
    of: ['newestCertified.block', 'certified.block', 'state.lock.block', 'recent'],
    where: { isPlaced: true },
  },
  relevant: [{ when: { type: 'PROPOSE' }, of: ['chain', 'state.lock.block'] }, { is: 'parents' }],
  rows: { of: ['relevant'], where: { parent: true }, sortBy: 'view' },
  laterTimeouts: { of: ['state.timeouts'], where: { view: '> {state.view}' } },
} as const satisfies Lookups;

const chainFacts = {
  quorum: '{quorum}',
  lock: '{state.lock.blockName}',
  'highest QC': '{newestCertified.blockName}',
} as const;
const viewFacts = {
  view: '{state.view}',
  'leader of view {nextView}': '{nextView.leader.isYou ? you : R{nextView.leader}}',
  ...chainFacts,
} as const;
const leaderFacts = { ...viewFacts, 'waiting requests': '{state.waiting.length}' } as const;

const blocks = {
  title: 'Blocks that matter here',
  when: { rows: true },
  columns: {
    view: '{it.view}',
    parent: '{it.parent.blockName}',
    slot: '{it.length}',
    'QC seen before': '{it.qc ? yes : no}',
  },
  rows: [{ each: ['rows'], label: '{it.blockName}' }],
} as const satisfies TableSpec;

const votes = { cited: { rule: 'hotstuff/vote', digest: '{digest}' } } as const satisfies ValuePattern;

const askVote = {
  on: ['PROPOSE'],
  when: { view: '{dueView}', 'certified.isPlaced': true, 'message.isPlaced': false },
  unless: [{ 'viewAfter.leader': '{self}' }, { laterTimeouts: true }],
  note: VOTE_NOTE,
  facts: {
    view: '{state.view}',
    'leader of view {view}': '{view.leader.isYou ? you : R{view.leader}}',
    ...chainFacts,
    'committed up to': '{state.final.blockName}',
    'last vote': '{state.voted ? view {state.voted} : none}',
    'last TIMEOUT': '{state.timedOut ? view {state.timedOut} : none}',
  },
  tables: [blocks],
  choices: [
    { action: 'vote', text: 'Vote for block {message.blockName}', does: votes },
    { action: 'refuse', text: 'Do not vote', doesNot: votes },
  ],
  reasons: [
    { rule: 'view-closed', when: { 'state.voted': '{view}' }, why: 'You have already voted in view {view}.' },
    {
      rule: 'view-closed',
      when: { 'state.timedOut': '{view}' },
      why: 'You have already given up on view {view}.',
    },
    {
      rule: 'lock-holds',
      when: { 'refused.why': 'locked' },
      why: `The block does not extend {state.lock.blockName}. ${VIEWS}`,
    },
    {
      rule: 'vote',
      when: { 'certified.digest': '{state.lock.digest}' },
      why: 'The new block’s parent is your locked block.',
    },
    { rule: 'vote', why: VIEWS },
  ],
} as const satisfies SituationSpec;

/** The paper's Algorithms 3 and 4 differ on a proposal after a gap, and on a lock across one. */
const bringsDirectQc = {
  ...askVote.when,
  'certified.view': '{view - 1}',
  'certified.block.qc': false,
} as const satisfies ValuePattern;

const askCommit = {
  ...askVote,
  when: bringsDirectQc,
  each: ['open'],
  prompt: 'What do you commit?',
  note: CHAIN_NOTE,
  choices: [
    { action: 'wait', text: 'Commit no new block', does: { 'after.final.length': '{state.final.length}' } },
    {
      action: 'commit',
      each: ['open'],
      text: 'Commit {it.blockName} and its ancestors',
      does: { 'after.final.length': '{it.length}' },
    },
  ],
  reasons: [
    { rule: 'view-gap', when: { 'open.length': 3, committed: false }, why: OPEN_BLOCKS },
    { rule: 'commit', why: OPEN_BLOCKS },
  ],
} as const satisfies SituationSpec;

const lockOn = { text: 'On {it.blockName}', does: { 'after.lock.digest': '{it.digest}' } } as const;

const askLock = {
  ...askVote,
  when: { ...bringsDirectQc, 'grandparent.view': '{view - 2}' },
  prompt: 'On which block are you locked after this message?',
  note: CHAIN_NOTE,
  choices: [
    { ...lockOn, action: 'keep lock', each: ['state.lock'] },
    { ...lockOn, action: 'lock', each: ['certified', 'grandparent'] },
  ],
  reasons: [
    {
      rule: 'lock',
      why: 'The message carries the QC for {certified.blockName}, whose parent is {grandparent.blockName}.',
    },
  ],
} as const satisfies SituationSpec;

const propose = {
  action: 'propose',
  text: 'Propose a child of {it.blockName} in view {nextView}',
  does: { sent: { type: 'PROPOSE', view: '{nextView}', parent: '{it.digest}' } },
} as const satisfies ChoiceSpec;

const onVote = {
  on: ['VOTE'],
  // Without a request, our leader rests where the paper's would go on.
  when: { age: 'current', 'message.isPlaced': true, 'state.waiting': true },
  unless: [
    { 'state.votes.view': '> {view}' },
    // In Algorithm 3, a leader's own timer ends the view before its own.
    { 'state.timedOut': '>= {view}', hasEnough: false },
    // Our leader counts only a liar's first vote. Algorithm 4 counts one for each block.
    { hasEnough: true, sent: false },
  ],
  count: {
    of: 'state.votes',
    where: { view: '{view}', digest: '{digest}' },
    needed: 'quorum',
    what: 'votes for {message.blockName}',
  },
  note: LEADER_NOTE,
  facts: leaderFacts,
  tables: [
    {
      title: 'Votes of view {view}',
      columns: 'replica',
      rows: [{ label: 'VOTE', of: 'state.votes', where: { view: '{view}' }, text: '{it.blockName}' }],
    },
  ],
  choices: [wait, { ...propose, each: ['message', 'newestCertified'] }],
  reasons: [{ rule: 'certify', why: '{counted}' }],
} as const satisfies SituationSpec;

const timeouts = { of: 'state.timeouts', where: { view: '{view}' } } as const;
const inNewestView = { age: 'current', laterTimeouts: false } as const satisfies ValuePattern;
/** After a restart, a replica may have given up without holding its own TIMEOUT. It is not asked then. */
const afterOwnTimeout = {
  ...inNewestView,
  'state.timeouts': { view: '{view}', replica: '{self}' },
} as const satisfies ValuePattern;

const askJoin = {
  on: ['TIMEOUT'],
  when: { ...inNewestView, 'state.timedOut': '< {view}' },
  count: { ...timeouts, needed: 'weakQuorum', what: 'TIMEOUTs' },
  note: PACEMAKER_NOTE,
  facts: viewFacts,
  tables: [
    {
      title: 'Who has given up on view {view}',
      columns: 'replica',
      rows: [{ ...timeouts, label: 'TIMEOUT', text: '✓' }],
    },
  ],
  choices: [
    wait,
    {
      action: 'TIMEOUT',
      text: 'Send your TIMEOUT for view {view}',
      does: { cited: { rule: 'hotstuff/join' } },
    },
  ],
  reasons: [{ rule: 'join', why: '{counted}' }],
} as const satisfies SituationSpec;

const askEnter = {
  ...askJoin,
  when: afterOwnTimeout,
  unless: [{ 'nextView.leader': '{self}' }],
  count: { ...timeouts, needed: 'quorum', what: 'TIMEOUTs' },
  choices: [
    wait,
    {
      action: 'enter view',
      text: 'Leave view {view} and enter view {nextView}',
      doesNot: { 'after.view': '{view}' },
    },
  ],
  reasons: [{ rule: 'next-view', why: '{counted}' }],
} as const satisfies SituationSpec;

const askLead = {
  ...askEnter,
  when: { ...afterOwnTimeout, 'nextView.leader': '{self}', 'state.waiting': true },
  unless: [{ 'certified.isPlaced': false }, { 'newestCertified.isPlaced': false }],
  note:
    'As in DiemBFT, it takes a quorum of TIMEOUTs to end a view. ' +
    'You propose as in HotStuff’s Algorithm 3.',
  facts: leaderFacts,
  tables: [...askJoin.tables, blocks],
  choices: [
    { ...wait, rule: 'next-view', whyNot: '{counted}' },
    { ...propose, each: ['parents'] },
  ],
  reasons: [
    {
      rule: 'highest-qc',
      when: { hasEnough: true },
      why:
        'A quorum has given up on this view. Your highest QC is from view {newestCertified.view}, ' +
        'and the QC in the message is from view {certified.view}.',
    },
    ...askEnter.reasons,
  ],
} as const satisfies SituationSpec;

const tables = {
  rules,
  runs: {
    replicas: [4, 4, 4, 7],
    own: [{ viewsPerLeader: 1 }, { viewsPerLeader: 2 }],
    lies: [{ as: 'equivocate' }, { as: 'old-certificate' }, { as: 'old-certificate', by: 2 }],
    cutAt: [null, 'PROPOSE'],
    requests: [6],
  },
  timers: ['view'],
  messages: {
    PROPOSE: {
      text: 'view {view}, block {message.blockName}, with the QC for its parent {certified.blockName}',
    },
    VOTE: { text: 'view {view}, for {message.blockName}' },
    TIMEOUT: { text: 'view {view}, with the QC for {certified.blockName}' },
  },
  viewField: { message: 'view', state: 'view' },
  // A block that waits for its parent can set off steps that do not follow from what is shown.
  unless: [{ 'state.orphans': true }],
  situations: [askVote, askCommit, askLock, onVote, askJoin, askEnter, askLead],
  pitfalls,
  lookups,
} as const satisfies PackPractice;

export const practice: CheckedPractice<
  { id: 'hotstuff'; state: CertifiedState; message: CertifiedMessage; rules: typeof protocolRules },
  typeof tables
> = tables;
