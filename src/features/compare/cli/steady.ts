/** `compare --steady`: the throughput of several protocols under a steady load. */
import type { Arguments } from '../../../cli/arguments.ts';
import { badInput, type Cli, exit } from '../../../cli/cli.ts';
import { csvLine } from '../../../core/scenario/formats/csv.ts';
import { accept, type Checked } from '../../../core/scenario/problem.ts';
import { type Load, usualLoad, usualSteps } from '../model/steady/load.ts';
import type { Point } from '../model/steady/point.ts';
import { measureLoad, offer } from '../steady/measure.ts';
import { loadWords, stepText } from '../text/steady.ts';
import { steadyLines, toSteadyRow } from '../text/steady-table.ts';
import { listAt, maxEvents, readNumbers } from './flags.ts';

export async function printSteady(cli: Cli, given: Arguments): Promise<number> {
  const loads = parseLoads(given);
  if (!loads.ok) return badInput(cli, loads.problem);
  const points: Point[] = [];
  for (const load of loads.value) {
    for (const id of listAt(given, '--protocols') ?? offer.usual) {
      cli.showStatus?.(
        () => `Running ${id} with ${load.replicas} replicas and ${stepText('clients', load.clients)}…`,
      );
      const point = await measureLoad(id, load, maxEvents);
      if ('problem' in point) return badInput(cli, `${point.problem}, at --protocols`);
      points.push(point);
    }
  }
  cli.out(`${formatPoints(points, loads.value, given).join('\n')}\n`);
  return points.some(({ outcome }) => outcome === 'broken') ? exit.notAsExpected : exit.asExpected;
}

function formatPoints(points: readonly Point[], loads: readonly Load[], given: Arguments): readonly string[] {
  if (given.has('--json'))
    return [
      JSON.stringify({ rows: points.map((point) => ({ ...toSteadyRow(point), session: point.session })) }),
    ];
  const rows = points.map(toSteadyRow);
  if (given.has('--csv')) return [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].map(csvLine);
  const tables = loads.flatMap((load) => {
    const heading = `n = ${load.replicas}, ${stepText('clients', load.clients)}`;
    const own = points.filter((point) => point.load === load);
    return ['', ...steadyLines(own, heading)];
  });
  return [loadWords(loads[0] ?? usualLoad, null), ...tables];
}

function parseLoads(given: Arguments): Checked<readonly Load[]> {
  const numbers = readNumbers(given, ['--replicas', '--clients']);
  if (!numbers.ok) return numbers;
  const read = numbers.value;
  const shared = {
    uplinkMbps: read['--uplink']?.[0] ?? usualLoad.uplinkMbps,
    requestBytes: read['--request-bytes']?.[0] ?? usualLoad.requestBytes,
    seed: read['--seed']?.[0] ?? usualLoad.seed,
  };
  const sizes = read['--replicas'] ?? usualSteps.replicas;
  const crowds = read['--clients'] ?? [usualLoad.clients];
  return accept(sizes.flatMap((replicas) => crowds.map((clients) => ({ ...shared, replicas, clients }))));
}
