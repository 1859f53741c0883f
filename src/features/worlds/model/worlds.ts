/**
 * The three worlds of Lamport, Shostak and Pease, 1982, §2, Figures 1 and 2. R2 lies in the first, the
 * commander in the second, and R1 in the third. Each liar repeats what it would say honestly next door.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const armies = ['three', 'four', 'signed'] as const;
export const ties = ['retreat', 'attack', 'obey'] as const;

export interface WorldsSettings {
  readonly army: (typeof armies)[number];
  /** What a lieutenant does in a tie. Only three who sign nothing can have one. */
  readonly tie: (typeof ties)[number];
}

/** The lieutenants whose seats are compared. */
export const lieutenants: readonly ReplicaId[] = [1, 2];

/** The commander’s input, the liar, and whom it tells retreat (`a`) and attack (`b`). */
const plots = [
  { inputs: '1', liar: 2, a: [1, 3], b: [] },
  { inputs: '1', liar: 0, a: [2], b: [1, 3] },
  { inputs: '0', liar: 1, a: [], b: [2, 3] },
] as const;

export function createScenarios({ army, tie }: WorldsSettings): readonly ScenarioSource[] {
  const replicas = army === 'four' ? 4 : 3;
  const present = (side: readonly ReplicaId[]): ReplicaId[] => side.filter((id) => id < replicas);
  const rule = army === 'three' ? tie : null;
  return plots.map(({ inputs, liar, a, b }, before) => ({
    version: 1,
    id: `world-${before + 1}`,
    title: `World ${before + 1}: R${liar} lies`,
    protocol: {
      id: army === 'signed' ? 'dolev-strong' : 'generals',
      replicas,
      faults: 1,
      bugs: rule === 'obey' ? ['tie-obeys'] : [],
      options: { own: { inputs, ...(rule === 'attack' && { fallback: rule }) } },
    },
    network: { delayMs: 40 },
    commands: [{ atMs: 0, do: 'behave', replica: liar, as: 'equivocate', a: present(a), b: present(b) }],
    until: { ms: 200 },
  }));
}

/** The setting that a run belongs to; null if it has none. */
export function findSetting(protocol: {
  readonly id: string;
  readonly replicas: number;
  readonly bugs: readonly string[];
  readonly options: { readonly own?: Readonly<Record<string, unknown>> };
}): WorldsSettings | null {
  const { id, replicas, bugs, options } = protocol;
  const tie = bugs.includes('tie-obeys') ? 'obey' : options.own?.fallback === 'attack' ? 'attack' : 'retreat';
  if (id === 'dolev-strong' && replicas === 3) return { army: 'signed', tie };
  if (id !== 'generals' || (replicas !== 3 && replicas !== 4)) return null;
  return { army: replicas === 3 ? 'three' : 'four', tie };
}

/** What happened in one world. */
export interface GeneralsWorld {
  readonly liar: ReplicaId;
  /** The name of the commander’s input. */
  readonly order: string;
  readonly replicas: number;
  /** Of R1 and R2. */
  readonly seats: readonly Seat[];
  /** The ids of the violated verdicts. */
  readonly broken: readonly string[];
  /** A session file. */
  readonly session: unknown;
}

export interface Seat {
  readonly replica: ReplicaId;
  readonly heard: readonly HeardOrder[];
  /** A digest of all messages that it got, with their senders and times. */
  readonly seen: string;
  readonly decision: string;
}

export interface HeardOrder {
  readonly from: ReplicaId;
  readonly order: string;
  readonly isRefused: boolean;
}

/** Two worlds side by side, and the lieutenant who is honest in both. */
export interface WorldPair {
  readonly replica: ReplicaId;
  /** The number of the first world, from 1. */
  readonly world: number;
  readonly isSame: boolean;
}

export function pairWorlds(worlds: readonly GeneralsWorld[]): readonly WorldPair[] {
  return worlds.slice(1).flatMap((next, before) => {
    const { liar, seats } = worlds[before] ?? next;
    return seats
      .filter(({ replica }) => replica !== liar && replica !== next.liar)
      .map(({ replica, seen }) => ({
        replica,
        world: before + 1,
        isSame: next.seats.some((seat) => seat.replica === replica && seat.seen === seen),
      }));
  });
}
