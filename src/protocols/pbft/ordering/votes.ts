/** Signs a replica's own messages about one slot. The rules decide what an honest replica signs. */
import {
  createCache,
  type Digest,
  type ReplicaId,
  type Request,
  type Slot,
  type StepContext,
  seal,
  type View,
} from '../../kit/index.ts';
import {
  type Commit,
  type CommitCertificate,
  commit,
  type PrePrepare,
  type Prepare,
  type Proposal,
  prepare,
  proposal,
} from '../messages.ts';

type Signer = Pick<StepContext, 'self' | 'sign'>;
type Statement = Pick<Proposal, 'view' | 'slot' | 'digest'>;

export function makeProposal(signer: Signer, view: View, slot: Slot, digest: Digest): Proposal {
  return seal(signer, proposal, { type: 'PRE-PREPARE', view, slot, digest, replica: signer.self });
}

export function makePrepare(signer: Signer, { view, slot, digest }: Statement): Prepare {
  return seal(signer, prepare, { type: 'PREPARE', view, slot, digest, replica: signer.self });
}

export function makeCommit(signer: Signer, { view, slot, digest }: Statement): Commit {
  return seal(signer, commit, { type: 'COMMIT', view, slot, digest, replica: signer.self });
}

export function makeCertificate(
  { view, slot, digest }: Statement,
  request: Request | null,
  commits: readonly Commit[],
): CommitCertificate {
  return { type: 'COMMIT-CERTIFICATE', view, slot, digest, request, commits };
}

const proposals = createCache<object, Proposal>();

/** A complete PRE-PREPARE: the proposal and its request. */
export function withRequest(signed: Proposal, request: Request | null): PrePrepare {
  const message = { ...signed, request };
  proposals.set(message, signed);
  return message;
}

/** The signed part of a PRE-PREPARE. There is one object per message, so that certificates share it. */
export function proposalOf(message: PrePrepare): Proposal {
  let found = proposals.get(message);
  if (found === undefined) {
    const { type, view, slot, digest, replica, signature } = message;
    found = { type, view, slot, digest, replica, signature };
    proposals.set(message, found);
  }
  return found;
}

/** Only the first reply of each replica counts. */
export function firstOfEachSigner<M extends { readonly replica: ReplicaId }>(messages: readonly M[]): M[] {
  const voters = new Set<ReplicaId>();
  return messages.filter(({ replica }) => !voters.has(replica) && voters.add(replica));
}
