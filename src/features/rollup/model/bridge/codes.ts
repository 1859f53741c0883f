/** The results that a rollup adds to those of every ledger. */
import { codesByName, results as common, type TransactionResults } from '../../../../core/ledger/codes.ts';

export const results = {
  /** The rollup or the batch does not exist, is closed, or exists already. */
  E_BATCH: { code: 60, reason: 'no such batch' },
  /** Another move is next, or another account has to make it. */
  E_TURN: { code: 61, reason: 'not its turn' },
  /** The time for this is over. */
  E_LATE: { code: 62, reason: 'too late', counts: ['tick', 'ticks'] },
  /** The batch has more steps than a dispute could halve, or too many others wait. */
  E_LONG: {
    code: 63,
    reason: 'more than 1,024 steps in a batch, or 32 batches that wait',
    counts: ['place', 'places'],
  },
  /** The batch takes more messages than wait. */
  E_MESSAGES: { code: 64, reason: 'too few messages', counts: ['message', 'messages'] },
  /** The batch leaves out messages that have waited too long. */
  E_FORCED_SKIPPED: { code: 65, reason: 'messages skipped', counts: ['message', 'messages'] },
  /** A batch before this one is not final. */
  E_EARLIER: { code: 66, reason: 'earlier batches first', counts: ['batch', 'batches'] },
  /** A dispute about the batch goes on. */
  E_DISPUTED: { code: 67, reason: 'disputed', counts: ['decision', 'decisions'] },
  /** The data are not those that the rollup or the batch needs. */
  E_DATA: { code: 68, reason: 'wrong data' },
  /** The proof lacks a record, or is about another state. */
  E_WITNESS: { code: 69, reason: 'proof incomplete' },
  /** Too few provers signed the simulated proof. */
  E_PROVERS: { code: 70, reason: 'too few provers', counts: ['signature', 'signatures'] },
  /** A false root has promised more than was paid in, and all of that is paid out. */
  E_ESCROW: { code: 71, reason: 'nothing left in the rollup' },
} as const satisfies TransactionResults;

export const codes = codesByName({ ...common, ...results });
