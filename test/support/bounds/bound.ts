/**
 * A test of a bound is a scenario with one number, which runs just below and just above the bound. Each
 * protocol lists its tests in `test/fixtures/bounds.ts`.
 */
import { assemble } from '../../../src/assembly/assemble.ts';
import { known } from '../../../src/assembly/known.ts';
import { reportSoFar } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { ReplicaGlyph } from '../../../src/core/kernel/present.ts';
import type { TraceEvent } from '../../../src/core/kernel/trace.ts';
import { drive } from '../../../src/core/run/drive.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';
import type { RunReport } from '../../../src/core/sim/report-types.ts';
import type { Act } from '../runs/lie-runs.ts';

/** A scenario without its protocol's id. Default: four replicas, delays of 10 ms, and two payments. */
export interface Setup {
  readonly protocol?: object;
  readonly workload?: object;
  readonly commands: readonly Act[];
}

export interface BoundTest<State = never> {
  readonly title: string;
  /** The constants and refusals in the source that it tests. Those of the kit begin with `kit/`. */
  readonly covers: readonly string[];
  /** The highest count that is within the bound. The scenario runs with it, and with one more. */
  readonly limit: number;
  /** A further count, far above the limit. */
  readonly flood?: number;
  /** An honest replica refuses so if, and only if, the count is above the limit. */
  readonly refusal?: string;
  /** What an honest replica stores of the liar's messages, and how much that may ever be. */
  readonly memory?: { readonly size: (state: State) => number; readonly max: number };
  /** What an event shows of the bounded amount. With the highest count, some event must reach the limit. */
  readonly load?: (event: TraceEvent) => number;
  setup(count: number, protocol: string): Setup | Promise<Setup>;
}

/** In place of a refusal: the message does not fit its type, so the liar cannot even send it. */
export const unsendable = 'unsendable';

export interface Outcome {
  readonly report: RunReport;
  /** Those of the replicas that never lie. */
  readonly refusals: ReadonlySet<string>;
  readonly peakSize: number;
}

interface Watchers {
  readonly size?: ((state: never) => number) | undefined;
  /** Ends the run early. It sees R0. */
  readonly until?: (glyph: ReplicaGlyph) => boolean;
  readonly onEvent?: (event: TraceEvent) => void;
}

export async function play(id: string, setup: Setup, watchers: Watchers = {}): Promise<Outcome> {
  const { size, until, onEvent } = watchers;
  const liars = new Set(setup.commands.filter((act) => act.do === 'behave').map((act) => act['replica']));
  const refusals = new Set<string>();
  const run = await assemble(
    sourceOf(id, setup),
    (event) => {
      onEvent?.(event);
      if (event.kind === 'command' && event.refused !== null) refusals.add(unsendable);
      if (event.kind !== 'replica' || liars.has(event.replica)) return;
      for (const effect of event.effects) if (effect.kind === 'refuse') refusals.add(effect.why);
    },
    { hashes: false },
  );
  const { engine, host, manifest, plan } = run;
  const { replicas, faults, options } = plan;
  const honest = range(replicas).filter((replica) => !liars.has(replica));
  const stateOf = (replica: ReplicaId) => host.lastMemory(replica).protocol as never; // each test knows its state
  let peakSize = 0;
  await drive(engine, host, () => {
    if (size) peakSize = Math.max(peakSize, ...honest.map(stateOf).map(size));
    return !until?.(manifest.glyph(stateOf(0), { replicas, faults, options, self: 0 }));
  });
  return { report: reportSoFar(run), refusals, peakSize };
}

function sourceOf(id: string, { protocol, workload, commands }: Setup): Parameters<typeof assemble>[0] {
  const hasClients = known.protocols[id]?.spec?.values === undefined;
  const source = {
    version: 1,
    id: 'bound',
    protocol: { id, replicas: 4, ...protocol },
    network: { delayMs: 10 },
    ...(hasClients && { workload: workload ?? payments(2) }),
    commands: commands.map((act) => ({ atMs: 0, ...act })),
    until: { quiet: true, ms: 300_000 },
  };
  const checked = validateScenario(source, known);
  if (!checked.ok) throw new Error(checked.problem);
  const scenario = checked.value;
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  return { scenario, rows: rows.value, seed: scenario.seed, commands: scenario.commands, openEnded: false };
}

/** The messages that a replica's own code sends in this event. */
function messagesOf(event: TraceEvent) {
  const effects = event.kind === 'replica' ? event.effects : [];
  return effects.flatMap((effect) =>
    effect.kind === 'send' || effect.kind === 'broadcast' ? effect.message : [],
  );
}

/** A load: the most entries that a message has in this field. */
export function entriesIn(field: string): BoundTest['load'] {
  return (event) =>
    Math.max(0, ...messagesOf(event).map((message) => Object.keys(message[field] ?? []).length));
}

/** A load: the messages of this type that are sent in one step. */
export function sentAtOnce(type: string): BoundTest['load'] {
  return (event) => messagesOf(event).filter((message) => message.type === type).length;
}

export function range(length: number): readonly number[] {
  return Array.from({ length }, (_, index) => index);
}

/** Each client sends its next payment as soon as it has the answer to the last. */
export function payments(count: number, clients = 1): object {
  const opening = range(clients).map((client) => ({ account: client + 1, asset: 'USD', amount: '1000' }));
  const transfer = { kind: 'transfer', to: 999, asset: 'USD', amount: '1' };
  const commands = range(count).map((index) => ({ ...transfer, account: 1 + (index % clients) }));
  return { source: 'inline', opening, commands, clients, everyMs: 0 };
}

/** One more request of the first client. */
export function submit(atMs: number): Act {
  return { atMs, do: 'submit', client: 0, row: { kind: 'deposit', account: 1, asset: 'USD', amount: '1' } };
}

/** A liar that sends only what it is told to `say`. */
export function silent(replica: ReplicaId, atMs = 0): Act {
  return { atMs, do: 'behave', replica, as: 'silent' };
}

export function say(atMs: number, replica: ReplicaId, to: readonly ReplicaId[], content: object): Act {
  return { atMs, do: 'say', replica, to, content };
}

/** The digest of something that does not exist. */
export function inventDigest(index: number): string {
  return `${index}`.padStart(64, 'f');
}

/** From 10 ms on, a liar has the requests of this workload, and can make 63 `payload`s of them. */
export const sixClients: object = payments(6, 6);

/** Each index gives another set of requests. None is empty. */
export function payload(index: number): readonly string[] {
  return range(6).flatMap((client) => (((index + 1) >> client) & 1 ? `c${client}/1` : []));
}
