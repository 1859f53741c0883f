/** Declares `work`. */
import type { Command } from '../command.ts';
import { coresFlag } from '../flags.ts';
import { queueVariable } from './address.ts';

export const work: Command = {
  name: 'work',
  summary: 'Run the jobs that "swarm" and "check" put on a queue.',
  help:
    'The worker runs until you stop it. The queue is on a Redis or Valkey server. For all three ' +
    'commands, put its address, such as redis://:PASSWORD@HOST:6379, into the environment variable ' +
    `${queueVariable}.`,
  example: 'work --cores 4',
  exitCodes: {
    2: 'The input is invalid, the server cannot be reached at the start, or it refuses the worker.',
  },
  takesProtocolFile: true,
  flags: {
    '--queue': {
      value: 'URL',
      help: 'Address of the server. Other users of this machine can read a password that you pass here.',
      default: `the value of ${queueVariable}`,
    },
    '--cores': coresFlag,
  },
  run: async (cli, given) => (await import('./work.ts')).doJobs(cli, given),
};
