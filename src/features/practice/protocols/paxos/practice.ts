/**
 * Practice for Paxos: its runs, and what an acceptor and a proposer are asked. The paper lets an acceptor
 * refuse in silence or with a notice, so both are one choice.
 */

import { digestOf, type PaxosMessage } from '../../../../protocols/paxos/messages.ts';
import type { rules as protocolRules } from '../../../../protocols/paxos/rules.ts';
import type { PaxosState } from '../../../../protocols/paxos/state.ts';
import type { CheckedPractice } from '../../model/pack/checked.ts';
import { wait } from '../../model/pack/parts.ts';
import type { PackPractice } from '../../model/pack/practice.ts';
import type {
  Lookups,
  SituationSpec,
  TableRowSpec,
  TableSpec,
  ValuePattern,
} from '../../model/pack/tables.ts';
import { pitfalls, rules } from './rules.ts';

/** The paper lets a replica ignore any message. */
const NOTE = 'Staying silent is always safe, but here you should act as soon as the rules allow.';
const BALLOTS =
  'The message has ballot {ballot}, ' +
  'and you have promised {state.promised ? ballot {state.promised} : nothing}.';
const HIGHEST =
  'A majority has promised your ballot. ' +
  'The highest report for slot {slot} names {highest.digest}, from ballot {highest.view}.';

const lookups = {
  wanted: { is: 'state.waiting[0].digest' },
  held: [
    { when: { type: 'PREPARE' }, of: ['state.accepted.members'], where: { slot: '>= {first}' }, first: true },
    { is: 'state.accepted[slot]' },
  ],
  open: { is: 'state.open[slot]' },
  proposal: { is: 'open.proposal' },
  // A PROMISE does not name its slots. Only the proposer of its ballot knows them.
  slots: [
    { when: { age: 'current', 'state.role': 'proposer' }, text: 'from slot {state.executed + 1} on' },
    { text: 'in the slots of that PREPARE' },
  ],
} as const satisfies Lookups;

const proposals = {
  label: 'value',
  value: 'it.digest',
  text: 'ballot {it.ballot}',
} as const satisfies TableRowSpec;
const accepted = {
  title: 'You have accepted',
  columns: 'slot',
  rows: [{ ...proposals, of: 'state.accepted.members' }],
} as const satisfies TableSpec;

/** §2.2 lets an acceptor answer a lower PREPARE. So each choice says what becomes of the promise. */
const onPrepare = {
  on: ['PREPARE'],
  // It would do no harm to repeat a promise.
  unless: [{ age: 'current' }],
  note: NOTE,
  facts: { 'promised ballot': '{state.promised ?? none}' },
  tables: [{ ...accepted, askedSlot: 'first' }],
  choices: [
    {
      action: 'refuse',
      text: 'Refuse ballot {ballot}{state.promised ? , and keep your old promise : }',
      rule: 'promise',
      doesNot: { cited: { rule: 'paxos/promise' } },
    },
    {
      action: 'promise',
      text: 'Set your promise to {ballot}{held ? , and report nothing for slot {held.slot} : }',
      does: { sent: { type: 'PROMISE' } },
      doesNot: { sent: { type: 'PROMISE', accepted: { slot: '{held.slot}' } } },
    },
    {
      action: 'report',
      when: { held: true },
      each: ['held.ballot', 'state.promised', 'ballot'],
      text: 'Set your promise to {ballot}, and report {held.digest} of ballot {it} for slot {held.slot}',
      does: { sent: { type: 'PROMISE', accepted: { slot: '{held.slot}', ballot: '{it}' } } },
    },
  ],
  reasons: [
    { rule: 'low-prepare', when: { 'refused.why': 'not-higher' }, why: BALLOTS },
    { rule: 'report', when: { held: true }, why: BALLOTS },
    { rule: 'promise', why: BALLOTS },
  ],
} as const satisfies SituationSpec;

const accepts = { cited: { rule: 'paxos/accept' } } as const satisfies ValuePattern;

const onAccept = {
  on: ['ACCEPT'],
  unless: [{ 'held.ballot': '{ballot}' }],
  // In the paper, only a PREPARE raises the promise. In Lamport's TLA+ specification, an ACCEPT does too.
  note: `${NOTE} Following a leader counts as promising its ballot.`,
  facts: onPrepare.facts,
  tables: [{ ...accepted, askedSlot: 'slot' }],
  choices: [
    { action: 'accept', text: 'Accept {digest} for slot {slot}', does: accepts },
    { action: 'refuse', text: 'Refuse {digest} for slot {slot}', doesNot: accepts },
  ],
  reasons: [
    { rule: 'keep-promise', when: { 'refused.why': 'below-promise' }, why: BALLOTS },
    { rule: 'replace', when: { held: true }, unless: [{ 'held.digest': '{digest}' }], why: BALLOTS },
    { rule: 'accept', why: BALLOTS },
  ],
} as const satisfies SituationSpec;

