/**
 * The longest time that a request may wait once the network is good. It adds up the client's retry, the views
 * of faulty primaries with their doubled timeouts, resends at ticks, the protocol's phases and the requests
 * ahead. The bound is generous: a correct PBFT always answers within it.
 */
import { quotaOf, type TimeUs, type WaitConfig } from '../kit/index.ts';
import { idleTicks, limits, ticksBeforeResend } from './limits.ts';
import { configuredQuorum } from './options.ts';
import { tickLength } from './recovery/status.ts';
import { backedOff } from './view-change/mode.ts';

/** Message delays of one view: VIEW-CHANGE, NEW-VIEW, PRE-PREPARE, PREPARE, COMMIT, and a fetched body. */
const viewDelays = 8;
/** Message delays until the whole window has advanced: PRE-PREPARE, PREPARE, COMMIT, CHECKPOINT. */
const windowDelays = 4;

export function progressBound(config: WaitConfig): TimeUs {
  const { replicas, options, longestTimer, longestDelay } = config;
  const longestTimeout = backedOff(options.requestTimeout, Number.POSITIVE_INFINITY);
  if (viewDelays * longestDelay > longestTimeout) return Number.POSITIVE_INFINITY;
  const tick = tickLength(config);
  const timeout = Math.max(longestTimer, options.requestTimeout);
  const start = options.clientRetry + longestDelay + idleTicks * tick + resendTime(config);
  /** The replica that executes the request may have to fetch a state first. */
  const fetch = 2 * resendTime(config) + viewDelays * longestDelay;
  /** All replicas outside the quorum may be down, and their views still have to time out. */
  const bad = Math.max(0, replicas - configuredQuorum(config));
  const views = viewsTime(config, timeout, bad + 2);
  return start + views + queueTime(config, timeout) + fetch + missedTime(config);
}

/** A resend waits for the tick that finds a full tick elapsed, on both sides. */
function resendTime({ options, longestDelay }: WaitConfig): TimeUs {
  return 2 * (ticksBeforeResend + 1) * tickLength({ options }) + 4 * longestDelay;
}

/**
 * The time of consecutive views, each with twice the timeout of the previous one, until `longEnough` of them
 * had a sufficient timeout. A timeout that is too short for the delays fails even under a correct primary.
 */
function viewsTime(config: WaitConfig, first: TimeUs, longEnough: number): TimeUs {
  const work = resendTime(config) + viewDelays * config.longestDelay;
  let total = 0;
  let timeout = first;
  for (let views = 0; views < longEnough; timeout *= 2) {
    total += timeout + work;
    if (timeout >= work) views++;
  }
  return total;
}

/**
 * The time for the requests ahead. A correct primary orders a whole window of them at once. A lying primary
 * may take the full timeout for each one. If the timeout is too short for a window, each request costs a view
 * change.
 */
function queueTime(config: WaitConfig, timeout: TimeUs): TimeUs {
  const { options, longestDelay, ahead, liars } = config;
  const { checkpointInterval, windowSlots, requestTimeout } = options;
  const windowTime = windowDelays * longestDelay;
  if (requestTimeout <= windowTime) return ahead * viewsTime(config, requestTimeout, 1);
  if (liars > 0) return ahead * timeout;
  const window = windowSlots - (windowSlots % checkpointInterval);
  return Math.ceil(ahead / window) * windowTime;
}

/**
 * The time to obtain the slots that a replica lacks. Each answer to its STATUS brings some of them, and one
 * state transfer replaces everything below the window.
 */
function missedTime({ options, missed, longestDelay }: WaitConfig): TimeUs {
  const perAnswer = quotaOf(options, limits.statusCertificates);
  const answers = Math.ceil(Math.min(missed, options.windowSlots) / perAnswer);
  return answers * (idleTicks * tickLength({ options }) + 2 * longestDelay);
}
