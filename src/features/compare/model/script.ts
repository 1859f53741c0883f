/** The script that every protocol gets: a cluster, a network, a fault and some payments. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import type { Pack, Timing, TimingSettings } from '../../../protocols/pack.ts';

export const networkNames = ['even', 'uneven', 'world', 'narrow'] as const;
export const faultNames = ['none', 'crash', 'silent', 'cut', 'liar'] as const;

export type NetworkName = (typeof networkNames)[number];
export type FaultName = (typeof faultNames)[number];

export interface CompareScript {
  readonly replicas: number;
  readonly network: NetworkName;
  readonly fault: FaultName;
  readonly seed: number;
  /** Each of them pays at the start. Absent: one. */
  readonly clients?: number | undefined;
  /** Absent: one for each client, and at least three with a fault. */
  readonly payments?: number | undefined;
  /** This many replicas crash, fall silent or lie, from the leader on. Absent: one. */
  readonly victims?: number;
}

export const usualScript = { replicas: 7, network: 'even', fault: 'none', seed: 42 } as const;

/** This many payments fit into one block, and this many slots are open at once. */
export const crowd = 64;

/** Where it can be chosen. With one view each, a crash among four replicas can stop a chain for good. */
export const viewsPerLeader = 2;

/** The lie of the fault `liar`. Each protocol has its own way to tell it. */
export const lie = 'equivocate';

/** Δ: no message of a network takes longer, unless it waits for a narrow link. */
export const deltaMs: Readonly<Record<NetworkName, number>> = {
  even: 50,
  uneven: 100,
  world: 200,
  narrow: 100,
};

/** In Δ: every timeout, the cut, and the wait for one payment after which a run is given up. */
const lasts = { timeout: 10, cut: 30, payment: 400 } as const;

const cities = ['Frankfurt', 'New York', 'Tokyo', 'São Paulo', 'Singapore', 'San Francisco', 'Sydney'];

export function paymentCount({ payments, fault, clients = 1 }: CompareScript): number {
  return payments ?? Math.max(clients, fault === 'none' ? 1 : 3);
}

/** A leader can tell two stories only if two payments wait at once. */
export function clientCount({ clients = 1, fault }: CompareScript): number {
  return Math.max(clients, fault === 'liar' ? 2 : 1);
}

export function timeoutMs(network: NetworkName): number {
  return lasts.timeout * deltaMs[network];
}

export function cutMs(network: NetworkName): number {
  return lasts.cut * deltaMs[network];
}

/** The smaller half, which begins with this replica. */
export function cutOff(first: ReplicaId, replicas: number): ReplicaId[] {
  return Array.from({ length: Math.floor(replicas / 2) }, (_, more) => (first + more) % replicas);
}

export interface Fitted {
  /** When the fault strikes and the first payment is sent. */
  readonly startMs: number;
  readonly remark: string | undefined;
  readonly shortTimer: Timing['shortTimer'];
  /** @param victim the replica that the fault strikes. With null, the same payments meet no fault. */
  scenario(victim: ReplicaId | null): ScenarioSource;
}

/** Other settings, for a run that shows how much they matter. */
export interface ScriptVariant {
  readonly viewsPerLeader?: number;
  readonly timerMs?: number;
}

/** The script under one protocol. Only its own timers differ, and its pack fits them to the network. */
export function fitScript(script: CompareScript, pack: Pack, variant: ScriptVariant = {}): Fitted {
  const { replicas, network, seed } = script;
  const delays = { deltaMs: deltaMs[network], timeoutMs: timeoutMs(network) };
  const { options, startMs, remark, shortTimer } = fitOptions(pack, delays, variant);
  const clients = clientCount(script);
  const { opening, payments } = createPayments(clients, paymentCount(script), startMs);
  const scenario = (victim: ReplicaId | null): ScenarioSource => ({
    version: 1,
    id: 'compared',
    title: 'One run of a comparison',
    story: ['The page #/compare runs the same script under other protocols.'],
    seed,
    protocol: { id: pack.definition.id, replicas, options },
    network: createNetwork(script, clients),
    workload: { source: 'inline', opening, clients },
    commands: [...(victim === null ? [] : faultCommands(script, victim, startMs)), ...payments].sort(byTime),
    until: { quiet: true, ms: startMs + lasts.payment * delays.deltaMs * payments.length },
  });
  return { startMs, remark, shortTimer, scenario };
}

