/** Raft: everything that other modules know about it. */

import {
  crashCluster,
  defineProtocol,
  firstReply,
  type OwnOptions,
  requestDigest,
  spreadTime,
  type TimeUs,
  thresholdOption,
  type WaitConfig,
  waitingTime,
} from '../kit/index.ts';
import { board } from './board.ts';
import { roleChart } from './charts.ts';
import { maxEntries } from './leader.ts';
import { behaviours, edits } from './lies.ts';
import { thresholds, votesNeeded } from './majority.ts';
import { memberRules } from './members.ts';
import { messages } from './messages.ts';
import { rules } from './rules.ts';
import { steps } from './steps.ts';
import { raftProperties } from './verdicts.ts';
import { canElect, describeReplica, glyphOf, waitingFor } from './view.ts';

/** The options that a scenario can give Raft under `protocol.options.own`. */
export const ownOptions = {
  electionMs: {
    ...waitingTime(400, 'T: who hears no leader for T to 2 T asks for votes.'),
    label: 'Election timeout',
    random: true,
  },
  heartbeatMs: {
    ...waitingTime(100, 'Time between two heartbeats of a leader, well below T.'),
    label: 'Heartbeat interval',
    shared: true,
  },
  random: {
    kind: 'flag',
    label: 'Choose each timeout at random',
    default: true,
    says: 'Draw the time from T to 2 T. If not, replica 0 has T.',
  },
  noOp: {
    kind: 'flag',
    label: 'A new leader appends an empty entry',
    default: true,
    says: 'A new leader begins with an entry without a request.',
  },
  preVote: {
    kind: 'flag',
    label: 'Hold a pre-vote before each election',
    default: false,
    says:
      'Ask whether an election can be won before a term begins. A follower refuses until its own timeout ' +
      'runs out. With CheckQuorum, or if the scenario asks for it, it agrees after T, as in the thesis.',
  },
  preVoteAfter: {
    kind: 'choice',
    choices: ['own-timeout', 'baseline'],
    default: 'own-timeout',
    says: 'How long a follower must have heard no leader to grant a pre-vote: its own timeout, or only T.',
  },
  checkQuorum: {
    kind: 'flag',
    label: 'A leader without a majority steps down',
    default: false,
    says: 'A leader that hears no majority for T steps down. Whoever hears a leader ignores candidates.',
  },
  entriesPerMessage: {
    kind: 'choice',
    choices: ['many', 'one'],
    default: 'many',
    says: 'How many entries a leader sends at once to a follower that is behind: up to windowSlots, or one.',
  },
  electionQuorum: thresholdOption(
    'elect',
    'The votes that elect a leader, counting its own. 0 means a majority.',
  ),
  replicationQuorum: thresholdOption(
    'decide',
    'The copies that commit an entry, counting the leader’s. 0 means a majority.',
  ),
} satisfies OwnOptions;

/**
 * This many elections all fail less than once in a billion times, by an estimate. An election succeeds if no
 * other timer runs out within one delay before or after the first.
 */
function electionsNeeded(replicas: number, delay: TimeUs, election: TimeUs): number {
  let success = 1;
  for (let others = 1; others < replicas; others++) success *= 1 - (2 * delay) / spreadTime(election, 0.5);
  // (1 − p)^k < e^−21 for this k, since −ln(1 − p) > 2p / (2 − p).
  return Math.max(20, Math.ceil((21 * (2 - success)) / (2 * success)));
}

function bound({ replicas, options, longestDelay, missed, hasRequest }: WaitConfig): TimeUs {
  const { election = 0, heartbeat = 0 } = (options.own ?? {}) as Readonly<Record<string, number>>;
  // Otherwise followers give up on a leader that is well, or votes come too late.
  if (heartbeat + 2 * longestDelay >= election) return Number.POSITIVE_INFINITY;
  // A new leader learns only with its first entry what is committed.
  if (options.own?.noOp === false && missed > 0 && !hasRequest) return Number.POSITIVE_INFINITY;
  const electing = electionsNeeded(replicas, longestDelay, election) * spreadTime(election, 1);
  const answers = 4 + Math.ceil(missed / maxEntries(options));
  return 2 * options.clientRetry + electing + answers * (heartbeat + 2 * longestDelay);
}

export const raft = defineProtocol({
  id: 'raft',
  title: 'Raft',
  viewWord: 'term',
  paper: 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (extended version), 2014',
  overview: [
    'The leader writes each request into its log, and commits up to an entry of its own term once a ' +
      'majority has a copy.',
    'If the leader falls silent, another replica begins a new term, and needs the votes of a majority.',
    'A replica votes once in a term, and never for a log that is behind its own, so the winner has ' +
      'everything that was committed.',
  ],
  idea: [
    'n = 2f + 1 replicas may crash and recover with their disks. None of them lies.',
    'Time is divided into terms. Any two majorities share a replica, so a term has at most one leader.',
    'An election can end without a winner. Random timeouts make it unlikely that this happens repeatedly.',
    'If two logs have an entry with the same slot and term, they are identical up to that entry.',
    'A committed entry is in the log of every later leader, because one of that leader’s ' +
      'voters stores it.',
  ],
  proofGroups: { leader: 'holders' },
  simplified: [
    'Clients sign their requests, as in all protocols here. Replicas sign nothing and trust each other.',
    'Heartbeats have a type of their own, and their answers tell the leader what to send again.',
    'A follower passes a request on to the leader. In the paper, it names the leader to the client.',
    'Pre-votes travel as REQUEST-VOTE and VOTE with the flag “trial”. Goals, totals and lies include them.',
    'By default, a follower refuses pre-votes until its own timeout runs out. The thesis waits only T.',
    'A snapshot is sent in one piece.',
    'Replicas that are not members still receive the log.',
    'Before a read, the leader asks with CONFIRM whether it still leads. The thesis uses heartbeats.',
  ],
  options: ownOptions,
  sharedLabels: { checkpointInterval: 'Slots between snapshots' },
  cluster: {
    ...crashCluster,
    campaignRule: 'raft/campaign',
    members: memberRules,
    conditions: {
      liveness:
        'Election timeouts must differ, and must exceed a heartbeat interval and a round trip. ' +
        'Without CheckQuorum and pre-vote, a few failed links can stall even a connected majority.',
    },
  },
  messages,
  idle: { types: ['HEARTBEAT', 'HEARTBEAT-REPLY'], timers: ['election', 'candidacy', 'heartbeat', 'lease'] },
  rules,
  charts: { replica: roleChart },
  chartNumbers: (ctx) => ({ quorum: votesNeeded(ctx, 'electionQuorum', ctx.replicas) }),
  thresholds,
  steps,
  client: { ...firstReply, acceptRule: () => 'raft/accept' },
  view: { view: (state) => state.currentTerm, glyph: glyphOf, describe: describeReplica, board, waitingFor },
  lies: { edits, behaviours },
  offersEveryLie: true,
  verdicts: {
    notPromised: { certificates: 'its replicas sign nothing, so nothing proves a decision to others' },
    properties: raftProperties,
    valueDigest: ([request]) => (request === undefined ? '' : requestDigest(request)),
  },
  bound,
  heartbeats: ({ own }) => ({
    stepsDown: own?.checkQuorum === true,
    option: 'checkQuorum',
    preVote: own?.preVote === true,
  }),
  badLuck: () => 'the votes of an election can split',
  canElect,
});
