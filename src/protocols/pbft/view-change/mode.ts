/** Sends signals to the mode chart, and turns its timers into effects. */

import { moveMode, type SignalOf, type TimeUs, type WaitingRequest } from '../../kit/index.ts';
import { modeChart } from '../charts.ts';
import { isPlanted } from '../rules.ts';
import { type Done, isPrimary, type Turn, update } from '../turn.ts';

/** The highest number of doublings. On a network that needs more, nothing is promised. */
const maxDoublings = 10;

/**
 * The timeout after `failures` consecutive failures: the base for 0 and 1, then twice the previous one. So it
 * exceeds any real delay in time (OSDI'99 §4.5.2).
 */
export function backedOff(base: TimeUs, failures: number): TimeUs {
  return base * 2 ** Math.min(maxDoublings, Math.max(0, failures - 1));
}

/** Signals the mode chart. Only `joined` names an action, and its sender is starting that view change. */
export function signalMode(turn: Turn, type: SignalOf<typeof modeChart>): Done {
  moveMode(turn, modeChart.send(turn.state.mode, { type }));
}

/** Sets the timeout T for this number of consecutive failed views. Running timers keep their duration. */
export function setFailures(turn: Turn, failures: number): Done {
  const { state, ctx } = turn;
  if (state.failures === failures) return;
  const counted = isPlanted(ctx, 'timeout-fixed') ? 0 : failures;
  const timeout = backedOff(ctx.options.requestTimeout, counted);
  update(turn, { failures, mode: { phase: state.mode.phase, variables: { timeout } } });
}

/**
 * Starts the request timer of a backup in normal operation with waiting requests (OSDI'99 §4.4). The timer
 * belongs to the request that has waited longest. It does not run during a state transfer, when the replica
 * could not execute any proposal.
 */
export function watchRequests(turn: Turn): Done {
  const { view, state } = turn.state.mode.phase;
  if (isPrimary(turn) || turn.state.waiting.length === 0 || state === 'transferring') return;
  if ('normal' in view && view.normal === 'idle') signalMode(turn, 'requested');
}

/**
 * Restarts the request timer after progress for the waiting request `executed`. This must be the request that
 * has waited longest, or one that arrived less than two ticks later, because an honest primary may have
 * received that one first. Otherwise a primary could ignore one client for ever by serving the others.
 */
export function watchProgress(turn: Turn, executed: WaitingRequest): Done {
  const { waiting, mode, resumedAt } = turn.state;
  const [oldest] = waiting;
  if (oldest !== undefined && executed.since > oldest.since + 1) return;
  if (resumedAt !== null) update(turn, { resumedAt: null });
  const { view } = mode.phase;
  if ('normal' in view && view.normal === 'waiting') signalMode(turn, oldest ? 'progressed' : 'drained');
}
