/** Times one use of a feature. On a busy machine, the processor time is the better figure. */
import { cpuMs } from '../../support/cpu.ts';
import type { Figure } from '../figures.ts';

/** The longest that a gesture may take, and that anybody should wait, in ms. */
export const GESTURE_MS = 50;
export const WAIT_MS = 2_000;

export async function time(name: string, aimMs: number, work: () => unknown): Promise<Figure> {
  const cpuBefore = cpuMs();
  const begun = performance.now();
  await work();
  return toFigure(name, aimMs, performance.now() - begun, cpuMs() - cpuBefore);
}

export function toFigure(name: string, aimMs: number, wallMs: number, processorMs: number): Figure {
  const aim = `<= ${aimMs}, ${Math.round(processorMs)} ms of processor time`;
  return { name, value: Math.round(wallMs), unit: 'ms', aim };
}
