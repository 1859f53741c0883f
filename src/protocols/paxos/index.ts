/** Paxos: everything that other modules know about it. */
import {
  defineProtocol,
  firstReply,
  requestDigest,
  spreadTime,
  type TimeUs,
  type WaitConfig,
} from '../kit/index.ts';
import { roleChart } from './charts.ts';
import { slotsPerAnswer } from './learner.ts';
import { behaviours, edits } from './lies.ts';
import { messages } from './messages.ts';
import { answersNeeded, cluster, ownOptions, thresholds } from './options.ts';
import { rules } from './rules.ts';
import { steps } from './steps.ts';
import { paxosProperties } from './verdicts.ts';
import { board, describeReplica, glyphOf, waitingFor } from './view.ts';

/** §2.4: progress needs one proposer that is left alone for both phases. Otherwise nothing is promised. */
function bound({ replicas, options, longestDelay, missed, ahead }: WaitConfig): TimeUs {
  const time = (name: string): TimeUs => Number(options.own?.[name]);
  const exchange = time('heartbeat') + 2 * longestDelay;
  if (exchange >= time('election') || 4 * longestDelay >= time('backoff')) return Number.POSITIVE_INFINITY;
  // Each replica may try once with an old ballot or an old log, and luck may spoil twenty ballots.
  const ballots = (replicas + 20) * spreadTime(Math.max(time('election'), time('backoff')), 1);
  const answers = 4 + Math.ceil((missed + ahead) / slotsPerAnswer(options));
  return 2 * options.clientRetry + ballots + answers * exchange;
}

export const paxos = defineProtocol({
  id: 'paxos',
  title: 'Paxos',
  viewWord: 'ballot',
  paper: 'Lamport, Paxos Made Simple, 2001',
  overview: [
    'A proposer picks a number of its own, and needs a majority to promise that they will accept ' +
      'nothing with a lower one.',
    'If their answers mention values, it must propose the one with the highest number in place of its own.',
    'A value is chosen once a majority has accepted the same proposal.',
  ],
  idea: [
    'n = 2f + 1 replicas may crash and recover with their disks. None of them lies, and any of ' +
      'them may propose.',
    'A value is chosen when a majority has accepted it in one ballot, even if no replica knows that.',
    'Every quorum of promises overlaps every quorum of acceptances, so every higher ballot proposes the ' +
      'chosen value again.',
    'Two proposers can outbid each other for ever. Timeouts or chance must let one of them ' +
      'finish undisturbed.',
    'For a log, one promise covers all slots. A leader then needs one round trip per slot.',
  ],
  proofGroups: { leader: 'holders' },
  simplified: [
    'Clients sign their requests, as in all protocols here. Replicas sign nothing and trust each other.',
    'Every replica is proposer, acceptor and learner. Single-decree Paxos is slot 1 of the log.',
    'The paper leaves the election open. Here a replica begins a ballot when it hears no heartbeat.',
    'A replica that crashes forgets what it has learned since its last snapshot.',
    'The members never change. Reads go through the log.',
  ],
  options: ownOptions,
  sharedLabels: { checkpointInterval: 'Slots between snapshots' },
  cluster,
  messages,
  idle: { types: ['HEARTBEAT', 'FETCH'], timers: ['election', 'retry', 'backoff', 'heartbeat'] },
  rules,
  charts: { replica: roleChart },
  chartNumbers: (ctx) => ({ promises: answersNeeded(ctx).promises }),
  thresholds,
  steps,
  client: { ...firstReply, acceptRule: () => 'paxos/first-reply' },
  view: { view: (state) => state.view, glyph: glyphOf, describe: describeReplica, board, waitingFor },
  lies: { edits, behaviours },
  verdicts: {
    notPromised: { certificates: 'its replicas sign nothing, so nothing proves a decision to others' },
    properties: paxosProperties,
    valueDigest: ([request]) => (request === undefined ? '' : requestDigest(request)),
  },
  bound,
  heartbeats: () => ({ stepsDown: false }),
  badLuck: () => 'proposers can outbid each other',
});
