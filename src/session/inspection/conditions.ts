/** Evaluates the conditions of a protocol's argument for one cluster and its thresholds. */
import { findPack, getManifest } from '../../assembly/loaded.ts';
import {
  type Amount,
  type Condition,
  type ConditionSetting,
  createAmount,
} from '../../core/proof/conditions.ts';

export interface Evaluation {
  /** Empty if the protocol has no thresholds. */
  readonly conditions: readonly Condition[];
  /** The thresholds that differ from the paper's. */
  readonly changed: readonly Amount[];
}

/** The protocol's pack must be loaded. The conditions count replicas, so they do not apply to weights. */
export async function evaluateConditions(protocol: string, setting: ConditionSetting): Promise<Evaluation> {
  if (setting.options.weights?.some((weight) => weight !== 1)) return { conditions: [], changed: [] };
  const argument = (await findPack(protocol)?.conditions?.())?.argument;
  const thresholds = Object.entries(getManifest(protocol).thresholds?.(setting) ?? {});
  const amounts: Record<string, Amount> = {};
  const changed: Amount[] = [];
  for (const [name, { value, paper }] of thresholds) {
    const [one, many] = argument?.units[name] ?? ['vote'];
    amounts[name] = createAmount(name, value, one, many);
    if (value !== paper) changed.push(amounts[name]);
  }
  const conditions = argument && thresholds.length > 0 ? argument.listConditions(amounts, setting) : [];
  return { conditions, changed };
}
