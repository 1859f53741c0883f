/**
 * The two promises of a rollup as verdicts. Each judges one transaction by its bytes, its receipt and the
 * states around it. If it holds for every transaction, it holds for the whole run.
 */
import { spellAmount } from '../../../../core/kernel/assets.ts';
import { createNumberReader } from '../../../../core/ledger/audit/raw-state.ts';
import type { Audited } from '../../../../core/ledger/module.ts';
import type { Invariant } from '../../../../core/sim/properties/audit.ts';
import type { SlotExecution } from '../../../../core/sim/world/trace-world.ts';
import { createRecordsReader, findRecord, type RollupRecords, sumsOf } from './records.ts';

interface Step {
  /** Null if it was refused. */
  readonly accepted: { readonly sender: number; readonly tag: number; readonly fields: string } | null;
  readonly before: RollupRecords;
  readonly after: RollupRecords;
}

const tags = { finalise: 34, resolve: 39, enter: 40, claim: 42, escape: 43, refund: 44, tick: 47 } as const;
const operator = 0;
const payments: readonly number[] = [tags.enter, tags.claim, tags.escape, tags.refund];

export function invariantsOf(run: Audited): readonly Invariant[] {
  const stepsOf = createStepReader(run);
  const judged = (check: (step: Step) => string | null) => (execution: SlotExecution) =>
    stepsOf(execution).map(check).find(Boolean) ?? null;
  return [
    {
      id: 'ledger/rollup-escrow',
      promise: 'The rollup has paid out no more than was paid in.',
      check: judged(checkEscrow),
    },
    {
      id: 'ledger/rollup-time',
      promise: 'No side has used up the other’s time in the rollup.',
      check: judged((step) => checkClock(step) ?? checkDeadline(step)),
      brokenAssumption: judged(clockAssumption),
    },
  ];
}

function createStepReader({ genesis, ledgerOf }: Audited): (execution: SlotExecution) => readonly Step[] {
  const booksOf = createRecordsReader();
  return ({ replica, slot, before, after, operations, receipts }) => {
    if (findRecord(booksOf(after), 'rollup') === undefined) return [];
    const start = before ?? genesis;
    const within =
      operations.length > 1 ? ledgerOf(replica).statesIn(start, slot, operations).slice(0, -1) : [];
    return operations.map((operation, index) => ({
      accepted: parseAccepted(operation, receipts[index] ?? ''),
      before: booksOf(within[index - 1] ?? start),
      after: booksOf(within[index] ?? after),
    }));
  };
}

/** A receipt: u32 | h32 | u16 code. A transaction: u8 | u32 | u32 sender | 2 × u64 | u8 tag | its fields. */
function parseAccepted(operation: string, receipt: string): Step['accepted'] {
  if (receipt.slice(72, 76) !== '0000') return null;
  const from = createNumberReader(operation.slice(10));
  const sender = from.small(4);
  from.skip(16);
  return { sender, tag: from.small(1), fields: from.rest() };
}

/** The escrow has no sign. So if it follows what accounts pay in and get, they never get more. */
function checkEscrow({ accepted, before, after }: Step): string | null {
  const escrowOf = (books: RollupRecords) => sumsOf(findRecord(books, 'rollup')?.amounts ?? []);
  const [was, is] = [escrowOf(before), escrowOf(after)];
  const isPayment = accepted !== null && payments.includes(accepted.tag);
  for (const asset of new Set([...was.keys(), ...is.keys(), ...after.held.keys()])) {
    const paid = isPayment ? (after.held.get(asset) ?? 0n) - (before.held.get(asset) ?? 0n) : 0n;
    const [held, left] = [was.get(asset) ?? 0n, is.get(asset) ?? 0n];
    const words = (amount: bigint) => spellAmount(amount, asset);
    if (paid > held) return `the rollup paid out ${words(paid)}, and held only ${words(held)}`;
    if (left !== held - paid) return `the rollup should hold ${words(held - paid)}, and holds ${words(left)}`;
  }
  return null;
}

const readClock = (books: RollupRecords): bigint => findRecord(books, 'clock')?.clock ?? 0n;

const operatorKeepsTime = (books: RollupRecords): boolean =>
  findRecord(books, 'operator’s clock') !== undefined;

const takesPart = ({ records }: RollupRecords, account: number): boolean =>
  records.some(({ participant }) => participant === account);

function checkClock({ accepted, before, after }: Step): string | null {
  const passed = readClock(after) - readClock(before);
  const isTick = accepted?.tag === tags.tick && accepted.sender === operator;
  if ((isTick || operatorKeepsTime(before)) && !operatorKeepsTime(after))
    return 'the operator has sent a tick, and the clock still counts other rows';
  if (passed === 0n) return null;
  if (accepted === null) return 'a refused row used up time';
  if (!isTick && operatorKeepsTime(before))
    return `the operator keeps the time, and a row of account ${accepted.sender} used some up`;
  if (!isTick && takesPart(after, accepted.sender))
    return `account ${accepted.sender} has a part in the rollup, and its row used up time`;
  return passed === 1n ? null : `one row moved the clock by ${passed} ticks`;
}

/** Time is fair if the operator keeps it, and has no part in the rollup. */
function clockAssumption(step: Step): string | null {
  const name = timedOutBy(step);
  if (name === null) return null;
  if (!operatorKeepsTime(step.before))
    return `the operator sent no tick, so rows of outsiders ended the time for ${name}. A side may own them`;
  return takesPart(step.before, operator)
    ? 'the operator keeps the time, and has a part in the rollup'
    : null;
}

function checkDeadline(step: Step): string | null {
  const name = timedOutBy(step);
  const missing = (findRecord(step.before, name ?? '')?.deadline ?? 0n) - readClock(step.before);
  return missing > 0n ? `the time for ${name} was cut short by ${missing} of its ticks` : null;
}

/** The record whose time this transaction has declared to be over. */
function timedOutBy({ accepted, before }: Step): string | null {
  const rollup = findRecord(before, 'rollup')?.rollup;
  if (accepted === null || rollup === undefined || rollup.isClosed) return null;
  if (accepted.tag === tags.escape) return `message ${rollup.taken + 1n}`;
  if (accepted.tag !== tags.finalise && accepted.tag !== tags.resolve) return null;
  const fields = createNumberReader(accepted.fields);
  const batch = fields.wide(8);
  if (!rollup.pending.includes(batch)) return null;
  if (accepted.tag === tags.finalise) return `batch ${batch}`;
  return `the dispute of account ${fields.small(4)} about batch ${batch}`;
}
