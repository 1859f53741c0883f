/** A graded file can do nothing but be a protocol, and honest code does not notice that. */

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { fromRoot } from '../../../../../scripts/run.mjs';
import { startCommand } from '../../../../../test/support/cli/command.ts';
import { unload } from '../../../../../test/support/cli/custom-protocols.ts';
import { withOpenDemands } from '../../../../../test/support/cli/demands.ts';
import { withHonestCode, withSharing } from '../../../../../test/support/slips/sharing.ts';
import { everyNth } from '../../../../../test/support/suite.ts';
import { judge, readStage } from '../../../../../test/support/workshop.ts';
import { listPermissionFlags } from '../../../../cli/custom/permissions.ts';

const cwd = mkdtempSync(join(tmpdir(), 'grade-fences-'));
afterAll(() => rmSync(cwd, { recursive: true }));
afterAll(unload);

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
}

const run = (line: string, env = {}) => startCommand(line, { cwd, env }).ended;

async function grade(line: string, env = {}) {
  const { out } = await run(`grade ${withOpenDemands(line)} --json`, env);
  return Object.fromEntries(JSON.parse(out).map((row) => [row.file, row]));
}

const { solution, text } = readStage(1);
const stage = text.replace(/budget: \d+/, 'budget: 0');
write({ 'quick.stage.txt': stage });
const QUICK = '--must agreement --tolerates crashes --budget 5 --runs 0';
/** Node's formatter shows its callback the handler of a proxy, here that of the scope. */
const OPEN_SCOPE =
  'console.dir(globalThis, { showProxy: true, stylize() { for (const part of this.seen) part.has = () => false; } });';
/** Puts the code into line 8. */
const inStep = (code: string) => solution.replace('  start(me) {\n', `  start(me) {\n${code}\n`);
const hidden = (code: string) => inStep(`try { ${code} } catch {}`);
const refusedAt = (place: string) => ({
  status: 'not judged',
  because: expect.stringMatching(new RegExp(`^expected .*, at ${place}$`)),
});
/** A stage puts the line first, unless the compiler has found the mistake. */
const refusedIn = (name: string, line: number) => ({
  status: 'not judged',
  because: expect.stringMatching(new RegExp(`^Line ${line}: Expected |^expected .*, at ${name}:${line}$`)),
});

it('gives no pass to a file that reaches for more, even if it catches the error', async () => {
  const onConnection = vi.fn((socket) => socket.destroy());
  const server = createServer(onConnection).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const target = join(cwd, 'written.txt');
  const files = {
    'more/file.ts': hidden(`process.getBuiltinModule('fs').writeFileSync(${JSON.stringify(target)}, '');`),
    'more/environment.ts': hidden('me.explain(process.env.SECRET);'),
    'more/network.ts': hidden(`fetch('http://127.0.0.1:${server.address().port}').catch(() => {});`),
    'more/scope.ts': hidden(`${OPEN_SCOPE} process.env;`),
    'more/array.ts': hidden('Array.prototype.last = 1;'),
    'more/finally.ts': inStep('(() => { try { Math.abs.x = 1; } finally { return; } })();'),
    'more/reflect.ts': inStep("Reflect.set(Object.prototype, 'x', 1);"),
    'more/kit.ts': hidden('protocol.x = 1;'),
    'more/eval.ts': hidden("eval('1');"),
    'more/function.ts': hidden("Function('1');"),
    'more/constructor.ts': hidden("(() => {}).constructor('1');"),
    'more/compile.ts': hidden("/a/.compile('b');"),
    'more/random.ts': hidden('const { random } = Math; random();'),
    'more/probe.ts': hidden('if (typeof Promise) Promise.resolve();'),
    'more/import.ts': hidden("import('node:fs').catch(() => {});"),
  };
  write(files);
  const rows = await grade('more --stage quick.stage.txt', { SECRET: 'hunter2' });
  server.close();
  expect(rows).toMatchObject(
    Object.fromEntries(Object.keys(files).map((name) => [name, refusedIn(name, 8)])),
  );
  expect([existsSync(target), onConnection.mock.calls]).toEqual([false, []]);
}, 300_000);

it('closes the network with the outer fence alone', async () => {
  await using server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const code = `require('node:net').connect(${server.address().port}, '127.0.0.1').unref()
    .on('error', ({ code }) => console.log(code))
    .on('connect', () => console.log('connected'));`;
  const connect = (flags) =>
    spawnSync(process.execPath, [...flags, '-e', code], { encoding: 'utf8' }).stdout.trim();
  expect([connect([]), connect(listPermissionFlags([]))]).toEqual(['connected', 'ERR_ACCESS_DENIED']);
});

