/** The key under which the page keeps what it has asked the engine about a run. */

import { remembered } from '../../../core/kernel/maps/remembered.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';

/**
 * Identifies a run by its parameters, its past acts and the seat that it is seen from. Two runs with equal
 * keys have equal events up to the shorter length.
 */
export const runKey = remembered((info: RunInfo): string => {
  const parts = [
    info.viewer,
    info.scenario.id,
    info.scenario.title,
    info.variant,
    info.protocol.id,
    info.replicas,
    info.seed,
    info.faults,
    info.timeouts?.map(({ ranges }) => ranges.map(({ min, max }) => `${min}-${max}`)).join(';'),
    info.switches?.map(({ isOn }) => isOn),
    info.counts?.map(({ value }) => value),
  ];
  const load = [
    info.delayMs.min,
    info.delayMs.max,
    info.gst?.atMs,
    info.gst?.deltaMs,
    info.requestBytes,
    info.load?.count,
    info.load?.everyMs,
    info.accounts.length,
  ];
  const acts = info.interventions.map(({ cursor, text }) => `${cursor}:${text}`);
  return [...parts, ...load, ...acts].join('|');
});
