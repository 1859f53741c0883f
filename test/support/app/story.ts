/** Plays a few faults between Delivers, and checks every caption against the trace. */
import { expect } from 'vitest';
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { Audit } from '../narration/audit.ts';
import { checkCaptions, checkFacts, readDeliveries } from '../narration/check.ts';
import { good } from '../pages.ts';
import { narrated } from './narrated.ts';

/** @param faults the user's commands, by the number of Delivers before them */
export async function tellStory(id: string, presses: number, faults: Record<number, readonly object[]>) {
  const { captions: _captions, conclusion: _conclusion, ...scenario } = findSource(id, known);
  let pressed = 0;
  const told = await narrated(scenario, presses, true, () => async (engine, before) => {
    let now = before;
    pressed++;
    for (const command of faults[pressed] ?? [])
      now = good(await engine.intervene(now.frame.cursor, command));
    return now;
  });
  const audit = new Audit();
  checkCaptions(told, readDeliveries(told), audit);
  checkFacts(told, audit);
  expect(audit.listFalsehoods()).toEqual([]);
  return {
    claims: [...audit.counts.keys()].map((name) => name.replace('caption: ', '')),
    facts: told.captions.flatMap(({ facts }) => facts),
    captions: told.captions,
  };
}
