/** No file ends a running `try`: each bad save gets one sentence, and the next save works. */
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { limits } from '../../../src/assembly/custom/limits.ts';
import { scriptName } from '../../../src/assembly/custom/watch.ts';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { type Cli, inProject, type ServeOptions } from '../../../src/cli/cli.ts';
import { startTrial } from '../../../src/cli/custom/trial-process.ts';
import { dispatch } from '../../../src/cli/dispatch.ts';
import { createNodeCli } from '../../../src/cli/main-thread.ts';
import { minimise } from '../../../src/explore/minimise/minimise.ts';
import { everyNth } from '../../support/suite.ts';

/** Its trial is short: it fails without any fault. */
const good = readFileSync(fromRoot('scripts/template/protocol.ts'), 'utf8').replace(
  /certificate: equal/,
  'certificate: []',
);
const inStep = (line: string) => good.replace(/\/\/ MISTAKE 2.*/, line);
const folder = mkdtempSync(join(tmpdir(), 'own-saves-'));
const [file, part, other] = ['mine.ts', 'part.ts', 'other.ts'].map((name) => join(folder, name));
const said = new EventEmitter();
let site: ServeOptions | undefined;
const cli: Cli = {
  ...createNodeCli(known, runScenario, minimise, inProject),
  ownFiles: [fromRoot('.')],
  out: (text) => said.emit(text.includes('certificates') ? 'report' : 'out', text),
  err: (text) => said.emit('err', text),
  custom: {
    template: '',
    async show(shown) {
      site = shown;
      return '';
    },
  },
};
const servedScript = () => site?.rewrite(scriptName, () => '');

const polls = [];

beforeAll(async () => {
  const start = setInterval;
  vi.stubGlobal('setInterval', (...all) => {
    polls.push(start(...all));
    return polls.at(-1);
  });
  // A trial starts the program that runs now.
  process.argv[1] = fromRoot('scripts/sim.mjs');
  writeFileSync(file, good);
  expect(await dispatch(cli, ['try', file, '--cores=1'])).toBe(0);
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=100');
}, 120_000);

afterAll(() => {
  for (const poll of polls) clearInterval(poll);
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const mistakes = [
  ['no file', null, 'a protocol file'],
  ['an empty file', '', 'defineProtocol'],
  ['a syntax error', 'const = 1;', 'syntax'],
  ['an exception', 'throw null;', 'null'],
  ['a loop', 'for (;;);', 'loop'],
  ['a message to the parent process', 'process.send(null);', 'found process'],
  ['an exit', 'process.exit(0);', 'found process'],
  ['a full memory', 'const all = []; for (;;) all.push(new Array(1e6).fill(0.5));', 'memory|loop'],
  ['a late exception', `${good}\nPromise.reject(new Error('late'));`, 'found Promise'],
  ['an exit in a step', inStep('process.exit(3);'), 'found process'],
  [
    'a value that breaks the simulator',
    good.replace('  steps: {', 'client: { targets: () => null }, steps: {'),
    'simulator',
  ],
];

it.each(everyNth(mistakes, 2))(
  'survives %s',
  async (_name, source, word) => {
    const problem = once(said, 'err');
    if (source === null) rmSync(file);
    else writeFileSync(file, source);
    expect((await problem)[0]).toMatch(new RegExp(`^expected .*(${word}).*, at .*mine.ts(:\\d+)?\\n$`));
    expect(servedScript()).toContain('PROPOSE');
  },
  120_000,
);

it('tries the next good file, and serves it', async () => {
  const report = once(said, 'report');
  writeFileSync(file, good.replace("'my-protocol'", "'the-next-one'"));
  await report;
  expect(servedScript()).toContain('the-next-one');
}, 120_000);

it('follows a file that the protocol imports', async () => {
  writeFileSync(part, "export const id = 'my-protocol';");
  writeFileSync(file, good.replace("const id = 'my-protocol';", "import { id } from './part.ts';"));
  await once(said, 'report');
  writeFileSync(part, "export const id = 'from-a-part';");
  await once(said, 'report');
  expect(servedScript()).toContain('from-a-part');
}, 120_000);

it('ends with 2 when it gives up on a file that is stuck outside of any loop', async () => {
  writeFileSync(other, "console.log('stuck'); /(a+)+b/.test('a'.repeat(99));");
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const code = dispatch(cli, ['try', other, '--once']);
  await once(said, 'err');
  const problem = once(said, 'err');
  vi.advanceTimersByTime(limits.blockedMs).useRealTimers();
  expect([await code, ...(await problem)]).toEqual([2, expect.stringContaining('still running')]);
}, 120_000);

const stuck = { file: other, args: [other], modules: { [other]: "/(a+)+b/.test('a'.repeat(99));" } };

it('measures a stuck file in processor time, while its own clock stands still', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { problem } = await startTrial(cli, { ...stuck, stuckMs: 2000 }, null).result;
  vi.useRealTimers();
  expect(problem).toContain('processor time');
}, 120_000);

it('grades a file that gets no processor for longer than --seconds', async () => {
  writeFileSync(other, good);
  const out = vi.fn();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const code = dispatch({ ...cli, out }, [
    'grade',
    other,
    '--must=certificates',
    '--solves=any',
    '--assumes=any',
    '--tolerates=any',
    '--seconds=100',
    '--cores=1',
  ]);
  while (vi.getTimerCount() === 0) await new Promise(setImmediate);
  vi.advanceTimersByTime(1_000_000).useRealTimers();
  await code;
  expect(out.mock.calls.join()).toContain('violates certificates');
}, 120_000);

it('ends a file that has used its processor time, while its own clock stands still', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { problem } = await startTrial(cli, { ...stuck, maxSeconds: 1 }, null).result;
  vi.useRealTimers();
  expect(problem).toContain('--seconds');
}, 120_000);
