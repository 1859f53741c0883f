/** The flags that several commands have, and the defaults that both the help and a command need. */
import { limits } from '../explore/attack/limits.ts';
import type { Flag } from './arguments.ts';
import type { Command } from './command.ts';

export const DEFAULT_RUNS = 40;
export const DEFAULT_TRY_PORT = 4273;
export const DEFAULT_TRACE_FORMAT = 'jsonl';

export const coresFlag: Flag = { value: 'N', help: 'Number of processor cores to use.', default: 'all' };

export const optionFlag: Flag = {
  value: 'NAME=N',
  isRepeatable: true,
  help: "Change a threshold, as in commitQuorum=2. Zero means the paper's value. You can repeat this flag.",
};

export const runsFlag: Flag = {
  value: 'N',
  help: 'Number of random scenarios to run in addition to the --budget.',
  default: DEFAULT_RUNS,
};

export const searchFlags = {
  '--replicas': {
    value: 'N',
    help: 'Number of replicas.',
    default: 'the fewest that tolerate a fault, and usually the next two sizes as well',
  },
  '--requests': { value: 'N', help: 'Number of requests, each from a different client.', default: 2 },
  '--liars': {
    value: 'N',
    help: 'Number of replicas that lie.',
    default: 'as many as the protocol tolerates, or 1 if the cluster is below its usual minimum',
  },
  '--goal': {
    value: 'G',
    isId: true,
    help: 'What counts as an attack: "any" violated verdict, or only a "fork".',
    default: 'fork if there are more liars than the protocol tolerates, otherwise any',
  },
  '--timeouts': {
    value: 'N',
    help: 'Maximum number of timeouts in one schedule of the exhaustive search.',
    default: 'the number of replicas',
  },
  '--crashes': {
    value: 'N',
    help: 'Maximum number of restarts in one schedule of the exhaustive search.',
    default: "1, or 0 if the protocol's replicas never restart",
  },
  '--method': {
    value: 'M',
    isId: true,
    help:
      'Search method: exhaustive (shortest schedules first), walk (looks for forks) or guided (runs ' +
      'with simulated time).',
    default: 'all that apply',
  },
  '--budget': {
    value: 'RUNS',
    help: 'Stop after this many runs. The result is the same on every machine.',
  },
  '--seconds': { value: 'N', help: 'Stop after this many seconds.' },
  '--memory': {
    value: 'MB',
    help: 'Memory limit in megabytes.',
    default: `a quarter of the machine's memory, but at least ${limits.minMb}`,
  },
  '--seed': { value: 'N', help: 'Random seed for the search.', default: 1 },
  '--cores': coresFlag,
  '--out': { value: 'FILE', help: 'Save the attack as a session file for "run".' },
} satisfies Command['flags'];

export const protocolFlag: Flag = {
  value: 'P',
  isRequired: true,
  isId: true,
  isPositional: true,
  help: 'The id of a built-in protocol, or a protocol file.',
};
