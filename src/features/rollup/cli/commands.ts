/** Declares `rollup`. */
import type { Command } from '../../../cli/command.ts';
import { defaultSteps, maxSteps, minSteps } from './steps.ts';

const command: Command = {
  name: 'rollup',
  positional: '[STORY]',
  summary: 'Show who pays for each lie about a rollup.',
  help:
    'Each row of the first table is a story. If you name one as STORY, the command instead prints ' +
    'a scenario file for "run" in which that story happens.',
  example: 'rollup false-root --steps 16',
  exitCodes: { 0: 'The costs or the scenario were printed.' },
  flags: {
    '--steps': {
      value: 'N',
      help:
        `Number of transactions in a batch, from ${minSteps} to ${maxSteps}. It also applies to the ` +
        'measured costs.',
      default: defaultSteps,
    },
    '--json': { help: 'Print the costs as JSON with the keys stories, costs and note.' },
  },
  run: async (cli, given) => (await import('./rollup.ts')).printStories(cli, given),
};

export const commands = [command];
