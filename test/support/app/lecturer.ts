/** The steps with which a lecturer stages a fault in the sandbox. */
import { expect } from 'vitest';
import type { Sandbox } from './sandbox.ts';

const MAX_DELIVERIES = 40;

/** Delivers until such messages are in flight, and drops each of them. */
export async function dropNext(page: Sandbox, type: string, receivers, senders?): Promise<void> {
  const isMeant = ({ summary, from, to }) =>
    summary.type === type && receivers.includes(to) && (senders?.includes(from) ?? true);
  while (!page.now().frame.inFlight.some(isMeant)) expect(await page.play(1)).toBe(1);
  for (const { id } of page.now().frame.inFlight.filter(isMeant)) await page.use('drop', id);
}

export async function deliverToRepair(page: Sandbox) {
  for (let presses = 0; presses < MAX_DELIVERIES && (await page.play(1)) > 0; presses++) {
    const fact = page.now().frame.narration.facts.find(({ kind }) => kind === 'repair');
    if (fact !== undefined) return fact;
  }
  throw new Error('expected a repair, found none');
}

export async function keepLosing(page: Sandbox): Promise<void> {
  const { cursor, narration } = page.now().frame;
  const commands = narration.repairs.patterns.map((pattern) => ({ do: 'drop-all', ...pattern }));
  await page.press(page.engine.applyFault(cursor, { commands }));
}

/** The facts that the next captions tell. */
export async function listTold(page: Sandbox, max = MAX_DELIVERIES) {
  const facts = [];
  for (let presses = 0; presses < max && (await page.play(1)) > 0; presses++)
    facts.push(...page.now().frame.narration.facts);
  return facts;
}
