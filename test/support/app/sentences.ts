/** The list of faults without a browser: reading its sentences, and choosing in them. */
import { sentenceText } from '../../../src/session/frames/fault-sentence.ts';
import type { Sandbox } from './sandbox.ts';

/** The prepared faults come first. */
export async function listSentences(page: Sandbox) {
  const { own, prepared } = await page.engine.faultSentences(true);
  return [...prepared.sentences, ...own.sentences];
}

export async function readSentences(page: Sandbox): Promise<readonly string[]> {
  return (await listSentences(page)).map(({ parts }) => sentenceText(parts));
}

export async function listOptions(page: Sandbox, index: number, choice: string) {
  const { id } = (await listSentences(page)).at(index);
  return (await page.engine.faultOptions(page.now().frame.cursor, id, choice)).options;
}

/** Chooses the first option whose label is or matches `wanted`, in the sentence at this index. */
export async function choose(page: Sandbox, index: number, choice: string, wanted: string | RegExp) {
  const { id } = (await listSentences(page)).at(index);
  const labels = (await listOptions(page, index, choice)).map(({ label }) => label);
  const label = labels.find((text) => (typeof wanted === 'string' ? text === wanted : wanted.test(text)));
  if (label === undefined) throw new Error(`expected ${wanted} under ${choice}, found ${labels}`);
  await page.press(page.engine.editFault(page.now().frame.cursor, { id, choice, label }));
}

export async function remove(page: Sandbox, index: number): Promise<void> {
  const { key } = (await listSentences(page)).at(index);
  await page.press(page.engine.removeFault(page.now().frame.cursor, key));
}

/** Types a number into a choice of the sentence at this index. */
export async function enter(page: Sandbox, index: number, choice: string, value: number): Promise<void> {
  const { id } = (await listSentences(page)).at(index);
  await page.press(page.engine.editFault(page.now().frame.cursor, { id, choice, value }));
}
