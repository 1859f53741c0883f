/**
 * Tests of files that follow from the code. `npm run generate` finds them by their use of `testGenerated`,
 * and by its own name in their titles.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';

export const isGenerating = process.env.GOLDEN === 'rewrite';

/** Declares a test that writes a generated file if it is asked to, and otherwise checks it. */
export function testGenerated(title: string, check: () => void | Promise<void>, timeout?: number): void {
  test(`${title} (if not, run: npm run generate)`, { timeout }, check);
}

/** Returns the text of a generated file. `npm run generate` first replaces it with `fresh`. */
export function syncGenerated(path: string, fresh: string): string {
  const file = fromRoot(path);
  const stored = existsSync(file) ? readFileSync(file, 'utf8') : null;
  if (stored === fresh) return stored;
  if (!isGenerating) return stored ?? '';
  writeFileSync(file, fresh);
  process.stdout.write(`wrote ${path}\n`);
  return fresh;
}
