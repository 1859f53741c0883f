/** The steps of Mysticeti: which handler takes which input, and what is checked before. */
import {
  type Done,
  type Inspect,
  keepWaiting,
  type Refusal,
  type Request,
  receiveRequest,
  recheck,
  refusal,
  runActions,
  type StepContext,
  type Steps,
} from '../kit/index.ts';
import { execute, offer, onApplied } from './accept.ts';
import { type Block, type MysticetiMessage, messages } from './messages.ts';
import { advance, whatWasMissing } from './propose.ts';
import { timesOut } from './reasons.ts';
import { fetch, onAsked, onHistory, onRecover, sendAgain, sendStatus } from './recovery.ts';
import { cite, refuse, rules } from './rules.ts';
import {
  batchSize,
  chart,
  committeeOf,
  initialState,
  type MysticetiState,
  type Recheck,
  type Turn,
} from './state.ts';

export const steps: Steps<MysticetiMessage, MysticetiState, Recheck> = {
  init: initialState,
  start(turn) {
    chart.start(turn);
  },
  receive: {
    REQUEST: (turn, request) =>
      receiveRequest(turn, request, { rules, view: turn.state.last?.by ?? 0, add: addRequest }),
    BLOCK(turn, block, from) {
      const why = offer(turn, block, from);
      if (why !== null) refuse(turn, why, { author: block.replica, round: block.round });
    },
    FETCH: onAsked,
    STATUS: onAsked,
    HISTORY: onHistory,
  },
  fire(turn, timer) {
    runActions(turn, chart.fire(turn, timer), { stopWaiting, sendAgain, sendStatus, fetch });
  },
  applied: onApplied,
  recover: onRecover,
  look: (turn, what) => (what === 'execute' ? execute(turn) : advance(turn)),
  judge: validateMessage,
};

function addRequest(turn: Turn, request: Request): Done {
  if (keepWaiting(turn, request, turn.state.graph.layers.length)) recheck(turn, 'advance');
}

function stopWaiting(turn: Turn): Done {
  const { state, ctx } = turn;
  const lack = whatWasMissing(state, ctx);
  cite(turn, 'timeout', { self: ctx.self, round: state.round, case: lack }, () => timesOut(turn, lack));
  recheck(turn, 'advance');
}

function validateMessage(message: MysticetiMessage, ctx: StepContext, inspect: Inspect): Refusal | null {
  if (message.type !== 'HISTORY')
    return (
      messages.judgeSignatures(message, ctx) ??
      (message.type === 'BLOCK' ? validateBlock(message, ctx) : null)
    );
  for (const block of message.blocks) {
    const bad = inspect(block, ctx);
    if (bad !== null) return bad;
  }
  return null;
}

/** One reference for each author is Sui's rule. A vote is then simply a reference. */
function validateBlock({ replica, round, parents, payload }: Block, ctx: StepContext): Refusal | null {
  const isTidy =
    new Set(parents.map((parent) => parent.replica)).size === parents.length &&
    parents.every((parent) => parent.round < round) &&
    (round === 1 || parents[0]?.replica === replica);
  if (!isTidy) return refusal('bad-references');
  const [count, needed] = [
    parents.filter((parent) => parent.round === round - 1).length,
    committeeOf(ctx).quorum,
  ];
  if (round > 1 && count < needed) return refusal('too-few-references', { count, needed });
  const [clients, max] = [new Set(payload.map(({ client }) => client)).size, batchSize(ctx)];
  return clients < payload.length || clients > max ? refusal('bad-payload', { most: max }) : null;
}
