/**
 * The private double spend (Nakamoto 2008, §11). From a payment on, the liar mines a chain without it, and
 * tells nobody. An honest copy of the liar follows the public chain. The liar shows its chain when the
 * payment counts there and its own chain is longer. It tries this once.
 */

import { type Behaviour, type Copy, type Effect, type LieOutcome, saysOnly } from '../../kit/index.ts';
import type { Block } from '../messages.ts';
import { drawLuck, isMining, overtime } from '../mining.ts';
import { cite } from '../rules.ts';
import type { NakamotoState } from '../state.ts';
import {
  getMessage,
  getPayer,
  hopeless,
  isPayment,
  type MinerTurn,
  maxHeight,
  maxHidden,
  minedBlocks,
  percent,
  publishBlocks,
  rest,
  withScaledTimers,
} from './hiding.ts';

interface Race {
  readonly copy: Copy | null;
  /** The length of the public chain. */
  readonly others: number;
  readonly isPaid: boolean;
  readonly hidden: readonly Block[];
}

export const doubleSpend: Behaviour<NakamotoState> = {
  title: 'mines a secret chain without a payment, to undo it',
  parameters: {
    client: { kind: 'client', optional: true, says: 'Whose next payment it leaves out. Default: c0.' },
    percent,
  },
  hears(input, { memory, parameters }) {
    if (memory === 'over') return true;
    return !isPayment(input, parameters) && (memory === null || getMessage(input).type !== 'BLOCK');
  },
  outbound(turn) {
    const isOn = turn.memory === null ? isPayment(turn.input, turn.parameters) : turn.memory !== 'over';
    const { effects, memory } = isOn ? run(turn, raceAfter(turn)) : turn;
    return { effects: withScaledTimers(turn, effects), memory };
  },
};

function raceAfter(turn: MinerTurn): Race {
  const start = { copy: null, others: turn.before.tip.length, isPaid: false, hidden: [] };
  // Between its start and its end, the memory of this lie is the race.
  const race = (turn.memory as Race | null) ?? start;
  if (turn.input.kind !== 'message') return { ...race, hidden: [...race.hidden, ...minedBlocks(turn)] };
  const { copy, effects } = turn.again(race.copy, turn.input);
  const isPaid = effects.some((effect) => effect.kind === 'reply' && effect.to === getPayer(turn.parameters));
  return { ...race, copy, others: Math.max(race.others, maxHeight(effects)), isPaid: race.isPaid || isPaid };
}

function run(turn: MinerTurn, race: Race): LieOutcome {
  const { state, ctx, input } = turn;
  const { others, isPaid, hidden } = race;
  const { length } = state.tip;
  const said = { effects: [...saysOnly(turn).effects] };
  const score = { self: ctx.self, length, others };
  const shows = length > others && (isPaid || hidden.length >= maxHidden);
  // Other miners may rest when the payment counts. A race against nobody would prove nothing.
  const isLost = others - length >= hopeless || (isPaid && ctx.options.own?.always !== true);
  if (shows || isLost) {
    cite(said, shows ? 'shows' : 'gives-up', { ...score, blocks: hidden.length });
    return { effects: [...said.effects, rest, ...publishBlocks(shows ? hidden : [])], memory: 'over' };
  }
  if (minedBlocks(turn).length > 0 || getMessage(input).type === 'BLOCK') cite(said, 'hides', score);
  return { effects: [...said.effects, ...extraMiningEffects(turn)], memory: race };
}

/** Exactly one clock runs during the race: that of the honest miner, or this one. */
function extraMiningEffects(turn: MinerTurn): readonly Effect[] {
  const runs = turn.memory !== null && !isMining(turn.before) && minedBlocks(turn).length === 0;
  if (isMining(turn.state)) return runs ? [rest] : [];
  return runs ? [] : [{ kind: 'arm', timer: overtime, after: drawLuck(turn.ctx) }];
}
