/** Declares `new` and `try`. */
import { limits as searchLimits } from '../../explore/attack/limits.ts';
import type { Command } from '../command.ts';
import { DEFAULT_TRY_PORT, runsFlag, searchFlags } from '../flags.ts';
import { serveFlags } from '../serve.ts';
import { demandFlags } from './demand-flags.ts';

export const newProtocol: Command = {
  name: 'new',
  positional: 'NAME',
  summary: 'Create a protocol file of your own.',
  help: 'The new file NAME.ts holds a small protocol that you can edit, and then attack with "try".',
  example: 'new my-protocol --small',
  exitCodes: {
    0: 'The protocol was written.',
    2: 'The input is invalid, or the file or folder already exists or cannot be written.',
  },
  flags: {
    '--small': {
      help: "Start from a few lines that make one decision, written with the workshop's small API.",
    },
    '--from': {
      value: 'ID',
      isId: true,
      help: 'Copy the code and the scenarios of this built-in protocol into the folder NAME.',
    },
  },
  run: async (cli, given) => (await import('./new.ts')).writeProtocol(cli, given),
};

export const tryProtocol: Command = {
  name: 'try',
  positional: 'FILE',
  summary: 'Show your protocol on the page, and attack it whenever you save.',
  help:
    'FILE is a protocol file, such as one that "new" created. To use it in another command, pass ' +
    '--with FILE to that command.',
  example: 'try my-protocol.ts --once',
  exitCodes: {
    0: 'You stopped the server, or --once found no attack.',
    1: 'An attack was found with --once, or the page cannot be served.',
    2: 'The input is invalid, a file cannot be written, or the search could not be completed.',
  },
  flags: {
    '--once': { help: 'Attack the protocol once and exit, without serving the page.' },
    ...serveFlags,
    '--port': { ...serveFlags['--port'], default: DEFAULT_TRY_PORT },
    '--runs': runsFlag,
    ...searchFlags,
    '--budget': {
      ...searchFlags['--budget'],
      default: `${searchLimits.usualBudget}, unless you pass --seconds`,
    },
    ...demandFlags,
    '--json': {
      help:
        'Like --once, but print JSON with the keys question, notPromised, states, search, runs, ' +
        'attack, covered and link.',
    },
  },
  run: async (cli, given) => (await import('./try.ts')).tryFile(cli, given),
};
