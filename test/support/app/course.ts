/** A page on the real engine, for lessons and challenges. */
import { expect } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import type { Problem } from '../../../src/session/open/call.ts';
import { pageOnFake } from './page-on-fake.ts';

export function coursePage() {
  return pageOnFake({ engine: createEngine() });
}

export function good<T extends object>(answer: T | Problem): T {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}

export function expectShort(caption: readonly string[]): void {
  const text = caption.join(' ');
  expect(text.split(/\s+/).length, text).toBeLessThanOrEqual(35);
  expect(text).not.toMatch(/[{}]|NaN|undefined|null|–|\d\.\d{3}|primary/);
}
