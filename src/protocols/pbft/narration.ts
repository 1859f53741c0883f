/** What the caption says when a rule of PBFT fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  'pre-prepared': {
    kind: 'step',
    says: '{who} {accepts|accept} {value} for slot {slot} and {sends|send} PREPARE.',
    why: 'The leader could have told others something else, so the replicas compare what they heard.',
  },
  prepared: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum for {value}, so {it sends|they send} COMMIT.',
    why: 'A replica executes {value} only when it knows that a quorum has come this far.',
  },
  committed: {
    kind: 'decision',
    says: '{who} {commits and executes|commit and execute} {value}.',
    why: '{It holds|Each holds} a quorum of COMMITs.',
  },
  certified: {
    kind: 'decision',
    says: '{who} {catches|catch} up and {executes|execute} {value}.',
    why: 'The COMMITs of {signers} prove that slot {slot} is decided.',
  },
  'request-timeout': {
    kind: 'timeout',
    says: '{who} {times|time} out and {asks|ask} for a new leader.',
    why: 'A request has waited for {timeoutMs} ms in view {view}.',
  },
  'new-view-timeout': {
    kind: 'timeout',
    says: '{who} {times|time} out again and {gives|give} up on view {view}.',
    why: 'No valid NEW-VIEW came within {timeoutMs} ms.',
  },
  join: {
    kind: 'quorum',
    says: '{who} {joins|join} the change to view {view}.',
    why: '{signers} have asked for a new view, which is more than the f that may lie.',
  },
  'send-new-view': {
    kind: 'takeover',
    says: '{who} takes over as the leader of view {view}.',
    why: 'It has a quorum of VIEW-CHANGEs, from {signers}.',
  },
  'new-view': {
    kind: 'step',
    says: '{who} {enters|enter} view {view} under R{primary}.',
    why: 'The NEW-VIEW matches the VIEW-CHANGEs that it carries.',
  },
  stable: {
    kind: 'step',
    says: 'The checkpoint at slot {slot} is now stable at {who}.',
    why: '{signers} signed the same state hash, so the log up to there can be deleted.',
  },
  diverged: {
    kind: 'quorum',
    says: '{who} {finds that its state hash differs|find that their state hashes differ} from the quorum’s.',
    why: '{It|They} will fetch the certified state of slot {slot}.',
  },
};
