/**
 * Mining (Nakamoto 2008, §4). A clock says when a miner finds its next block: the time is random, and the
 * past does not count. At that moment the miner searches for the number that proves its work.
 */
import { type Done, driverOf, quotaOf, type StepContext } from '../kit/index.ts';
import { minerChart } from './charts.ts';
import { nextPayload } from './mempool.ts';
import { type Block, createNonceHasher, hasWork, maxPayload, type Template } from './messages.ts';
import { blockTime, type Turn } from './state.ts';

export const clock = driverOf(minerChart, ({ state, ctx }: Turn) => ({
  mining: state.luck,
  status: blockTime(ctx),
}));

/** Mines while a payment waits, until a tie is decided, or always. */
export function mine(turn: Turn): Done {
  const { waiting, earlier, tiedAt, tip } = turn.state;
  const wants =
    waiting.length + earlier.length > 0 || tiedAt === tip.length || turn.ctx.options.own?.always === true;
  if (isMining(turn.state) === wants) return;
  if (wants) turn.state = { ...turn.state, luck: drawLuck(turn.ctx) };
  clock.signal(turn, wants ? 'waited' : 'drained');
}

export function isMining({ mode }: Turn['state']): boolean {
  return mode.phase.work === 'mining';
}

/** All miners together find a block in the time of a block, so each one needs as many times longer. */
export function drawLuck(ctx: StepContext): number {
  return Math.ceil(blockTime(ctx) * ctx.replicas * exponential(ctx));
}

/** The timer of a liar who mines although no payment waits for it. */
export const overtime = 'overtime';

/**
 * Draws from the exponential law with mean 1 by comparisons alone, so all machines agree (von Neumann 1951).
 */
function exponential(ctx: StepContext): number {
  for (let whole = 0; ; whole++) {
    const first = ctx.draw('mining');
    let falling = 1;
    for (let last = first, next = ctx.draw('mining'); next < last; next = ctx.draw('mining')) {
      last = next;
      falling++;
    }
    if (falling % 2 === 1) return whole + first;
  }
}

/** The next block of the longest chain, with its proof of work. */
export function nextBlock({ state, ctx }: Turn): Block {
  const { digest: parent, length } = state.tip;
  const payload = nextPayload(state).slice(0, quotaOf(ctx.options, maxPayload));
  return proveWork({ height: length + 1, parent, payload, replica: ctx.self });
}

export function proveWork(template: Template): Block {
  const digestAt = createNonceHasher(template);
  let nonce = 0;
  while (!hasWork(digestAt(nonce))) nonce++;
  return { type: 'BLOCK', ...template, nonce };
}
