/** Times the features of the built page, alone or in turns with the page of another checkout. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fromRoot } from '../../../../scripts/run.mjs';
import { prepareGround } from '../../browser-page.ts';
import type { Figure } from '../../figures.ts';
import { summary } from '../../summary.ts';
import type { PagePart, Timing } from './timing.ts';

/** Some parts prepare their input while they load. */
const PARTS: Readonly<Record<string, () => Promise<PagePart>>> = {
  lies: async () => (await import('./lies.ts')).timeLies,
  handout: async () => (await import('./slides.ts')).timeHandouts,
  slides: async () => (await import('./slides.ts')).timeSlides,
  import: async () => (await import('./runs.ts')).timeImport,
  exports: async () => (await import('./runs.ts')).timeExports,
  video: async () => (await import('./runs.ts')).timeVideo,
  search: async () => (await import('./screens.ts')).timeSearch,
  labs: async () => (await import('./screens.ts')).timeLabs,
  grading: async () => (await import('./screens.ts')).timeGrading,
  scorm: async () => (await import('./screens.ts')).timeScorm,
};

interface PageOptions {
  /** The names of parts, with commas between them. */
  readonly only?: string;
  /** The folder of the other checkout. */
  readonly beside?: string;
  readonly quick: boolean;
}

export async function timePage({ only, beside, quick }: PageOptions): Promise<readonly Figure[]> {
  const names = only?.split(',') ?? Object.keys(PARTS);
  const unknown = names.find((name) => !Object.hasOwn(PARTS, name));
  if (unknown !== undefined)
    throw new Error(`expected one of ${Object.keys(PARTS).join(', ')}, found ${unknown}, at --only`);
  const here: Timing[] = [];
  const there: Timing[] = [];
  for (const name of names) {
    process.stderr.write(`${name} …\n`);
    const part = await PARTS[name]();
    for (let turn = 0; turn < (quick ? 1 : 3); turn++) {
      if (beside !== undefined) there.push(...(await runPart(part, join(beside, 'dist'))));
      here.push(...(await runPart(part, fromRoot('dist'))));
    }
  }
  const others = Map.groupBy(there, ({ name }) => name);
  return [...Map.groupBy(here, ({ name }) => name)].map(([name, own]) => describe(own, others.get(name)));
}

async function runPart(part: PagePart, folder: string): Promise<readonly Timing[]> {
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`expected a built page, found no index.html, at ${folder}`);
  const ground = await prepareGround(folder);
  try {
    return await Array.fromAsync(part(ground));
  } finally {
    await ground.close();
  }
}

function describe(own: readonly Timing[], other: readonly Timing[] | undefined): Figure {
  const [{ name, aimMs }] = own;
  const formatCosts = (timings: readonly Timing[]): string =>
    `processor ${median(timings, 'processorMs')}, longest task ${median(timings, 'blockedMs')}`;
  const beside =
    other === undefined ? '' : `; beside it ${median(other, 'wallMs')} ms, ${formatCosts(other)}`;
  return { name, value: median(own, 'wallMs'), unit: 'ms', aim: `<= ${aimMs}, ${formatCosts(own)}${beside}` };
}

function median(timings: readonly Timing[], key: 'wallMs' | 'processorMs' | 'blockedMs'): number {
  return Math.round(summary(timings.map((timing) => timing[key])).p50);
}
