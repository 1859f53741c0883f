/**
 * The acts of a rollup. Each move depends on the ledger after the one before it. So the actors try their rows
 * on a copy of the main ledger, and a client then sends these rows to the replicas.
 */
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { submittedRows } from '../../../core/run/plan.ts';
import type { LabPhrases } from '../../../session/run/lab-phrases.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import type { Problem } from '../../../session/run/problem.ts';
import { pendingBatch, readRollup } from '../model/bridge/book.ts';
import { rollupModule } from '../model/ledger.ts';
import { defend, type LedgerView, nextRow, watch } from '../model/play/actors.ts';
import { createLocalLedger } from '../model/play/local-ledger.ts';
import { firstParticipants, participantsAfter } from '../model/play/participants.ts';
import { funds, outsiders, people, tickRow } from '../model/play/people.ts';
import { nextBatch } from '../model/play/runs.ts';
import { entriesOf, type Theft } from '../model/play/scripts.ts';

type Copy = ReturnType<typeof copyOf>;
type Side = 'poster' | 'watcher';

/** The most rows of one act, and the fewest and most payments of a batch. */
const [maxRows, minPayments, maxPayments] = [100, 3, 1_000];

/** The size of a batch whose act names only its theft. */
const usualPayments = 100;

const copiedKinds = ['transfer', ...rollupModule.operations.map(({ declared }) => declared.name)];

export const acts: LabPhrases['acts'] = [
  act('the sequencer posts <number> payments', (copy, size) => post(copy, size)),
  act('the sequencer posts <number> payments with a theft', (copy, size) => post(copy, size, {})),
  act('the sequencer steals <number> USD', stealAmount),
  act('the sequencer steals at step <number>', stealAtStep, 50),
  act('the challenger is offline for <number> ticks', playAfterAbsence, 10),
  act('the challenger challenges', (copy) => object(copy, { kind: 'challenge', about: 'root' })),
  act('the challenger agrees', (copy) => object(copy, { kind: 'answer', answer: 'right' })),
  act('the challenger disagrees', (copy) => object(copy, { kind: 'answer', answer: 'wrong' })),
  act('both halve the dispute', (copy) => playOn(copy, ['watcher', 'poster'], 'prove')),
  act('both play on', (copy) => playOn(copy, ['watcher', 'poster'])),
  act('only the sequencer plays on', (copy) => playOn(copy, ['poster'])),
  act('only the challenger plays on', (copy) => playOn(copy, ['watcher'])),
  act('outsiders send <number> transfers', sendTransfers),
];

/** @param play sends rows, or says why it cannot */
function act(
  form: string,
  play: (copy: Copy, number: number) => unknown,
  example = 100,
): LabPhrases['acts'][number] {
  return {
    form,
    example: form.replace('<number>', `${example}`),
    of({ number }, run): readonly OperationRow[] | Problem {
      const copy = copyOf(run);
      const before = copy.localLedger.rows.length;
      if (readRollup(createTrieView(copy.localLedger.view.ledger)) === null)
        return { problem: 'expected the workload "builtin:rollup", found no rollup with its people' };
      const problem = play(copy, number);
      if (typeof problem === 'string') return { problem };
      const rows = copy.localLedger.rows.slice(before).map(({ row }) => row);
      return rows.length > 0 ? rows : { problem: 'expected a move that is left, found none' };
    },
  };
}

/**
 * The main ledger after all rows that the run has so far, also those that are not ordered yet. Rows that are
 * neither transfers nor about the rollup are left out.
 */
