/** The steps of a certified chain: which handler takes which input, catching up, and restarts. */
import type { ReplicaId, View } from '../../../core/kernel/ids.ts';
import type { Stable } from '../../../core/kernel/input.ts';
import { answerFetch } from '../chain/catch-up.ts';
import { executeFinal, finalise, onApplied } from '../chain/execution.ts';
import { atPlace, type Place, parentOf, placeOf } from '../chain/tree.ts';
import { keepWaiting, receiveRequest } from '../clients/requests.ts';
import { refusal } from '../messages/checks.ts';
import type { MessageTable } from '../messages/define.ts';
import { maxView } from '../messages/fields.ts';
import type { Steps } from '../steps/steps.ts';
import { type Done, recheck, send } from '../steps/turn.ts';
import {
  addProposal,
  attachBlock,
  blockMessage,
  chainOf,
  signalBlock,
  storeBlock,
  takeQC,
} from './blocks.ts';
import {
  type Block,
  blockDigest,
  type CertifiedMessage,
  certifiedBy,
  type Propose,
  type Status,
} from './messages.ts';
import { chartOf, noteBehind, onTimeout, onTimer, sendStatus, sendTC, takeTC } from './pacemaker.ts';
import {
  afterSignal,
  type CertifiedParts,
  type CertifiedState,
  type CertifiedTurn,
  firstPromises,
  genesis,
  highBlock,
  initialState,
  isPlaced,
  type Recheck,
  unseenBlock,
} from './state.ts';
import { validateContent } from './validate.ts';
import { advance, onVote, tryVote } from './voting.ts';

/**
 * How far a message may be ahead of both the replica's view and the certificates that it shows. So a
 * certificate counts, however far behind the replica is.
 */
export const viewsAhead = 100_000;

type ChainSteps = Steps<CertifiedMessage, CertifiedState, Recheck>;

export function createSteps(parts: CertifiedParts, messages: MessageTable<CertifiedMessage>): ChainSteps {
  const chain = chainOf(parts);
  return {
    init: () => initialState(parts),
    start(turn) {
      chartOf(parts).start(turn);
    },
    receive: createHandlers(parts),
    fire: (turn, timer) => onTimer(parts, turn, timer),
    applied(turn, answer) {
      onApplied(chain, turn, answer);
      recheck(turn, 'act');
    },
    recover: (turn, stable) => recover(parts, turn, stable),
    look(turn, what) {
      if (what === 'execute') return executeFinal(chain, turn);
      if (what === 'act') return advance(parts, turn);
      parts.rules.cite(turn, 'connected', { view: what.view, digest: what.digest });
      return attachBlock(parts, turn, what);
    },
    screen({ state }, message) {
      const view = newestView(message);
      if (view <= state.view + viewsAhead) return null;
      // More than f liars could certify the last view that a message can name, and none could follow it.
      const isTooFar = view > certifiedView(message) + viewsAhead || view > maxView - viewsAhead;
      return isTooFar ? refusal('future-view', { view, found: state.view }) : null;
    },
    judge: (message, ctx) =>
      messages.judgeSignatures(message, ctx) ?? validateContent(parts.safety, message, ctx),
  };
}

/** The last view for which the message shows a certificate. Whether that is valid is judged afterwards. */
function certifiedView(message: CertifiedMessage): View {
  if (message.type === 'BLOCK') return certifiedBy(message.votes).view;
  if (message.type === 'TC')
    return Math.max(message.timeouts[0]?.view ?? 0, certifiedBy(message.justify).view);
  return 'justify' in message ? certifiedBy(message.justify).view : 0;
}

function newestView(message: CertifiedMessage): View {
  if (message.type === 'BLOCK') return message.proposal.view;
  const own = 'view' in message ? message.view : 0;
  return 'justify' in message ? Math.max(own, certifiedBy(message.justify).view) : own;
}

