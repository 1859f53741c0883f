/** Plays a liar by hand, with the calls that the sandbox makes. */
import { isSameStatement, statementOf } from '../../../src/core/kernel/choice.ts';
import type { Sandbox } from './sandbox.ts';

/** Uses the Lie tool as the sandbox does, which gives the user control of the liar. */
export function takeLiar(page: Sandbox, replica: number): Promise<void> {
  const fault = { tool: 'lie', target: { kind: 'replica', replica }, byHand: true };
  return page.press(page.engine.applyFault(page.now().frame.cursor, fault));
}

/** Takes control of a liar that has been given a rival payment, even if it votes before it proposes. */
export async function takeLiarWithRival(page: Sandbox, replica: number): Promise<void> {
  await page.use('lie', replica);
  await page.act([{ do: 'control', replica }]);
}

export function listChoices(page: Sandbox) {
  return page.now().frame.choices ?? [];
}

/** The messages of a choice that have just left its liar. */
export function listFlights(page: Sandbox, { liar, about }) {
  const { inFlight, at } = page.now().frame;
  return inFlight.filter(
    ({ from, sentAt, summary }) =>
      from === liar && sentAt === at && isSameStatement(statementOf(summary), about),
  );
}

/** Delivers until a choice is open, or one about this type of message, and returns it. */
export async function playToChoice(page: Sandbox, type?: string) {
  for (let left = 60; left > 0; left--) {
    const choice = listChoices(page).find(({ about }) => type === undefined || about.type === type);
    if (choice !== undefined) return choice;
    await page.play(1);
  }
  throw new Error(`expected a choice about ${type ?? 'anything'}, found none in 60 deliveries`);
}

/** The id of the option with this letter, name or label. */
export function optionFor(page: Sandbox, choice, name: string) {
  const { letters } = page.now().frame;
  const option = choice.options.find(({ id, label, value }) => [id, label, letters[value]].includes(name));
  if (option === undefined) throw new Error(`expected the option ${name}, found none`);
  return option.id;
}

/** @param names by receiver: a letter, the name of an input, a label, or "silence" */
export function answer(page: Sandbox, choice, names: Record<number, string>, more = {}): Promise<void> {
  const hears = Object.entries(names).map(([replica, name]) => [replica, optionFor(page, choice, name)]);
  const { liar, about } = choice;
  const selection = { liar, about, hears: Object.fromEntries(hears), ...more };
  return page.press(page.engine.choose(page.now().frame.cursor, selection));
}

/** By receiver: the letters of the liar's messages of this type that are in flight. */
export function heardFrom(page: Sandbox, liar: number, type: string): Record<number, string> {
  const { inFlight, letters } = page.now().frame;
  const heard: Record<number, string> = {};
  for (const { from, to, summary } of inFlight)
    if (from === liar && summary.type === type)
      heard[to] = (heard[to] ?? '') + (letters[summary.digest ?? summary.carried?.[0]] ?? '-');
  return heard;
}
