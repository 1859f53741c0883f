/** The options of a run, and what follows from them: the time of a slot, and who has a duty in it. */
import {
  digestText,
  type OwnOptions,
  primaryOf,
  quotaOf,
  type ReplicaId,
  type StepContext,
  type TimeUs,
  waitingTime,
} from '../kit/index.ts';
import { maxChain } from './messages.ts';

/** Ethereum has 32. */
export const slotsPerEpoch = 4;

export const ownOptions = {
  slotMs: {
    ...waitingTime(180, 'Length of a slot. A block must arrive within its first third.', 0.003),
    label: 'Length of a slot',
    shared: true,
  },
  boost: {
    kind: 'count',
    label: 'Proposer boost in %',
    default: 40,
    least: 0,
    most: 100,
    essential: true,
    says: 'The weight of a block that arrives in time, in percent of an average slot’s stake.',
  },
  leak: {
    kind: 'flag',
    label: 'Inactive validators lose stake',
    default: false,
    essential: true,
    says: 'The inactivity leak: the absent lose stake. A long cut then makes two chains final.',
  },
  leaders: {
    kind: 'choice',
    default: 'hash',
    choices: ['hash', 'rotation'],
    says: 'Who leads a slot: the validator that a public hash of the slot chooses, or all in turn.',
  },
  firstLeader: {
    kind: 'count',
    default: 0,
    least: 0,
    most: 127,
    says: 'Who leads slot 1, if all take turns.',
  },
} satisfies OwnOptions;

type WithOptions = Pick<StepContext, 'options'>;

export function slotLength({ options }: WithOptions): TimeUs {
  return Number(options.own?.slot ?? 180_000);
}

/** A laggard must gain on the others, so a lowered quota counts epochs, and not blocks. */
export function blocksPerAnswer({ options }: WithOptions): number {
  return Math.min(maxChain, slotsPerEpoch * quotaOf(options, maxChain));
}

/** Slot 0 is that of genesis, so a run begins with slot 1. */
export function slotAt(ctx: WithOptions, now: TimeUs): number {
  return Math.floor(now / slotLength(ctx)) + 1;
}

/** A validator waits this long for the block of a slot. */
export function thirdOfSlot(ctx: WithOptions): TimeUs {
  return Math.ceil(slotLength(ctx) / 3);
}

/** The time until a third of the slot is over. It is negative afterwards. */
export function leftOfThird(ctx: StepContext): TimeUs {
  return thirdOfSlot(ctx) - (ctx.now % slotLength(ctx));
}

export function epochOf(slot: number): number {
  return Math.floor(slot / slotsPerEpoch);
}

export function leaderOf(
  slot: number,
  { options, replicas }: WithOptions & Pick<StepContext, 'replicas'>,
): ReplicaId {
  const { leaders, firstLeader = 0 } = options.own ?? {};
  if (leaders === 'rotation') return primaryOf(slot - 1 + Number(firstLeader), replicas);
  return Number.parseInt(digestText(`LEADER|${slot}`).slice(0, 8), 16) % replicas;
}

/** Each validator votes in one slot of every epoch. */
export function attestsIn(slot: number, replica: ReplicaId): boolean {
  return slot % slotsPerEpoch === replica % slotsPerEpoch;
}
