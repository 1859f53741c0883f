/** The steps of Simplex: which handler takes which input, and what is checked before. */
import {
  blocksOf,
  type Done,
  executeFinal,
  type Inspect,
  onApplied,
  type Refusal,
  receiveRequest,
  recheck,
  refusal,
  runActions,
  type StepContext,
  type Steps,
  settle,
} from '../kit/index.ts';
import { advance, chartActions, propose, vote } from './algorithm.ts';
import { createChain, whatIsMissing } from './certificates.ts';
import { addRequest, onCertificate, onPropose, onVote, watchRequests } from './log.ts';
import {
  blockDigest,
  type Certificate,
  digestOf,
  type Height,
  messages,
  type Propose,
  type SimplexMessage,
} from './messages.ts';
import { awaitsParent, awaitsSkipCertificate } from './reasons.ts';
import { onRecover, onStatus, sendStatus } from './recovery.ts';
import { cite, rules } from './rules.ts';
import {
  batchSize,
  certificatesPerAnswer,
  chart,
  initialState,
  leaderOf,
  type Recheck,
  type SimplexState,
  type Turn,
  votesNeeded,
  windowOf,
} from './state.ts';

export const steps: Steps<SimplexMessage, SimplexState, Recheck> = {
  init: initialState,
  start(turn) {
    chart.start(turn);
  },
  receive: {
    REQUEST: (turn, request) =>
      receiveRequest(turn, request, { rules, view: turn.state.final.view, add: addRequest }),
    PROPOSE(turn, proposal) {
      if (!onPropose(turn, proposal)) return;
      settle(turn, look);
      explainNoVote(turn, proposal.height);
    },
    VOTE: onVote,
    SKIP: onVote,
    FINALIZE: onVote,
    CERT(turn, { certificates }) {
      const { height } = turn.state;
      for (const certificate of certificates) onCertificate(turn, certificate);
      settle(turn, look);
      // A full answer that has helped is not the last one, and the others may be faster than the timer.
      if (certificates.length >= certificatesPerAnswer(turn.ctx) && turn.state.height > height)
        sendStatus(turn);
    },
    STATUS: onStatus,
  },
  fire(turn, timer) {
    runActions(turn, chart.fire(turn, timer), chartActions);
  },
  applied(turn, answer) {
    onApplied(createChain(turn.state), turn, answer);
    watchRequests(turn);
    chart.signal(turn, 'executed');
    recheck(turn, 'act');
  },
  recover: onRecover,
  look,
  screen({ state, ctx }, message) {
    if (message.type === 'REQUEST' || message.type === 'STATUS') return null;
    const { height } = message;
    return height > state.height + windowOf(ctx)
      ? refusal('too-far-ahead', { height, own: state.height })
      : null;
  },
  judge: validateMessage,
};

function look(turn: Turn, what: Recheck): Done {
  if (what === 'certify') return advance(turn);
  if (what === 'execute') return executeFinal(createChain(turn.state), turn);
  propose(turn);
  vote(turn);
}

function explainNoVote(turn: Turn, height: Height): Done {
  const [block] = blocksOf(turn.state.tree, height);
  const lack = block && height >= turn.state.height ? whatIsMissing(turn.state, block, turn.ctx) : null;
  if (block === undefined || lack === null) return;
  if (lack === 'parent')
    cite(turn, 'no-parent', { digest: block.digest, height }, () => awaitsParent(turn, block));
  else cite(turn, 'gap', { digest: block.digest, gap: lack }, () => awaitsSkipCertificate(turn, block));
}

function validateMessage(message: SimplexMessage, ctx: StepContext, inspect: Inspect): Refusal | null {
  if (message.type === 'PROPOSE')
    return validateProposal(message, ctx) ?? messages.judgeSignatures(message, ctx);
  if (message.type !== 'CERT') return messages.judgeSignatures(message, ctx);
  for (const certificate of message.certificates) {
    for (const part of [...certificate.block, ...certificate.votes]) {
      const bad = inspect(part, ctx);
      if (bad !== null) return bad;
    }
    if (!isCertificate(certificate, message.height, ctx)) return refusal('no-certificate');
  }
  return null;
}

function validateProposal({ height, replica, payload }: Propose, ctx: StepContext): Refusal | null {
  const [leader, max] = [leaderOf(height, ctx), batchSize(ctx)];
  if (replica !== leader) return refusal('not-the-leader', { height, found: replica, leader });
  const clients = new Set(payload.map(({ client }) => client)).size;
  return clients < payload.length || clients > max ? refusal('bad-payload', { most: max }) : null;
}

/** A quorum of distinct signers says the same, in a height up to `last`. VOTEs come with their block. */
function isCertificate({ block: [block], votes }: Certificate, last: Height, ctx: StepContext): boolean {
  const [first] = votes;
  if (first === undefined || first.height > last) return false;
  const { type, height } = first;
  const signers = new Set(votes.map(({ replica }) => replica)).size;
  const fits =
    first.type === 'VOTE' ? block?.height === height && blockDigest(block) === first.digest : !block;
  return (
    fits &&
    signers === votes.length &&
    signers >= votesNeeded(type, ctx) &&
    votes.every(
      (candidate) =>
        candidate.type === type && candidate.height === height && digestOf(candidate) === digestOf(first),
    )
  );
}
