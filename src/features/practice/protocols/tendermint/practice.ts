/** Practice for Tendermint: its runs, and what is asked at each "upon" of Algorithm 1. */

import { nil, type TendermintMessage } from '../../../../protocols/tendermint/messages.ts';
import type { rules as protocolRules } from '../../../../protocols/tendermint/rules.ts';
import type { TendermintState } from '../../../../protocols/tendermint/state.ts';
import type { CheckedPractice } from '../../model/pack/checked.ts';
import { TOO_FEW, wait } from '../../model/pack/parts.ts';
import type { PackPractice } from '../../model/pack/practice.ts';
import type { ChoiceSpec, CountSpec, Lookups, SituationSpec, ValuePattern } from '../../model/pack/tables.ts';
import { pitfalls, rules } from './rules.ts';

const LOCK = '{lock ? You locked {lock} in round {state.lockedRound}. : You are not locked.}';
const POLKA =
  'A polka for {digest} in round {validRound} needs {quorum} PREVOTEs, and you have {polka.length}.';
const LOCK_AND_POLKA = `${LOCK} {withPolka ? ${POLKA} : The proposal does not refer to a polka.}`;

const lookups = {
  step: { is: 'state.mode.phase.step.activeState' },
  lock: { when: { 'state.lockedValue': '!= {empty}' }, is: 'state.lockedValue' },
  valid: { when: { 'state.validValue': '!= {empty}' }, is: 'state.validValue' },
  wanted: { is: 'state.waiting.last.digest' },
  withPolka: { when: { validRound: '>= 0' }, is: 'message' },
  polka: { of: ['state.log[validRound].PREVOTE.votes'], where: { digest: '{digest}' } },
  shownRound: [
    { when: { timer: true }, is: 'state.round' },
    { when: { type: 'PROPOSAL', withPolka: true, round: '<= {state.round}' }, is: 'validRound' },
    { is: 'round' },
  ],
  held: [
    { when: { shownRound: '<= {state.round}' }, of: ['state.log[shownRound].members.votes'] },
    { of: ['state.later'], where: { slot: '{state.h}', round: '{shownRound}' } },
  ],
  proposed: { of: ['state.log[shownRound].PROPOSAL.votes.digest'] },
} as const satisfies Lookups;

const shown = {
  facts: {
    slot: '{state.h}',
    round: '{state.round}',
    step: '{step}',
    leader: '{state.round.leader.isYou ? you : R{state.round.leader}}',
    quorum: '{quorum}',
    lock: { value: 'lock', text: '{lock ? from round {state.lockedRound} : none}' },
    'valid value (last polka)': {
      value: 'valid',
      text: '{valid ? from round {state.validRound} : none}',
    },
  },
  tables: [
    {
      title: 'Slot {state.h} in round {shownRound}',
      columns: 'replica',
      rows: [
        { label: 'PROPOSAL', of: 'held', where: { type: 'PROPOSAL' }, value: 'it.digest' },
        { label: 'PREVOTE', of: 'held', where: { type: 'PREVOTE' }, value: 'it.digest' },
        { label: 'PRECOMMIT', of: 'held', where: { type: 'PRECOMMIT' }, value: 'it.digest' },
      ],
    },
  ],
} as const satisfies Pick<SituationSpec, 'facts' | 'tables'>;

const ownVote = { slot: '{state.h}', round: '{state.round}', digest: '{it}' } as const satisfies ValuePattern;
const prevote = {
  action: 'PREVOTE',
  text: 'Send PREVOTE for {it}',
  does: { sent: { type: 'PREVOTE', ...ownVote } },
} as const satisfies ChoiceSpec;
const precommit = {
  action: 'PRECOMMIT',
  text: 'Send PRECOMMIT for {it}',
  does: { sent: { type: 'PRECOMMIT', ...ownVote } },
} as const satisfies ChoiceSpec;
const prevoteNil = { ...prevote, action: 'PREVOTE nil', each: ['empty'] } as const satisfies ChoiceSpec;
const precommitNil = { ...precommit, action: 'PRECOMMIT nil', each: ['empty'] } as const satisfies ChoiceSpec;
const decide = {
  action: 'decide',
  each: ['digest', 'proposed'],
  unless: [{ it: nil }],
  text: 'Decide {it} in slot {slot}',
  rule: 'decide',
  whyNot: TOO_FEW,
  count: {
    of: 'held',
    where: { type: 'PRECOMMIT', digest: '{it}' },
    senderIf: { type: 'PRECOMMIT', digest: '{it}' },
    needed: 'quorum',
    what: 'PRECOMMITs for {it}',
  },
  does: { cited: { rule: 'tendermint/decide', slot: '{slot}', digest: '{it}' } },
} as const satisfies ChoiceSpec;
const startRound = {
  action: 'start round',
  each: ['nextView'],
  text: 'Start round {it} now',
  does: { cited: { rule: 'tendermint/round', slot: '{state.h}', round: '{it}' } },
} as const satisfies ChoiceSpec;
/** A quorum of mixed votes starts a timer (lines 34 and 47). */
const waitForVotes = { ...wait, text: 'Wait, and start a timer if one is due' } as const satisfies ChoiceSpec;

