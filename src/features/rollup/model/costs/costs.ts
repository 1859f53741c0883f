/**
 * What a transaction costs the replicas, by formula: directly on the main ledger, and in a batch. All
 * results are in millionths.
 */
import type { Authenticator } from '../../../../core/kernel/crypto/authenticator.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { limits } from '../bridge/limits.ts';
import { createLocalLedger } from '../play/local-ledger.ts';
import { people, tickRow } from '../play/people.ts';
import { attestation } from '../play/provers.ts';
import { nextBatch } from '../play/runs.ts';
import { opening } from '../play/scripts.ts';

export type Mode = 'direct' | 'optimistic' | 'validity';

export interface Cost {
  /** With a protocol in which all replicas write to all, such as PBFT, and with one that has a collector. */
  readonly squareMessages: bigint;
  readonly linearMessages: bigint;
  /** What the leader sends. */
  readonly bytes: bigint;
}

const headerBytes = 220n;
/** A validity proof makes the signatures superfluous. */
const transactionBytes: Readonly<Record<Mode, bigint>> = { direct: 118n, optimistic: 74n, validity: 10n };

/**
 * @param size transactions in a batch
 * @param itemsPerBlock requests that the main ledger orders at once
 */
export function costOf(replicas: bigint, mode: Mode, size = 1n, itemsPerBlock = 20n): Cost {
  const others = replicas - 1n;
  const shared = itemsPerBlock * size;
  const header = mode === 'direct' ? 0n : (headerBytes * million) / size;
  return {
    squareMessages: (2n * replicas * others * million) / shared,
    linearMessages: (8n * others * million) / shared,
    bytes: others * (transactionBytes[mode] * million + header),
  };
}

const million = 1_000_000n;

/** What one payment costs the replicas: on the main ledger, or in a batch of a rollup. */
export interface PaymentCost {
  /** The title of the protocol that ran. */
  readonly protocol: string;
  readonly replicas: number;
  readonly mode: 'direct' | 'optimistic' | 'validity';
  /** Payments in one request. */
  readonly batch: number;
  readonly measured: ReplicaWork;
  readonly formula: ReplicaWork;
  /** Messages by formula if a block held 20 requests: when all write to all, and with a collector. */
  readonly inBlocks: { readonly square: number; readonly linear: number };
}

export interface ReplicaWork {
  /** Between replicas. */
  readonly messages: number;
  /** Of the transactions that the leader sends to the other replicas. */
  readonly bytes: number;
  /** Of transactions of the main ledger, at all replicas together. */
  readonly executions: number;
}

export interface Load {
  readonly rows: readonly OperationRow[];
  /** The kinds of the rows that the payments need. The others start the rollup, or let time pass. */
  readonly counted: readonly string[];
  readonly payments: number;
}

const { sequencer, alice, bob } = people;
const payment: OperationRow = { kind: 'transfer', account: alice, to: bob, asset: 'USD', amount: '10' };
/** Direct payments all cost the same, so a few are enough. */
const sample = 5;

/**
 * The same payments on the main ledger and in a batch, as rows whose cost a run can measure.
 * @param size payments in a batch
 */
export function loadOf(authenticator: Authenticator, mode: Mode, size: number): Load {
  if (mode === 'direct')
    return { rows: Array(sample).fill(payment), counted: ['transfer'], payments: sample };
  const localLedger = createLocalLedger(authenticator, opening);
  const type = mode === 'validity' ? 'simulated-validity' : 'rollup';
  localLedger.send({ kind: 'rollup', sequencer, type, judge: 'current' });
  localLedger.send(tickRow);
  for (const account of [alice, bob])
    localLedger.send({ kind: 'enter', account, asset: 'USD', amount: '20000' });
  const entries = Array.from({ length: size }, () => localLedger.sign(payment));
  const poster = { account: sequencer, program: localLedger.programs[0], runs: [] };
  const { row, run } = nextBatch(poster, localLedger.view.ledger, entries);
  localLedger.send(row);
  if (mode === 'validity') localLedger.send(attestation(localLedger, run));
  else {
    for (let tick = 0n; tick < limits.challengeTicks; tick++) localLedger.send(tickRow);
    localLedger.send({ kind: 'finalise', account: sequencer, batch: 1 });
  }
  return {
    rows: localLedger.rows.map((sent) => sent.row),
    counted: ['batch', 'attest', 'finalise'],
    payments: size,
  };
}
