/** Finds the reason that a replica gave for a fact. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Operand, Reason } from '../../../core/kernel/shown/reason.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import type { Fact } from '../../frames/narration.ts';
import type { ShownReason } from '../../frames/reason.ts';
import { limits } from '../../limits.ts';
import type { Telling } from '../sentences/facts.ts';
import { groupName } from '../text/replicas.ts';
import { nameValues } from './name-values.ts';
import { recordedReasons } from './recorded.ts';
import { supplyReason } from './supply.ts';
import { withQuorums } from './two-quorums.ts';

/** Undefined if the fact's step recorded none. */
export function factReason(fact: Fact, telling: Telling): ShownReason | undefined {
  const event = findStep(fact, telling);
  const reason =
    event && (fact.kind === 'equivocation' ? twoVersions(fact) : readReason(fact, event, telling));
  if (event === undefined || reason === undefined) return undefined;
  const outcome = `R${event.replica} ${reason.outcome}`;
  const step = describeStep(fact, event, telling);
  const isChecked = step.alike.length <= limits.alikeSteps;
  const alike = step.alike.filter((id) => !isChecked || hasSameOutcome(id, fact, reason, telling));
  return withQuorums(nameValues({ ...step, alike, parts: reason.parts, outcome }, telling), telling);
}

/** One sentence may cover different actions, such as storing one entry or two up to the same slot. */
function hasSameOutcome(replica: ReplicaId, fact: Fact, { outcome }: Reason, telling: Telling): boolean {
  const since = Math.min(fact.event, telling.start);
  const outcomes = telling.earlier
    .filter(({ kind, code }) => kind === fact.kind && code === fact.code)
    .filter(({ event, who }) => event >= since && who.includes(replica))
    .flatMap((own) => {
      const step = findStep(own, telling);
      return (step && readReason(own, step, telling)?.outcome) ?? [];
    });
  return outcomes.length === 0 || outcomes.includes(outcome);
}

/** The step in which a replica of the fact acted itself. A loss or a change of leader has none. */
export function findStep({ kind, event: index, who }: Fact, { run }: Telling): ReplicaEvent | undefined {
  const event = run.recording.glance(index);
  const isOwn = !['lost', 'leader', 'violation', 'late', 'spared', 'missed'].includes(kind);
  return isOwn && event?.kind === 'replica' && who.includes(event.replica) ? event : undefined;
}

export function describeStep(
  { who }: Fact,
  { replica, index }: ReplicaEvent,
  { start }: Telling,
): Pick<ShownReason, 'replica' | 'alike' | 'event' | 'isEarlier'> {
  const alike = who.filter((id): id is ReplicaId => typeof id === 'number' && id !== replica);
  return { replica, alike: alike.sort((a, b) => a - b), event: index, isEarlier: index < start };
}

/** A protocol without words has no rule behind most of its facts, so the step's last reason counts. */
function readReason(fact: Fact, event: ReplicaEvent, { run }: Telling): Reason | undefined {
  const { kind, effect } = fact;
  if (kind === 'supply') return supplyReason(fact, run);
  const hasWords = run.assembly.manifest.narration !== undefined;
  if (hasWords && effect === undefined) return undefined;
  const reasons = recordedReasons(run, event);
  return reasons[effect ?? -1] ?? (hasWords ? undefined : reasons.findLast(Boolean));
}

/** A liar gives no reason. What it has sent shows the lie. */
function twoVersions({ values = [], groups = [], message }: Fact): Reason {
  const version = (at: number): Operand => ({
    label: `To ${groupName(groups[at] ?? [])}`,
    value: values[at] ?? null,
  });
  return {
    parts: [{ form: 'comparison', left: version(0), relation: '≠', right: version(1) }],
    outcome: `lies in its ${message?.type}`,
  };
}
