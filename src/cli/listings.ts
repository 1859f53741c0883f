/** `list` and `schema`: print what a scenario file may name and hold. */
import { catalogue } from '../assembly/catalogue/catalogue.ts';
import { normaliseId, offerIds } from '../core/scenario/ids.ts';
import { scenarioJsonSchema } from '../core/scenario/json-schema.ts';
import { show } from '../core/scenario/problem.ts';
import type { Arguments } from './arguments.ts';
import { badInput, type Cli, exit } from './cli.ts';

/** With `--json`, a list of objects. */
export async function printCatalogue(cli: Cli, given: Arguments): Promise<number> {
  const [wanted] = given.positionals.map(normaliseId);
  const listed = catalogue.filter(({ protocol }) => wanted === undefined || protocol.id === wanted);
  if (listed.length === 0) {
    const protocols = [...new Set(catalogue.map(({ protocol }) => protocol.id))];
    return badInput(
      cli,
      `expected a protocol (${offerIds(protocols, wanted)}), found ${show(wanted)}, at PROTOCOL`,
    );
  }
  const entries = listed.map(({ id, title = '', protocol }) => {
    return { id, title, protocol: protocol.id, replicas: protocol.replicas };
  });
  const width = Math.max(...entries.map(({ id }) => id.length));
  const lines = entries.map(({ id, title, protocol, replicas }) => {
    return `${id.padEnd(width)}  ${protocol}, n = ${replicas}  ${title}\n`;
  });
  cli.out(given.has('--json') ? `${JSON.stringify(entries)}\n` : lines.join(''));
  return exit.asExpected;
}

export async function printSchema(cli: Cli): Promise<number> {
  cli.out(`${JSON.stringify(scenarioJsonSchema(cli.known), null, 2)}\n`);
  return exit.asExpected;
}
