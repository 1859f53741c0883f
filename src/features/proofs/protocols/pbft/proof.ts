/** Maps what a real PBFT replica signs, stores and decides to the steps of the model. */
import { type MappedStep, type Mapper, type Proof, readSizes } from '../../../../core/proof/proof.ts';
import type { ReplicaId, Slot } from '../../../../protocols/kit/index.ts';
import {
  type NewView,
  nullDigest,
  type PbftMessage,
  type PreparedCertificate,
  type Proposal,
  type ViewChange,
} from '../../../../protocols/pbft/messages.ts';
import { quorumOf } from '../../../../protocols/pbft/turn.ts';
import { model } from './model.ts';
import { alternativeResults, results } from './results.ts';
import { smallPrepareModel } from './small-prepare.ts';

export const proof: Proof = {
  model,
  results,
  alternative: { model: smallPrepareModel, results: alternativeResults },
  quorumSizes(setting) {
    const quorum = quorumOf({ ...setting, bugs: new Set(setting.bugs) });
    return readSizes(model, setting.options, quorum);
  },
  createMapper,
};

type Vote = Pick<Proposal, 'view' | 'slot' | 'digest'>;

/** The fields that the records of `recovery/disk.ts` can have. */
interface DiskRecord {
  readonly newView?: NewView | null;
  readonly proposal?: Proposal;
  readonly certificate?: PreparedCertificate;
}

function createMapper(n: ReplicaId, slot: Slot): Mapper {
  /** The VIEW-CHANGEs behind the replica's latest NEW-VIEW. */
  let reports: readonly ViewChange[] = [];

  function findReported({ prepared }: ViewChange): Proposal | undefined {
    return prepared.find(({ proposal }) => proposal.slot === slot)?.proposal;
  }

  function mapVote({ slot: votedSlot, view: v, digest: x }: Vote): readonly MappedStep[] {
    if (votedSlot !== slot) return [];
    const reported = reports.flatMap((report) => findReported(report) ?? []);
    const views = reported.filter(({ digest }) => digest === x).map(({ view }) => view);
    return views.length === 0
      ? [['vote', { n, v, x }]]
      : [['vote-reported', { n, v, x, w: Math.max(...views) }]];
  }

  function mapCommit(vote: Vote): readonly MappedStep[] {
    return vote.slot === slot ? [['commit', { n, v: vote.view, x: vote.digest }]] : [];
  }

  function mapViewChange(change: ViewChange): readonly MappedStep[] {
    // A VIEW-CHANGE says nothing about the slots up to its checkpoint.
    if (slot <= change.stableSlot) return [];
    const v = change.view;
    const w = findReported(change)?.view;
    return w === undefined ? [['report-nothing', { n, v }]] : [['report', { n, v, w }]];
  }

  function mapMessage(message: PbftMessage): readonly MappedStep[] {
    if (!('replica' in message) || message.replica !== n) return [];
    if (message.type === 'PRE-PREPARE' || message.type === 'PREPARE') return mapVote(message);
    if (message.type === 'COMMIT') return mapCommit(message);
    if (message.type === 'VIEW-CHANGE') return mapViewChange(message);
    return message.type === 'NEW-VIEW' ? message.proposals.flatMap(mapVote) : [];
  }

  /** After a restart, a replica counts a stored proposal or certificate as its own vote, sent or not. */
  function mapRecord(record: DiskRecord | null): readonly MappedStep[] {
    if (record?.newView) reports = record.newView.changes;
    if (record?.proposal) return mapVote(record.proposal);
    return record?.certificate ? mapCommit(record.certificate.proposal) : [];
  }

  // The casts are safe, because the effects are those of an honest PBFT replica.
  return (effect) => {
    if (effect.kind === 'send' || effect.kind === 'broadcast')
      return mapMessage(effect.message as PbftMessage);
    if (effect.kind === 'persist') return mapRecord(effect.value as DiskRecord | null);
    if (effect.kind !== 'commit' || effect.slot !== slot) return [];
    return [['decide', { n, v: effect.view, x: effect.digest ?? nullDigest }]];
  };
}
