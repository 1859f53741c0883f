/** What the caption says when a rule of Raft fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  'pre-campaign': {
    kind: 'timeout',
    says: '{who} {times|time} out and {asks|ask} for pre-votes for term {term}.',
    why: 'A pre-vote tests whether an election could be won, without raising the term.',
  },
  'pre-vote': { kind: 'step', says: '{who} {gives|give} R{from} a pre-vote for term {term}.' },
  campaign: {
    kind: 'timeout',
    says: '{who} {hears|hear} no leader and {stands|stand} for election in term {term}.',
    why: 'A candidate votes for itself and needs a majority to win.',
  },
  vote: {
    kind: 'step',
    says: '{who} {votes|vote} for R{from} in term {term}.',
    why: 'A replica has one vote in each term.',
  },
  elected: {
    kind: 'takeover',
    says: '{who} wins the election and leads term {term}.',
    why: 'It has the votes of {voters}.',
  },
  deposed: {
    kind: 'step',
    says: '{who} {hears|hear} of term {term} and {becomes a follower|become followers}.',
  },
  unheard: {
    kind: 'timeout',
    says: '{who} steps down as the leader of term {term}.',
    why: 'No majority has answered its last {beats:heartbeat}.',
  },
  store: {
    kind: 'step',
    says: '{who} {stores|store} the entries of R{from} up to slot {slot}.',
    why: 'An entry counts only when the leader has committed it.',
  },
  committed: {
    kind: 'decision',
    says: '{who} {commits|commit} {value}.',
    why: 'That part of the log is now stored by {needed:replica}, which is enough.',
  },
  'follow-commit': {
    kind: 'decision',
    says: '{who} {executes|execute} {value}.',
    why: 'The leader has reported that this part of the log is committed.',
  },
};