function copyOf({ assembly, session }: PageRun) {
  // A proof holds only what its program has read, so the copy runs the program of the real judge.
  const localLedger = createLocalLedger(
    assembly.authenticator,
    funds,
    undefined,
    assembly.rulesBesides(rollupModule.id),
  );
  const copy = {
    localLedger,
    participants: firstParticipants(localLedger.programs),
    batches: (): number => Number(readRollup(createTrieView(localLedger.view.ledger))?.batches),
    send(row: OperationRow): void {
      const before = localLedger.view.ledger;
      if (localLedger.send(row) === 'OK' && row.kind === 'batch')
        copy.participants = participantsAfter(copy.participants, localLedger.programs, before, row);
    },
  };
  if (session.scenario.workload.source.startsWith('builtin:rollup'))
    for (const row of [...session.rows, ...submittedRows(session.interventions)])
      if (copiedKinds.includes(row.kind)) copy.send(row);
  return copy;
}

/** A first batch takes the deposits, and a second one holds the payments. */
function post(copy: Copy, size: number, theft?: Theft): string | undefined {
  const steals = theft !== undefined;
  const { localLedger } = copy;
  if (!Number.isInteger(size) || size < minPayments || size > maxPayments)
    return `expected from ${minPayments} to ${maxPayments} payments, found ${size}`;
  if (copy.batches() > 0) return 'expected the first batch of this run, found an earlier one';
  copy.send(nextBatch(copy.participants.poster, localLedger.view.ledger, []).row);
  const poster = { ...copy.participants.poster, program: localLedger.programs[steals ? 1 : 0] };
  copy.send(nextBatch(poster, localLedger.view.ledger, entriesOf(localLedger, { steals }, size, theft)).row);
  return undefined;
}

function stealAmount(copy: Copy, usd: number): string | undefined {
  if (Number.isInteger(usd) && usd > 0) return post(copy, usualPayments, { usd });
  return `expected a positive number of whole USD, found ${usd}`;
}

/** The last step of the batch withdraws what was stolen. */
function stealAtStep(copy: Copy, step: number): string | undefined {
  if (Number.isInteger(step) && step >= 1 && step < usualPayments) return post(copy, usualPayments, { step });
  return `expected a step from 1 to ${usualPayments - 1}, found ${step}`;
}

/** The sequencer plays alone for some ticks. Then the challenger objects, also if that is too late. */
function playAfterAbsence(copy: Copy, ticks: number): string | undefined {
  if (!Number.isInteger(ticks) || ticks < 0 || ticks > maxRows)
    return `expected from 0 to ${maxRows} ticks, found ${ticks}`;
  for (let tick = 0; tick < ticks; tick++) {
    copy.send(tickRow);
    playOn(copy, ['poster'], tickRow.kind);
  }
  object(copy, { kind: 'challenge', about: 'root' });
  playOn(copy, ['watcher', 'poster']);
  return undefined;
}

function sendTransfers(copy: Copy, count: number): string | undefined {
  if (!Number.isInteger(count) || count < 1 || count > maxRows)
    return `expected from 1 to ${maxRows} transfers, found ${count}`;
  const [account, to] = outsiders;
  for (let sent = 0; sent < count; sent++)
    copy.send({ kind: 'transfer', account, to, asset: 'USD', amount: '0.01' });
  return undefined;
}

/** The challenger moves, and the sequencer names the next root. */
function object(copy: Copy, row: OperationRow): void {
  copy.send({ ...row, account: people.watcher, batch: copy.batches() });
  const reply = defend(copy.participants.poster, copy.localLedger.view);
  if (reply?.kind === 'halve') copy.send(reply);
}

/**
 * These sides move until the newest batch has ended. While neither has a move, ticks pass.
 * @param end stops before a row of this kind
 */
function playOn(copy: Copy, sides: readonly Side[], end?: string): void {
  const moves = sides.map(
    (side) => (view: LedgerView) => (side === 'poster' ? defend : watch)(copy.participants[side], view),
  );
  for (let sent = 0; sent < maxRows; sent++) {
    const { view } = copy.localLedger;
    const row = nextRow(copy.localLedger, moves) ?? tickRow;
    if (pendingBatch(createTrieView(view.ledger), BigInt(copy.batches())) === null || row.kind === end)
      return;
    copy.send(row);
  }
}
