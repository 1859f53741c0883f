/**
 * The size and the options with which another protocol plays a run. Each protocol keeps the defaults of the
 * run on which it opens. Only what differs from those defaults is carried over, so it does not matter from
 * which of the two protocols a comparison starts.
 */
import { findPack, getManifest } from '../../assembly/loaded.ts';
import { findScenario } from '../../assembly/on-demand/catalogue.ts';
import { known } from '../../assembly/on-demand/known.ts';
import type { OwnOption, WrittenOption } from '../../core/kernel/options.ts';
import type { Scenario, ScenarioCommand } from '../../core/scenario/types.ts';
import type { Setting } from '../frames/unplayed.ts';
import { withFewerReplicas } from '../run/resize.ts';

export interface SettingsUnder {
  readonly replicas: number;
  readonly options: object;
  readonly delayMs: Scenario['network']['delayMs'];
  /** What both runs have, in place of the other protocol's default. */
  readonly carried: readonly Setting[];
  /** The other protocol's default delay, if it differs. The times of both runs depend on it. */
  readonly kept: readonly Setting[];
  /** The changed options that only the open protocol has. */
  readonly ignored: readonly string[];
}

/**
 * @param script the commands that both protocols play
 * @param needed the number of replicas that the user's other actions need
 */
export function settingsUnder(
  open: Scenario,
  id: string,
  script: readonly ScenarioCommand[],
  needed: number,
): SettingsUnder {
  const { manifest, usual } = describeProtocol(open.protocol.id);
  const other = describeProtocol(id);
  const { own = {}, ...shared } = open.protocol.options;
  const { own: otherOwn, ...otherShared } = other.usual?.protocol.options ?? {};

  const changedShared = listChanged(shared, (name) => Reflect.get(usual?.protocol.options ?? shared, name));
  const changedOwn = listChanged(
    own,
    (name) => usual?.protocol.options.own?.[name] ?? manifest.options?.[name]?.default,
  );
  const commonOwn = changedOwn.filter(
    ({ name, value }) => name === 'inputs' || isSameTime(other.manifest.options?.[name], value),
  );
  const allOwn = { ...otherOwn, ...toOptions(commonOwn) };
  const options = {
    ...(usual && other.usual ? otherShared : shared),
    ...toOptions(changedShared),
    // A longer interval needs the window that goes with it.
    ...(changedShared.some(({ name }) => name === 'checkpointInterval') && {
      windowSlots: shared.windowSlots,
    }),
    ...(Object.keys(allOwn).length > 0 && { own: allOwn }),
  };

  const usualSize = other.usual?.protocol.replicas;
  const keepsSize =
    usualSize !== undefined && usualSize >= needed && fitsSize(open, usual, script, usualSize);
  const replicas = keepsSize ? usualSize : Math.max(open.protocol.replicas, other.manifest.cluster.least);
  const changedDelay = listChanged(
    { networkDelayMs: open.network.delayMs },
    () => usual?.network.delayMs ?? open.network.delayMs,
  );
  const { delayMs } = (usual && other.usual && changedDelay.length === 0 ? other.usual : open).network;
  const carried = [
    ...(usualSize !== undefined && replicas !== usualSize ? [{ name: 'replicas', value: replicas }] : []),
    ...changedDelay,
    ...changedShared,
    ...commonOwn,
  ];
  const ignored = changedOwn.filter((setting) => !commonOwn.includes(setting)).map(({ name }) => name);
  const bound = open.protocol.faults === usual?.protocol.faults ? [] : ['faultBound'];
  const kept = listChanged({ networkDelayMs: delayMs }, () => open.network.delayMs);
  return { replicas, options, delayMs, carried, kept, ignored: [...bound, ...ignored] };
}

/** A user's protocol has no pack, and so no run on which it opens. */
function describeProtocol(id: string) {
  const pack = findPack(id);
  const opening = pack?.opensOn ?? pack?.scenarios[0]?.id;
  return { manifest: getManifest(id), usual: opening === undefined ? null : findScenario(opening, known) };
}

function listChanged(written: object, usualOf: (name: string) => unknown): readonly Setting[] {
  return Object.entries(written)
    .filter(([name, value]) => !isSameValue(value, usualOf(name)))
    .map(([name, value]) => ({ name, value }));
}

/** A single input may be written as a number or as a digit. */
function isSameValue(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b) || (typeof a !== 'object' && `${a}` === `${b}`);
}

function toOptions(settings: readonly Setting[]): object {
  return Object.fromEntries(settings.map(({ name, value }) => [name, value]));
}

/** Two protocols mean the same by a time of the same name, such as the length of a round. */
function isSameTime(option: OwnOption | undefined, value: WrittenOption): boolean {
  return option?.kind === 'ms' && typeof value === 'number' && value >= option.least && value <= option.most;
}

/** True if the open run has its usual members, and names no replica that a cluster of this size lacks. */
function fitsSize(
  open: Scenario,
  usual: Scenario | null,
  commands: readonly ScenarioCommand[],
  size: number,
): boolean {
  const { replicas, weights, operators, options } = open.protocol;
  const isByReplica = weights || operators || Array.isArray(options.requestTimeoutMs);
  if (replicas !== usual?.protocol.replicas || isByReplica) return false;
  if (commands.some((command) => command.do === 'members')) return false;
  const resized = withFewerReplicas({ ...open, commands }, size);
  return isSameValue(resized, { commands, links: open.network.links });
}
