/**
 * Figure 4 as a statechart. It alone holds the role of a server, and it starts and stops every timer. The
 * rules send it signals, and `steps.ts` performs the action that it names when a timer runs out.
 */
import {
  type ChartStateOf,
  createChart,
  type Done,
  driverOf,
  moveMode,
  randomTime,
  setup,
  type TimeUs,
  type TurnOf,
} from '../kit/index.ts';
import { isPlanted } from './rules.ts';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';
export type Times = { readonly election: TimeUs; readonly heartbeat: TimeUs; readonly lease: TimeUs };

const deposed = {
  target: 'follower',
  description: 'Saw a higher term, is no member any more, or heard no quorum.',
} as const;
const led = {
  target: 'follower.loyal',
  description: 'Heard a leader, with CheckQuorum or the thesis’s pre-vote.',
} as const;

const machine = setup({
  types: {
    context: {} as Times,
    events: {} as { type: 'heard' | 'led' | 'deposed' | 'cleared' | 'elected' | 'sent' },
  },
  actions: { campaign: () => {}, heartbeat: () => {} },
  // `election` and `candidacy` are both the election timeout: a timer belongs to one state.
  delays: {
    election: ({ context }) => context.election,
    candidacy: ({ context }) => context.election,
    heartbeat: ({ context }) => context.heartbeat,
    lease: ({ context }) => context.lease,
  },
}).createMachine({
  id: 'role',
  initial: 'follower',
  context: { election: 1, heartbeat: 1, lease: 1 },
  states: {
    follower: {
      meta: { label: 'follower' },
      description: 'Stores what the leader sends.',
      after: { election: { target: 'electing', actions: 'campaign', meta: { label: 'election timeout' } } },
      on: {
        heard: {
          target: 'follower',
          reenter: true,
          description: 'Heard a leader, or gave a vote.',
          meta: { label: 'it hears a leader or gives a vote' },
        },
        led: { ...led, reenter: true, meta: { label: 'it hears a leader' } },
      },
      initial: 'open',
      states: {
        open: {
          meta: { label: 'following' },
          description: 'It follows the leader, if there is one, and answers any candidate.',
        },
        loyal: {
          meta: { label: 'in lease' },
          description: 'Has heard its leader within T. It refuses pre-votes, and with CheckQuorum votes too.',
          after: { lease: { target: 'open', meta: { label: 'the lease ends' } } },
        },
      },
    },
    electing: {
      meta: { label: 'election' },
      description: 'Hears no leader. A quick pre-vote and the election share one timeout.',
      after: {
        candidacy: {
          target: 'electing',
          reenter: true,
          actions: 'campaign',
          meta: { label: 'election timeout' },
        },
      },
      on: {
        heard: {
          target: 'follower',
          description: 'Heard a leader, or gave a vote.',
          meta: { label: 'it hears a leader or gives a vote' },
        },
        led: { ...led, meta: { label: 'it hears a leader' } },
        deposed: { ...deposed, meta: { label: 'it steps down' } },
      },
      initial: 'pre-candidate',
      states: {
        'pre-candidate': {
          meta: { label: 'pre-candidate' },
          description: 'Asks whether it could win. Without pre-votes, it goes on at once.',
          on: {
            cleared: {
              target: 'candidate',
              description: 'A quorum would vote for it.',
              meta: { label: 'it wins or skips the pre-vote' },
            },
          },
        },
        candidate: {
          meta: { label: 'candidate' },
          description: 'Has begun a term, and asks all replicas for their votes.',
          on: {
            elected: {
              target: '#role.leader',
              description: 'A quorum has voted for it.',
              meta: { label: '{quorum:vote}' },
            },
          },
        },
      },
    },
    leader: {
      meta: { label: 'leader' },
      description: 'Orders the requests, and sends its log to the others.',
      after: {
        heartbeat: { target: 'leader', reenter: true, actions: 'heartbeat', meta: { label: 'a heartbeat' } },
      },
      on: {
        sent: {
          target: 'leader',
          reenter: true,
          description: 'Sent new entries to all.',
          meta: { label: 'new entries' },
        },
        deposed: { ...deposed, meta: { label: 'it steps down' } },
      },
    },
  },
});

export const roleChart = createChart(machine);

type WithMode = { readonly mode: ChartStateOf<typeof roleChart> };
type RoleTurn = TurnOf<WithMode, unknown>;

export function roleOf({ mode: { phase } }: WithMode): Role {
  if (phase === 'leader') return phase;
  return 'electing' in phase ? phase.electing : 'follower';
}

export function isLoyal({ mode: { phase } }: WithMode): boolean {
  return phase !== 'leader' && 'follower' in phase && phase.follower === 'loyal';
}

/** §5.2: each election timeout is drawn anew from T to 2 T, so that two servers seldom campaign at once. */
function drawTimes({ ctx }: RoleTurn): Times {
  const { election, heartbeat, random } = ctx.options.own ?? {};
  let share = random === false ? ctx.self / ctx.replicas : ctx.draw('election');
  if (isPlanted(ctx, 'equal-timeouts')) share = 0;
  const lease = Number(election);
  return { election: randomTime(ctx, 'election', share), heartbeat: Number(heartbeat), lease };
}

/** Both move the chart, which starts the timer of the state that it enters. */
export const { signal: signalRole, fire: fireRole } = driverOf(roleChart, drawTimes);

/** A pre-candidate enters its state again, which draws a new timeout. It does not ask again. */
export function restartCandidacy(turn: RoleTurn): Done {
  fireRole(turn, 'candidacy');
}

/** A pre-candidate becomes a candidate. Its timer runs on, so this move draws no timeout. */
export function becomeCandidate(turn: RoleTurn): Done {
  moveMode(turn, roleChart.send(turn.state.mode, { type: 'cleared' }));
}
