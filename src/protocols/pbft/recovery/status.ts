/**
 * STATUS: at a slow tick, a replica that waits for something reports what it has, and resends what may have
 * been lost. A replica that waits for nothing reports at every fifth tick, so that it notices when it is
 * behind.
 */
import {
  emptyMask,
  type Mask,
  maskToHex,
  primaryOf,
  quotaOf,
  type StepContext,
  type TimeUs,
  withReplica,
} from '../../kit/index.ts';
import { askForState } from '../checkpoint/transfer.ts';
import { idleTicks, limits, ticksBeforeResend } from '../limits.ts';
import type { SlotReport, Status } from '../messages.ts';
import { isAssigned } from '../ordering/predicates.ts';
import { entriesOf, isActive, type PbftState, type SlotState } from '../state.ts';
import { type Done, isPrimary, send, type Turn, update } from '../turn.ts';
import { askAllForBodies } from '../view-change/fetch-body.ts';

export const statusTimer = 'status';

/** Two ticks per request timeout, without jitter. */
export function tickLength({ options }: Pick<StepContext, 'options'>): TimeUs {
  return Math.max(1, Math.floor(options.requestTimeout / 2));
}

export function armStatus(turn: Turn): Done {
  turn.effects.push({ kind: 'arm', timer: statusTimer, after: tickLength(turn.ctx) });
}

export function onStatusTick(turn: Turn): Done {
  update(turn, { tick: turn.state.tick + 1 });
  armStatus(turn);
  if (!isOutstanding(turn.state)) {
    if (turn.state.tick % idleTicks === 0) sendStatus(turn);
    return;
  }
  resendChange(turn);
  resendRequests(turn);
  if (turn.state.transfer !== null && isOld(turn.state, turn.state.transfer.since)) askForState(turn);
  askAllForBodies(turn);
  sendStatus(turn);
}

/** True if at least one full tick has passed. */
export function isOld(state: PbftState, since: number): boolean {
  return state.tick - since >= ticksBeforeResend;
}

/** True if this replica has waited for something for a full tick. */
function isOutstanding(state: PbftState): boolean {
  return (
    state.waiting.some((request) => isOld(state, request.since)) ||
    entriesOf(state).some((entry) => entry.slot > state.lastExec && isOld(state, entry.since)) ||
    state.aside.some((list) => list.length > 0) ||
    state.ownCheckpoints.some((checkpoint) => isOld(state, checkpoint.since)) ||
    (!isActive(state) && isOld(state, state.changeTick)) ||
    (state.transfer !== null && isOld(state, state.transfer.since))
  );
}

/** Repeats the VIEW-CHANGE while the view change lasts, because links may lose messages. */
function resendChange(turn: Turn): Done {
  const { state, ctx } = turn;
  const message = state.changes[ctx.self];
  if (isActive(state) || !message || !isOld(state, state.changeTick)) return;
  turn.effects.push({ kind: 'broadcast', message, resend: true });
}

/** A backup forwards waiting requests again while they have no slot. */
function resendRequests(turn: Turn): Done {
  const { state, ctx } = turn;
  if (!isActive(state) || isPrimary(turn)) return;
  const to = primaryOf(state.view, ctx.replicas);
  const lost = state.waiting.filter(
    (request) => isOld(state, request.since) && !isAssigned(state, request.digest),
  );
  for (const { request } of lost.slice(0, quotaOf(ctx.options, limits.statusAnswers))) {
    send(turn, to, request, true);
  }
}

export function sendStatus(turn: Turn): Done {
  turn.effects.push({ kind: 'broadcast', message: makeStatus(turn.state) });
}

function makeStatus(state: PbftState): Status {
  let changes: Mask = emptyMask;
  for (const [replica, change] of state.changes.entries()) {
    if (change?.view === state.view) changes = withReplica(changes, replica);
  }
  return {
    type: 'STATUS',
    view: state.view,
    active: isActive(state),
    stableSlot: state.stable.slot,
    executedSlot: state.lastExec,
    slots: entriesOf(state)
      .filter((entry) => entry.slot > state.lastExec)
      .map(report),
    changes: maskToHex(changes),
  };
}

function report({ slot, proposal, certificate, prepares, commits }: SlotState): SlotReport {
  return {
    slot,
    committed: certificate !== null,
    proposal: proposal !== null,
    prepares: maskToHex(prepares.heard),
    commits: maskToHex(commits.heard),
  };
}
