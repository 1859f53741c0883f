/**
 * Says why a selected thing cannot be shown. A selection stays when the playhead goes back, when the run
 * branches and when a replica crashes, so none of this is a mistake of the user.
 */
import type { ReplicaId, Slot } from '../../../core/kernel/ids.ts';

export const absentWords = {
  message: (isSentLater: boolean): string =>
    isSentLater ? 'This message is not sent yet.' : 'This message has not been sent in this run.',
  event: (index: number): string => `This run has not reached event ${index + 1}.`,
  certificate: (replica: ReplicaId, slot: Slot): string =>
    `R${replica} holds no votes for slot ${slot} at this moment.`,
  ledger: (replica: ReplicaId): string => `R${replica} is not running, so its ledger cannot be compared.`,
};
