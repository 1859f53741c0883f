/** The options of a run, and what follows from them: the length of an epoch, and its leader. */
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
import { type Epoch, maxPayload } from './messages.ts';

export const ownOptions = {
  epochMs: {
    ...waitingTime(
      200,
      'Length of an epoch: 2 Δ, where Δ is the longest delay that the protocol allows for.',
    ),
    label: 'Length of an epoch',
    shared: true,
  },
  echo: {
    kind: 'flag',
    label: 'Replicas echo every new message',
    default: true,
    essential: true,
    says: 'Replicas pass on every message that they see for the first time.',
  },
  everyEpoch: {
    kind: 'flag',
    label: 'Propose even when no request waits',
    default: false,
    says: 'Propose in every epoch, as the paper does, and not only while a request waits.',
  },
  leaders: {
    kind: 'choice',
    default: 'rotation',
    choices: ['rotation', 'hash'],
    says: 'Who leads an epoch: the replicas in turn, or the one that a public hash of the epoch chooses.',
  },
  batch: {
    kind: 'count',
    label: 'Most requests in a block',
    default: 16,
    least: 1,
    most: maxPayload,
    says: 'Most requests in one block.',
  },
} satisfies OwnOptions;

type WithOptions = Pick<StepContext, 'options'>;

/** 2Δ. */
export function epochLength({ options }: WithOptions): TimeUs {
  return Number(options.own?.epoch ?? 200_000);
}

export function batchSize({ options }: WithOptions): number {
  return quotaOf(options, Number(options.own?.batch ?? 16));
}

/** The leader is public. The replicas take turns, with R0 in epoch 1, or a hash of the epoch chooses one. */
export function leaderOf(
  epoch: Epoch,
  { options, replicas }: WithOptions & { readonly replicas: number },
): ReplicaId {
  if (options.own?.leaders !== 'hash') return primaryOf(epoch - 1, replicas);
  return Number.parseInt(digestText(`LEADER|${epoch}`).slice(0, 8), 16) % replicas;
}
