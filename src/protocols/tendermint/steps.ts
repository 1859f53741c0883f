/**
 * Which handler takes which input. A handler only stores what it learns. `recheck` then has the kit call
 * `look`, which applies the rules of Algorithm 1.
 */
import {
  type Applied,
  broadcast,
  type Done,
  type Endpoint,
  isClient,
  type Request,
  receiveRequest,
  recheck,
  runActions,
  type Steps,
  type TimerName,
} from '../kit/index.ts';
import {
  applyRules,
  onTimeoutPrecommit,
  onTimeoutPrevote,
  onTimeoutPropose,
  startNextHeight,
  uponStart,
} from './algorithm.ts';
import { onExecuted } from './decisions.ts';
import { askIfStillBehind, onStatus, passOn, serveLaggards, statusMessage, validateRelay } from './gossip.ts';
import { addMessage, addRequest, validateProposal } from './log.ts';
import { messages, type Signed, type TendermintMessage } from './messages.ts';
import { onRecover, resume } from './recovery.ts';
import { rules } from './rules.ts';
import { fire, initialState, type TendermintState, type Turn } from './state.ts';
import { hasVote } from './validators.ts';

export const steps: Steps<TendermintMessage, TendermintState, 'rules'> = {
  init: initialState,
  start: uponStart,
  receive: {
    REQUEST: onRequest,
    PROPOSAL: onSigned,
    PREVOTE: onSigned,
    PRECOMMIT: onSigned,
    /** The votes come first, because they can back a proposal that would otherwise be one too many. */
    RELAY(turn, { proposals, votes }) {
      for (const message of [...votes, ...proposals]) onSigned(turn, message);
    },
    STATUS: onStatus,
  },
  fire: onTimer,
  applied: onApplied,
  recover(turn, stable) {
    onRecover(turn, stable);
    recheck(turn, 'rules');
  },
  look: applyRules,
  screen: validateProposal,
  judge: (message, ctx, inspect) =>
    message.type === 'RELAY' ? validateRelay(message, ctx, inspect) : messages.judgeSignatures(message, ctx),
};

function onRequest(turn: Turn, request: Request, from: Endpoint): Done {
  const repeat = () => isClient(from) && passOn(turn, request);
  receiveRequest(turn, request, { rules, view: turn.state.round, add: addRequest, repeat });
  recheck(turn, 'rules');
}

function onSigned(turn: Turn, message: Signed): Done {
  addMessage(turn, message);
  recheck(turn, 'rules');
}

/** The chart names the action for a timer, or none if it has left that timer's state. */
function onTimer(turn: Turn, timer: TimerName): Done {
  const timeOut = (rule: (turn: Turn) => Done): Done => {
    if (!hasVote(turn.state, turn.ctx)) return;
    rule(turn);
    recheck(turn, 'rules');
  };
  runActions(turn, fire(turn, timer), {
    onTimeoutPropose: () => timeOut(onTimeoutPropose),
    onTimeoutPrevote: () => timeOut(onTimeoutPrevote),
    onTimeoutPrecommit: () => timeOut(onTimeoutPrecommit),
    sendStatus: () => broadcast(turn, statusMessage(turn.state)),
  });
}

/** The application has executed the decision of height h. */
function onApplied(turn: Turn, answer: Applied): Done {
  onExecuted(turn, answer);
  startNextHeight(turn);
  serveLaggards(turn);
  askIfStillBehind(turn);
  if (answer.slot === turn.state.replayTo) resume(turn);
  recheck(turn, 'rules');
}
