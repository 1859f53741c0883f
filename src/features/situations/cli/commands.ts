/** Declares `ask`. */
import type { Command } from '../../../cli/command.ts';

const ask: Command = {
  name: 'ask',
  positional: 'FILE',
  summary: 'Say whether a state of the replicas can occur, and what can follow.',
  help:
    'FILE has a line such as "protocol: raft", and a line such as "R0: 1 1 2" for each replica. ' +
    'You can also give the link to a situation, in quotes.',
  example: 'ask situation.txt',
  exitCodes: { 0: 'The answers were printed, whether or not the state can occur.' },
  flags: { '--json': { help: 'Print the table and the answers as JSON, with the links to their runs.' } },
  run: async (cli, given) => (await import('./ask.ts')).answerFile(cli, given),
};

export const commands = [ask];
