/**
 * Mistakes in the ledger of some replicas, chosen on the page: the run restarts, and each replica shows its
 * own.
 */
import { expect, it } from 'vitest';
import { createEngine } from '../../../../engine/engine.ts';

function good<T extends object>(answer: T | { readonly problem: string }): T {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}

it('the run restarts with the mistake, and without it as it was', async () => {
  const engine = createEngine();
  const before = good(await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline'));
  const applicationBugs = [{ bug: 'signature-unchecked', replicas: [3] }];
  const planted = good(await engine.restart({ applicationBugs }, before.frame.cursor));
  expect(planted.info.applicationBugs).toEqual(applicationBugs);
  const after = good(await engine.restart({ applicationBugs: [] }, planted.frame.cursor));
  expect(after.info.applicationBugs).toEqual([]);
  // An empty list would give the run another trace hash.
  expect(JSON.stringify(after.info.session)).not.toContain('applicationBugs');
});

it('a replica shows the margin that it believes in', async () => {
  const engine = createEngine();
  good(await engine.open({ kind: 'catalogue', id: 'ledger-margin-by-order' }, 'inline'));
  const { frame } = good(await engine.move(0, { kind: 'time', target: 360_000 }));
  const marginAt = async (replica: number) => {
    const { tables } = good(await engine.replica(frame.cursor, replica));
    const portfolio = tables.find(({ name }) => name === 'portfolio');
    return portfolio?.records.find(({ id }) => id === '4')?.values[2];
  };
  expect(await marginAt(0)).toBe('28,205.108732');
  expect(await marginAt(3)).toBe('64,955.670142');
});
