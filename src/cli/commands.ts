/** All commands, in the order of the help. The two smallest, `list` and `schema`, are declared here. */

import type { Feature } from '../registry/feature.ts';
import { check } from './check-command.ts';
import type { Command } from './command.ts';
import { newProtocol, tryProtocol } from './custom/commands.ts';
import type { FileKind } from './file-kinds.ts';
import { minimise } from './minimise-command.ts';
import { work } from './queue/command.ts';
import { run } from './run/command.ts';
import { serve } from './serve.ts';
import { swarm } from './swarm/command.ts';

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
  run: async (cli, given) => (await import('./listings.ts')).printCatalogue(cli, given),
};

/** `schema`: the JSON Schema of scenario and session files, for editors. */
const schema: Command = {
  name: 'schema',
  summary: 'Print the JSON Schema of scenario and session files.',
  help: 'An editor can use the schema to check and complete these files.',
  example: 'schema',
  exitCodes: { 0: 'The schema was printed.' },
  flags: {},
  run: async (cli) => (await import('./listings.ts')).printSchema(cli),
};

/** A text stands for the commands of that group of features. */
const ORDER: readonly (Command | NonNullable<Feature['commands']>)[] = [
  serve,
  run,
  swarm,
  check,
  'checking',
  work,
  newProtocol,
  tryProtocol,
  'teaching',
  minimise,
  'labs',
  list,
  schema,
];

export async function allCommands(): Promise<readonly Command[]> {
  const groups = ORDER.map(async (entry) => (typeof entry === 'string' ? loadGroup(entry) : entry));
  return (await Promise.all(groups)).flat();
}

/** Asks the features only if the base has no such command. */
export async function findCommand(name: string | undefined): Promise<Command | undefined> {
  const isNamed = (command: Command): boolean => command.name === name;
  const ofBase = ORDER.filter((entry) => typeof entry !== 'string');
  return ofBase.find(isNamed) ?? (await allCommands()).find(isNamed);
}

export async function allFileKinds(): Promise<readonly FileKind[]> {
  const { scenarioFile } = await import('./file-kinds.ts');
  const parts = await loadParts(({ commands }) => commands !== undefined);
  const kinds = await Promise.all(parts.map(async (part) => (await part.loadFileKinds?.()) ?? []));
  return [scenarioFile, ...kinds.flat()];
}

async function loadGroup(group: Feature['commands']): Promise<readonly Command[]> {
  const parts = await loadParts(({ commands }) => commands === group);
  return parts.flatMap(({ commands }) => commands);
}

/** What a feature's `cli/commands.ts` exports. */
interface CliPart {
  readonly commands: readonly Command[];
  readonly loadFileKinds?: () => Promise<readonly FileKind[]>;
}

async function loadParts(isChosen: (feature: Feature) => boolean): Promise<readonly CliPart[]> {
  const { features } = await import('../registry/features.ts');
  return Promise.all(features.filter(isChosen).map(({ id }) => import(`../features/${id}/cli/commands.ts`)));
}
