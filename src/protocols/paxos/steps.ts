/** Which role takes which input, and what becomes of a client's request. */
import {
  type Done,
  type Endpoint,
  isClient,
  keepWaiting,
  type Request,
  receiveRequest,
  recheck,
  runActions,
  type Steps,
  send,
} from '../kit/index.ts';
import { onAccept, onHeartbeat, onPrepare } from './acceptor.ts';
import { fireRole, signalRole } from './charts.ts';
import { executeNext, onApplied, onDecide, onFetch } from './learner.ts';
import type { PaxosMessage } from './messages.ts';
import { heartbeat, onAccepted, onNack, onPromise, prepare, proposeAll } from './proposer.ts';
import { rules } from './rules.ts';
import { onSnapshot, readDisk } from './snapshots.ts';
import { initialState, type PaxosState, type Recheck, type Turn } from './state.ts';

export const steps: Steps<PaxosMessage, PaxosState, Recheck> = {
  init: () => initialState,
  start,
  receive: {
    REQUEST: onRequest,
    PREPARE: onPrepare,
    PROMISE: onPromise,
    ACCEPT: onAccept,
    ACCEPTED: onAccepted,
    DECIDE: onDecide,
    NACK: onNack,
    HEARTBEAT: onHeartbeat,
    FETCH: onFetch,
    SNAPSHOT: onSnapshot,
  },
  fire(turn, timer) {
    runActions(turn, fireRole(turn, timer), { prepare: () => prepare(turn, timer), heartbeat });
  },
  applied: onApplied,
  recover(turn, stable) {
    start(turn);
    readDisk(turn, stable);
  },
  look: (turn, what) => (what === 'execute' ? executeNext(turn) : void proposeAll(turn)),
};

/** The signal starts the timer of a follower. */
function start(turn: Turn): Done {
  signalRole(turn, 'heard');
}

/** A request waits until it is executed. A replica that has heard of no ballot begins one at once. */
function onRequest(turn: Turn, request: Request, from: Endpoint): Done {
  const { view, leader } = turn.state;
  // What another replica has passed on is not passed on again, so no request goes round in a circle.
  function passOn(): boolean {
    if (!isClient(from) || leader === null || leader === turn.ctx.self) return false;
    send(turn, leader, request);
    return true;
  }
  function add(): Done {
    keepWaiting(turn, request, view);
    if (!passOn()) recheck(turn, 'propose');
  }
  receiveRequest(turn, request, { rules, view, isValue: true, add, repeat: passOn });
  if (view > 0 || turn.state.waiting.length === 0) return;
  signalRole(turn, 'asked');
  prepare(turn);
}
