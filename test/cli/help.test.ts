/** The help is short and true, and a mistyped name gets a suggestion. */
import { describe, expect, it, vi } from 'vitest';
import { readArguments } from '../../src/cli/arguments.ts';
import { parseSearchFlags } from '../../src/cli/check.ts';
import { check } from '../../src/cli/check-command.ts';
import { allCommands } from '../../src/cli/commands.ts';
import { dispatch } from '../../src/cli/dispatch.ts';
import { serve } from '../../src/cli/serve.ts';
import { sim } from '../support/cli/fake-cli.ts';

const commands = await allCommands();

/** Calls the program as the package sets it up, with a server that only records its options. */
async function callInstalled(line: string) {
  const page = { isDefault: true, serve: vi.fn() };
  const print = vi.fn();
  const cli = { program: 'quorumscope', page, out: print, err: print };
  const code = await dispatch(cli, line.split(' ').filter(Boolean));
  return { code, text: print.mock.calls.join(''), served: page.serve.mock.calls.flat() };
}

it.each(['--help', '-h', 'help', '--port 1 --help'])('%s lists the commands on one screen', async (line) => {
  const { code, text, served } = await callInstalled(line);
  expect([code, served]).toEqual([0, []]);
  expect(text.match(/(?<=^ {2})\S+/gm)).toEqual(commands.map(({ name }) => name));
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
  expect(text).not.toMatch(/.{81}/);
});

describe.each(commands)('$name', (command) => {
  const flags = Object.entries(command.flags);

  it('has a help with its own flags, defaults, example and exit codes', async () => {
    const { code, text, served } = await callInstalled(`${command.name} --help`);
    expect([code, served]).toEqual([0, []]);
    expect((await callInstalled(`help ${command.name}`)).text).toBe(text);
    expect(text).not.toMatch(/.{81}/);
    const names = [...Object.keys(command.flags), ...(command.takesProtocolFile ? ['--with'] : [])];
    expect(text.match(/(?<=^ {2})--\S+/gm) ?? []).toEqual(names);
    const defaults = flags.flatMap(([, flag]) => ('default' in flag ? `(default: ${flag.default})` : []));
    const exitCodes = Object.entries(command.exitCodes).map((entry) => entry.join(' '));
    for (const part of [`quorumscope ${command.example}`, ...defaults, ...exitCodes])
      expect(text.replace(/\s+/g, ' ')).toContain(part);
  });

  it('has an example that parses and has the required flags', () => {
    const [name, ...args] = command.example.split(' ');
    expect(name).toBe(command.name);
    expect(readArguments(args, command)).toMatchObject({ ok: true });
    expect(flags.filter(([flag, { isRequired }]) => isRequired && !args.includes(flag))).toEqual([]);
  });
});

it.each(['requests', 'crashes', 'seconds', 'seed'])('the search uses the stated default of --%s', (name) => {
  const stated = Number.parseInt(String(check.flags[`--${name}`].default), 10);
  const question = parseSearchFlags({ value: () => null }, { protocol: 'pbft' });
  expect(question).toMatchObject({ value: { [name]: stated } });
});

it.each([
  ['', 0, [{ port: serve.flags['--port'].default, isOpened: true }]],
  ['--port 0 --no-open', 0, [{ port: 0, isOpened: false }]],
  ['serve --port 1 --port=8080', 0, [{ port: 8080, isOpened: true }]],
  ['serve --port 65536', 2, []],
])('the installed program reads "%s" as a call of serve', async (line, code, served) => {
  expect(await callInstalled(line)).toMatchObject({ code, served });
});

it.each([
  ['rnu', 'run'],
  ['minimize x', 'minimise'],
  ['GRADE', 'grade'],
  ['swram', 'swarm'],
  ['--hlep', '--help'],
  ['--verison', '--version'],
  ['serve --prot 1', '--port'],
  ['check --bugz x', '--bug'],
  ['check --bugs x', '--bug'],
  ['run x --until 5', '--until-ms'],
  ['run x -json', '--json'],
  ['run x --wiht y.ts', '--with'],
  ['banana', undefined],
  ['check --must agreement', undefined],
  ['play x --seed 1 --seed 2', undefined],
])('"%s" is refused, with the suggestion %s', async (line, meant) => {
  const { code, out, err } = await sim(line.split(' '));
  expect([code, out, /(\S+)\?\n$/.exec(err)?.[1]]).toEqual([2, '', meant]);
  expect(await callInstalled(line)).toMatchObject({
    code,
    served: [],
    text: expect.stringContaining(meant ? `${meant}?` : 'expected'),
  });
});

it.each(['help swram', 'swram --help'])('"%s" prints the help, and suggests a command', async (line) => {
  const { out } = await sim(['--help']);
  expect(await sim(line.split(' '))).toMatchObject({ code: 0, out, err: expect.stringContaining('swarm') });
});
