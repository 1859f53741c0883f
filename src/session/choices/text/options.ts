/** The labels of a liar's options, and the sentences that say why one is impossible. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';

export const optionLabels = {
  send: 'Send',
  show: 'Show',
  hide: 'Hide',
  other: 'Other',
  noOp: 'No-op',
  empty: 'Empty',
  invented: 'Fake',
  edited: 'Edited',
};

export const whyImpossible = {
  noSecondRequest: (liar: ReplicaId): string =>
    `R${liar} has no second payment to propose, and it cannot forge a client’s signature.`,
  noOtherValue: (liar: ReplicaId): string =>
    `R${liar} has not seen a second proposal that competes with this one.`,
  noSignatures: (liar: ReplicaId): string =>
    `This message needs the signatures of others. R${liar} has not seen enough of them for another value, ` +
    'and it cannot forge them.',
  noCertificate: (liar: ReplicaId): string =>
    `R${liar} holds no certificate that it could show, and it cannot forge one.`,
  noHiding: (liar: ReplicaId): string =>
    `This message is not valid without its certificate, so R${liar} can only send it or stay silent.`,
};
