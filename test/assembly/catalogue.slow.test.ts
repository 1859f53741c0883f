/** The catalogue, and what a run is compared with. */
import { describe, expect, it } from 'vitest';
import {
  catalogue,
  catalogueIds,
  findScenario,
  plantedBugs,
} from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { packs } from '../../src/assembly/protocols.ts';
import { workloadRows } from '../../src/assembly/workload.ts';
import { commonView, type RunReport, unmetExpectations } from '../../src/core/scenario/expect.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { goldenWords } from '../support/golden-words.ts';

const says = goldenWords();

describe('the catalogue', () => {
  it('begins with the scenario of the first visit, ends with the planted bugs, and has each id once', () => {
    expect(catalogueIds[0]).toBe('first-light');
    expect(catalogue.slice(-plantedBugs.length)).toEqual(plantedBugs);
    expect(new Set(catalogueIds).size).toBe(catalogue.length);
  });

  it.each(packs)('has the scenarios of $definition.id, which run that protocol', (pack) => {
    const own = [...pack.scenarios, ...pack.plantedBugs];
    expect(catalogue).toEqual(expect.arrayContaining(own));
    expect(new Set(own.map(({ protocol }) => protocol.id))).toEqual(new Set([pack.definition.id]));
  });

  it.each(catalogue)('$id is valid, has rows, a title and three sentences', (source) => {
    const checked = validateScenario(source, known);
    if (!checked.ok) throw new Error(checked.problem);
    expect(workloadRows(checked.value, null).ok).toBe(true);
    expect(checked.value.title).not.toBe('');
    expect(checked.value.story).toHaveLength(3);
    for (const sentence of checked.value.story) expect(sentence).toMatch(/^[A-Z].{20,}\.$/);
    expect(Object.keys(checked.value.expect.verdicts).length).toBeGreaterThan(0);
    expect(findScenario(source.id, known)).toEqual(checked.value);
  });

  it('finds nothing by another name, or without the protocol', () => {
    expect(findScenario('toString', known)).toBe(null);
    expect(findScenario('fault-free', { ...known, protocols: {} })).toBe(null);
  });
});

const verdict = (
  property: string,
  kind: 'always' | 'eventually',
  value: 'holds' | 'violated' | 'pending',
) => {
  return { property, kind, verdict: value, event: null, replicas: [], because: `why ${property}` };
};
const replica = (id: number, behaviour: string, view: number): RunReport['replicas'][number] => {
  return { id, status: 'up', behaviour, view, executedSlot: 0, stateRoot: '00' };
};
const commit = (slot: number, digest: string | null): RunReport['commits'][number] => {
  return { slot, digest, replicas: [0], firstMs: 0, lastMs: 0 };
};

const report: RunReport = {
  scenario: 'x',
  protocol: 'pbft',
  n: 4,
  f: 1,
  seed: 1,
  traceHash: '00',
  events: 1,
  endedBecause: 'quiet',
  bugs: [],
  simulatedMs: 1,
  messages: { sent: 0, delivered: 0, dropped: 0, refused: 0, resent: 0, held: 0, bytes: 0, byType: {} },
  commits: [commit(1, 'aa'), commit(2, null), commit(3, 'bb')],
  replicas: [
    replica(0, 'honest', 0),
    replica(1, 'honest', 5),
    replica(2, 'honest', 1),
    replica(3, 'silent', 9),
  ],
  clients: {
    submitted: 2,
    accepted: 2,
    rejected: 0,
    rejections: [],
    latencyMs: { p50: 1, p95: 1, max: 1 },
    sinceDueMs: { p50: 1, p95: 1, max: 1 },
  },
  verdicts: [verdict('agreement', 'always', 'holds'), verdict('progress', 'eventually', 'pending')],
  faulty: [],
  accused: [],
};

describe('expectations', () => {
  it('hold when all is as written', () => {
    const verdicts = { agreement: 'holds', progress: 'pending' } as const;
    expect(unmetExpectations({ verdicts, commits: 2, view: 1 }, report)).toEqual([]);
  });

  it('say what is not', () => {
    const verdicts = { agreement: 'violated', progress: 'holds', prefix: 'holds' } as const;
    for (const unmet of unmetExpectations({ verdicts, commits: 3, view: 5 }, report)) says(unmet);
  });

  it('when empty, ask that nothing be violated', () => {
    expect(unmetExpectations({ verdicts: {} }, report)).toEqual([]);
    const bad = { ...report, verdicts: [...report.verdicts, verdict('prefix', 'always', 'violated')] };
    for (const unmet of unmetExpectations({ verdicts: {} }, bad)) says(unmet);
    expect(unmetExpectations({ verdicts: {}, commits: 2 }, bad)).toEqual([]);
  });

  it('know no common view where too few are honest', () => {
    expect(commonView({ ...report, replicas: [replica(0, 'honest', 3), replica(1, 'silent', 3)] })).toBe(
      null,
    );
  });
});
