/** How long a replica waits. The timeouts grow with each round, so that they exceed any delay in the end. */
import {
  type OwnOptions,
  ownValues,
  type StepContext,
  type TimeUs,
  type View,
  waitingTime,
} from '../kit/index.ts';

export const ownOptions = {
  timeoutProposeMs: {
    ...waitingTime(300, 'How long a replica waits for the proposal of round 0.'),
    label: 'Proposal timeout',
  },
  timeoutVotesMs: {
    ...waitingTime(150, 'How long it waits for more votes of a divided quorum.'),
    label: 'Vote timeout',
  },
  timeoutDeltaMs: {
    ...waitingTime(100, 'How much longer both are in each further round.', 0),
    label: 'Increase in each round',
    shared: true,
  },
} satisfies OwnOptions;

export interface Timeouts {
  /** timeoutPropose(round) */
  readonly propose: TimeUs;
  /** timeoutPrevote(round) and timeoutPrecommit(round) */
  readonly votes: TimeUs;
  /** Between two STATUS messages while a request waits. */
  readonly status: TimeUs;
}

/** The time between two STATUS messages while no request waits. */
export function idleStatusTime({ status }: Timeouts): TimeUs {
  return 5 * status;
}

/** The paper's timeoutX(r) = initTimeoutX + r · timeoutDelta. */
export function timeoutsOf(round: View, { options }: Pick<StepContext, 'options'>): Timeouts {
  const { timeoutPropose, timeoutVotes, timeoutDelta } = options.own ?? ownValues(ownOptions);
  const more = round * Number(timeoutDelta);
  return {
    propose: Number(timeoutPropose) + more,
    votes: Number(timeoutVotes) + more,
    status: options.requestTimeout,
  };
}
