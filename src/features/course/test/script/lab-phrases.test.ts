/** The phrases that labs add to lesson files. Each lab's own tests play them. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { labs } from '../../../../registry/features.ts';
import type { LabPhrases } from '../../../../session/run/lab-phrases.ts';

it('the manual of a lab names each of its phrases and figures', async () => {
  for (const { id, hasPhrases, figures = [] } of labs) {
    const phrases: LabPhrases | null = hasPhrases
      ? (await import(`../../../${id}/phrases.ts`)).phrases
      : null;
    const examples = Object.values(phrases ?? {})
      .filter(Array.isArray)
      .flatMap((table) => table.map(({ example }) => example));
    const manual = readFileSync(`src/features/${id}/README.md`, 'utf8');
    expect([...examples, ...figures].filter((words) => !manual.includes(`${words}\``))).toEqual([]);
  }
});