/** The same timeouts, window and block size for every protocol, and the time at which it is ready. */
export function fitOptions(
  { definition, timing }: Pack,
  delays: TimingSettings,
  variant: ScriptVariant = {},
) {
  const { options: declared = {} } = definition;
  const {
    own: timers,
    remark,
    shortTimer,
    readyAfterMs: startMs = 0,
  } = timing?.({ ...delays, ...variant }) ?? {};
  const shared = Object.entries({ batch: crowd, viewsPerLeader: variant.viewsPerLeader ?? viewsPerLeader });
  const own = { ...timers, ...Object.fromEntries(shared.filter(([name]) => name in declared)) };
  const options = {
    requestTimeoutMs: delays.timeoutMs,
    clientRetryMs: delays.timeoutMs,
    windowSlots: crowd,
    ...(Object.keys(own).length > 0 && { own }),
  };
  return { options, startMs, remark, shortTimer };
}

/** All payments are due at once. A client sends its next one when it has an answer. */
export function createPayments(clients: number, count: number, atMs: number) {
  const payee = Math.max(3, clients + 1);
  const payments = Array.from({ length: count }, (_, index) => {
    const client = index % clients;
    const row = { kind: 'transfer', account: 1 + client, to: payee, asset: 'USD', amount: '1' } as const;
    return { atMs, do: 'submit', client, row } as const;
  });
  const opening = Array.from(
    { length: payee },
    (_, at) => ({ account: at + 1, asset: 'USD', amount: '1000' }) as const,
  );
  return { opening, payments };
}

/** The script for a protocol with inputs: all have the same one. Faults spare R0, which may be the sender. */
export function withInputs(script: CompareScript, id: string): ScenarioSource {
  const { replicas, network, seed, fault, victims = 1 } = script;
  return {
    version: 1,
    id: 'compared',
    title: 'One run of a comparison',
    seed,
    protocol: { id, replicas, options: { own: { inputs: 1 } } },
    network: createNetwork(script, 0),
    commands: faultCommands(script, fault === 'cut' ? 0 : replicas - victims, 0),
    until: { quiet: true, ms: lasts.payment * deltaMs[network] },
  };
}

type Commands = NonNullable<ScenarioSource['commands']>;

function faultCommands(script: CompareScript, replica: ReplicaId, atMs: number): Commands {
  const { fault, replicas, network, victims = 1 } = script;
  const struck = Array.from({ length: victims }, (_, more) => (replica + more) % replicas);
  if (fault === 'none') return [];
  if (fault === 'crash') return struck.map((id) => ({ atMs, do: 'crash', replica: id }));
  const as = fault === 'liar' ? lie : 'silent';
  if (fault !== 'cut') return struck.map((id) => ({ atMs, do: 'behave', replica: id, as }));
  const half = cutOff(replica, replicas);
  const others = Array.from({ length: replicas }, (_, id) => id).filter((id) => !half.includes(id));
  return [
    { atMs, do: 'partition', groups: [half, others] },
    { atMs: atMs + cutMs(network), do: 'heal' },
  ];
}

function byTime(a: Commands[number], b: Commands[number]): number {
  return Number(a.atMs) - Number(b.atMs);
}

function createNetwork(
  { network, replicas }: CompareScript,
  clients: number,
): NonNullable<ScenarioSource['network']> {
  const even = { delayMs: { min: deltaMs.even, max: deltaMs.even } };
  if (network === 'even') return even;
  if (network === 'uneven') return { delayMs: { min: 10, max: deltaMs.uneven } };
  if (network === 'narrow') return { ...even, bandwidthMbps: 1 };
  const idsOf = (length: number) => Array.from({ length }, (_, id) => id);
  const regions = cities.slice(0, replicas).map((city, place) => ({
    city,
    replicas: idsOf(replicas).filter((id) => id % cities.length === place),
    clients: place === 0 ? idsOf(clients) : [],
  }));
  return { ...even, regions };
}
