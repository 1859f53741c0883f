/** The rules of checkpoints, state transfer and resending (OSDI'99 §4.3, in our own words). */
import type { RuleRow } from '../../kit/index.ts';

const checkpoints = "OSDI'99 §4.3";
const first = 'on CHECKPOINT(n, d) of i, first of i for n, n > h:';
const lacking = '  if q of them agree and d is not mine, or I am behind: FETCH the state';

export const checkpointListings = {
  CHECKPOINT: 'if last-exec is a multiple of K: take a snapshot; broadcast CHECKPOINT(n, d)',
  STATUS: 'every tick: tell the others view, h, last-exec and holes',
} as const;

export const checkpointRules = {
  checkpoint: {
    title: 'checkpoint',
    source: checkpoints,
    sentence: 'R{self} keeps a copy of its state after slot {slot} and broadcasts CHECKPOINT.',
    code: ['CHECKPOINT', checkpointListings.CHECKPOINT],
  },
  'checkpoint-vote': {
    title: 'CHECKPOINT counted',
    source: checkpoints,
    sentence: 'R{signer}’s CHECKPOINT for slot {slot} is counted: {count} so far (needed: {needed}).',
    code: ['CHECKPOINT', '  checkpoints[n] += i'],
    refusals: {
      'stale-checkpoint': [
        'a checkpoint at slot {low} is known already, and slot {slot} is not above it',
        first,
      ],
      'not-a-checkpoint-slot': ['slot {slot} is not a multiple of {interval}', first],
      'CHECKPOINT duplicate': null,
      'CHECKPOINT conflicting-vote': null,
    },
  },
  'checkpoint-late': {
    title: 'CHECKPOINT after the quorum',
    source: checkpoints,
    sentence: 'R{signer} signed the same state of slot {slot}, whose checkpoint is stable already.',
    code: ['CHECKPOINT', '  checkpoints[n] += i'],
  },
  stable: {
    title: 'stable checkpoint',
    state: 'stable',
    source: checkpoints,
    sentence:
      '{signers} signed the same state of slot {slot}, so this checkpoint is stable. R{self} drops its log ' +
      'up to there: h = {low}, H = {high}.',
    code: ['CHECKPOINT', '  if q of them agree and d is my own digest at n: h := n; drop the log up to n'],
    bugs: {
      'stable-alone': [
        'PB15: one CHECKPOINT, its own, makes a replica’s checkpoint stable',
        'A replica throws its log away without the proof that would replace it, and nobody accepts its ' +
          'VIEW-CHANGEs any more.',
      ],
    },
  },
  diverged: {
    title: 'state differs',
    source: checkpoints,
    sentence: 'R{self}’s state at slot {slot} differs from the certified one and will be replaced.',
    code: ['CHECKPOINT', lacking],
  },
  'fetch-state': {
    title: 'fetch the state',
    source: checkpoints,
    sentence: 'R{self} lacks the certified state of slot {slot} and asks R{to} for it.',
    code: ['CHECKPOINT', lacking],
  },
  'send-state': {
    title: 'send the state',
    source: checkpoints,
    sentence: 'R{self} sends R{to} its state of slot {slot}.',
    code: ['CHECKPOINT', 'on FETCH of a state: send it, or my later stable one with its proof'],
    refusals: { 'unknown-state': 'the state of slot {slot} is not here' },
  },
  restored: {
    title: 'state restored',
    state: 'state taken over',
    source: checkpoints,
    sentence: 'The state has the certified digest: R{self} takes it over and goes on from slot {slot}.',
    code: [
      'CHECKPOINT',
      'on STATE(n, snapshot), asked for: if its digest is the certified one: take it over',
    ],
    refusals: {
      'state-not-asked': 'no state of slot {slot} was asked for',
      'bad-state': 'it does not have the certified digest of slot {slot}',
    },
  },
  status: {
    title: 'status',
    source: "OSDI'99 leaves resending open",
    sentence:
      'R{from} is in view {view} and has executed up to slot {executed}. Sent in answer: {answers:message}.',
    code: ['STATUS', '  who holds what is missing sends it again'],
  },
} as const satisfies Readonly<Record<string, RuleRow>>;
