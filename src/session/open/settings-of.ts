/** Describes what the page's Settings can change in the protocol of a run: timeouts, numbers and switches. */
import {
  type OwnOption,
  type OwnValue,
  SHARED_SETTINGS,
  type SharedSetting,
  timeRanges,
  type WrittenTime,
} from '../../core/kernel/options.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { isLockStep, plainSpec } from '../../core/kernel/spec.ts';
import { limits } from '../../core/scenario/limits.ts';
import { isStableBeforeGst } from '../../core/sim/network/network-config.ts';
import type { PageRun } from '../run/page-run.ts';
import type { RunInfo, TimeoutSetting, TimingModel } from './run-info.ts';

export function describeSettings(
  run: PageRun,
): Pick<RunInfo, 'timing' | 'timeouts' | 'switches' | 'counts' | 'stableBeforeGst'> {
  return {
    timing: timingModel(run.assembly.manifest),
    timeouts: listTimeouts(run),
    switches: listSwitchOptions(run),
    counts: listCountOptions(run),
    ...(isStableBeforeGst(run.assembly.plan.network) && { stableBeforeGst: true }),
  };
}

function timingModel({ cluster, spec = plainSpec, asynchronous }: Manifest): TimingModel {
  if (cluster.timely || isLockStep(spec)) return 'synchronous';
  if (asynchronous) return 'asynchronous';
  return cluster.clocked ? 'shared-clock' : 'timeouts';
}

const COMMON = { isOwn: false, least: 0.001, most: limits.delayMs } as const;

const REPLICA_TIMEOUT = {
  ...COMMON,
  name: 'requestTimeoutMs',
  label: 'Replica timeout',
  says: 'How long a replica waits for progress before its first timeout.',
} as const;

const CLIENT_TIMEOUT = {
  ...COMMON,
  name: 'clientRetryMs',
  label: 'Client timeout',
  says: 'How long a client waits for an answer before it sends its request again.',
  shared: true,
} as const;

/** A protocol that has timers, but declares no times of its own, uses the common timeout. */
function listTimeouts({ assembly: { manifest }, session }: PageRun): readonly TimeoutSetting[] {
  const { own, requestTimeoutMs, clientRetryMs } = session.scenario.protocol.options;
  const timeouts = Object.entries(manifest.options ?? {}).flatMap(([name, option]): TimeoutSetting[] => {
    if (option.kind !== 'ms') return [];
    // The scenario was checked, so this value is a time.
    const time = (own?.[name] ?? option.default) as WrittenTime;
    const ranges = timeRanges(
      option.random && typeof time === 'number' ? { min: time, max: 2 * time } : time,
    );
    return [{ label: name, ...option, name, isOwn: true, ranges }];
  });
  if (timeouts.length === 0 && !manifest.asynchronous)
    timeouts.push({ ...REPLICA_TIMEOUT, ranges: timeRanges(requestTimeoutMs) });
  if (!manifest.spec?.values) timeouts.push({ ...CLIENT_TIMEOUT, ranges: timeRanges(clientRetryMs) });
  return timeouts;
}

interface DeclaredOption {
  readonly name: string;
  readonly option: OwnOption;
  readonly value: OwnValue | undefined;
  readonly isOwn: boolean;
}

/** The shared options that the protocol gives a label, and then its own. */
function listOptions({ assembly: { manifest, plan } }: PageRun): readonly DeclaredOption[] {
  const shared = (Object.keys(SHARED_SETTINGS) as SharedSetting[]).flatMap((name) => {
    const label = manifest.sharedLabels?.[name];
    if (label === undefined) return [];
    return { name, option: { ...SHARED_SETTINGS[name], label }, value: plan.options[name], isOwn: false };
  });
  const own = Object.entries(manifest.options ?? {}).map(([name, option]) => ({
    name,
    option,
    value: plan.options.own?.[name],
    isOwn: true,
  }));
  return [...shared, ...own];
}

function listCountOptions(run: PageRun): NonNullable<RunInfo['counts']> {
  return listOptions(run).flatMap(({ name, option, value, isOwn }) => {
    if (option.kind !== 'count' || option.label === undefined) return [];
    const { label, least, most } = option;
    return { name, label, least, most, default: option.default, value: Number(value), isOwn };
  });
}

function listSwitchOptions(run: PageRun): NonNullable<RunInfo['switches']> {
  return listOptions(run).flatMap(({ name, option, value, isOwn }) => {
    if (option.kind !== 'flag') return [];
    return { name, label: option.label ?? name, says: option.says, isOn: value === true, isOwn };
  });
}
