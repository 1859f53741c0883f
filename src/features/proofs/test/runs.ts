/** The protocols that have a proof, and traces of real runs to check against their models. */

import { assemble } from '../../../assembly/assemble.ts';
import { known } from '../../../assembly/known.ts';
import { loadProof } from '../../../assembly/on-demand/proof.ts';
import { packs, protocols } from '../../../assembly/protocols.ts';
import { workloadRows } from '../../../assembly/workload.ts';
import { liarsTolerated } from '../../../core/kernel/cluster.ts';
import { listMessageStyles } from '../../../core/kernel/present.ts';
import { drive } from '../../../core/run/drive.ts';
import { drawScenario } from '../../../explore/swarm/draw/draw.ts';
import { drawLie } from '../../../explore/swarm/draw/draw-lies.ts';
import { createRng } from '../../../explore/swarm/draw/rng.ts';
import { served } from '../protocols/served.ts';

export const proofs = await Promise.all(
  packs
    .filter((pack) => served.includes(pack.definition.id))
    .map(async (pack) => ({ id: pack.definition.id, pack, proof: await loadProof(pack.definition.id) })),
);

export async function trace(scenario) {
  const { seed, commands } = scenario;
  const rows = workloadRows(scenario, null).value;
  const events = [];
  const source = { scenario, rows, seed, commands, openEnded: false };
  const assembly = await assemble(source, (event) => events.push(event), { hashes: false });
  await drive(assembly.engine, assembly.host, () => true);
  return { ...assembly, events };
}

/**
 * A short run with as many liars as the protocol tolerates. Honest replicas restart, and messages of random
 * types are lost for a while, so that leaders change while values are half decided.
 */
export function drawRun(protocol, seed) {
  const rules = known.protocols[protocol];
  const drawn = drawScenario(seed, { protocol, liars: false, small: true, combined: true }, rules);
  const { replicas } = drawn.protocol;
  const rng = createRng(seed);
  const order = rng.shuffled('roles', replicas);
  const liars = order.slice(0, liarsTolerated(rules.cluster, replicas));
  const setting = { replicas, clients: drawn.workload.clients, known: rules, calmMs: 1000 };
  const lies = liars.map((replica) => drawLie(rng, { ...setting, replica }));
  const restarts = rng.some('restarting', order.slice(liars.length)).flatMap((replica) => {
    const atMs = rng.whole('restart', 20, 1500);
    return [
      { atMs, do: 'crash', replica },
      { atMs: atMs + rng.whole('down', 1, 900), do: 'recover', replica },
    ];
  });
  const types = listMessageStyles(protocols[protocol]).filter(({ hue }) => /vote|proposal/.test(hue));
  const losses = [0, 1, 2].flatMap((view) => {
    const to = rng.shuffled('deaf', replicas).slice(rng.whole('spared', 0, 2));
    const endMs = rng.whole('lifted', 1500, 3500);
    return rng.some('lost', types).flatMap(({ type }) => [
      { atMs: 0, do: 'drop-all', type, view, to },
      { atMs: endMs, do: 'lift', type, view, to },
    ]);
  });
  const network = drawn.commands.filter((command) => !('replica' in command));
  const commands = [...network, ...lies, ...restarts, ...losses].sort((a, b) => a.atMs - b.atMs);
  return { ...drawn, commands, until: { ...drawn.until, ms: 6000 } };
}
