/** The part of a report that says which assumptions the run broke, and so which guarantee has lapsed. */

import type { ReplicaId } from '../kernel/ids.ts';
import type { Manifest } from '../kernel/protocol.ts';
import type { ToleranceName } from '../kernel/verdicts/assumptions.ts';
import type { Cause } from '../kernel/verdicts/stall.ts';
import { type Beyond, type Faulty, networkLapse, summariseFaults } from '../kernel/verdicts/tolerance.ts';
import type { Monitor } from '../sim/monitor.ts';
import type { UnmetCondition } from '../sim/properties/reason.ts';
import type { GuaranteeEntry, RunReport } from '../sim/report-types.ts';
import { findLostRelays } from '../sim/world/splits.ts';
import { describeAssumptions } from '../text/assumptions.ts';
import { faultySummary } from '../text/fault-budget.ts';
import { describeLapse, explainAgreement } from '../text/lapses.ts';
import { causeWords } from '../text/stall.ts';

export function reportGuarantees(
  manifest: Manifest,
  monitor: Monitor,
  verdicts: RunReport['verdicts'],
): Required<Pick<RunReport, 'tolerance' | 'guarantees'>> {
  const judge = (name?: ToleranceName): Faulty => {
    const { members, faults } = monitor.blame(name);
    return summariseFaults(manifest, members, faults);
  };
  const faulty = judge();
  const { beyond = [], work, repaired } = faulty;
  const because = faultySummary(faulty);
  const agreement = judge('agreement');
  const forLiveness = judge('liveness');
  const liveness = createEntry(withOpenWaits(forLiveness, monitor, verdicts), 'liveness');
  const canBeStalled = manifest.cluster.liarsCanStall && forLiveness.liars.length > 0;
  return {
    tolerance: {
      tolerated: beyond.length === 0,
      beyond,
      ...(work !== undefined && { work }),
      ...(repaired && { repaired }),
      because,
    },
    guarantees: {
      safety: createEntry(judge('safety'), 'safety'),
      liveness: {
        ...nameDroppedRules(liveness, verdicts),
        ...(canBeStalled && { onlyProbable: true }),
      },
      agreement: createEntry(agreement, 'agreement', explainAgreement(agreement, verdicts)),
    },
  };
}

function createEntry(faulty: Faulty, name: ToleranceName, whyItApplies?: string | null): GuaranteeEntry {
  return {
    applies: faulty[name].broken.length === 0,
    ...faulty[name],
    assumes: describeAssumptions(faulty, name),
    because: describeLapse(faulty, name) ?? whyItApplies ?? `The run meets the assumptions of ${name}.`,
  };
}

/** With all its rules, a protocol often gets through even where nothing is guaranteed. */
function nameDroppedRules(entry: GuaranteeEntry, verdicts: RunReport['verdicts']): GuaranteeEntry {
  if (entry.applies) return entry;
  const causes = verdicts.flatMap(({ stall }) => stall?.causes ?? []);
  const dropped = causes.filter(({ kind }) => kind === 'dropped-rule');
  const sentences = new Set(causeWords(dropped, 'view'));
  return { ...entry, because: [entry.because, ...sentences].join(' ') };
}

/** Some conditions, such as a partition, break the assumptions only while they keep somebody waiting. */
function withOpenWaits(faulty: Faulty, monitor: Monitor, verdicts: RunReport['verdicts']): Faulty {
  if (faulty.liveness.broken.length > 0) return faulty;
  const broken = findBrokenByStall(monitor, verdicts);
  return broken ? { ...faulty, liveness: { ...faulty.liveness, broken: [broken] } } : faulty;
}

/** Reads the causes and conditions that the verdicts have found, so that both give the same account. */
function findBrokenByStall(monitor: Monitor, verdicts: RunReport['verdicts']): Beyond | null {
  const causes = verdicts.flatMap(({ stall }) => stall?.causes ?? []);
  if (causes.some(({ kind }) => kind === 'rotation')) return { kind: 'leaders', replicas: [] };
  const tie = causes.find((cause) => cause.kind === 'equal-timeouts');
  if (tie !== undefined) return { kind: 'equal-timeouts', replicas: tie.replicas };
  // The state of the network at the end does not excuse an earlier violation.
  if (verdicts.some(({ kind, verdict }) => kind === 'eventually' && verdict === 'violated')) return null;
  if (causes.some(({ kind }) => kind === 'full-queue')) return { kind: 'disconnected', replicas: [] };
  for (const { kind } of listUnmetConditions(monitor)) {
    if (kind === 'disconnected') return networkLapse(kind, findBlamedRelays(monitor, causes));
    if (kind !== 'faults' && kind !== 'no-deadline') return { kind, replicas: [] };
  }
  return null;
}

function findBlamedRelays({ world }: Monitor, causes: readonly Cause[]): readonly ReplicaId[] {
  const down = causes.flatMap((cause) =>
    cause.kind === 'crashed' || cause.kind === 'paused' ? cause.replicas : [],
  );
  return findLostRelays(world).filter((relay) => down.includes(relay));
}

function listUnmetConditions(monitor: Monitor): readonly UnmetCondition[] {
  const conditions: UnmetCondition[] = [];
  monitor.verdicts(({ unmet }) => {
    if (unmet !== undefined) conditions.push(unmet);
    return null;
  });
  return conditions;
}
