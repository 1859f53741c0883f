/**
 * Interactive consistency as one broadcast from each general (Lamport, Shostak and Pease, 1982, §1). The
 * protocol's commander is always R0, so the sender of a broadcast swaps its number with R0.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import type { Scenario, ScenarioCommand } from '../../../core/scenario/types.ts';

/** A phone has no room for more columns. */
export const MAX_GENERALS = 7;

/** What one honest general ends with. */
export interface Vector {
  readonly general: ReplicaId;
  /** The name of a value for each general. */
  readonly entries: readonly string[];
  /** What a sender had told it directly, where the other generals' reports outvoted that. */
  readonly outvoted: readonly (string | null)[];
  readonly plan: string;
}

export function numberInBroadcast(general: ReplicaId, sender: ReplicaId): ReplicaId {
  if (general === sender) return 0;
  return general === 0 ? sender : general;
}

/** The liars of the scenario tell the same lies to the same generals in every broadcast. */
export function createBroadcast(
  scenario: Scenario,
  faults: number,
  sender: ReplicaId,
  input: number,
): ScenarioSource {
  const { id, replicas, bugs } = scenario.protocol;
  return {
    version: 1,
    id: `broadcast-${sender}`,
    title: `The broadcast of R${sender}`,
    protocol: { id, replicas, faults, bugs: [...bugs], options: { own: { inputs: String(input) } } },
    network: { delayMs: 40 },
    commands: scenario.commands.flatMap((command) => renumberLie(command, sender)),
    // No broadcast has more rounds than there are generals.
    until: { ms: 100 * replicas },
  };
}

function renumberLie(command: ScenarioCommand, sender: ReplicaId) {
  if (command.do !== 'behave' || command.as !== 'equivocate') return [];
  const renumber = (side: unknown): ReplicaId[] =>
    Array.isArray(side) ? side.map((general) => numberInBroadcast(general, sender)) : [];
  const replica = numberInBroadcast(command.replica, sender);
  const sides = { a: renumber(command.a), b: renumber(command.b) };
  return { atMs: 0, do: 'behave', replica, as: 'equivocate', ...sides } as const;
}

/** As in the broadcasts, a tie means retreat. */
export function choosePlan(entries: readonly string[]): string {
  const attacks = entries.filter((entry) => entry === 'attack');
  return 2 * attacks.length > entries.length ? 'attack' : 'retreat';
}
