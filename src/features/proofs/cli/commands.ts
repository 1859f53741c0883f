/** Declares `prove`. */
import type { Command } from '../../../cli/command.ts';
import { optionFlag } from '../../../cli/flags.ts';
import { DEFAULT_TIMEOUT_MS } from './z3.ts';

const prove: Command = {
  name: 'prove',
  summary: 'Prove that the model of a protocol keeps agreement.',
  help: 'The model covers one slot. The proof needs the solver Z3, which "npm install z3-solver" installs.',
  example: 'prove --protocol pbft',
  exitCodes: {
    0: 'Agreement is proved.',
    1: 'Agreement is not proved: the proof failed, does not cover the question, or the solver gave up.',
    2: 'The input is invalid, a file cannot be written, or Z3 is not installed.',
  },
  flags: {
    '--protocol': {
      value: 'P',
      isRequired: true,
      isId: true,
      isPositional: true,
      help: 'The id of a protocol that has a model.',
    },
    '--bug': {
      value: 'LIST',
      isId: true,
      help: 'Plant these bugs, separated by commas. Each removes a rule from the model.',
    },
    '--option': optionFlag,
    '--replicas': {
      value: 'N',
      help: 'Number of replicas. The answer then lists the conditions on the thresholds.',
      default: 'any number, or with --option the fewest that tolerate a fault',
    },
    '--smt': {
      value: 'DIR',
      help: 'Write each proof obligation to this folder as an SMT-LIB file, for another solver.',
    },
    '--timeout-ms': {
      value: 'N',
      help: 'Time limit for each obligation, in milliseconds.',
      default: DEFAULT_TIMEOUT_MS,
    },
    '--json': {
      help:
        'Print JSON with the keys protocol, bugs, result, lemmas and outside. For one cluster, it also has ' +
        'replicas, faults, thresholds and conditions.',
    },
  },
  run: async (cli, given) => (await import('./prove.ts')).runProof(cli, given),
};

export const commands = [prove];
