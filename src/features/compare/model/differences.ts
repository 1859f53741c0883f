/** What a protocol does not share with the others, and the runs that show how much that matters. */
import type { Pack } from '../../../protocols/pack.ts';
import type { SettingDifference } from './result.ts';
import {
  type CompareScript,
  clientCount,
  fitScript,
  paymentCount,
  type ScriptVariant,
  timeoutMs,
} from './script.ts';

/** A difference, with the script and the settings that remove it. */
export type Probe = readonly [difference: SettingDifference, script?: CompareScript, variant?: ScriptVariant];

export function createProbes(pack: Pack, script: CompareScript): readonly Probe[] {
  const { definition, formulas, isUnbatched, isSequential = false } = pack;
  const { shortTimer } = fitScript(script, pack);
  const hasFault = script.fault !== 'none';
  const probes: Probe[] = [];
  if (shortTimer && hasFault)
    probes.push([{ kind: 'timer', ...shortTimer }, script, { timerMs: timeoutMs(script.network) }]);
  // Without a fault, a timer counts only where it sets the pace.
  else if (shortTimer && typeof formulas?.delays === 'string')
    probes.push([{ kind: 'timer', ...shortTimer }]);
  if (hasFault && 'viewsPerLeader' in (definition.options ?? {}))
    probes.push([{ kind: 'rotation' }, script, { viewsPerLeader: 1 }]);
  if (isUnbatched && Math.min(clientCount(script), paymentCount(script)) > 1)
    probes.push([
      { kind: 'batch', isSequential },
      { ...script, fault: 'none', clients: 1, payments: 1 },
    ]);
  if (definition.cluster.work) probes.push([{ kind: 'chance' }]);
  return probes;
}