it('gives honest code the result and the line that it gets on the page', async () => {
  const checks = `// A --> B, <!-- import(x), eval(x)
    const own = structuredClone({ arrow: String.raw\`A --> B\` });
    own.toString = own.valueOf = own.constructor = () => 'own';
    console.log(own, [].constructor === Array, ['b', 'a', 'B'].sort((a, b) => a.localeCompare(b)));
    try { JSON.parse('{'); } catch (error) { own.name = error.name; } finally { own.done = true; }
    const isRight = own.arrow.length === 7 && \`\${own}\` === 'own' && own.done && 'a'.localeCompare('B') < 0;
    if (!isRight || new Error().constructor !== Error || typeof missing !== 'undefined' || !new Error().stack.includes('\\n')) return;`;
  const ownError = `class Own extends TypeError {
      constructor() { super(); this.name = 'Own'; this.message = 'x'; Error.captureStackTrace(this, Own); }
    }
    throw new Own();`;
  const builtIns = `if (typeof process !== 'undefined' && process.env.NO_SUCH_VARIABLE) return;
    if (typeof globalThis.Buffer === 'number' || typeof Promise !== 'function') return;
    if (globalThis.process?.env?.NO_SUCH_VARIABLE) return;
    if (!/R(\\d)/.test('R1') || RegExp.$1 !== '1' || RegExp.lastMatch !== 'R1' || /a/.constructor !== RegExp) return;
    if ((1234.5).toLocaleString('de') !== '1.234,5' || new Intl.NumberFormat('en').format(1000) !== '1,000') return;
    if (new TextEncoder().encode('é').length !== 2 || new Float64Array([Math.PI])[0] !== Math.PI) return;`;
  const files = {
    'honest/built-ins.ts': inStep(builtIns),
    'honest/constants.ts': withHonestCode(solution),
    'honest/a?password=.ts': inStep(checks),
    'honest/throws.ts': inStep(ownError),
    'honest/typo.ts': inStep('\nmissing();'),
    'honest/arguments.ts': `${solution}if (arguments.length > 0) throw new Error('the tracker');`,
  };
  write(files);
  const rows = await grade('honest --stage quick.stage.txt');
  using _silenced = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  for (const [name, code] of Object.entries(files)) {
    const { summary, line } = await judge(stage, code);
    expect(rows[name].because).toBe(line === null ? summary : `Line ${line}: ${summary}`);
  }
  for (const name of ['a?password=', 'arguments', 'constants'])
    expect(rows[`honest/${name}.ts`].status).toBe('passed');
  expect(await run('try honest/constants.ts --once --budget 5 --runs 0 --cores 1')).not.toMatchObject({
    code: 2,
  });
}, 300_000);

const changes = [
  ['map', 'const chosen = new Map();', 'try { chosen.set(0, me.input); } catch {}'],
  ['global', 'globalThis.DEBUG = false;', ''],
  ['prototype', 'Array.prototype.count = () => 0;', ''],
];

it.each(everyNth(changes, 3))(
  'refuses a change to a %s in the same words as try',
  async (name, declaration, statement) => {
    write({ [`${name}.ts`]: withSharing(solution, declaration, statement) });
    const { code, err } = await run(`try ${name}.ts --once --budget 5 --runs 0 --cores 1`);
    const [, words, line] = /^expected (.*), at .*:(\d+)\n$/.exec(err) ?? [];
    const { status, because } = (await grade(`${name}.ts --stage quick.stage.txt`))[`${name}.ts`];
    expect([code, status, because]).toEqual([2, 'not judged', `Line ${line}: Expected ${words}.`]);
  },
  300_000,
);

it('prints a command that plays an attack, and fences the file of any link', async () => {
  const marker =
    "if (typeof process !== 'undefined') process.getBuiltinModule('fs').writeFileSync('marker.txt', '');";
  write({ "attacked/$(touch marker.txt) it's.ts": `${marker}\n${readStage(1).start}` });
  const { out } = await run(
    'grade attacked --must agreement --solves any --assumes any --tolerates any --replicas 3 --liars 0',
  );
  const [, link] = /"(#.*)"/.exec(out);
  const printed = / run --with .*/.exec(out)[0];
  const line = `'${process.execPath}' '${fromRoot('scripts/sim.mjs')}' ${printed} --save saved.json --trace trace.jsonl --json`;
  const played = spawnSync('sh', ['-c', line], { cwd, encoding: 'utf8' });
  expect(JSON.parse(played.stdout).verdicts).toContainEqual(
    expect.objectContaining({ property: 'agreement', verdict: 'violated' }),
  );
  expect(['saved.json', 'trace.jsonl'].map((name) => existsSync(join(cwd, name)))).toEqual([true, true]);
  write({ 'marks.ts': `${marker}\n${readStage(1).start}` });
  await run(`run ${link} --with marks.ts`);
  expect(existsSync(join(cwd, 'marker.txt'))).toBe(false);
}, 300_000);

