/** Fills the blanks of a lesson's texts with measured values. */

import { fill } from '../../../core/text/fill.ts';
import type { Caption, Measures } from '../model/types.ts';
import { plain } from './measure-event.ts';
import { measure } from './measures.ts';
import type { Value } from './value.ts';
import { lastEvent, type Window } from './window.ts';

export type Values = Readonly<Record<string, Value>>;

export function valuesOf(measures: Measures | undefined, window: Window): Values {
  return Object.fromEntries(
    Object.entries(measures ?? {}).map(([name, what]) => [name, measure(what, window)]),
  );
}

/** The values cited by the rules of the last event. Later citations overwrite earlier ones. */
export function citedValues(window: Window): Values {
  const event = lastEvent(window);
  if (event?.kind !== 'replica') return {};
  const values: Record<string, Value> = {};
  for (const effect of event.effects) {
    if (effect.kind !== 'cite') continue;
    for (const [name, value] of Object.entries(effect.because)) values[name] = plain(value);
  }
  return values;
}

/**
 * `{sent PREPARE}` becomes "1 PREPARE" or "9 PREPAREs". A value that could not be measured becomes a dash.
 * Numbers are rounded, because whole milliseconds are precise enough.
 */
export function worded(text: string, values: Values): string {
  const counted = text.replace(/\{(\w+) ([\w-]+)\}/g, (_blank, name: string, noun: string) => {
    const value = values[name] ?? null;
    return `${value ?? '–'} ${noun}${value === 1 ? '' : 's'}`;
  });
  return fill(
    counted,
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, plainValue(value)])),
  );
}

export function captioned([heading, rest]: Caption, values: Values): Caption {
  return [worded(heading, values), worded(rest, values)];
}

/** A longer list of replicas is counted. */
const MAX_NAMED = 4;

function plainValue(value: Value): NonNullable<Value> {
  if (Array.isArray(value) && value.length > MAX_NAMED) return `${value.length} replicas`;
  return typeof value === 'number' ? Math.round(value) : (value ?? '–');
}
