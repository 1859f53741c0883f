/** The flags of `grade` that describe a class, and those for protocol files. */
import type { Command } from '../../../../cli/command.ts';
import { demandFlags } from '../../../../cli/custom/demand-flags.ts';
import { coresFlag, runsFlag, searchFlags } from '../../../../cli/flags.ts';
import { limits } from '../../../../cli/limits.ts';
import { limits as searchLimits } from '../../../../explore/attack/limits.ts';

export const classFlags: Command['flags'] = {
  '--class': {
    value: 'FILE',
    help:
      'Read the students from this CSV or .xlsx list, to see who is missing. Use it instead of ' +
      '--gradebook.',
  },
  '--gradebook': {
    value: 'FILE',
    help: 'Preview the new grades for this export or worksheet from your course site.',
  },
  '--out': {
    value: 'FILE',
    help: 'Save the new grades for your course site, or in a copy of your class list.',
  },
  '--column': {
    value: 'NAME',
    isRepeatable: true,
    help:
      'Heading or number of the column to fill, or "new" to add one. Repeat the flag for each ' +
      'challenge.',
    default: 'the column that is named after the challenge',
  },
  '--missing': {
    value: 'keep|zero',
    isId: true,
    help: 'Whether students without a submission keep their grade or get 0.',
    default: 'keep',
  },
  '--points': {
    value: 'N',
    help: 'Points for a solution, in every export.',
    default: "the column's maximum if the gradebook states one, otherwise 1",
  },
  '--name-columns': {
    value: 'LIST',
    help: "Headings or numbers of the columns that hold the students' names, separated by commas.",
    default: 'detected',
  },
  '--id-columns': {
    value: 'LIST',
    help: "Headings or numbers of the columns that hold the students' ids, separated by commas.",
    default: 'detected',
  },
  '--encoding': {
    value: 'NAME',
    help: 'Encoding of the class list, such as windows-1250.',
    default: 'detected',
  },
  '--decisions': {
    value: 'FILE',
    help: 'Read your decisions about doubtful submissions and changed points from this file.',
  },
  '--due': {
    value: 'TIME',
    help: 'Mark submissions as late after this deadline, such as "2026-10-01 23:59".',
  },
};

export const protocolFlags: Command['flags'] = {
  '--stage': {
    value: 'STAGE',
    help: 'Judge protocol files as this stage of the workshop does: 1 to 8, "free", or a stage file.',
  },
  ...demandFlags,
  '--replicas': searchFlags['--replicas'],
  '--liars': searchFlags['--liars'],
  '--budget': {
    value: 'RUNS',
    help: 'Number of runs in the search of each file.',
    default: searchLimits.usualBudget,
  },
  '--runs': runsFlag,
  '--seed': searchFlags['--seed'],
  '--seconds': {
    value: 'N',
    help: 'Limit on the processor time for each file, in seconds per core.',
    default: limits.gradedSeconds,
  },
  '--memory': {
    value: 'MB',
    help: 'Memory limit for each file, in megabytes.',
    default: limits.gradedMb,
  },
  '--cores': coresFlag,
};
