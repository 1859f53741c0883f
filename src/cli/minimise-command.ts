/** Declares `minimise`. */
import type { Command } from './command.ts';

export const minimise: Command = {
  name: 'minimise',
  positional: 'FILE',
  summary: 'Shrink a failing run while it still violates the same verdict.',
  help: 'FILE is a scenario file, a session file, the id of a built-in scenario, or a link in quotes.',
  example: 'minimise attack.json --out smaller.json',
  exitCodes: {
    0: 'The smallest run that was found is printed.',
    1: 'The run does not violate the verdict, so there is nothing to shrink.',
  },
  takesProtocolFile: true,
  flags: {
    '--verdict': {
      value: 'ID',
      help: 'The verdict that must stay violated.',
      default: 'the first one that is violated',
    },
    '--out': { value: 'FILE', help: 'Save the smallest run as a session file for "run".' },
    '--json': {
      help:
        'Print JSON with the keys verdict, because, event, before, after, runs, complete, heldFor, ' +
        'wallMs, link and session.',
    },
  },
  run: async (cli, given) => (await import('./minimise.ts')).minimiseFile(cli, given),
};
