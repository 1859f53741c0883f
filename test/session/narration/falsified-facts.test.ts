/** The checks of the random runs notice facts that have been falsified, and captions that leave one out. */
import { describe, expect, it } from 'vitest';
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { narrated } from '../../support/app/narrated.ts';
import { findInventions, listDemands } from '../../support/narration.ts';

describe('the checks notice', () => {
  const scenario = {
    version: 1,
    id: 'crash',
    protocol: { id: 'pbft', replicas: 4 },
    workload: { count: 1 },
    commands: [{ atMs: 0, do: 'crash', replica: 0 }],
  };
  const kindsOf = (found: string[]) => [...new Set(found.map((line) => line.split(':')[0]))];

  it.each([
    [['leader', 'decision'], scenario],
    [['decision', 'violation'], findSource('fork-two-colluders', known)],
  ])('a caption that misses %j', async (kinds, source) => {
    const { run, captions } = await narrated(source, 10);
    const missed = (told) => listDemands(run, told).flatMap(({ kind, isMet }) => (isMet ? [] : kind));
    const vague = captions.map((told) => ({ ...told, text: 'COMMITs are on their way.' }));
    expect([missed(captions), kindsOf(missed(vague))]).toEqual([[], kinds]);
  });

  it.each([
    ['replica', { who: [0] }, ['timeout', 'leader', 'takeover', 'quorum', 'decision']],
    ['value', { values: ['0'.repeat(64)] }, ['decision']],
    ['moment', { event: 0 }, ['timeout', 'decision']],
  ])('a wrong %s', async (_, change, kinds) => {
    const { run, captions } = await narrated(scenario, 10);
    const wrong = captions.map((told) => {
      return { ...told, text: `${told.text} R0`, facts: told.facts.map((fact) => ({ ...fact, ...change })) };
    });
    expect(findInventions(run, captions)).toEqual([]);
    expect(kindsOf(findInventions(run, wrong))).toEqual(expect.arrayContaining(kinds));
  });
});
