/**
 * Command lines that a release answered correctly must keep their answer, perhaps with a warning. The exit
 * codes and answers in the table were recorded from version 0.4.0, and are never rewritten.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { inProject } from '../../src/cli/cli.ts';
import { withFile } from '../../src/cli/custom/with-file.ts';
import { dispatch } from '../../src/cli/dispatch.ts';
import { accept, refuse } from '../../src/core/scenario/problem.ts';
import { startCommand } from '../support/cli/command.ts';
import { commands, files } from './released-commands.json';

const cwd = mkdtempSync(join(tmpdir(), 'released-'));
afterAll(() => rmSync(cwd, { recursive: true }));

async function runLine(line: string, texts: Readonly<Record<string, string>> = files) {
  // A search needs a process, because its threads start the program again.
  if (/^(check|try) /.test(line)) {
    for (const [name, text] of Object.entries(texts)) writeFileSync(join(cwd, name), text);
    return startCommand(line, { cwd }).ended;
  }
  const out: string[] = [];
  const err: string[] = [];
  const cli = {
    ...inProject,
    known,
    runScenario,
    cores: 1,
    now: () => 0,
    readText: (path: string) =>
      path in texts ? accept(texts[path]) : refuse('found no such file or folder'),
    out: (text: string) => out.push(text),
    err: (text: string) => err.push(text),
  };
  const code = await withFile(cli, line.split(' '), dispatch);
  return { code, out: out.join(''), err: err.join('') };
}

const available = commands.filter(({ needs }) => needs in known.protocols);

for (const { line, warnsOf, code, answer } of available) {
  it(`answers ${line}`, { timeout: 180_000 }, async () => {
    const result = await runLine(line);
    expect(result.code, result.err).toBe(code);
    expect(JSON.parse(result.out)).toMatchObject(answer);
    const warnings = result.err.match(/^Warning: .*/gm) ?? [];
    expect(warnings).toEqual(warnsOf.map((word) => expect.stringContaining(word)));
  });
}

it.each(['help swram', 'swram --help'])('prints the help for %s, and suggests a command', async (line) => {
  const { out } = await runLine('--help');
  expect(await runLine(line)).toEqual({ code: 0, out, err: expect.stringContaining('swarm') });
});

it.each([
  'name,stake,delegators\nA,1.2M,300\nB,2.5M,500',
  'name,stake,tokens\nA,1.5,900\nB,2.5,100',
  '{"data":{"A":1,"B":2},"validators":{"C":3}}',
  '{"validators":{"A":1,"B":2},"active_validators":{"A":1}}',
])('does not repeat a guess about the powers in %j', async (powers) => {
  const result = await runLine('run first-light --powers powers', { powers });
  expect(result).toEqual({ code: 2, out: '', err: expect.stringContaining('choose one with --powers-') });
});
