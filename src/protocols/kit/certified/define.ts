/**
 * A certified chain is what chained HotStuff and its descendants share: each block carries the certificate of
 * its parent, votes go to the next leader, and a pacemaker ends views. A protocol adds when a replica votes,
 * locks and commits.
 */

import { byzantineCluster, type ClusterRules } from '../../../core/kernel/cluster.ts';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import type { Message } from '../../../core/kernel/message.ts';
import { quotaOf } from '../../../core/kernel/options.ts';
import type { PropertyConfig, WaitConfig } from '../../../core/kernel/protocol.ts';
import type { NamedBlock } from '../../../core/kernel/verdicts/evidence.ts';
import type { ProtocolDefinition, ProtocolVerdicts } from '../definition.ts';
import type { MessageTable } from '../messages/define.ts';
import { createLies } from './lies.ts';
import {
  type CertifiedMessage,
  createMessages,
  genesisDigest,
  maxPayload,
  type Propose,
} from './messages.ts';
import { timeoutAfter } from './pacemaker.ts';
import { quorumOf, quorumOptions, thresholds } from './quorums.ts';
import {
  blockChartIn,
  type CertifiedParts,
  type CertifiedState,
  commitDepth,
  leaderOf,
  type Recheck,
  viewsPerLeader,
} from './state.ts';
import { createSteps } from './steps.ts';
import { describe, glyphOf, lifeOf, missingBlocks, waitingFor } from './view.ts';

type Definition = ProtocolDefinition<CertifiedMessage, CertifiedState, Recheck>;

const cluster: ClusterRules = {
  ...byzantineCluster,
  decidesByQuorums: true,
  quorum: (replicas, faults) => quorumOf({ replicas, faults }),
  conditions: { liveness: 'Several views in a row must have working leaders.' },
  // One kind of vote serves all phases, so the threshold that decides a block also prepares it.
  withOptions({ voteQuorum }) {
    return voteQuorum ? { ...this, thresholds: { prepare: Number(voteQuorum) } } : this;
  },
};

/** Makes all of a definition but its id and its words. The messages are PROPOSE, VOTE, TIMEOUT and TC. */
export function certifiedChain(parts: CertifiedParts): Omit<Definition, 'id'> {
  const { title, rules, chart } = parts;
  const messages = createMessages(title);
  return {
    title,
    messages,
    rules,
    steps: createSteps(parts, messages),
    options: createOptions(parts),
    thresholds,
    cluster,
    idle: { types: ['STATUS', 'FETCH-BLOCK'], timers: ['status'] },
    // The chart of a block is copied, because protocols share it and a protocol file's constants are frozen.
    charts: { slot: { ...blockChartIn(parts) }, replica: chart },
    view: {
      view: ({ view }) => view,
      glyph: glyphOf,
      describe: (state, ctx) => describe(parts, state, ctx),
      board: {
        kind: 'tree',
        onlySent: true,
        commitRow: parts.safety.depth,
        leaderOf,
        life: (state, block, ctx) => lifeOf(parts, state, block, ctx),
      },
      waitingFor,
      missingBlocks: (state, ctx) => missingBlocks(state, commitDepth(parts.safety, ctx)),
    },
    // The voters of a block have not seen its certificate, but those of its child have.
    proofGroups: {
      leader: { type: 'VOTE', rule: 'vote', ancestor: 1, label: 'Voted for a child of {value}' },
      // A chain of two has no lock apart from its highest certificate.
      ...(parts.safety.depth > 2 && {
        lock: { type: 'VOTE', rule: 'vote', ancestor: 2, label: 'Voted for a grandchild of {value}' },
      }),
    },
    lies: createLies(messages),
    bound,
    // The leader after the last certified block must collect its votes.
    rotation: (config) => ({
      inRow: parts.safety.depth + 1,
      period: leaderPeriod(config),
      leaderOf: (view) => leaderOf(view, config),
    }),
    verdicts: createVerdicts(parts, messages),
  };
}

function createVerdicts({ verdicts }: CertifiedParts, messages: MessageTable): ProtocolVerdicts {
  const blocks = remembered((message: Message) =>
    messages.statements(message).flatMap(({ phase, view, digest, message: part }): readonly NamedBlock[] => {
      if (phase !== 'PROPOSE' || digest === null) return [];
      const { parent } = part as Propose; // its phase is its type
      return [{ digest, view, parent: parent === genesisDigest ? null : parent }];
    }),
  );
  return {
    ...verdicts,
    certificate: {
      phase: 'VOTE',
      place: ({ view }) => `view ${view}`,
      across: 'it voted in both views, and the rule for votes did not stop it',
    },
    evidence: { alone: () => null, place: ({ view }) => `in view ${view}`, blocks, ...verdicts.evidence },
    // A block of a later view than all that the replica forgot is committed only above its old lock and QC.
    lostDisk: {
      viewOf(message, sender) {
        const [first] = messages.statements(message);
        return first?.message === message && first.signer === sender ? first.view : 0;
      },
      isOver: (forgotten, { decidedView }) => decidedView > forgotten.view,
    },
  };
}

function createOptions(parts: CertifiedParts): NonNullable<Definition['options']> {
  return {
    viewsPerLeader: {
      kind: 'count',
      label: 'Views for each leader',
      default: parts.viewsPerLeader,
      least: 1,
      most: 16,
      says: 'How many views in a row each replica leads.',
    },
    leaders: {
      kind: 'digits',
      default: '0',
      below: 10,
      says: 'The leaders of the first views, such as "0,2,2". After them, the replicas lead in turn.',
    },
    ...quorumOptions,
  };
}

/** The views of one round of all leaders, and those whose leaders are named. */
function leaderPeriod(config: PropertyConfig): number {
  return config.replicas * viewsPerLeader(config) + String(config.options.own?.leaders).split(',').length;
}

/**
 * Once all are in one view, a round of all leaders has enough honest ones in a row for a commit. The bound
 * allows two rounds to get there, and one for each block of the requests ahead. Before that, the timeout
 * may have to grow. Nothing is promised if a view needs more than the longest timeout.
 */
function bound(config: WaitConfig): TimeUs {
  const { options, longestTimer, longestDelay, ahead, missed, executed } = config;
  const round = leaderPeriod(config);
  const needed = 4 * longestDelay;
  if (needed > timeoutAfter(Number.POSITIVE_INFINITY, options.requestTimeout))
    return Number.POSITIVE_INFINITY;
  const view = timeoutAfter(round, Math.max(longestTimer, options.requestTimeout, needed));
  let growing = 0;
  for (let inVain = 0; timeoutAfter(inVain, options.requestTimeout) < needed; inVain++)
    growing += timeoutAfter(inVain, options.requestTimeout) + longestDelay;
  const fetching = 2 * longestDelay * (missed + executed);
  const blocks = Math.floor(ahead / quotaOf(options, maxPayload));
  return 2 * options.clientRetry + growing + fetching + (3 + blocks) * round * view;
}
