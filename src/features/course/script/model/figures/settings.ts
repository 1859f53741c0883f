/** The settings of the figures with their ranges, and their one reader for lessons and addresses. */
import { weakQuorum } from '../../../../../core/kernel/cluster.ts';
import { readNumber } from '../../../../../core/scenario/formats/numbers.ts';
import { expectedError } from '../mistake.ts';
import { FIGURE_PARTS, type FigureName, figureNameOf } from './names.ts';
import { measureWork } from './work.ts';

const DEFAULTS = {
  quorums: { n: 6, f: 2, q: 4 },
  time: { gst: 1000, timeout: 100, doubling: 0 },
  possible: {},
  work: { names: 1, nonce: 0, blocks: 0 },
};

export type FigureValues<Name extends FigureName> = Readonly<(typeof DEFAULTS)[Name]>;

export type FigureSetting = {
  [Name in FigureName]: { readonly name: Name; readonly values: FigureValues<Name> };
}[FigureName];

type Values = Readonly<Record<string, number>>;
type Range = Readonly<Record<'min' | 'max' | 'step', number>>;

/** The whole length of each slider. */
export const RANGES = {
  n: { min: 3, max: 10, step: 1 },
  f: { min: 1, max: 8, step: 1 },
  q: { min: 2, max: 10, step: 1 },
  gst: { min: 0, max: 1500, step: 100 },
  timeout: { min: 50, max: 500, step: 50 },
  doubling: { min: 0, max: 1, step: 1 },
  names: { min: 1, max: 10, step: 1 },
  nonce: { min: 0, max: 1000, step: 1 },
  blocks: { min: 0, max: 40, step: 1 },
} satisfies Record<string, Range>;

/** A fork needs two honest replicas, and the liars alone are no quorum. */
function allowedRange(key: string, { n = 0, f = 0 }: Values): Range {
  if (key === 'f') return { ...RANGES.f, max: n - 2 };
  if (key === 'q') return { ...RANGES.q, min: weakQuorum(f), max: n };
  // The keys are those of the defaults.
  return RANGES[key as keyof typeof RANGES];
}

/** Changes some values. Each one is then moved into the range that those before it allow. */
export function withValues(setting: FigureSetting, changes: Values): FigureSetting {
  const values: Record<string, number> = {};
  for (const [key, value] of Object.entries<number>(setting.values)) {
    const { min, max, step } = allowedRange(key, values);
    values[key] = Math.min(max, Math.max(min, step * Math.round((changes[key] ?? value) / step)));
  }
  // It has the same keys as before.
  return { ...setting, values } as FigureSetting;
}

/** Throws a `Mistake` if the figure has no such setting. */
export function readSetting(figure: string, given: readonly (readonly string[])[]): FigureSetting {
  const name = figureNameOf(figure);
  if (name === null) throw expectedError(`a figure (${Object.keys(FIGURE_PARTS).join(', ')})`, figure);
  // The compiler does not see that the name and the values belong together.
  let setting = { name, values: DEFAULTS[name] } as FigureSetting;
  const keys = Object.keys(setting.values);
  const names = given.map(([key = '']) => key.toLowerCase());
  const wrong = names.find((key, index) => !keys.includes(key) || names.indexOf(key) < index);
  if (wrong !== undefined)
    throw expectedError(keys.length === 0 ? 'no settings' : `only ${keys.join(', ')}, each once`, wrong);
  for (const key of keys.filter((candidate) => names.includes(candidate))) {
    const text = given[names.indexOf(key)]?.slice(1).join('=') ?? '';
    const { min, max, step } = allowedRange(key, setting.values);
    const read = readNumber(text, { min, max, decimals: 0 });
    if (!read.ok || read.value % step !== 0)
      throw expectedError(`${key} from ${min} to ${max} in steps of ${step}`, text);
    setting = withValues(setting, { [key]: read.value });
  }
  return setting;
}

/** Reads a lesson's `quorums n = 6, f = 2`. */
export function parseSetting(text: string): FigureSetting {
  const [name = '', ...words] = text.split(' ');
  const pairs = words.length === 0 ? [] : words.join(' ').split(',');
  return readSetting(
    name,
    pairs.map((pair) => pair.split('=').map((side) => side.trim())),
  );
}

/** What a lesson can read of a figure: its settings, and what it computes from them. */
export function measureFigure(setting: FigureSetting): Readonly<Record<string, number | string>> {
  return setting.name === 'work' ? { ...setting.values, ...measureWork(setting.values) } : setting.values;
}
