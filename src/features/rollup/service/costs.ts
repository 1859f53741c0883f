/** What a payment costs with and without a rollup: counted in the trace of a run of PBFT, and by formula. */

import { known } from '../../../assembly/known.ts';
import { getManifest } from '../../../assembly/loaded.ts';
import { runScenario } from '../../../assembly/run.ts';
import { invariant } from '../../../core/kernel/assert.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import {
  costOf,
  type Load,
  loadOf,
  type Mode,
  type PaymentCost,
  type ReplicaWork,
} from '../model/costs/costs.ts';
import { rollupRun } from '../model/play/scenario.ts';
import { opening } from '../model/play/scripts.ts';

const [id, seed] = ['pbft', 42];
const modes: readonly Mode[] = ['direct', 'optimistic', 'validity'];

/** @param size payments in a batch */
export async function paymentCosts(
  size: number,
  onRun?: (replicas: number, mode: Mode) => void,
): Promise<readonly PaymentCost[]> {
  const loads = modes.map((mode) => ({ mode, load: loadOf(createSimulated(seed), mode, size) }));
  const costs: PaymentCost[] = [];
  for (const replicas of [4, 7, 16]) {
    for (const { mode, load } of loads) {
      onRun?.(replicas, mode);
      const about = { protocol: getManifest(id).title, replicas, mode, batch: mode === 'direct' ? 1 : size };
      costs.push({
        ...about,
        measured: measureWork(await traceOf(load, replicas), load),
        ...byFormula(about),
      });
    }
  }
  return costs;
}

function byFormula({ replicas, mode, batch }: Pick<PaymentCost, 'replicas' | 'mode' | 'batch'>) {
  const single = costOf(BigInt(replicas), mode, BigInt(batch), 1n);
  const full = costOf(BigInt(replicas), mode, BigInt(batch));
  const whole = (millionths: bigint) => Number(millionths) / 1e6;
  return {
    formula: {
      messages: whole(single.squareMessages),
      bytes: whole(single.bytes),
      executions: replicas / batch,
    },
    inBlocks: { square: whole(full.squareMessages), linear: whole(full.linearMessages) },
  };
}

async function traceOf({ rows }: Load, replicas: number): Promise<readonly TraceEvent[]> {
  // The formula is about the normal case, so the run ends before its first checkpoint.
  const protocol = { id, replicas, options: { checkpointInterval: rows.length + 1 } };
  const checked = validateScenario(
    { ...rollupRun({ id: 'costs', seed, opening, rows }, id), protocol },
    known,
  );
  invariant(checked.ok, 'expected a valid scenario for the costs of a rollup');
  const events: TraceEvent[] = [];
  const { clients } = await runScenario(checked.value, checked.value.workload.commands, {
    onEvent: (event) => events.push(event),
  });
  const executed = clients.accepted - clients.rejections.length;
  invariant(executed === rows.length, `expected ${rows.length} executed rows, found ${executed}`);
  return events;
}

/** Each row has its own slot, because one client sends them. */
function measureWork(events: readonly TraceEvent[], { rows, counted, payments }: Load): ReplicaWork {
  const counts = (slot: number | null) => counted.includes(rows[(slot ?? 0) - 1]?.kind ?? '');
  const steps = events.filter((event) => event.kind === 'replica');
  const executed = steps
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.kind === 'commit' && counts(effect.slot) ? effect.execute : []));
  const { summary, idleTypes } = getManifest(id);
  const messages = steps
    .flatMap(({ sent }) => sent)
    .flatMap(({ to, message }) => (typeof to === 'number' ? message : []))
    .filter((message) => !idleTypes.includes(message.type) && counts(summary(message).slot));
  const operations = [...new Set(executed.map(({ operation }) => operation))];
  const digits = messages
    .map((message) => JSON.stringify(message))
    .flatMap((text) => operations.filter((operation) => text.includes(operation)))
    .reduce((sum, { length }) => sum + length, 0);
  return {
    messages: messages.length / payments,
    bytes: digits / 2 / payments,
    executions: executed.length / payments,
  };
}
