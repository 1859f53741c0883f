/** The table of all protocols: what each one declares, and the runs that show it. */

import { createElectorate, weakQuorum } from '../../../core/kernel/cluster.ts';
import { membersWith } from '../../../core/kernel/members.ts';
import { plainSpec } from '../../../core/kernel/spec.ts';
import {
  type Assumptions,
  assumptionsOf,
  type ByGuarantee,
} from '../../../core/kernel/verdicts/assumptions.ts';
import type { Pack } from '../../../protocols/pack.ts';
import { toContender } from './contenders.ts';
import type { ComparedRun } from './result.ts';
import { type CompareScript, lie, usualScript } from './script.ts';

export const tableSizes = [4, 7, 10] as const;

/** `bound`: f replicas fail. `beyond`: one more. `ShownBy` of a pack says the rest. */
export const trialNames = ['calm', 'bound', 'beyond', 'liars', 'network', 'finality'] as const;

export type TrialName = (typeof trialNames)[number];

export interface ProtocolTableRow extends ByGuarantee<Assumptions> {
  readonly id: string;
  readonly title: string;
  readonly isLog: boolean;
  /** What it counts its faults in, and f. */
  readonly survives: 'crash' | 'liar' | 'work';
  readonly faults: number;
  readonly replicas: number;
  readonly final: 'at once' | 'later' | 'never';
  /** Why its number of messages cannot be compared as it is. */
  readonly caveat: string | undefined;
  /** A script, or the id of a scenario. */
  readonly trials: Readonly<Partial<Record<TrialName, CompareScript | string>>>;
}

/** A script, after its run. */
export type MeasuredScript = Pick<ComparedRun, 'ending' | 'session'> & {
  readonly remark?: ComparedRun['remark'];
  readonly lacksLie?: boolean;
  readonly measures: Pick<ComparedRun['measures'], 'latency' | 'messages'>;
};

export function createRow(pack: Pack, replicas: number): ProtocolTableRow {
  const { cluster, spec = plainSpec } = pack.definition;
  const { id, title, toleratesLiars } = toContender(pack);
  const members = createElectorate(cluster, membersWith(Array.from({ length: replicas }, () => 1)));
  const row = {
    ...{ id, title, replicas },
    isLog: spec.solves === 'log',
    ...assumptionsOf(pack.definition, members),
    survives: cluster.work ? 'work' : toleratesLiars ? 'liar' : 'crash',
    faults: cluster.faultsOf(replicas),
    final: pack.final ?? 'at once',
    caveat: pack.formulas?.caveat,
  } as const;
  return { ...row, trials: { ...createTrialScripts(row, pack), ...pack.shownBy } };
}

function createTrialScripts(
  { replicas, faults, survives }: Omit<ProtocolTableRow, 'trials'>,
  { definition }: Pack,
): ProtocolTableRow['trials'] {
  const calm = { ...usualScript, replicas, payments: 1 };
  const network = { ...calm, fault: 'cut' } as const;
  // The number of miners that fail says nothing.
  if (survives === 'work') return { calm, network };
  const canLie = Object.hasOwn(definition.behaviours, lie);
  const worst = canLie ? ({ fault: 'liar', payments: 2 } as const) : ({ fault: 'silent' } as const);
  const bound = {
    ...calm,
    victims: faults,
    ...(survives === 'crash' ? ({ fault: 'crash' } as const) : worst),
  };
  const beyond = { ...calm, fault: 'crash', victims: weakQuorum(faults) } as const;
  // One replica alone has nobody to disagree with.
  return { calm, network, bound, ...(replicas - beyond.victims > 1 && { beyond }) };
}
