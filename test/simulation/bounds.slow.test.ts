/** One liar stops nobody: just below and just above each bound, honest replicas go on in bounded memory. */
import { describe, expect, it } from 'vitest';
import { play, unsendable } from '../support/bounds/bound.ts';
import { boundTests } from '../support/bounds/registry.ts';
import { isSoak } from '../support/suite.ts';

describe.each(Object.entries(boundTests))('%s', (id, tests) => {
  const cases = tests.flatMap((test) =>
    // A high bound takes long to reach, so CI only goes beyond it.
    [isSoak || test.limit < 500 ? test.limit : [], test.limit + 1, test.flood ?? []]
      .flat()
      .map((count) => [test.title, count, test] as const),
  );

  it.each(cases)('%s: %i', async (_title, count, test) => {
    const { setup, limit, flood = limit + 1, refusal, memory, load } = test;
    let peakLoad = 0;
    const onEvent = (event) => {
      peakLoad = Math.max(peakLoad, load?.(event) ?? 0);
    };
    const watchers = { size: memory?.size, onEvent };
    const { report, refusals, peakSize } = await play(id, await setup(count, id), watchers);
    expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(report.endedBecause).toBe('quiet');
    expect(report.clients.accepted).toBe(report.clients.submitted);
    const honest = report.replicas.filter(
      ({ behaviour, status }) => behaviour === 'honest' && status !== 'crashed',
    );
    expect(new Set(honest.map(({ stateRoot }) => stateRoot)).size).toBe(1);

    // The scenario must reach the bound, or it would show nothing.
    const watched = [...refusals].filter(
      (why) => why === refusal || why === unsendable || why === 'malformed',
    );
    expect(watched).toEqual(refusal !== undefined && count > limit ? [refusal] : []);
    expect(peakSize).toBeLessThanOrEqual(memory?.max ?? 0);
    if (count < flood) return;
    if (load) expect(peakLoad).toBeGreaterThanOrEqual(limit);
    if (memory && refusal === undefined) expect(peakSize).toBeGreaterThanOrEqual(Math.min(limit, memory.max));
  });
});
