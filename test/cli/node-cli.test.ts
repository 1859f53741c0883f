/** The real files behind the command line. */
import { mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { dispatch } from '../../src/cli/dispatch.ts';
import { createNodeCli } from '../../src/cli/main-thread.ts';
import { traceLine } from '../../src/cli/run/traces/json-lines.ts';
import { knownForTests } from '../support/known.ts';

const isWindows = process.platform === 'win32';
const noRun = () => Promise.reject(new Error('no run expected'));

describe('files', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'sim-'));
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  const cli = createNodeCli(knownForTests, noRun, noRun);
  const at = (name: string): string => join(folder, name);

  it('are read up to a limit', () => {
    writeFileSync(at('a'), 'grün');
    expect(cli.readText(at('a'), 5)).toEqual({ ok: true, value: 'grün' });
    expect(cli.readText(at('a'), 4)).toEqual({ ok: false, problem: expect.stringContaining('4 bytes') });
    writeFileSync(at('b'), Buffer.from('grün', 'latin1'));
    expect(cli.readText(at('b'), 9)).toEqual({ ok: true, value: 'grün' });
  });

  it.skipIf(isWindows)('without an end are refused at the limit', () => {
    expect(cli.readText('/dev/zero', 1000)).toEqual({
      ok: false,
      problem: expect.stringContaining('1000 bytes'),
    });
  });

  it('that cannot be read say why', () => {
    expect(cli.readText(at('none'), 9)).toEqual({ ok: false, problem: expect.stringContaining('no such') });
    expect(cli.readText(folder, 9)).toEqual({ ok: false, problem: 'found a folder' });
    expect(cli.readText(at('a/b'), 9)).toMatchObject({
      ok: false,
      problem: expect.stringContaining(isWindows ? 'no such' : 'no folder'),
    });
  });

  it('of rows as JSON in another encoding are refused in one sentence', async () => {
    writeFileSync(at('rows.json'), Buffer.from('[{ "id": "März" }]', 'latin1'));
    const said: string[] = [];
    const run = ['run', 'first-light', '--commands', at('rows.json')];
    const code = await dispatch({ ...cli, err: (text) => said.push(text) }, run);
    expect([code, said.join('').match(/expected/g)]).toEqual([2, ['expected']]);
  });

  it('are written with their folder', () => {
    expect(cli.writeText(at('new/deep/x.json'), '{}')).toEqual({ ok: true, value: null });
    expect(readFileSync(at('new/deep/x.json'), 'utf8')).toBe('{}');
    expect(cli.writeText(at('a/x.json'), '{}').ok).toBe(false);
  });

  // Windows has no file modes, and lets only administrators link to a file.
  it.skipIf(isWindows)('are replaced behind a link, and keep their permissions', () => {
    writeFileSync(at('private'), 'old', { mode: 0o600 });
    symlinkSync(at('private'), at('link'));
    expect(cli.writeText(at('link'), 'new').ok).toBe(true);
    expect([readFileSync(at('private'), 'utf8'), statSync(at('private')).mode & 0o777]).toEqual([
      'new',
      0o600,
    ]);
  });

  it('of lines are complete when closed', () => {
    const lines = cli.openLines(at('trace.jsonl'));
    if (!lines.ok) throw new Error(lines.problem);
    for (let i = 0; i < 20_000; i++) lines.value.write(`line ${i}`);
    lines.value.close();
    const text = readFileSync(at('trace.jsonl'), 'utf8');
    expect(text.split('\n')).toHaveLength(20_001);
    expect(text.endsWith('line 19999\n')).toBe(true);
    expect(cli.openLines(folder)).toEqual({ ok: false, problem: 'found a folder' });
  });
});

it('a trace line leaves application states out and keeps all else', () => {
  const applied = { kind: 'applied', slot: 1, root: 'aa', snapshot: { accounts: 9n } };
  const line = traceLine({ index: 1, applied: [applied], amount: 5n } as never);
  expect(JSON.parse(line)).toEqual({
    index: 1,
    applied: [{ kind: 'applied', slot: 1, root: 'aa' }],
    amount: '5',
  });
});

it('takes memory for the bytes of a file, and not for its limit', () => {
  const path = fileURLToPath(new URL('../../package-lock.json', import.meta.url));
  const { value } = createNodeCli(knownForTests, noRun, noRun).readBytes(path, 2 ** 24);
  expect(readFileSync(path).equals(value)).toBe(true);
  expect(value.buffer.byteLength).toBeLessThan(2 * value.length);
});
