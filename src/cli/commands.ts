/** All commands, in the order of the help. The two smallest, `list` and `schema`, are defined here. */

import { catalogue } from '../assembly/catalogue/catalogue.ts';
import { normaliseId, offerIds } from '../core/scenario/ids.ts';
import { scenarioJsonSchema } from '../core/scenario/json-schema.ts';
import { show } from '../core/scenario/problem.ts';
import type { Feature } from '../registry/feature.ts';
import { features } from '../registry/features.ts';
import type { Arguments } from './arguments.ts';
import { check } from './check.ts';
import { badInput, type Cli, exit } from './cli.ts';
import type { Command } from './command.ts';
import { newProtocol } from './custom/new.ts';
import { tryProtocol } from './custom/try.ts';
import { type FileKind, scenarioFile } from './file-kinds.ts';
import { minimise } from './minimise.ts';
import { work } from './queue/command.ts';
import { run } from './run/run.ts';
import { serve } from './serve.ts';
import { swarm } from './swarm/swarm.ts';

const list: Command = {
  name: 'list',
  positional: '[PROTOCOL]',
  summary: 'List the built-in scenarios.',
  help:
    'Each line begins with an id that you can pass to "run". ' +
    'With PROTOCOL, only its scenarios are listed.',
  example: 'list raft',
  exitCodes: { 0: 'The list was printed.' },
  flags: {
    '--json': { help: 'Print a JSON list of objects with the keys id, title, protocol and replicas.' },
  },
  run: printCatalogue,
};

/** `schema`: the JSON Schema of scenario and session files, for editors. */
const schema: Command = {
  name: 'schema',
  summary: 'Print the JSON Schema of scenario and session files.',
  help: 'An editor can use the schema to check and complete these files.',
  example: 'schema',
  exitCodes: { 0: 'The schema was printed.' },
  flags: {},
  run: printSchema,
};

export async function allCommands(): Promise<readonly Command[]> {
  return [
    serve,
    run,
    swarm,
    check,
    ...(await loadCommands('checking')),
    work,
    newProtocol,
    tryProtocol,
    ...(await loadCommands('teaching')),
    minimise,
    ...(await loadCommands('labs')),
    list,
    schema,
  ];
}

export async function allFileKinds(): Promise<readonly FileKind[]> {
  const parts = await loadParts(features.filter(({ commands }) => commands !== undefined));
  return [scenarioFile, ...parts.flatMap(({ fileKinds = [] }) => fileKinds)];
}

async function loadCommands(group: Feature['commands']): Promise<readonly Command[]> {
  const parts = await loadParts(features.filter(({ commands }) => commands === group));
  return parts.flatMap(({ commands }) => commands);
}

/** What a feature's `cli/commands.ts` exports. */
interface CliPart {
  readonly commands: readonly Command[];
  readonly fileKinds?: readonly FileKind[];
}

function loadParts(chosen: readonly Feature[]): Promise<readonly CliPart[]> {
  return Promise.all(chosen.map(({ id }) => import(`../features/${id}/cli/commands.ts`)));
}

async function printSchema(cli: Cli): Promise<number> {
  cli.out(`${JSON.stringify(scenarioJsonSchema(cli.known), null, 2)}\n`);
  return exit.asExpected;
}

/** With `--json`, a list of objects. */
async function printCatalogue(cli: Cli, given: Arguments): Promise<number> {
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
