/**
 * The common part of all shared properties: which events they see, how the first violation is kept, and how
 * they are copied. The judgement itself is one pure rule over the world and the property's own memory.
 */
import type { ReplicaId, Slot, TimeUs } from '../../kernel/ids.ts';
import type { TraceEvent } from '../../kernel/trace.ts';
import { type Violation, withValueWords } from '../../kernel/verdicts/always.ts';
import type { Property, Verdict, World } from '../../kernel/verdicts/property.ts';
import type { Stall } from '../../kernel/verdicts/stall.ts';
import type { Decided } from '../world/timeline.ts';
import type { TraceWorld } from '../world/trace-world.ts';
import type { Explain } from './reason.ts';

/** The facts that contradict a property, in one sentence, and the replicas that it names. */
export interface PropertyFinding extends Violation {
  readonly slot?: Slot;
  readonly stall?: Stall;
}

/** The first violation, with the event that completed it. */
export interface FirstViolation extends PropertyFinding {
  readonly event: number;
}

export interface SharedProperty extends Property {
  /** Bits of {@link sign}. The property sees only events with at least one of them. */
  readonly wants: number;
  /** The property also sees the first event after this time, whatever its signs. */
  readonly wakesAfter: TimeUs;
  readonly violation: FirstViolation | null;
  /** `world` is the monitor's world: a kernel `World` with more members. */
  observe(event: TraceEvent, world: TraceWorld & World): void;
  /** A pending verdict includes the reason, if `explain` knows one, and is up to date with `world`. */
  verdict(explain?: Explain, world?: TraceWorld): Verdict;
  clone(): SharedProperty;
}

/** A property of kind `always`. `judge` may change the memory, which belongs to one copy of the property. */
export interface SafetyRule<Memory> {
  readonly id: string;
  readonly wants: number;
  /** As in {@link Property}. */
  readonly countsHonestVotes?: boolean;
  /** The sentence that holds until it is contradicted. */
  readonly promise: string;
  judge(memory: Memory, event: TraceEvent, world: TraceWorld): PropertyFinding | null;
  /** As in {@link Verdict}; null while all assumptions hold. */
  brokenAssumption?(memory: Memory): string | null;
  /** A sentence about what the rule could not judge, because it had forgotten too much. */
  unknown?(memory: Memory): string | null;
  /** An independent copy, which shares what neither copy changes. */
  copy(memory: Memory): Memory;
}

/** Makes a `judge` that checks each slot that an honest replica decides, up to the first finding. */
export function eachDecision<Memory>(
  check: (memory: Memory, replica: ReplicaId, decided: Decided, world: TraceWorld) => PropertyFinding | null,
): SafetyRule<Memory>['judge'] {
  return (memory, event, world) => {
    if (event.kind !== 'replica') return null;
    for (const decided of world.decided) {
      const finding = check(memory, event.replica, decided, world);
      if (finding !== null) return finding;
    }
    return null;
  };
}

export function alwaysProperty<Memory>(
  rule: SafetyRule<Memory>,
  memory: Memory,
  found: FirstViolation | null = null,
): SharedProperty {
  return new SafetyProperty(rule, memory, found);
}

/** A class, because every checkpoint has a dozen, and an object with its own closures takes a kilobyte. */
class SafetyProperty<Memory> implements SharedProperty {
  readonly kind = 'always';
  readonly wakesAfter: TimeUs = Number.POSITIVE_INFINITY;
  violation: FirstViolation | null;
  private readonly rule: SafetyRule<Memory>;
  private readonly memory: Memory;

  constructor(rule: SafetyRule<Memory>, memory: Memory, found: FirstViolation | null) {
    this.rule = rule;
    this.memory = memory;
    this.violation = found;
  }

  get id(): string {
    return this.rule.id;
  }

  get countsHonestVotes(): boolean | undefined {
    return this.rule.countsHonestVotes;
  }

  get wants(): number {
    return this.rule.wants;
  }

  observe(event: TraceEvent, world: TraceWorld): void {
    if (this.violation !== null) return;
    const finding = this.rule.judge(this.memory, event, world);
    if (finding !== null) this.violation = { ...withValueWords(finding, world), event: event.index };
  }

  verdict(): Verdict {
    const { promise } = this.rule;
    const unknown = this.rule.unknown?.(this.memory);
    const verdict = createVerdict(this, this.violation, unknown ? `${promise} ${unknown}` : promise);
    const brokenAssumption = this.violation === null && this.rule.brokenAssumption?.(this.memory);
    if (!brokenAssumption) return verdict;
    const because = `${verdict.because} An assumption is broken: ${brokenAssumption}.`;
    return { ...verdict, because, brokenAssumption };
  }

  clone(): SharedProperty {
    return new SafetyProperty(this.rule, this.rule.copy(this.memory), this.violation);
  }
}

/** A property of kind `eventually`. Its memory holds its violation. */
export interface TimedRule<Memory extends { readonly violation: FirstViolation | null }> {
  readonly id: string;
  readonly wants: number;
  /** When the earliest wait becomes too long. */
  deadline(memory: Memory): TimeUs;
  observe(memory: Memory, event: TraceEvent, world: TraceWorld): void;
  verdict(memory: Memory, explain: Explain, world?: TraceWorld): Verdict;
  copy(memory: Memory): Memory;
}

/** A class, because V8 keeps an object with getters of its own as a slow dictionary. */
export class Eventually<Memory extends { readonly violation: FirstViolation | null }>
  implements SharedProperty
{
  readonly kind = 'eventually';
  private readonly rule: TimedRule<Memory>;
  private readonly memory: Memory;

  constructor(rule: TimedRule<Memory>, memory: Memory) {
    this.rule = rule;
    this.memory = memory;
  }

  get id(): string {
    return this.rule.id;
  }

  get wants(): number {
    return this.rule.wants;
  }

  get violation(): FirstViolation | null {
    return this.memory.violation;
  }

  get wakesAfter(): TimeUs {
    return this.violation === null ? this.rule.deadline(this.memory) : Number.POSITIVE_INFINITY;
  }

  observe(event: TraceEvent, world: TraceWorld): void {
    if (this.violation === null) this.rule.observe(this.memory, event, world);
  }

  verdict(explain: Explain = () => null, world?: TraceWorld): Verdict {
    return this.rule.verdict(this.memory, explain, world);
  }

  clone(): SharedProperty {
    return new Eventually(this.rule, this.rule.copy(this.memory));
  }
}

/** The earliest end of these waits; infinite without any. */
export function earliestDeadline(waits: readonly { readonly until: TimeUs }[]): TimeUs {
  let earliest = Number.POSITIVE_INFINITY;
  for (const { until } of waits) earliest = Math.min(earliest, until);
  return earliest;
}

export function createVerdict(
  { id, kind }: Pick<Verdict, 'kind'> & { readonly id: string },
  violation: FirstViolation | null,
  promise: string,
): Verdict {
  if (violation === null) {
    return { property: id, kind, verdict: 'holds', event: null, replicas: [], because: promise };
  }
  return { property: id, kind, verdict: 'violated', ...violation };
}
