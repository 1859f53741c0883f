/** Counts the work that code does. A test must not measure time, which depends on the machine. */
import { vi } from 'vitest';
import { Recording } from '../../src/session/history/recording.ts';
import { PageRun } from '../../src/session/run/page-run.ts';

/** A pattern such as `/\s+$/` begins again at each character, so its work grows with the length squared. */
function searchesForEnd(pattern: unknown): boolean {
  return pattern instanceof RegExp && pattern.source.split('|').some((part) => /^(?!\^).*[+*]\$$/.test(part));
}

/** How many characters an action gives to `replace()` with patterns that search for the end of a text. */
export async function countTrimmedCharacters(action: () => unknown): Promise<number> {
  const replace = vi.spyOn(String.prototype, 'replace');
  await action();
  const { calls, contexts } = replace.mock;
  const lengths = calls.map(([pattern], call) =>
    searchesForEnd(pattern) ? String(contexts[call]).length : 0,
  );
  replace.mockRestore();
  return lengths.reduce((sum, length) => sum + length, 0);
}

/** How often an action looks for a line feed. */
export function countLineSearches(action: () => unknown): number {
  const spies = [vi.spyOn(String.prototype, 'split'), vi.spyOn(String.prototype, 'indexOf')];
  action();
  const count = spies.flatMap(({ mock }) => mock.calls).filter(([sought]) => sought === '\n').length;
  for (const spy of spies) spy.mockRestore();
  return count;
}

/** How many runs an action begins in the page's engine, and how many events it simulates in them. */
export async function countSimulation(action: () => unknown): Promise<{ runs: number; events: number }> {
  const begin = vi.spyOn(PageRun, 'begin');
  const add = vi.spyOn(Recording.prototype, 'add');
  try {
    await action();
    return { runs: begin.mock.calls.length, events: add.mock.calls.length };
  } finally {
    begin.mockRestore();
    add.mockRestore();
  }
}
