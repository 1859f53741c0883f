/** "Keep paying" in the engine: whether a frame, a delivery and the memory grow with the log. */
import { createEngine } from '../../src/engine/engine.ts';
import { streamUntil } from '../support/app/stream.ts';
import { good } from '../support/pages.ts';
import type { Figure } from './figures.ts';
import { summary } from './summary.ts';

const MEASURED_PAYMENTS = 20;

export async function measureStream(protocol: string, payments: number): Promise<readonly Figure[]> {
  const engine = createEngine();
  let moved = good(await engine.open({ kind: 'catalogue', id: `${protocol}-log` }, 'inline'));
  const before = usedMemory();
  const figures: Figure[] = [];
  for (const count of [payments / 10, payments]) {
    moved = await streamUntil(engine, moved, count - MEASURED_PAYMENTS);
    const from = moved.frame.cursor;
    const begun = performance.now();
    moved = await streamUntil(engine, moved, count);
    const perPayment = (performance.now() - begun) / MEASURED_PAYMENTS;
    const times = [];
    for (let cursor = from; cursor < moved.frame.cursor; cursor += 5) {
      const asked = performance.now();
      await engine.frame(cursor);
      times.push(performance.now() - asked);
    }
    const name = `${protocol}, Keep paying, after ${count} payments`;
    const kilobytes = Math.round((usedMemory() - before) / count / 1000);
    figures.push(
      { name: `${name}: a frame`, value: summary(times).p50, unit: 'ms', aim: 'no growth' },
      { name: `${name}: a payment and its delivery`, value: Math.round(perPayment), unit: 'ms', aim: '' },
      { name: `${name}: memory for each`, value: kilobytes, unit: 'kB', aim: 'no growth' },
    );
  }
  return figures;
}

function usedMemory(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}
