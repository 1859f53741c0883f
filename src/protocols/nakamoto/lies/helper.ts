/**
 * A liar that mines for the secret chain of another one, as a member of a mining pool does. The other liar
 * sends it that chain and decides when to publish. The helper only adds empty blocks to it.
 */
import {
  type Behaviour,
  type Effect,
  type Input,
  type LieOutcome,
  replicasIn,
  saysOnly,
} from '../../kit/index.ts';
import { type Block, blockDigest } from '../messages.ts';
import { drawLuck, overtime, proveWork } from '../mining.ts';
import { cite } from '../rules.ts';
import { confirmationsOf, type NakamotoState } from '../state.ts';
import { getMessage, type MinerTurn, rest, withScaledTimers } from './hiding.ts';

interface Job {
  /** The last block of the secret chain. */
  readonly tip: Block;
  /** At this length, the secret chain can undo the confirmed payment. */
  readonly enough: number;
}

type Setting = Pick<MinerTurn, 'parameters' | 'ctx'>;

export const helper: Pick<Required<Behaviour<NakamotoState>>, 'hears' | 'outbound'> = {
  hears(input, turn) {
    if (turn.memory === 'over') return true;
    if (input.kind === 'timer') return input.timer === 'status';
    return turn.memory === null || isFromRacer(input, turn);
  },
  outbound(turn) {
    const outcome = turn.memory === 'over' ? turn : help(turn);
    return { effects: withScaledTimers(turn, outcome.effects), memory: outcome.memory };
  },
};

function help(turn: MinerTurn): LieOutcome {
  const { input, ctx } = turn;
  // Between its start and its end, the memory of this lie is the job.
  const job = turn.memory as Job | null;
  if (job !== null && isFromRacer(input, turn) && getMessage(input).type === 'STATUS')
    return { effects: [...turn.effects, rest], memory: 'over' };
  const next = readJob(turn, job);
  const said = { effects: [...(next === null ? turn : saysOnly(turn)).effects] };
  const timer = input.kind === 'timer' ? input.timer : null;
  // The timer of the honest miner is kept running, because it is needed again when the lie ends.
  if (timer === 'mining') said.effects.push({ kind: 'arm', timer, after: drawLuck(ctx) });
  if (next === null) return { effects: said.effects, memory: null };
  if (timer === overtime) {
    const message = proveWork({
      height: next.tip.height + 1,
      parent: blockDigest(next.tip),
      payload: [],
      replica: ctx.self,
    });
    const [to = ctx.self] = replicasIn(turn.parameters.for, ctx);
    cite(said, 'helps', { self: ctx.self, height: message.height, racer: to });
    said.effects.push({ kind: 'send', to, message });
  } else if (next !== job) said.effects.push(setTimer(turn, next));
  return { effects: said.effects, memory: next };
}

/** The job begins with the block that holds the rival payment, and follows each higher block. */
function readJob(turn: MinerTurn, job: Job | null): Job | null {
  const { input, parameters, ctx } = turn;
  const message = getMessage(input);
  if (!isFromRacer(input, turn) || message.type !== 'BLOCK' || !isAccepted(turn)) return job;
  // The protocol has checked the form of the message.
  const tip = message as Block;
  if (job !== null) return tip.height > job.tip.height ? { ...job, tip } : job;
  const hasRival = tip.payload.some(({ client }) => client === (parameters.rival ?? 'c1'));
  return hasRival ? { tip, enough: tip.height + confirmationsOf(ctx) } : null;
}

function isAccepted({ effects }: MinerTurn): boolean {
  return effects.every(({ kind }) => kind !== 'refuse');
}

/** Finding a block has no memory, so a new draw for each job is as fair as one timer for all of them. */
function setTimer({ ctx }: MinerTurn, { tip, enough }: Job): Effect {
  return tip.height < enough ? { kind: 'arm', timer: overtime, after: drawLuck(ctx) } : rest;
}

function isFromRacer(input: Input, { parameters, ctx }: Setting): boolean {
  return input.kind === 'message' && input.from === replicasIn(parameters.for, ctx)[0];
}