const adopts = { cited: { rule: 'paxos/adopt', slot: '{slot}' } } as const satisfies ValuePattern;

const onPromise = {
  on: ['PROMISE'],
  when: { wanted: true, 'state.role': 'proposer' },
  reports: { of: ['state.reported.members', 'accepted'], afterSlot: 'state.executed' },
  count: {
    of: 'state.promisers',
    senderIf: { age: 'current' },
    needed: 'quorum',
    what: 'promises for ballot {state.promised}',
  },
  note: NOTE,
  facts: {
    'your ballot': '{state.promised}',
    quorum: '{needed}',
    'your client asks for': { value: 'wanted' },
  },
  tables: [
    {
      title: 'Promises for ballot {state.promised}',
      columns: 'replica',
      rows: [{ label: 'PROMISE', of: 'state.promisers', text: '✓' }],
    },
    {
      title: 'Their highest reports',
      columns: 'slot',
      askedSlot: 'slot',
      rows: [{ ...proposals, of: 'state.reported.members' }],
    },
  ],
  choices: [
    { ...wait, rule: 'gather', whyNot: '{counted}' },
    {
      action: 'propose freely',
      text: 'Become leader, free to propose anything in slot {slot}',
      storedAs: 'Lead: slot {slot} is free',
      answer: 'You may propose any value in slot {slot}',
      does: { 'after.role': 'leader' },
      doesNot: adopts,
    },
    {
      action: 'adopt',
      each: ['reported', 'wanted'],
      text: 'Become leader, required to propose {it} in slot {slot}',
      storedAs: 'Lead: the reports force {it} in slot {slot}',
      answer: 'You must propose {it} in slot {slot}',
      does: { ...adopts, sent: { type: 'ACCEPT', slot: '{slot}', digest: '{it}' } },
      bug: { name: 'reports-ignored', when: { hasEnough: true, highest: true, it: '{wanted}' } },
    },
  ],
  reasons: [
    { rule: 'gather', when: { hasEnough: false }, why: '{counted}' },
    { rule: 'highest', when: { hasRival: true }, why: HIGHEST },
    { rule: 'adopt', when: { highest: true }, why: HIGHEST },
    { rule: 'free', why: 'A majority has promised, and nobody reports a value for slot {slot}.' },
  ],
} as const satisfies SituationSpec;

const chooses = { cited: { rule: 'paxos/chosen', slot: '{slot}' } } as const satisfies ValuePattern;

const onAccepted = {
  on: ['ACCEPTED'],
  when: { 'proposal.request': true, 'state.learned[slot]': false },
  count: {
    of: 'open.acceptors',
    senderIf: { age: 'current' },
    needed: 'quorum',
    what: 'acceptances in ballot {state.promised}',
  },
  note: NOTE,
  facts: { 'your ballot': '{state.promised}', quorum: '{needed}' },
  tables: [
    {
      title: 'Slot {slot} in ballot {state.promised}',
      columns: 'replica',
      rows: [{ label: 'ACCEPTED', of: 'open.acceptors', value: 'proposal.digest' }],
    },
  ],
  choices: [
    wait,
    {
      action: 'decide',
      text: 'Announce that {proposal.digest} is chosen',
      storedAs: 'Tell all that {proposal.digest} is chosen',
      does: chooses,
    },
  ],
  reasons: [{ rule: 'chosen', why: '{counted}' }],
} as const satisfies SituationSpec;

const tables = {
  rules,
  runs: {
    replicas: [3, 5, 5],
    own: [{ electionMs: 70, backoffMs: 50, heartbeatMs: 60 }],
    lies: [],
    cutAt: [null, 'ACCEPT'],
    requests: [3, 5],
  },
  timers: ['election', 'retry', 'backoff', 'heartbeat'],
  messages: {
    PREPARE: { text: 'ballot {ballot}, from slot {first} on' },
    PROMISE: {
      text: 'ballot {ballot}{accepted ?  : , nothing accepted {slots}}',
      table: {
        title: 'It reports',
        when: { accepted: true },
        columns: 'slot',
        rows: [{ ...proposals, of: 'accepted' }],
      },
    },
    ACCEPT: { value: 'digest', text: 'ballot {ballot}, slot {slot}' },
    ACCEPTED: { value: 'digest', text: 'ballot {ballot}, slot {slot}' },
  },
  viewField: { message: 'ballot', state: 'promised' },
  emptyValue: { digest: digestOf({ request: null }), name: 'no-op' },
  // The tables know one quorum size, so Flexible Paxos is left out.
  unless: [{ 'state.deleted': true }, { 'options.own.promises': true }, { 'options.own.acceptances': true }],
  situations: [onPrepare, onAccept, onPromise, onAccepted],
  pitfalls,
  lookups,
} as const satisfies PackPractice;

export const practice: CheckedPractice<
  { id: 'paxos'; state: PaxosState; message: PaxosMessage; rules: typeof protocolRules },
  typeof tables
> = tables;
