/** Declares `run`. */
import { tables } from '../../core/run/tables.ts';
import type { Command } from '../command.ts';
import { DEFAULT_TRACE_FORMAT } from '../flags.ts';

export const run: Command = {
  name: 'run',
  positional: 'FILE',
  summary: 'Run one scenario and print a report.',
  help:
    'FILE is a scenario file, a session file, the id of a built-in scenario (see "list"), or a ' +
    'link in quotes. The id of a protocol runs its simplest scenario.',
  example: 'run primary-crash --seed 7',
  exitCodes: {
    0: 'The run ended as its scenario expects. If it expects nothing, no verdict was violated.',
    1: 'The run did not end as expected. Standard error says why.',
  },
  takesProtocolFile: true,
  skipsPreload: true,
  flags: {
    '--seed': { value: 'N', help: 'Random seed.', default: 'the seed in FILE' },
    '--until-ms': {
      value: 'T',
      help: 'Stop after this many simulated milliseconds.',
      default: "the scenario's time limit",
    },
    '--commands': {
      value: 'ROWS',
      help:
        "Replace the workload's rows with the deposits, transfers and other operations in this CSV or " +
        'JSON file.',
    },
    '--columns': {
      value: 'LIST',
      help:
        'Name the column of the --commands file that holds each field, or give one value for all rows, ' +
        'as in "account=Payer, to=Payee, amount=Sum, asset=USD, kind=transfer".',
    },
    '--bugs': {
      value: 'LIST',
      help:
        'Plant these bugs, separated by commas, or "none". The run is then only expected to violate no ' +
        'verdict. A bug in the ledger can name its replicas, as in nonce-unchecked@1+2.',
      default: "the scenario's bugs",
    },
    '--powers': {
      value: 'FILE',
      help:
        'Replace the replicas with the validators in this file of names and voting powers: CSV, a ' +
        'Markdown table, or the JSON of a Cosmos chain. The protocol must support weights.',
    },
    '--powers-list': {
      value: 'NAME',
      help:
        'Choose a list if the --powers file has several. Give a path in the JSON, or the number of a ' +
        'Markdown table.',
    },
    '--powers-column': {
      value: 'NAME',
      help: 'Choose the column of voting powers by its title, or by its number counted from 1.',
    },
    '--json': { help: 'Print the report as one JSON object.' },
    '--save': {
      value: 'OUT',
      help: 'Write a session file that repeats this exact run, without flags or other files.',
    },
    '--trace': {
      value: 'OUT',
      help: 'Write the events of the run to this file. Application states are left out.',
    },
    '--format': {
      value: 'F',
      isId: true,
      help:
        'Format of the --trace file: jsonl (one event on each line), itf (for Quint and Apalache), ' +
        'shiviz or mermaid.',
      default: DEFAULT_TRACE_FORMAT,
    },
    '--csv': {
      value: '[TABLE]',
      choices: Object.keys(tables),
      help:
        'Print a CSV table instead of the report: requests, decisions, messages or replicas. If you ' +
        'name no table, it prints requests.',
    },
    '--out': { value: 'FILE', help: 'Write the --csv table to this file, and print the report as well.' },
  },
  run: async (cli, given) => (await import('./run.ts')).runFile(cli, given),
};
