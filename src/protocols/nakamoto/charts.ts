/** The statechart of a miner. It holds whether the miner works, and starts and stops its two timers. */
import { createChart, setup, type TimeUs } from '../kit/index.ts';

/** Until this miner finds its next block, and until it tells the others how long its chain is. */
export interface Times {
  readonly mining: TimeUs;
  readonly status: TimeUs;
}

const miner = setup({
  types: { context: {} as Times, events: {} as { type: 'waited' | 'drained' } },
  actions: { find: () => {}, tell: () => {} },
  delays: { mining: ({ context }) => context.mining, status: ({ context }) => context.status },
}).createMachine({
  id: 'miner',
  type: 'parallel',
  context: { mining: 1, status: 1 },
  states: {
    work: {
      meta: { label: 'Mining' },
      initial: 'resting',
      states: {
        resting: {
          meta: { label: 'idle' },
          description: 'Real miners never stop. In this model, honest ones rest while no payment waits.',
          on: { waited: { target: 'mining', meta: { label: 'a payment waits' } } },
        },
        mining: {
          meta: { label: 'mining' },
          description: 'Looks for a block that extends the longest chain.',
          after: { mining: { target: 'resting', actions: 'find', meta: { label: 'it finds a block' } } },
          on: { drained: { target: 'resting', meta: { label: 'no payment waits' } } },
        },
      },
    },
    talk: {
      meta: { label: 'Gossip' },
      initial: 'quiet',
      states: {
        quiet: {
          meta: { label: 'listening' },
          description: 'Tells the others now and then how long its chain is.',
          after: {
            status: {
              target: 'quiet',
              reenter: true,
              actions: 'tell',
              meta: { label: 'time to announce its chain' },
            },
          },
        },
      },
    },
  },
});

export const minerChart = createChart(miner);