const inThisRound = { slot: '{state.h}', age: 'current' } as const satisfies ValuePattern;
const equalVotes = {
  of: 'held',
  where: { type: '{type}', digest: '{digest}' },
  needed: 'quorum',
  what: '{type}s for {digest}',
} as const satisfies CountSpec;
const needsPolka = {
  whyNot: TOO_FEW,
  count: {
    of: 'held',
    where: { type: 'PREVOTE', digest: '{it}' },
    senderIf: { digest: '{it}' },
    needed: 'quorum',
    what: 'PREVOTEs for {it}',
  },
} as const satisfies Partial<ChoiceSpec>;
const notProposed = {
  unless: [{ proposed: '{digest}' }],
  why: 'You have not received a proposal for {digest} in round {round}.',
} as const;

/** After a second proposal, the paper lets a replica answer either. So only the first one is asked about. */
const onProposal = {
  ...shown,
  on: ['PROPOSAL'],
  when: { ...inThisRound, step: 'propose', 'state.log[round].PROPOSAL.votes': false },
  // The learner does not see which requests were executed before.
  unless: [{ 'request.timestamp': '<= {state.replies[request.client].timestamp}' }],
  choices: [wait, { ...prevote, each: ['digest', 'lock'] }, prevoteNil],
  reasons: [
    { rule: 'lock-holds', when: { cited: { rule: 'tendermint/prevote-nil' } }, why: LOCK_AND_POLKA },
    { rule: 'check-polka', when: { withPolka: true }, why: LOCK_AND_POLKA },
    { rule: 'prevote', why: LOCK_AND_POLKA },
  ],
} as const satisfies SituationSpec;

const onPrevote = {
  ...shown,
  on: ['PREVOTE'],
  when: { ...inThisRound, step: 'prevote' },
  unless: [{ round: '{state.validRound}' }],
  count: equalVotes,
  choices: [
    waitForVotes,
    { ...precommitNil, ...needsPolka, rule: 'nil' },
    { ...precommit, ...needsPolka, each: ['digest', 'proposed'], rule: 'lock' },
    decide,
  ],
  reasons: [
    { rule: 'nil', when: { digest: nil }, why: '{counted}' },
    { rule: 'lock', ...notProposed },
    { rule: 'lock', why: '{counted}' },
  ],
} as const satisfies SituationSpec;

const onLatePrevote = {
  ...onPrevote,
  when: { ...inThisRound, step: 'precommit' },
  unless: [{ round: '{state.validRound}' }, { digest: nil }],
  choices: [
    wait,
    {
      action: 'valid value',
      text: 'Make {digest} of round {round} your valid value',
      does: { cited: { rule: 'tendermint/valid' } },
    },
    { ...precommit, each: ['digest'] },
  ],
  reasons: [
    { rule: 'late-polka', ...notProposed },
    { rule: 'late-polka', why: '{counted}' },
  ],
} as const satisfies SituationSpec;

const onPrecommit = {
  ...shown,
  on: ['PRECOMMIT'],
  when: { slot: '{state.h}' },
  unless: [{ age: 'later' }, { digest: nil, proposed: false }],
  count: equalVotes,
  choices: [
    waitForVotes,
    { ...startRound, rule: 'skip', whyNot: 'This message is not from a later round.' },
    decide,
  ],
  reasons: [
    {
      rule: 'decide',
      when: { digest: nil },
      why: 'PRECOMMITs for nil never lead to a decision. They only count towards starting timeoutPrecommit.',
    },
    { rule: 'decide', ...notProposed },
    { rule: 'decide', why: '{counted}' },
  ],
} as const satisfies SituationSpec;

