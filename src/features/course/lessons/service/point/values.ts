/** Recognises the values of a script that have a drawing: a letter, an input, a log, and an empty place. */
import type { Operand, ShownEntry } from '../../../../../core/kernel/shown/reason.ts';
import type { PageRun } from '../../../../../session/run/page-run.ts';
import type { ScriptValue } from '../../../script/service/reading.ts';

/** The names of the values that a point draws. A script knows a value by its name, so that is the key too. */
export type ValueNames = Record<string, string>;

/** "A", "no-op" or "B (term 3)" */
const ENTRY = /^([A-Z]{1,2}|no-op)(?: \((.+)\))?$/;

/** Undefined for a value that is written as text. Adds what it draws to `names`. */
export function drawnValue(value: ScriptValue, run: PageRun, names: ValueNames): Operand | undefined {
  if (value === null || value === '') return { value: null };
  if (typeof value !== 'string') return undefined;
  if (run.assembly.manifest.spec?.values?.includes(value)) {
    names[value] = value;
    return { value };
  }
  const log: ShownEntry[] = [];
  for (const entry of value.split(', ')) {
    const [, name, note] = ENTRY.exec(entry) ?? [];
    if (name === undefined) return undefined;
    names[name] = name;
    log.push({ value: name, ...(note !== undefined && { note }) });
  }
  return log.length === 1 ? { ...log[0] } : { log };
}