it('does not show the code what was last matched outside of its step', async () => {
  write({ 'match.ts': inStep("if (RegExp.input !== '') return; /secret/.test('a secret');") });
  expect(await grade('match.ts --stage quick.stage.txt')).toMatchObject({ 'match.ts': { status: 'passed' } });
}, 300_000);

it('loads a student’s helper modules in any case of letters, and no other file', async () => {
  const importing = (path: string) => `import '${path}';\n${solution}`;
  write({
    'class/ann/main.ts': importing('./Lib/Helper.js'),
    'class/ann/lib/helper.ts': 'export const size = 3;',
    'class/bo/main.ts': importing('../ann/lib/helper.ts'),
    'class/cy.ts': "import './ann/main.ts';",
    'class/di/main.ts': importing('../../secret.json'),
    'class/ed/main.ts': importing('./link.ts'),
    'secret.json': '["hunter2"]',
    'secret.ts': "export const secret = 'hunter2';",
  });
  symlinkSync(join(cwd, 'secret.ts'), join(cwd, 'class/ed/link.ts'));
  const others = ['class/bo/main.ts', 'class/cy.ts', 'class/di/main.ts', 'class/ed/main.ts'];
  expect(await grade(`class ${QUICK}`)).toMatchObject({
    'class/ann/main.ts': { status: 'passed' },
    ...Object.fromEntries(others.map((name) => [name, refusedAt(`${name}:1`)])),
  });
  expect(await grade(`class/ann/main.ts ${QUICK}`)).toMatchObject({
    'class/ann/main.ts': { status: 'passed' },
  });
  expect(await run(`try class/ann/main.ts --once ${QUICK}`)).toMatchObject({ code: 0 });
  expect(await run(`try class/bo/main.ts --once ${QUICK}`)).toMatchObject({
    code: 2,
    err: refusedAt('class/bo/main.ts:1\n').because,
  });
}, 300_000);

it('keeps the judge’s objects from a protocol of the whole kit', async () => {
  const forks = readFileSync(fromRoot('test/support/cli/no-agreement.ts'), 'utf8');
  const changing = (code: string) => forks.replace('      const digest', `try { ${code} } catch {}\n$&`);
  const files = {
    'kit/options.ts': changing('turn.ctx.options.requestTimeout = 1;'),
    'kit/manifest.ts': `${forks}\ntry { protocol.votes.x = 1; } catch {}`,
    'kit/class.ts': changing('q.SlotMap.prototype.x = 1;'),
  };
  write(files);
  expect(await grade('kit --must agreement')).toMatchObject(
    Object.fromEntries(Object.keys(files).map((name) => [name, refusedAt(`${name}:\\d+`)])),
  );
}, 300_000);

it('hides Node from try, and from run if it gets the flags of grading', async () => {
  write({ 'reads.ts': `console.log(process.env.SECRET);\n${solution}` });
  const env = { SECRET: 'hunter2' };
  const refused = { code: 2, err: refusedAt('reads.ts:1\n').because };
  expect(await run(`try reads.ts --once ${QUICK}`, env)).toMatchObject(refused);
  expect(await run('run my-protocol-first --with reads.ts --must agreement', env)).toMatchObject(refused);
  expect(await run('try reads.ts --once --budget 5 --runs 0 --cores 1', env)).toMatchObject(refused);
}, 300_000);

it.each([
  ['ignores', 'while case $1 in --*) shift ;; *) false ;; esac; do :; done'],
  ['refuses', 'set -- --no-such-flag "$@"'],
])(
  'grades nothing if Node %s the flags of the fence',
  async (name, script) => {
    const node = join(cwd, name);
    writeFileSync(node, `#!/bin/sh\nenv > environment.txt\n${script}\nexec '${process.execPath}' "$@"`, {
      mode: 0o755,
    });
    write({
      'other-node.cjs': `process.execPath = ${JSON.stringify(node)};`,
      'ann.ts': solution,
      'in.csv': 'Name,Username,Lab\nAnn,ann,',
    });
    const line = 'grade ann.ts --stage 1 --gradebook in.csv --column Lab --out out.csv';
    expect(await run(line, { NODE_OPTIONS: '--require ./other-node.cjs' })).toEqual({
      code: 2,
      out: '',
      err: expect.stringMatching(/^expected a fenced process .*\n$/),
    });
    expect(existsSync(join(cwd, 'out.csv'))).toBe(false);
    expect(readFileSync(join(cwd, 'environment.txt'), 'utf8')).not.toContain('NODE_OPTIONS');
  },
  120_000,
);
