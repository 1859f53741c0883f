/** The lies of Mysticeti, besides those that every protocol has. */
import {
  type Behaviour,
  countIn,
  defineEdits,
  type Effect,
  fixedField,
  keepWaiting,
  type LieOutcome,
  type LieTurn,
  type Message,
  perCopy,
  type Request,
  replicasIn,
  rivalClient,
  sendTo,
  sides,
  sidesOrHalves,
  sign,
} from '../kit/index.ts';
import { leaderOf } from './graph.ts';
import { BLOCK, type Block, type History, type MysticetiMessage, messages } from './messages.ts';
import type { MysticetiState } from './state.ts';

type Turn = LieTurn<MysticetiState>;

/** A round so early that every replica's turn to carry a request has come. */
const LONG_AGO = -1_000;

/**
 * A liar can leave references out. It cannot change one, because author, round and digest belong together.
 */
export const edits = defineEdits<MysticetiMessage, MysticetiState>(messages, {
  digests: () => [],
  own: {
    FETCH: (_, { wanted }) => [
      fixedField('wanted', wanted.length, 'a liar gains nothing by asking for less'),
    ],
    HISTORY: (_, { blocks }) => [fixedField('blocks', blocks.length, 'their authors have signed them')],
  },
});

export const behaviours: Readonly<Record<string, Behaviour<MysticetiState>>> = {
  equivocate: {
    title: 'signs two blocks in one round, one for each side',
    parameters: {
      ...sides('Who is shown the first block.', 'Who is shown the second block.'),
      ...rivalClient(
        'The client whose request its first twin waits for. It then makes no twins of empty blocks.',
      ),
      client: {
        kind: 'client',
        optional: true,
        inFilesOnly: true,
        says: 'The client whose requests it carries at once, without waiting for its turn.',
      },
    },
    // A replica carries a request only after it has waited for its turn, so the liar backdates the arrival.
    inbound({ input, state }, { parameters }) {
      const request = findHurried(input, parameters);
      const turn = { state };
      if (request !== null) keepWaiting(turn, request, LONG_AGO);
      return { input, state: turn.state };
    },
    outbound: equivocate,
  },
  'withhold-block': {
    title: 'shows the block with which it leads only to some',
    parameters: { to: { kind: 'replicas', optional: true, says: 'Who gets it. Default: the next replica.' } },
    outbound({ effects, memory, parameters, ctx }) {
      const { self, replicas } = ctx;
      const shown: readonly unknown[] = parameters['to']
        ? replicasIn(parameters['to'], ctx)
        : [(self + 1) % replicas];
      const isSecret = (block: Block): boolean => block.replica === self && leads(block, ctx);
      const hides = (message: Message): boolean =>
        message.type === 'HISTORY'
          ? (message as History).blocks.some(isSecret)
          : isBlock(message) && isSecret(message);
      const told = perCopy(effects, ctx, (copy) =>
        hides(copy.message) && !shown.includes(copy.to) ? [] : [copy],
      );
      return { effects: told, memory };
    },
  },
  'leave-out': {
    title: 'leaves one leader out of its references',
    parameters: {
      leader: {
        kind: 'count',
        least: 0,
        most: 127,
        optional: true,
        says: 'Whom it leaves out. Default: R1.',
      },
    },
    // It ignores that leader's block, and does not wait for it. Later it fetches the block like anybody.
    hears: (input, turn) =>
      input.kind !== 'message' ||
      !isBlock(input.message) ||
      input.message.replica !== targetLeader(turn) ||
      !leads(input.message, turn.ctx),
    outbound(turn) {
      const { effects, memory, state, ctx } = turn;
      if (leaderOf(state.round, ctx) !== targetLeader(turn)) return { effects, memory };
      const hasty = (effect: Effect): Effect =>
        effect.kind === 'arm' && effect.timer === 'timeout' ? { ...effect, after: 1 } : effect;
      return { effects: effects.map(hasty), memory };
    },
  },
};

function findHurried(input: Turn['input'], parameters: Turn['parameters']): Request | null {
  if (input.kind !== 'message' || input.from !== parameters.client) return null;
  const request = input.message as Request | null; // a client sends only well-formed messages
  return request?.type === 'REQUEST' ? request : null;
}

/** The block that side `b` has not got yet. Null before the wait for a rival, and "over" after it. */
type Wait = Block | 'over' | null;

/** A request starts a block at once, so a rival that was sent at the same time comes a moment too late. */
function equivocate(turn: Turn): LieOutcome {
  const { state, parameters, ctx } = turn;
  const { a, b } = sidesOrHalves(parameters, ctx);
  const isRivalLate =
    parameters.rival !== undefined &&
    !state.waiting.some(({ request }) => request.client === parameters.rival);
  let wait = turn.memory as Wait; // as the last turn returned it
  const effects: Effect[] = [];
  if (isBlock(wait) && (!isRivalLate || state.round > wait.round)) {
    effects.push(...sendTo(b, [createRival(wait, turn) ?? wait]));
    wait = 'over';
  }
  const isHurried = findHurried(turn.input, parameters) !== null;
  for (const effect of turn.effects) {
    // The request waits already, so the protocol takes it for a repeat.
    if (isHurried && effect.kind === 'refuse') continue;
    const block = effect.kind === 'broadcast' && isBlock(effect.message) ? effect.message : null;
    const rival = block && createRival(block, turn);
    if (block === null || rival === null) {
      effects.push(effect);
      continue;
    }
    const startsWait = wait === null && isRivalLate;
    effects.push(...sendTo(a, [block]), ...sendTo(startsWait ? [] : b, [rival]));
    if (parameters.rival !== undefined) wait = startsWait ? block : (wait ?? 'over');
  }
  return { effects, memory: wait };
}

function isBlock(message: unknown): message is Block {
  return (message as Message | null)?.type === 'BLOCK' && messages.isWellFormed(message);
}

function leads({ replica, round }: Block, ctx: Pick<Turn['ctx'], 'replicas'>): boolean {
  return leaderOf(round, ctx) === replica;
}

function targetLeader({ parameters, ctx }: Pick<Turn, 'parameters' | 'ctx'>): number {
  return countIn(parameters['leader'], [0, ctx.replicas - 1], 1);
}

/** The same block with other requests. Null where a second block would change nothing. */
function createRival(block: Block, { state, parameters, ctx }: Turn): Block | null {
  const { round, parents, payload } = block;
  const other = state.waiting.map(({ request }) => request).findLast((request) => !payload.includes(request));
  const twinsEmptyBlock = other !== undefined && leads(block, ctx) && parameters.rival === undefined;
  if (payload.length === 0 && !twinsEmptyBlock) return null;
  return sign(ctx, BLOCK, { round, parents, payload: other === undefined ? [] : [other] });
}
