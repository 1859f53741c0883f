/**
 * Runs the solver on every model and bug, and compares with what the page reads. Solving takes minutes, so a
 * file of results has a checksum, which shows at once whether its model has changed.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { fromRoot, runQuietly } from '../../../../scripts/run.mjs';
import { isGenerating, syncGenerated, testGenerated } from '../../../../test/support/generated.ts';
import { isSoak } from '../../../../test/support/suite.ts';
import { plantBugs } from '../../../core/proof/model.ts';
import { changesGuards } from '../../../core/proof/results.ts';
import { startSolver } from '../cli/z3.ts';
import { listObligations } from '../model/obligations.ts';
import { proofs } from './runs.ts';

const TIMEOUT_MS = 600_000;
const z3Version = JSON.parse(readFileSync(fromRoot('package.json'), 'utf8')).devDependencies['z3-solver'];

let solver = null;
afterAll(() => solver?.close());

/** The obligations for each bug, by the name under which the file exports their results. */
function listTasks({ model, alternative }) {
  const bugs = Object.keys(model.bugs).filter((bug) => changesGuards(model, bug));
  const byBug = (correct, names) =>
    Object.fromEntries(['none', ...names].map((bug) => [bug, listObligations(plantBugs(correct, [bug]))]));
  return {
    results: byBug(model, bugs),
    ...(alternative && { alternativeResults: byBug(alternative.model, []) }),
  };
}

async function solve(tasks) {
  solver ??= await startSolver();
  const solved = {};
  for (const [name, byBug] of Object.entries(tasks)) {
    solved[name] = {};
    for (const [bug, obligations] of Object.entries(byBug))
      solved[name][bug] = await solver.solve(obligations, TIMEOUT_MS);
    expect(solved[name].none).toEqual([]);
  }
  return solved;
}

/** It leaves out the comments of the scripts, so that rewording a lemma needs no solver. */
function computeChecksum(tasks, solved) {
  const withoutComments = (key, value) => (key === 'script' ? value.replace(/^ *;.*\n/gm, '') : value);
  const text = JSON.stringify([z3Version, tasks, solved], withoutComments);
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

function printResults(solved, checksum) {
  const exports = Object.entries(solved).map(([name, results]) => {
    const entries = Object.entries(results).map(([bug, open]) => `'${bug}': ${JSON.stringify(open)},`);
    return `export const ${name}: StoredResults = {\n${entries.join('\n')}\n};\n`;
  });
  return `/** What Z3 could not prove, for each bug. \`npm run generate\` writes this file. Checksum: ${checksum}. */
import type { StoredResults } from '../../../core/proof/results.ts';

${exports.join('\n')}`;
}

describe.each(proofs)('$id', ({ id, proof }) => {
  const path = `src/features/proofs/protocols/${id}/results.ts`;
  const stored = { results: proof.results, alternativeResults: proof.alternative?.results };

  testGenerated(
    'has results for the model as it is today',
    async () => {
      const tasks = listTasks(proof);
      const [, written] = /Checksum: (\w+)/.exec(readFileSync(fromRoot(path), 'utf8')) ?? [];
      const checksum = computeChecksum(tasks, stored);
      if (!isGenerating) expect(written, path).toBe(checksum);
      else if (written !== checksum) {
        const solved = await solve(tasks);
        syncGenerated(path, printResults(solved, computeChecksum(tasks, solved)));
        expect(await runQuietly('format', [path])).toMatchObject({ code: 0 });
      }
    },
    TIMEOUT_MS,
  );

  // The results that were loaded are the old ones if the test above has rewritten them.
  // CI solves only the first model again, because the checksum already covers the others.
  const isSolved = !isGenerating && (isSoak || id === proofs[0].id);
  it.runIf(isSolved)('has the results that the solver gives', { timeout: TIMEOUT_MS }, async () => {
    expect(stored).toEqual(await solve(listTasks(proof)));
  });
});
