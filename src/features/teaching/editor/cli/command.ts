/** Declares `play`. */
import type { Command } from '../../../../cli/command.ts';
import { SEARCH_TRIES } from '../../../course/challenges/model/seed-trial.ts';

export const play: Command = {
  name: 'play',
  positional: 'FILE',
  summary: 'Test a lesson, a challenge or a course by playing it.',
  help:
    'It prints what a learner would read. A lesson is played with every answer, and a challenge ' +
    "with its solution and its misconceptions. FILE is a file, the students' link in quotes, or a " +
    'built-in id.',
  example: 'play pay-twice',
  exitCodes: {
    0: 'Everything played as it is written.',
    1: 'A challenge failed a check. For example, its solution misses the par, or a seed is unfair.',
    2: 'The input is invalid, or the file has a mistake.',
  },
  flags: {
    '--replicas': { value: 'N', help: 'Play a lesson with this many replicas.', default: 'as in FILE' },
    '--seed': { value: 'N', help: 'Random seed.', default: 'as in FILE' },
    '--search': {
      value: 'N',
      help:
        'Make this many attempts to beat the par of a challenge. With --class or --seeds, the attempts ' +
        'look for a solution for each seed.',
      default: `0, or ${SEARCH_TRIES} with --class or --seeds`,
    },
    '--class': {
      value: 'FILE',
      help: 'Test a challenge with the seed of each name and id in this class list.',
    },
    '--seeds': { value: 'N', help: 'Test a challenge with the seeds of this many invented names.' },
  },
  run: async (cli, given) => (await import('./play.ts')).playFile(cli, given),
};
