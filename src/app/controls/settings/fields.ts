/**
 * Reads the fields of Settings as the parameters of a restart: a number, or a sentence with what was
 * expected and found. The engine checks the limits that depend on the scenario.
 */

import { clearText } from '../../../core/kernel/amount.ts';
import type { OwnValue } from '../../../core/kernel/options.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { RestartWith } from '../../../session/run/sources.ts';
import { bounds } from '../../widgets/fields/bounds.ts';
import { readTyped } from '../../widgets/fields/typed.ts';

export interface FieldTexts {
  readonly replicas: string;
  /** Empty: as many as the protocol tolerates. */
  readonly faults: string;
  readonly seed: string;
  readonly minDelay: string;
  readonly maxDelay: string;
  /** Empty: the network has no GST, and `delta` is not read. */
  readonly gst: string;
  readonly delta: string;
  /** Empty: unlimited. */
  readonly uplink: string;
  /** In kB. Empty: none. */
  readonly padding: string;
  readonly count: string;
  readonly everyMs: string;
}

export type FieldName = keyof FieldTexts;
export type FieldProblems = Readonly<Partial<Record<FieldName, string>>>;

/** The parameters of the open run as texts. */
export function fieldTexts(info: RunInfo): FieldTexts {
  const load = info.task ? undefined : info.load;
  return {
    replicas: String(info.replicas),
    faults: info.faults === info.cluster.tolerated ? '' : String(info.faults),
    seed: String(info.seed),
    minDelay: clearText(info.delayMs.min),
    maxDelay: clearText(info.delayMs.max),
    gst: info.gst === undefined ? '' : clearText(info.gst.atMs),
    delta: info.gst === undefined ? '' : clearText(info.gst.deltaMs),
    uplink: info.uplinkMbps === undefined ? '' : clearText(info.uplinkMbps),
    padding: info.requestBytes ? clearText(info.requestBytes / 1000) : '',
    count: load === undefined ? '' : String(load.count),
    everyMs: load === undefined ? '' : clearText(load.everyMs),
  };
}

/** The changes against the open run, or a problem for each field that cannot be read. */
export function readFields(
  texts: FieldTexts,
  open: FieldTexts,
  cluster: Pick<RunInfo['cluster'], 'smallest'>,
): { readonly changes: RestartWith } | { readonly problems: FieldProblems } {
  const problems: Partial<Record<FieldName, string>> = {};
  const number = (name: FieldName, min: number, max: number, whole = true): number | undefined => {
    const read = readTyped(texts[name], { min, max, decimals: whole ? 0 : 3 });
    if (typeof read === 'string') problems[name] = read;
    return typeof read === 'number' ? read : undefined;
  };
  const faults = texts.faults.trim() === '' ? undefined : number('faults', 0, bounds.maxReplicas - 1);
  const replicas = number('replicas', cluster.smallest ?? 1, bounds.maxReplicas);
  const seed = number('seed', 0, Number.MAX_SAFE_INTEGER);
  const min = number('minDelay', bounds.minDelayMs, bounds.maxDelayMs, false);
  const max = number('maxDelay', bounds.minDelayMs, bounds.maxDelayMs, false);
  const hasGst = texts.gst.trim() !== '';
  const atMs = hasGst ? number('gst', 0, bounds.maxDelayMs, false) : undefined;
  const deltaMs = hasGst ? number('delta', bounds.minDelayMs, bounds.maxDelayMs, false) : undefined;
  const gst = atMs === undefined || deltaMs === undefined ? null : { atMs, deltaMs };
  const differs = (name: FieldName): boolean => texts[name].trim() !== open[name];
  const optional = (name: FieldName, least: number, most: number): number | undefined =>
    texts[name].trim() !== '' && differs(name) ? number(name, least, most, false) : undefined;
  const uplinkMbps = optional('uplink', bounds.minMbps, bounds.maxMbps) ?? null;
  const paddingKb = optional('padding', 0, bounds.maxRequestKb);
  const requestBytes = paddingKb ? Math.round(1000 * paddingKb) : null;
  const count = ['', open.count].includes(texts.count.trim())
    ? undefined
    : number('count', 1, bounds.maxCount);
  const everyMs = texts.everyMs.trim() === '' ? undefined : number('everyMs', 0, bounds.maxDelayMs, false);
  if (min !== undefined && max !== undefined && min > max) {
    problems.maxDelay = `Expected at least the shortest delay, ${min}; found ${max}.`;
  }
  if (Object.keys(problems).length > 0) return { problems };
  // Only changed values are sent, so that the scenario's own settings for single links and clients stay.
  const changes: RestartWith = {
    ...(replicas !== undefined && differs('replicas') ? { replicas } : {}),
    ...(differs('faults') ? { faults: faults ?? null } : {}),
    ...(seed !== undefined && differs('seed') ? { seed } : {}),
    ...(min !== undefined && max !== undefined && (differs('minDelay') || differs('maxDelay'))
      ? { delayMs: { min, max } }
      : {}),
    ...(differs('gst') || (gst !== null && differs('delta')) ? { gst } : {}),
    ...(differs('uplink') ? { uplinkMbps } : {}),
    ...(differs('padding') ? { requestBytes } : {}),
    ...(count !== undefined && differs('count') ? { count } : {}),
    ...(everyMs !== undefined && differs('everyMs') ? { everyMs } : {}),
  };
  return { changes };
}

/** What the user has changed in the protocol's numbers and switches. */
export interface OptionFields {
  readonly counts: Readonly<Record<string, string>>;
  readonly switches: Readonly<Record<string, boolean>>;
}

interface ReadOptions {
  readonly own: Record<string, OwnValue>;
  readonly shared: Record<string, OwnValue>;
  readonly problems: Record<string, string>;
}

/** Reads the options that the user has changed. An empty field means the default. */
export function readOptions(
  fields: OptionFields,
  { counts = [], switches = [] }: Pick<RunInfo, 'counts' | 'switches'>,
): ReadOptions {
  const read: ReadOptions = { own: {}, shared: {}, problems: {} };
  for (const { name, least: min, most: max, default: usual, isOwn } of counts) {
    const text = fields.counts[name]?.trim();
    if (text === undefined) continue;
    const value = text === '' ? usual : readTyped(text, { min, max, decimals: 0 });
    if (typeof value === 'number') read[isOwn ? 'own' : 'shared'][name] = value;
    else read.problems[name] = value;
  }
  for (const { name, isOwn } of switches) {
    const isOn = fields.switches[name];
    if (isOn !== undefined) read[isOwn ? 'own' : 'shared'][name] = isOn;
  }
  return read;
}
