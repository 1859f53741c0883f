/** Turns the timeouts of a run into the texts of Settings, and changed texts into options for a restart. */
import { clearText } from '../../../core/kernel/amount.ts';
import type { TimeRange, WrittenTime } from '../../../core/kernel/options.ts';
import type { TimeoutSetting } from '../../../session/open/run-info.ts';
import type { RestartWith } from '../../../session/run/sources.ts';
import { readTyped } from '../../widgets/fields/typed.ts';

/** A timeout that is not random has only the field `min`. */
export type RangeTexts = Readonly<Record<keyof TimeRange, string>>;

export interface TimeoutForm {
  /** By option: its rows, once one of them has been changed. */
  readonly typed: Readonly<Record<string, readonly RangeTexts[]>>;
  readonly perReplica: boolean;
}

interface ReadTimeouts extends Required<Pick<RestartWith, 'own' | 'options'>> {
  /** By {@link timeoutField}. */
  readonly problems: Readonly<Record<string, string>>;
}

export function openTimeouts(timeouts: readonly TimeoutSetting[]): TimeoutForm {
  return { typed: {}, perReplica: timeouts.some(({ ranges }) => ranges.length > 1) };
}

export function timeoutField(name: string, row: number, end: keyof TimeRange): string {
  return `${name}/${row}/${end}`;
}

/** The rows that the form shows for a timeout: one for each replica, or one for all. */
export function timeoutRows(
  { name, ranges, shared }: TimeoutSetting,
  { typed, perReplica }: TimeoutForm,
  replicas: number,
): readonly RangeTexts[] {
  const rows = typed[name] ?? ranges.map(({ min, max }) => ({ min: clearText(min), max: clearText(max) }));
  const length = perReplica && !shared ? replicas : 1;
  return Array.from({ length }, (_, row) => rows[row % rows.length] ?? []).flat();
}

/** The timeouts that the user has changed, and a sentence for each field that cannot be read. */
export function readTimeouts(
  timeouts: readonly TimeoutSetting[],
  form: TimeoutForm,
  replicas: number,
): ReadTimeouts {
  const own: Record<string, WrittenTime> = {};
  const options: Record<string, WrittenTime> = {};
  const problems: Record<string, string> = {};
  for (const timeout of timeouts) {
    const { name, least, most, random, isOwn } = timeout;
    if (form.typed[name] === undefined && (form.perReplica || timeout.ranges.length === 1)) continue;
    const ranges = timeoutRows(timeout, form, replicas).map((texts, row): TimeRange => {
      const read = (end: keyof TimeRange, lowest: number): number => {
        const time = readTyped(texts[end], { min: lowest, max: most, decimals: 3 });
        if (typeof time === 'number') return time;
        problems[timeoutField(name, row, end)] = time;
        return lowest;
      };
      const min = read('min', least);
      return { min, max: random ? read('max', min) : min };
    });
    (isOwn ? own : options)[name] = toWritten(ranges, timeout);
  }
  return { own, options, problems };
}

/** The shortest way to write these ranges in a file. There, a single random time T means T to 2 T. */
function toWritten(ranges: readonly TimeRange[], { random }: TimeoutSetting): WrittenTime {
  const [first] = ranges;
  if (first === undefined || ranges.some(({ min, max }) => min !== first.min || max !== first.max))
    return ranges.map((range) => (range.min === range.max ? range.min : range));
  return random && first.max !== 2 * first.min ? first : first.min;
}
