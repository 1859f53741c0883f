/** Finds the runs in which the page would say that Quorumscope has probably made a mistake. */
import { vi } from 'vitest';
import { PageRun } from '../../../src/session/run/page-run.ts';
import { markMistake } from '../../../src/session/verdicts/mark-mistake.ts';
import { verdictsAt } from '../../../src/session/verdicts/verdicts-at.ts';

export function listMistakes(run: PageRun) {
  return markMistake(run.assembly, verdictsAt(run, run.length)).filter(({ mistake }) => mistake);
}

/** The mistakes in each run that `play` begins. */
export async function listMistakesDuring(play: () => Promise<void>) {
  const begin = vi.spyOn(PageRun, 'begin');
  try {
    await play();
    const begun = begin.mock.settledResults.filter(({ type }) => type === 'fulfilled');
    return begun.map(({ value }) => listMistakes(value));
  } finally {
    begin.mockRestore();
  }
}