function createHandlers(parts: CertifiedParts): ChainSteps['receive'] {
  return {
    REQUEST(turn, request) {
      receiveRequest(turn, request, {
        rules: parts.rules,
        view: turn.state.replies[request.client]?.view ?? 0,
        add() {
          keepWaiting(turn, request, turn.state.view);
          recheck(turn, 'act');
        },
      });
    },
    PROPOSE: (turn, proposal, from) => onPropose(parts, turn, proposal, from),
    VOTE: (turn, vote) => onVote(parts, turn, vote),
    TIMEOUT(turn, timeout) {
      takeQC(parts, turn, timeout.justify, true);
      onTimeout(parts, turn, timeout);
    },
    TC(turn, { justify, timeouts }) {
      takeQC(parts, turn, justify, true);
      takeTC(parts, turn, timeouts);
    },
    'FETCH-BLOCK': (turn, { digest }, from) => answerFetch(chainOf(parts), turn, digest, from),
    BLOCK(turn, { proposal, votes }, from) {
      takeQC(parts, turn, votes, false);
      onPropose(parts, turn, proposal, from);
    },
    STATUS: (turn, status, from) => onStatus(parts, turn, status, from),
  };
}

/** The certificates come first: they may lock, commit and open the view of the proposal. */
function onPropose(parts: CertifiedParts, turn: CertifiedTurn, proposal: Propose, from: ReplicaId): Done {
  takeQC(parts, turn, proposal.justify, false);
  takeTC(parts, turn, proposal.timeouts);
  const block = addProposal(parts, turn, proposal, from);
  if (block !== null) tryVote(parts, turn, block);
}

/** Sends the newest certified blocks. The receiver asks for their ancestors, one by one. */
function onStatus({ rules }: CertifiedParts, turn: CertifiedTurn, status: Status, from: ReplicaId): Done {
  const { tree, proof, tip, final, view, tc } = turn.state;
  if (status.final > final.length) noteBehind(turn);
  const lacked = [status.final < final.length && proof, status.high < tip.view && tip];
  const blocks = new Set(
    lacked.flatMap((position) => (position && position.view > 0 ? atPlace(tree, position) : [])),
  );
  const lacksTC = status.view < view && tc.length > 0;
  if (blocks.size === 0 && !lacksTC) return;
  rules.cite(turn, 'status', {
    from,
    view: status.view,
    final: status.final,
    answers: blocks.size + Number(lacksTC),
  });
  for (const block of blocks) if (block.proposal !== null) send(turn, from, blockMessage(block), true);
  if (lacksTC) sendTC(turn, from);
}

/** Reads the promises and the blocks from the disk. The committed blocks are then executed again. */
function recover(parts: CertifiedParts, turn: CertifiedTurn, stable: Stable): Done {
  const promised = Object.entries(firstPromises()).map(([key, first]) => [key, stable[key] ?? first]);
  // The records are those that `promise`, `keepBlock` and `executeFinal` wrote.
  const final = (stable.final ?? placeOf(genesis)) as Place;
  const kept = Object.keys(stable).flatMap((key) => (key.startsWith('block/') ? (stable[key] as Block) : []));
  turn.state = { ...turn.state, ...Object.fromEntries(promised), replayTo: final.length };
  for (const { proposal, votes } of kept.sort((a, b) => a.proposal.view - b.proposal.view)) {
    const { view, justify } = proposal;
    const block = {
      ...unseenBlock,
      view,
      digest: blockDigest(proposal),
      proposal,
      parentView: certifiedBy(justify).view,
    };
    const length = 1 + (parentOf(turn.state.tree, block)?.length ?? 0);
    const proposed = afterSignal(parts, { ...block, length, isJudged: true }, 'proposed');
    storeBlock(
      turn,
      votes.length > 0 ? afterSignal(parts, { ...proposed, qc: votes }, 'certified') : proposed,
    );
  }
  const high = highBlock(turn.state);
  if (!isPlaced(high)) storeBlock(turn, high);
  turn.state = { ...turn.state, tip: isPlaced(high) ? placeOf(high) : final };
  signalBlock(parts, turn, atPlace(turn.state.tree, turn.state.lock), 'locked');
  chartOf(parts).start(turn);
  finalise(chainOf(parts), turn, atPlace(turn.state.tree, final));
  sendStatus(turn);
}
