/** Declares `grade`. */
import type { Command } from '../../../../cli/command.ts';
import { classFlags, protocolFlags } from './flags.ts';

export const grade: Command = {
  name: 'grade',
  positional: 'FILE…',
  summary: "Grade your students' submissions.",
  help:
    'It replays submissions of challenges and practice rounds, and prints which are solved and ' +
    'why. Each FILE is a submission or its link, a folder, a zip, or a table with links. With ' +
    '--stage or --must, it attacks the protocol files in them instead. The flags from --stage ' +
    'onwards apply only to protocol files.',
  example: 'grade submissions.zip --challenge pay-twice --csv',
  exitCodes: {
    0: 'Every submission is solved. With --gradescope, the results were printed, whatever they are.',
    1: 'A submission is unsolved or missing, or needs your decision.',
    2:
      'The input is invalid or too large, or a file cannot be written. If only a submission is ' +
      'unreadable, the others are still graded.',
  },
  flags: {
    '--challenge': {
      value: 'FILE',
      isRepeatable: true,
      help:
        'The assigned challenge, round or personal homework: a file, its link or a built-in id. Repeat ' +
        'the flag to add a translation.',
      default: 'every built-in challenge',
    },
    '--course': { value: 'FILE', help: 'Grade all challenges of this course file.' },
    ...classFlags,
    '--csv': { help: 'Print the grades as a CSV table.' },
    '--json': { help: 'Print a JSON list with one object for each submission.' },
    '--gradescope': { help: "Print Gradescope's results.json for the submissions of one student." },
    ...protocolFlags,
  },
  run: async (cli, given) => (await import('./grade.ts')).gradeFiles(cli, given),
};
