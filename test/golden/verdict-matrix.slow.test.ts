/**
 * The matrix of verdicts of each protocol is the golden file `test/verdict-matrix.txt` in its folder. A line
 * names the verdicts of one run that do not hold, each violated one with its event.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { builtIn } from '../../src/assembly/protocols.ts';
import { matrixOf, type Row } from '../support/runs/verdict-matrix.ts';

function lineOf({ name, verdicts }: Row): string {
  const open = verdicts.filter(({ verdict }) => verdict !== 'holds');
  const cells = open.map(
    ({ property, verdict, event }) => `${property}@${verdict === 'violated' ? event : verdict}`,
  );
  return `${name}: ${cells.join(' ') || 'all hold'}\n`;
}

it.each(Object.values(builtIn))(
  '$id: no tolerated liar violates a verdict, and the matrix is as written',
  async (manifest) => {
    const { tolerated, beyond, bugs } = await matrixOf(manifest);
    expect(tolerated.length > 0).toBe(manifest.cluster.model === 'byzantine');
    expect(
      tolerated.filter(({ verdicts }) => verdicts.some(({ verdict }) => verdict === 'violated')),
    ).toEqual([]);

    const ids = beyond[0].verdicts.map(({ property }) => property);
    const parts = { 'Tolerated liars': tolerated, 'One liar too many': beyond, 'One rule removed': bugs };
    const tables = Object.entries(parts).map(([title, rows]) => `# ${title}\n${rows.map(lineOf).join('')}`);
    const text = [`# Verdicts\n${ids.join(' ')}\n`, ...tables].join('\n');
    const file = fromRoot(`src/protocols/${manifest.id}/test/verdict-matrix.txt`);
    if (process.env['GOLDEN'] === 'rewrite') writeFileSync(file, text);
    expect(text).toBe(readFileSync(file, 'utf8'));

    const manual = ['docs/reference/verdicts.md', `src/protocols/${manifest.id}/README.md`]
      .map((path) => readFileSync(fromRoot(path), 'utf8'))
      .join();
    expect(
      ids.filter((id) => !manual.includes(`| \`${id}\` |`)),
      'verdicts without a definition',
    ).toEqual([]);
  },
  120_000,
);