const onLaterRound = {
  ...shown,
  on: ['PROPOSAL', 'PREVOTE', 'PRECOMMIT'],
  when: { slot: '{state.h}', age: 'later' },
  count: { of: 'held', needed: 'weakQuorum', what: 'different senders of messages from round {round}' },
  choices: [wait, { ...startRound, each: ['nextView', 'round'] }],
  reasons: [{ rule: 'skip', why: '{counted}' }],
} as const satisfies SituationSpec;

const leadsNext = { timer: 'timeoutPrecommit', 'nextView.leader': '{self}' } as const satisfies ValuePattern;

const onTimer = {
  ...shown,
  on: ['timeoutPropose', 'timeoutPrevote', 'timeoutPrecommit'],
  // Our replica waits for the polka of the first proposal, where the paper's may prevote the second.
  unless: [leadsNext, { step: 'propose', 'proposed.length': '> 1' }],
  facts: { ...shown.facts, 'next leader': '{nextView.leader.isYou ? you : R{nextView.leader}}' },
  choices: [
    wait,
    startRound,
    { ...prevoteNil, when: { step: 'propose' } },
    { ...prevote, when: { step: 'propose' }, each: ['lock', 'proposed'] },
    { ...precommitNil, when: { step: 'prevote' } },
    { ...precommit, when: { step: 'prevote' }, each: ['lock', 'proposed'] },
  ],
  reasons: [{ rule: 'timeout', why: 'You are in the {step} step, and {timer} has run out.' }],
} as const satisfies SituationSpec;

const onTimerAsLeader = {
  ...shown,
  on: ['timeoutPrecommit'],
  when: { ...leadsNext, wanted: true },
  facts: { ...onTimer.facts, 'a client asks for': { value: 'wanted' } },
  choices: [
    { ...wait, rule: 'timeout', whyNot: 'Your timer for this round has run out.' },
    {
      action: 'propose freely',
      text: 'Lead round {nextView}, free to propose any value',
      storedAs: 'Lead round {nextView}: you may propose any value',
      answer: 'You may propose any value',
      does: { sent: { type: 'PROPOSAL', round: '{nextView}', validRound: -1 } },
    },
    {
      action: 'propose again',
      each: ['valid', 'lock', 'wanted', 'proposed'],
      text: 'Lead round {nextView}, required to propose {it}',
      storedAs: 'Lead round {nextView}: you must propose {it}',
      answer: 'You may propose {it}, and nothing else',
      does: { sent: { type: 'PROPOSAL', round: '{nextView}', validRound: '>= 0', digest: '{it}' } },
      bug: { name: 'new-value-always', when: { rule: 'valid-value', it: '{wanted}' } },
    },
  ],
  reasons: [
    {
      rule: 'valid-value',
      when: { valid: true },
      why: '{valid} had a polka in round {state.validRound}, so other replicas may be locked on it.',
    },
    { rule: 'free', why: 'You have no valid value in this slot.' },
  ],
} as const satisfies SituationSpec;

const tables = {
  rules,
  runs: {
    replicas: [4, 4, 4, 7],
    own: [
      { timeoutProposeMs: 50, timeoutVotesMs: 5, timeoutDeltaMs: 5 },
      { timeoutProposeMs: 50, timeoutVotesMs: 20, timeoutDeltaMs: 5 },
    ],
    lies: [
      { as: 'equivocate' },
      { as: 'amnesia' },
      {
        as: 'tell',
        lies: [
          { type: 'PROPOSAL', view: 1, times: 4, versions: [{ to: [0, 1, 2, 3], edits: { validRound: 0 } }] },
        ],
      },
    ],
    cutAt: [null, null, 'PRECOMMIT'],
    requests: [3, 5],
  },
  timers: ['timeoutPropose', 'timeoutPrevote', 'timeoutPrecommit'],
  messages: {
    PROPOSAL: {
      value: 'digest',
      text: 'slot {slot}, round {round}, {withPolka ? valid round {validRound} : as a new value}',
    },
    PREVOTE: { value: 'digest', text: 'slot {slot}, round {round}' },
    PRECOMMIT: { value: 'digest', text: 'slot {slot}, round {round}' },
  },
  viewField: { message: 'round', state: 'round' },
  emptyValue: { digest: nil, name: 'nil' },
  situations: [onProposal, onPrevote, onLatePrevote, onPrecommit, onLaterRound, onTimer, onTimerAsLeader],
  pitfalls,
  lookups,
} as const satisfies PackPractice;

export const practice: CheckedPractice<
  { id: 'tendermint'; state: TendermintState; message: TendermintMessage; rules: typeof protocolRules },
  typeof tables
> = tables;
