/** Tells the user about each failing run of a swarm, and saves it if `--save` asks for that. */

import { EDITION } from '../../core/scenario/edition.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { printFile } from '../../core/scenario/validate.ts';
import { runDeep } from '../../explore/deep/run.ts';
import { shrink } from '../../explore/deep/shrink.ts';
import { type FailingCase, toScenario } from '../../explore/minimise/candidates/case.ts';
import { type SeedOutcome, type SwarmBatch, scenarioForSeed } from '../../explore/swarm/swarm.ts';
import type { Cli } from '../cli.ts';
import { type Plan, shapeFlags } from './plan.ts';

/** @param shrinks whether a deep run is shrunk before it is saved */
export async function reportFailure(
  cli: Cli,
  { whole, save }: Plan,
  { seed, violated, broken, beyond }: SeedOutcome,
  shrinks: boolean,
): Promise<void> {
  const properties = violated.map(({ property }) => property).join(', ');
  const why = beyond === undefined ? '' : ` (${beyond.replace(/\.$/, '')})`;
  const what = `seed ${seed} ${properties === '' ? 'stalled' : `violated ${properties}`}${why}`;
  if (save === null) {
    const flags = `--protocol ${whole.protocol} --seeds ${seed}..${seed}${formatFlags(whole)}`;
    cli.err(`${what}; to keep it: ${cli.program} swarm ${flags} --save .\n`);
    return;
  }
  const run = whole.deep ? await runDeep(whole.protocol, seed) : undefined;
  const scenario = run ? toScenario(run) : scenarioForSeed(whole, seed, cli.known);
  const file = pathOf(save, scenario);
  // The complete run is written first, so that it survives if the user interrupts the shrinking.
  let written = cli.writeText(file, printSession(scenario));
  const isShrunk = run !== undefined && shrinks && written.ok;
  if (isShrunk) written = cli.writeText(file, printFile(await shrink(run)));
  const canShrink = broken !== null && !isShrunk;
  const smaller = canShrink ? `; smaller: ${cli.program} minimise ${file} --verdict ${broken}` : '';
  if (written.ok) cli.err(`${what}; ${cli.program} run ${file}${smaller}\n`);
  else cli.err(`${what}; not saved: ${written.problem}, at ${file}\n`);
}

/** It is not shrunk, because every successful trial would hang too. */
export function saveHangingRun(cli: Cli, folder: string, run: FailingCase): void {
  const file = pathOf(folder, run.scenario);
  const written = cli.writeText(file, printSession(toScenario(run)));
  const result = written.ok ? `${cli.program} run ${file}` : `not saved: ${written.problem}, at ${file}`;
  cli.err(`seed ${run.scenario.seed} hangs; ${result}\n`);
}

function pathOf(folder: string, { id }: Scenario): string {
  return `${folder}/${id}.session.json`;
}

function printSession(scenario: Scenario): string {
  return printFile({
    version: 1,
    session: { scenario, seed: scenario.seed, commands: [], edition: EDITION },
  });
}

function formatFlags(whole: SwarmBatch): string {
  if (whole.deep) return ' --deep';
  const lies = whole.colluders ? ' --colluders' : whole.liars ? ' --liars' : '';
  const more = whole.members ? ' --members' : whole.everyFault ? ' --every-fault' : '';
  const shape = shapeFlags.map((name) => (whole[name] ? ` --${name}` : '')).join('');
  return `${lies}${more}${shape}`;
}
