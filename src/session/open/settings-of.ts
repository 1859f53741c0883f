/** Describes what the page's Settings can change in the protocol of a run: timeouts, numbers and switches. */
import { timeRanges, type WrittenTime } from '../../core/kernel/options.ts';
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

function listCountOptions({ assembly: { manifest, plan } }: PageRun): NonNullable<RunInfo['counts']> {
  return Object.entries(manifest.options ?? {}).flatMap(([name, option]) => {
    if (option.kind !== 'count' || option.label === undefined) return [];
    const { label, least, most } = option;
    return { name, label, least, most, default: option.default, value: Number(plan.options.own?.[name]) };
  });
}

function listSwitchOptions({ assembly: { manifest, plan } }: PageRun): NonNullable<RunInfo['switches']> {
  return Object.entries(manifest.options ?? {}).flatMap(([name, option]) =>
    option.kind === 'flag'
      ? { name, label: option.label ?? name, says: option.says, isOn: plan.options.own?.[name] === true }
      : [],
  );
}
