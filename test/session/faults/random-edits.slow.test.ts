/** In every protocol, a run whose faults were added, changed and removed is the run that its link opens. */
import { describe, expect, it } from 'vitest';
import { decodeLink, encodeLink } from '../../../src/core/scenario/links/encoding.ts';
import { createRng, type Rng } from '../../../src/explore/swarm/draw/rng.ts';
import * as registry from '../../../src/protocols/registry.ts';
import { sentenceText } from '../../../src/session/frames/fault-sentence.ts';
import { drawFault } from '../../support/app/mixed-faults.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { listOptions, listSentences, remove } from '../../support/app/sentences.ts';
import { isSoak } from '../../support/suite.ts';

const SEEDS = Number(process.env.RUNS ?? (isSoak ? 12 : 1));
const EDITS = 4;
const defaults = Object.values(registry).map(({ opensOn, scenarios }) => opensOn ?? scenarios[0].id);

const hashOf = (page: Sandbox) => page.engine.traceHash(page.now().frame.cursor);

/** The engine may refuse a fault that does not fit the moment. */
async function addFault(page: Sandbox, rng: Rng): Promise<void> {
  await page.play(rng.whole('deliveries', 0, 2));
  const answer = await page.engine.applyFault(page.now().frame.cursor, drawFault(page.now(), rng));
  if (!('problem' in answer)) await page.press(Promise.resolve(answer));
}

/** False if there was nothing to change, or if the change would have interfered with another fault. */
async function changeFault(page: Sandbox, rng: Rng): Promise<boolean> {
  const sentences = await listSentences(page);
  if (sentences.length === 0) return false;
  const index = rng.whole('fault', 0, sentences.length - 1);
  const choices = sentences[index].parts.filter((part) => typeof part !== 'string');
  const { name } = choices.length > 0 ? rng.pick('choice', choices) : {};
  const options = name ? (await listOptions(page, index, name)).filter(({ isSelected }) => !isSelected) : [];
  if (options.length === 0 || rng.chance('removes', 0.25)) await remove(page, index);
  else {
    const edit = { id: sentences[index].id, choice: name, label: rng.pick('option', options).label };
    const answer = await page.engine.editFault(page.now().frame.cursor, edit);
    if (/nothing has changed/.test(answer.problem)) return false;
    await page.press(Promise.resolve(answer));
  }
  return true;
}

async function openLinkOf(page: Sandbox, id: string): Promise<Sandbox> {
  const { info, frame } = page.now();
  const [kind, data] = encodeLink(info.session).split('.');
  const fresh = await sandbox(id);
  const { session: value } = decodeLink(Number(kind), data);
  await fresh.press(fresh.engine.open({ kind: 'json', value }, 'inline', frame.cursor));
  return fresh;
}

describe.each(defaults)('%s', (id) => {
  it.each(Array.from({ length: SEEDS }, (_, index) => index + 1))('seed %i', async (seed) => {
    const rng = createRng(100 * seed + defaults.indexOf(id));
    const page = await sandbox(id);
    await addFault(page, rng);
    for (let edits = 0; edits < EDITS; edits++) {
      await addFault(page, rng);
      const before = { session: page.now().info.session, hash: await hashOf(page) };
      if (!(await changeFault(page, rng))) continue;

      const fresh = await openLinkOf(page, id);
      expect([fresh.now().frame.cursor, await hashOf(fresh)]).toEqual([
        page.now().frame.cursor,
        await hashOf(page),
      ]);
      const sentences = await listSentences(page);
      // The event of a later fault is known only once the run has been simulated that far.
      const settled = (list) =>
        list.map((one) => (one.at > page.now().frame.at ? { ...one, event: 0 } : one));
      expect(settled(await listSentences(fresh))).toEqual(settled(sentences));
      expect(sentences.map(({ parts }) => sentenceText(parts)).join()).not.toMatch(/undefined|null|NaN/);

      await page.press(page.engine.undo());
      expect({ session: page.now().info.session, hash: await hashOf(page) }).toEqual(before);
      await page.press(page.engine.redo());
    }
  });
});
