/**
 * The statechart of a replica's current round. It holds the paper's `step` and its three timeouts, and the
 * state has no other copy of them. Entering a state schedules its timeout, and leaving the state stops it. A
 * new round leaves all states, so no timeout of an old round can fire (L58, L62, L66).
 */
import { createChart, setup } from '../kit/index.ts';
import { idleStatusTime, type Timeouts } from './timeouts.ts';

const machine = setup({
  types: {
    context: {} as Timeouts,
    events: {} as { type: 'began' | 'waited' | 'prevoted' | 'polkaAny' | 'precommitted' | 'precommitAny' },
  },
  // `onTimer` in steps.ts performs them.
  actions: { onTimeoutPropose() {}, onTimeoutPrevote() {}, onTimeoutPrecommit() {}, sendStatus() {} },
  delays: {
    timeoutPropose: ({ context }) => context.propose,
    timeoutPrevote: ({ context }) => context.votes,
    timeoutPrecommit: ({ context }) => context.votes,
    status: ({ context }) => context.status,
    'idle-status': ({ context }) => idleStatusTime(context),
  },
}).createMachine({
  id: 'round',
  type: 'parallel',
  context: { propose: 1, votes: 1, status: 1 },
  on: {
    began: {
      target: ['.step.propose', '.precommits.few', '.gossip.resting'],
      description: 'A round begins.',
      meta: { label: 'a new round' },
    },
  }, // L13
  states: {
    step: {
      meta: { label: 'Step' },
      initial: 'propose',
      states: {
        propose: {
          meta: { label: 'propose' },
          initial: 'idle',
          on: { prevoted: { target: 'prevote', meta: { label: 'it prevotes on a proposal' } } }, // L27, L33
          states: {
            idle: {
              meta: { label: 'idle' },
              description: 'In this model, a replica without a request only votes on what others propose.',
              on: { waited: { target: 'waiting', meta: { label: 'a request waits' } } }, // L21
            },
            waiting: {
              meta: { label: 'waiting' },
              description: 'A request waits. The leader of the round has to propose a value in time.',
              // L58, L60
              after: {
                timeoutPropose: {
                  target: '#round.step.prevote',
                  actions: 'onTimeoutPropose',
                  meta: { label: 'no proposal in time' },
                },
              },
            },
          },
        },
        prevote: {
          meta: { label: 'prevote' },
          initial: 'few',
          // L41, L46
          on: { precommitted: { target: 'precommit', meta: { label: '{toPrepare:matching PREVOTE}' } } },
          states: {
            few: {
              meta: { label: 'no quorum' },
              description: 'Prevoted. Most PREVOTEs are still missing.',
              // L35
              on: { polkaAny: { target: 'polkaAny', meta: { label: '{toPrepare:PREVOTE} of any kind' } } },
            },
            polkaAny: {
              meta: { label: 'mixed votes' },
              description: 'A quorum has prevoted, but not for one value. The others get some more time.',
              // L62, L64
              after: {
                timeoutPrevote: {
                  target: '#round.step.precommit',
                  actions: 'onTimeoutPrevote',
                  meta: { label: 'the timer expires' },
                },
              },
            },
          },
        },
        precommit: {
          meta: { label: 'precommit' },
          description: 'Precommitted. The round ends with a decision or with the next round.',
        },
      },
    },
    // L47 holds in any step, so it has a region of its own.
    precommits: {
      meta: { label: 'Precommits' },
      initial: 'few',
      states: {
        few: {
          meta: { label: 'no quorum' },
          description: 'Most PRECOMMITs are still missing.',
          // L48
          on: { precommitAny: { target: 'precommitAny', meta: { label: '{quorum:PRECOMMIT} of any kind' } } },
        },
        precommitAny: {
          meta: { label: 'mixed votes' },
          description: 'A quorum has precommitted, but not one value. The others get some more time.',
          // L66
          after: {
            timeoutPrecommit: {
              target: 'few',
              actions: 'onTimeoutPrecommit',
              meta: { label: 'the timer expires' },
            },
          },
        },
      },
    },
    // This region is not in the paper. It begins again with every round, so only a long round has a STATUS.
    gossip: {
      meta: { label: 'Gossip' },
      initial: 'resting',
      states: {
        resting: {
          meta: { label: 'idle' },
          description: 'No request waits. The replica seldom tells the others how far it is.',
          after: {
            'idle-status': {
              target: 'resting',
              reenter: true,
              actions: 'sendStatus',
              meta: { label: 'time for a STATUS' },
            },
          },
          on: { waited: { target: 'asking', meta: { label: 'a request waits' } } },
        },
        asking: {
          meta: { label: 'request waiting' },
          description: 'A request waits. If the slot takes long, the replica asks for what it lacks.',
          after: {
            status: {
              target: 'asking',
              reenter: true,
              actions: 'sendStatus',
              meta: { label: 'time for a STATUS' },
            },
          },
        },
      },
    },
  },
});

export const roundChart = createChart(machine);
