/** Tells the user about each failing run of a swarm, and saves it if `--save` asks for that. */

import { EDITION } from '../../core/scenario/edition.ts';
import type { SessionFile } from '../../core/scenario/types.ts';
import { printFile } from '../../core/scenario/validate.ts';
import { runDeep } from '../../explore/deep/run.ts';
import { shrink } from '../../explore/deep/shrink.ts';
import { toScenario } from '../../explore/minimise/candidates/case.ts';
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
  const run = whole.deep && (await runDeep(whole.protocol, seed));
  const scenario = run ? toScenario(run) : scenarioForSeed(whole, seed, cli.known);
  const complete: SessionFile = { version: 1, session: { scenario, seed, commands: [], edition: EDITION } };
  const file = `${save}/${scenario.id}.session.json`;
  // The complete run is written first, so that it survives if the user interrupts the shrinking.
  let written = cli.writeText(file, printFile(complete));
  const failure = shrinks && written.ok ? run?.failure : null;
  if (run && failure) written = cli.writeText(file, printFile(await shrink(run, failure)));
  const canShrink = broken !== null && !failure;
  const smaller = canShrink ? `; smaller: ${cli.program} minimise ${file} --verdict ${broken}` : '';
  if (written.ok) cli.err(`${what}; ${cli.program} run ${file}${smaller}\n`);
  else cli.err(`${what}; not saved: ${written.problem}, at ${file}\n`);
}

function formatFlags(whole: SwarmBatch): string {
  if (whole.deep) return ' --deep';
  const lies = whole.colluders ? ' --colluders' : whole.liars ? ' --liars' : '';
  const more = whole.members ? ' --members' : whole.everyFault ? ' --every-fault' : '';
  const shape = shapeFlags.map((name) => (whole[name] ? ` --${name}` : '')).join('');
  return `${lies}${more}${shape}`;
}
