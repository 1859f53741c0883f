/** `serve`: serves the page on this machine. */
import { invariant } from '../core/kernel/assert.ts';
import { readNumber } from '../core/scenario/formats/numbers.ts';
import type { Arguments } from './arguments.ts';
import { badInput, type Cli, exit } from './cli.ts';
import type { Command } from './command.ts';

const DEFAULT_PORT = 4173;
export const MAX_PORT = 65_535;

export const serveFlags = {
  '--port': { value: 'N', help: 'Serve the page on this port, or on the next free one.' },
  '--no-open': { help: 'Do not open a browser.' },
} satisfies Command['flags'];

export const serve: Command = {
  name: 'serve',
  summary: 'Serve the page on this machine and open a browser.',
  help: 'Press Ctrl+C to stop the server. The installed package also does this if you name no command.',
  example: 'serve --port 8080 --no-open',
  exitCodes: {
    0: 'You stopped the server, or the page was being served already.',
    1: 'The page cannot be served, for example because no port is free.',
    2: 'The input is invalid.',
  },
  // The caller of a script may repeat the script's flags. The last port counts.
  flags: {
    '--port': { ...serveFlags['--port'], isRepeatable: true, default: DEFAULT_PORT },
    '--no-open': { ...serveFlags['--no-open'], isRepeatable: true },
  },
  skipsPreload: true,
  run: startServer,
};

async function startServer(cli: Cli, given: Arguments): Promise<number> {
  invariant(cli.page !== undefined, 'expected a program that has the page');
  const written = given.values('--port').at(-1) ?? String(DEFAULT_PORT);
  const port = readNumber(written, { min: 0, max: MAX_PORT, decimals: 0, showsGroups: false });
  if (!port.ok) return badInput(cli, `${port.problem}, at --port`);
  await cli.page.serve({ port: port.value, isOpened: !given.has('--no-open') });
  return exit.asExpected;
}
