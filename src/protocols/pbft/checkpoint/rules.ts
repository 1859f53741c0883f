/** The rules of checkpoints, state transfer and resending (OSDI'99 §4.3, in our own words). */
import type { Digest, Reason, ReplicaId, Slot } from '../../kit/index.ts';
import type { RowWithReason } from '../ordering/rules.ts';

/** A quorum has signed another state than the one that this replica has computed. */
export interface Mismatch {
  readonly slot: Slot;
  readonly expected: Digest;
  readonly found: Digest;
}

const checkpoints = "OSDI'99 §4.3";

export const checkpointRules = {
  checkpoint: {
    title: 'checkpoint',
    source: checkpoints,
    line: {
      action:
        'After every few slots, I keep a copy of my state and send CHECKPOINT. It takes ' +
        '{checkpointQuorum} equal ones to confirm a state.',
    },
    sentence: 'R{self} keeps a copy of its state after slot {slot} and broadcasts CHECKPOINT.',
  },
  'checkpoint-vote': {
    title: 'CHECKPOINT counted',
    source: checkpoints,
    line: 'stable',
    sentence: 'R{signer}’s CHECKPOINT for slot {slot} is counted: {count} so far (needed: {needed}).',
    refusals: {
      'stale-checkpoint': 'a checkpoint at slot {low} is known already, and slot {slot} is not above it',
      'not-a-checkpoint-slot': 'slot {slot} is not a multiple of {interval}',
      'CHECKPOINT duplicate': null,
      'CHECKPOINT conflicting-vote': null,
    },
  },
  'checkpoint-late': {
    title: 'CHECKPOINT after the quorum',
    source: checkpoints,
    line: 'stable',
    sentence: 'R{signer} signed the same state of slot {slot}, whose checkpoint is stable already.',
  },
  stable: {
    title: 'stable checkpoint',
    state: 'stable',
    source: checkpoints,
    line: {
      when: 'I have a checkpoint [that is confirmed](stable-alone)',
      action:
        'I delete my log up to there. [Until then, I remember what I have prepared](certificates-forgotten).',
      waitsFor: ['CHECKPOINT'],
    },
    sentence:
      '{signers} signed the same state of slot {slot}, so this checkpoint is stable. R{self} drops its log ' +
      'up to there: h = {low}, H = {high}.',
    caption: {
      kind: 'checkpoint',
      says: 'The checkpoint at slot {slot} is now stable at {who}.',
      why: '{signers} signed the same state hash, so the log up to there can be deleted.',
      whoMisses: '{who} {is|are} behind, and {misses|miss} this checkpoint.',
    },
    bugs: {
      'stable-alone': {
        title: 'PB15: one CHECKPOINT, its own, makes a replica’s checkpoint stable',
        drops: 'A checkpoint is stable only when a quorum confirms it.',
        instead: 'A replica treats its own checkpoint as stable at once.',
        why:
          'A replica throws its log away without the proof that would replace it, and nobody accepts its ' +
          'VIEW-CHANGEs any more.',
      },
    },
  },
  diverged: {
    title: 'state differs',
    source: checkpoints,
    line: 'fetch-state',
    sentence: 'R{self}’s state at slot {slot} differs from the certified one and will be replaced.',
    caption: {
      kind: 'quorum',
      says:
        '{who} {finds that its state hash differs|find that their state hashes ' +
        'differ} from the quorum’s.',
      why: '{It|They} will fetch the certified state of slot {slot}.',
    },
    reason: ({ slot, expected, found }: Mismatch, voters: readonly ReplicaId[], needed: number): Reason => ({
      parts: [
        { form: 'count', label: `Equal hashes after slot ${slot}`, voters, needed },
        {
          form: 'comparison',
          left: { label: 'Its own hash', text: found },
          relation: '≠',
          right: { label: 'Their hash', text: expected },
        },
      ],
      outcome: 'fetches the state of the quorum',
    }),
  },
  'fetch-state': {
    title: 'fetch the state',
    source: checkpoints,
    line: {
      when: 'I lack a confirmed state',
      action: 'I fetch it, check its digest, and go on from there.',
      waitsFor: ['state'],
    },
    sentence: 'R{self} lacks the certified state of slot {slot} and asks R{to} for it.',
    caption: {
      kind: 'transfer',
      says: '{who} {lacks|lack} the state of the checkpoint at slot {slot}, and {asks|ask} R{to} for it.',
      why: 'A quorum has signed that state, and may have deleted the log that led to it.',
    },
  },
  'send-state': {
    title: 'send the state',
    source: checkpoints,
    line: 'fetch-state',
    sentence: 'R{self} sends R{to} its state of slot {slot}.',
    caption: {
      kind: 'step',
      says: '{who} {sends|send} R{to} the state of the checkpoint at slot {slot}.',
      why: 'One sender is enough, because the state must have the hash that a quorum has signed.',
    },
    refusals: { 'unknown-state': 'the state of slot {slot} is not here' },
  },
  restored: {
    title: 'state restored',
    state: 'state taken over',
    source: checkpoints,
    line: 'fetch-state',
    sentence: 'The state has the certified digest: R{self} takes it over and goes on from slot {slot}.',
    refusals: {
      'state-not-asked': 'no state of slot {slot} was asked for',
      'bad-state': 'it does not have the certified digest of slot {slot}',
    },
  },
  status: {
    title: 'status',
    source: 'our own rule, because the paper leaves resending open',
    line: {
      action: 'I regularly send STATUS, and the others send me what I have missed.',
    },
    sentence:
      'R{from} is in view {view} and has executed up to slot {executed}. Sent in answer: {answers:message}.',
  },
} as const satisfies Readonly<Record<string, RowWithReason>>;
