/** A learner's choice in a task with `tools: sizes`. An address keeps it as `n7q5`. */
import { type FigureValues, parseSetting, withValues } from '../../script/model/figures/settings.ts';

export type Sizes = FigureValues<'quorums'>;

export function formatSizes({ n, q }: Sizes): string {
  return `n${n}q${q}`;
}

/** The sizes of the picture `show`, with the learner's changes. Null if it is another figure. */
export function readSizes(show: string, did = ''): Sizes | null {
  const given = parseSetting(show);
  if (given.name !== 'quorums') return null;
  const [, n, q] = /^n(\d+)q(\d+)$/.exec(did) ?? [];
  return n === undefined ? given.values : changeSizes(given.values, { n: Number(n), q: Number(q) });
}

/** The number of liars belongs to the task, so a bank that is too small for them is not taken. */
export function changeSizes(sizes: Sizes, changes: Readonly<Record<string, number>>): Sizes {
  const changed = withValues({ name: 'quorums', values: sizes }, changes);
  return changed.name === 'quorums' && changed.values.f === sizes.f ? changed.values : sizes;
}
