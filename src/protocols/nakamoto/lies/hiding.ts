/** What the lies of a miner share: blocks that it hides, and its part of all work. */
import {
  countIn,
  type Effect,
  type Input,
  isRecord,
  type LieParameter,
  type LieTurn,
} from '../../kit/index.ts';
import type { Block } from '../messages.ts';
import { overtime } from '../mining.ts';
import type { NakamotoState } from '../state.ts';

export type MinerTurn = LieTurn<NakamotoState>;

/** A liar shows its blocks when it has this many. */
export const maxHidden = 256;

/** A liar gives up when it is this many blocks behind. */
export const hopeless = 10;

export const rest: Effect = { kind: 'disarm', timer: overtime };

export const percent = {
  kind: 'count',
  least: 1,
  most: 90,
  optional: true,
  says: 'Its part of all work, in percent. Default: as much as each other miner.',
} satisfies LieParameter;

type LieParameters = MinerTurn['parameters'];

/**
 * How many times as much work as an honest miner a liar does. Each of its lies scales its clock. A second
 * copy has a clock of its own, which no lie scales.
 */
export function miningSpeed(
  lie: LieParameters,
  replicas: number,
  kept: readonly LieParameters[] = [],
): number {
  const lies = [...kept, lie];
  const copies = lies.filter(({ as }) => as === 'twin' || as === 'collude').length;
  return copies + lies.reduce((speed, told) => speed * clockFactor(told, replicas), 1);
}

function clockFactor(lie: LieParameters, replicas: number): number {
  const own = countIn(lie.percent, [percent.least, percent.most], 0);
  return own === 0 ? 1 : (own * (replicas - 1)) / (100 - own);
}

/** The same effects of a miner whose clock is as fast as its part of all work asks for. */
export function withScaledTimers(
  { parameters, ctx }: MinerTurn,
  effects: readonly Effect[],
): readonly Effect[] {
  const speed = clockFactor(parameters, ctx.replicas);
  if (speed === 1) return effects;
  return effects.map((effect) =>
    effect.kind === 'arm' && ['mining', overtime].includes(effect.timer)
      ? { ...effect, after: Math.ceil(effect.after / speed) }
      : effect,
  );
}

/** The blocks that the miner found in this event. */
export function minedBlocks({ effects }: MinerTurn): readonly Block[] {
  return effects.flatMap((effect) =>
    // The type of a message names its fields.
    effect.kind === 'broadcast' && effect.message.type === 'BLOCK' ? (effect.message as Block) : [],
  );
}

/** The greatest height of the blocks that found their place in a chain with these effects; 0 if none did. */
export function maxHeight(effects: readonly Effect[]): number {
  const heights = effects.map((effect) => {
    if (effect.kind !== 'cite') return 0;
    if (effect.rule === 'nakamoto/longest') return Number(effect.because.length);
    return effect.rule === 'nakamoto/beside' ? Number(effect.because.height) : 0;
  });
  return Math.max(0, ...heights);
}

export function publishBlocks(blocks: readonly Block[]): readonly Effect[] {
  return blocks.map((message) => ({ kind: 'broadcast', message }));
}

export function isPayment(input: Input, parameters: LieParameters): boolean {
  const { type, client } = getMessage(input);
  return type === 'REQUEST' && client === getPayer(parameters);
}

export function getPayer({ client = 'c0' }: LieParameters): unknown {
  return client;
}

export function getMessage(input: Input): Readonly<Record<string, unknown>> {
  return input.kind === 'message' && isRecord(input.message) ? input.message : {};
}
