/** Nakamoto's steps: which handler takes which input, and what is checked before. */
import {
  answerFetch,
  answerStatus,
  askAgain,
  atPlace,
  broadcast,
  type ClientId,
  chainAbove,
  type Done,
  type Place,
  quotaOf,
  type Refusal,
  type ReplicaId,
  type Report,
  refusal,
  runActions,
  type Stable,
  type StepContext,
  type Steps,
  settle,
  type TimerName,
} from '../kit/index.ts';
import { chain, onAnswer, onRecheck, takeBlock } from './chain.ts';
import { keepEarlier, passOn, takeRequest } from './mempool.ts';
import { type Block, blockDigest, hasWork, messages, type NakamotoMessage } from './messages.ts';
import { clock, mine, nextBlock, overtime } from './mining.ts';
import { mines } from './reasons.ts';
import { cite, isPlanted } from './rules.ts';
import { initialState, type NakamotoState, type Recheck, statusOf, type Turn } from './state.ts';

/**
 * Blocks sent in answer to one STATUS, oldest first. The number of stored blocks needs no bound, because each
 * takes work.
 */
export const maxAnswers = 16;

export const steps: Steps<NakamotoMessage, NakamotoState, Recheck> = {
  init: () => initialState,
  start,
  receive: {
    REQUEST: (turn, request) => takeRequest(turn, request, mine),
    BLOCK: takeBlock,
    'FETCH-BLOCK': (turn, { digest }, from) => answerFetch(chain, turn, digest, from),
    STATUS: onStatus,
  },
  fire,
  applied: onAnswer,
  recover,
  look: onRecheck,
  judge: validateMessage,
};

/** The empty execution shows the state before the first block, to which a replica may have to return. */
function start(turn: Turn): Done {
  clock.start(turn);
  turn.state = { ...turn.state, pending: { slot: 0, execute: [] } };
  turn.effects.push({ kind: 'execute', slot: 0, commands: [] }, { kind: 'rollback' });
  mine(turn);
}

function onStatus(turn: Turn, status: Report, from: ReplicaId): Done {
  const most = quotaOf(turn.ctx.options, maxAnswers);
  answerStatus(chain, turn, status, from, { most, isProved: ({ length }) => length > 0 });
  const { tip } = turn.state;
  // Only another block decides a tie. If all miners rested, both chains would stay.
  if (status.length !== tip.length || status.tip === tip.digest) return;
  turn.state = { ...turn.state, tiedAt: tip.length };
  mine(turn);
}

function fire(turn: Turn, timer: TimerName): Done {
  if (timer === overtime) return find(turn);
  runActions(turn, clock.fire(turn, timer), { tell, find });
}

function find(turn: Turn): Done {
  const { self } = turn.ctx;
  const block = nextBlock(turn);
  const { height, nonce, payload } = block;
  const digest = blockDigest(block);
  cite(turn, 'found', { self, digest, height, nonce, requests: payload.length }, () =>
    mines(turn.state, digest),
  );
  takeBlock(turn, block, self);
  broadcast(turn, block);
  mine(turn);
}

/** Any message can be lost, so a miner repeats what it has and what it lacks. */
function tell(turn: Turn): Done {
  broadcast(turn, statusOf(turn.state));
  askAgain(turn, Number.POSITIVE_INFINITY);
  passOn(turn);
}

/** A new process finds its blocks on disk, parents first, and executes the confirmed ones again. */
function recover(turn: Turn, stable: Stable): Done {
  const final = (stable.final ?? initialState.final) as Pick<Place, 'digest' | 'length'>;
  turn.state = { ...initialState, replayTo: final.length };
  start(turn);
  const keys = Object.keys(stable).filter((key) => key.startsWith('block/'));
  const blocks = keys.map((key) => stable[key] as Block).sort((a, b) => a.height - b.height);
  // At a tie the first chain stays. That must be the one whose blocks this replica had confirmed.
  const afterFinal = new Set([final.digest]);
  for (const block of blocks) if (afterFinal.has(block.parent)) afterFinal.add(blockDigest(block));
  const rank = (block: Block): number => 2 * block.height + (afterFinal.has(blockDigest(block)) ? 0 : 1);
  for (const block of blocks.sort((a, b) => rank(a) - rank(b))) takeBlock(turn, block, turn.ctx.self);
  settle(turn, onRecheck);
  forgetCases(turn);
  const { tree, tip } = turn.state;
  const longest = new Set(chainAbove(tree, atPlace(tree, tip), 0).map(({ proposal }) => proposal));
  keepEarlier(
    turn,
    blocks.flatMap((block) => (longest.has(block) ? [] : block.payload)),
  );
  tell(turn);
}

/** A restart goes through old blocks again. Their forks are no news for the caption. */
function forgetCases({ effects }: Turn): Done {
  for (const [index, effect] of effects.entries()) {
    if (effect.kind !== 'cite') continue;
    const { case: _case, ...because } = effect.because;
    effects[index] = { ...effect, because };
  }
}

function validateMessage(message: NakamotoMessage, ctx: StepContext): Refusal | null {
  if (message.type === 'BLOCK') {
    const { height, payload } = message;
    const digest = blockDigest(message);
    if (!hasWork(digest) && !isPlanted(ctx, 'work-unchecked'))
      return refusal('no-work', { found: digest.slice(-2) });
    const last = new Map<ClientId, number>();
    for (const { client, timestamp } of payload) {
      if (timestamp <= (last.get(client) ?? -1)) return refusal('payload-repeats-client', { height });
      last.set(client, timestamp);
    }
  }
  return messages.judgeSignatures(message, ctx);
}
