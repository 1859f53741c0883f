/** Declares `check`. */
import type { Command } from './command.ts';
import { optionFlag, protocolFlag, searchFlags } from './flags.ts';

export const check: Command = {
  name: 'check',
  summary: 'Search for an attack on a protocol.',
  help:
    'The search delays messages, crashes replicas and lets some of them lie, until a verdict is ' +
    'violated or it reaches its limit.',
  example: 'check --protocol pbft --liars 2 --out attack.json',
  exitCodes: {
    0: 'No attack was found. This does not prove that there is none.',
    1: 'An attack was found.',
    2: 'The input is invalid, a file cannot be written, or the search could not be completed.',
  },
  takesProtocolFile: true,
  flags: {
    '--protocol': protocolFlag,
    '--bug': {
      value: 'LIST',
      help: 'Plant these bugs, separated by commas. Each removes a rule of the protocol.',
    },
    '--option': optionFlag,
    '--queue': { value: '[URL]', help: 'Let the workers of a queue search as well (see "work").' },
    ...searchFlags,
    '--seconds': { ...searchFlags['--seconds'], default: '60, unless you pass --budget' },
    '--json': {
      help:
        'Print JSON whose keys include question, exhaustive, guided, tried, elapsedMs, ended, attack, ' +
        'covered and link. With --option, it also has conditions.',
    },
  },
  run: async (cli, given) => (await import('./check.ts')).search(cli, given),
};
