/** Draws the runs of the sweep of summaries: up to six payments, and faults around their answers. */
import { findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';
import { drawLie } from '../../../src/explore/swarm/draw/draw-lies.ts';
import { createRng, type Rng } from '../../../src/explore/swarm/draw/rng.ts';
import { quickOptions } from '../runs/sessions.ts';
import { readTruth, type Truth } from './truth.ts';

export type Phase = 'before' | 'between' | 'after';

export interface DrawnRun {
  /** For whatever the user does later in this run. */
  readonly rng: Rng;
  readonly scenario: Scenario;
  /** Each with its commands, and when it begins, measured by the answers of the run without faults. */
  readonly faults: readonly { readonly phase: Phase; readonly commands: readonly object[] }[];
  /** Of the run without faults. */
  readonly usual: Truth;
  /** The same run with only some of the faults. */
  with(faults: DrawnRun['faults']): Scenario;
}

interface FaultSetting {
  readonly rng: Rng;
  readonly calm: Scenario;
  readonly replica: number;
  readonly atMs: number;
  /** When the fault ends, if it does. */
  readonly endMs: number;
}

const FAULTS: Readonly<Record<string, (setting: FaultSetting) => readonly object[]>> = {
  crash: ({ replica, atMs }) => [{ atMs, do: 'crash', replica }],
  restart: ({ replica, atMs, endMs }) => [
    { atMs, do: 'crash', replica },
    { atMs: endMs, do: 'recover', replica },
  ],
  disk: ({ replica, atMs, endMs }) => [
    { atMs, do: 'lose-disk', replica },
    { atMs: endMs, do: 'recover', replica },
  ],
  partition: ({ rng, calm, replica, atMs, endMs }) => {
    const all = [...Array(calm.protocol.replicas).keys()];
    const side = rng.chance('halves', 0.4) ? [replica, (replica + 1) % all.length] : [replica];
    const split = { atMs, do: 'partition', groups: [side, all.filter((id) => !side.includes(id))] };
    return rng.chance('heals', 0.5) ? [split, { atMs: endMs, do: 'heal' }] : [split];
  },
  drop: ({ rng, replica, atMs, endMs }) => {
    const pattern = { [rng.pick('end', ['from', 'to'])]: [replica] };
    const rule = { atMs, do: 'drop-all', ...pattern };
    return rng.chance('lifts', 0.5) ? [rule, { atMs: endMs, do: 'lift', ...pattern }] : [rule];
  },
  delay: ({ rng, replica, atMs }) => [
    { atMs, do: 'delay-all', from: [replica], byMs: rng.pick('by', [15, 60, 250, 900]) },
  ],
  corrupt: ({ replica, atMs }) => [{ atMs, do: 'corrupt', replica, account: 1, asset: 'USD', delta: 7 }],
  lie: ({ rng, calm, replica, atMs }) => {
    const { id, replicas } = calm.protocol;
    const { clients } = calm.workload;
    return [{ ...drawLie(rng, { replica, replicas, clients, known: known.protocols[id], calmMs: 0 }), atMs }];
  },
};

/** The seeds take the protocols in turn. */
export async function drawRun(seed: number): Promise<DrawnRun> {
  const rng = createRng(seed);
  const calm = drawCalmRun(rng, packs[seed % packs.length]);
  const usual = await readTruth(calm);
  const { results } = usual;
  const firstMs = Math.floor(results[0] / 1000);
  const lastMs = Math.ceil(results.at(-1) / 1000);
  const times = { before: [0, firstMs], between: [firstMs, lastMs], after: [lastMs + 1, lastMs + 300] };
  const takesPayments = !known.protocols[calm.protocol.id].spec?.values;
  const kinds = Object.keys(FAULTS).filter((kind) => takesPayments || kind !== 'corrupt');
  // The page lists the faults of one kind at one replica as one, and a heal ends every partition.
  const replicas = rng.shuffled('replicas', calm.protocol.replicas);
  const faults = [];
  for (const replica of replicas.slice(0, rng.whole('faults', 1, 3))) {
    const kind = rng.pick('kind', kinds);
    if (kind === 'partition') kinds.splice(kinds.indexOf(kind), 1);
    const phase = rng.pick('phase', lastMs > firstMs + 1 ? Object.keys(times) : ['before', 'after']);
    const atMs = rng.whole('at', ...times[phase]);
    const endMs = atMs + rng.pick('lasts', [5, 50, 300, 1000]);
    faults.push({ phase, commands: FAULTS[kind]({ rng, calm, replica, atMs, endMs }) });
  }
  faults.sort((a, b) => a.commands[0].atMs - b.commands[0].atMs);
  const withFaults = (some): Scenario =>
    check({ ...calm, commands: some.flatMap(({ commands }) => commands).sort((a, b) => a.atMs - b.atMs) });
  return { rng, scenario: withFaults(faults), faults, usual, with: withFaults };
}

function drawCalmRun(rng: Rng, { definition, scenarios }): Scenario {
  const { protocol, network } = findScenario(scenarios[0].id, known);
  const own = { ...protocol.options.own, ...quickOptions[definition.id] };
  const workload = {
    count: rng.whole('payments', 1, 6),
    clients: rng.whole('clients', 1, 3),
    everyMs: rng.pick('every', [0, 50, 200]),
  };
  return check({
    version: 1,
    id: 'sweep',
    seed: rng.whole('seed', 1, 1_000_000),
    protocol: { ...protocol, options: { ...protocol.options, own } },
    network,
    ...(!definition.spec?.values && { workload }),
  });
}

function check(source: object): Scenario {
  const checked = validateScenario(source, known);
  if (!checked.ok) throw new Error(checked.problem);
  return checked.value;
}
