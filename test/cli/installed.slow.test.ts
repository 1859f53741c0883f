/**
 * The package as others get it: packed, and installed by the manual's commands without a network. The page,
 * the command line and `simulate()` work there. The soak also installs it from git, which builds it again.
 */

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { isInDeletedPack, withoutFences } from '../architecture/docs/markdown.ts';
import { setUpAutograder } from '../support/cli/autograder.ts';
import { withChart } from '../support/cli/custom-protocols.ts';
import { freePort, kill, password, startServer } from '../support/cli/queue-server.ts';
import { findReleased, challenges as released } from '../support/released.ts';
import { logIds, protocolIds } from '../support/runs/budget.ts';
import { singleShot } from '../support/slips/files.ts';
import { isSoak } from '../support/suite.ts';
import { readStage } from '../support/workshop.ts';

/** What the package is built from. */
const SOURCES = ['index.html', 'public', 'scripts', 'src', 'vite.config.ts', '.gitignore'];
const DOCUMENTS = ['CHANGELOG.md', 'CONTRIBUTING.md', 'LICENSE', 'README.md', 'docs'];
const COMPILER = fromRoot('node_modules/@typescript/native/bin/tsc');
/** The ways in which a user's compiler may look for a package. */
const RESOLUTIONS = [
  ['--module', 'nodenext'],
  ['--module', 'esnext', '--moduleResolution', 'bundler'],
];
/** The most that the installed files may take together. */
const MAX_BYTES = 39_000_000;
/** Makes a process name each module that it loads. */
const LIST_MODULES = `data:text/javascript,import { registerHooks } from 'node:module';
  registerHooks({ load(url, context, next) { console.error(url); return next(url, context); } });`;
/** Only there to give up: npm starts itself again, and a machine may be busy. */
const LONGEST_MS = 900_000;

const folder = mkdtempSync(join(tmpdir(), 'quorumscope-'));
const repository = join(folder, 'repository');
const fromGit = join(folder, 'from-git');
const fromTarball = join(folder, 'from-tarball');

beforeAll(() => {
  const clone = join(folder, 'clone');
  copySources(clone);
  linkDependencies(clone);
  createProject(fromTarball);
  execFileSync('npm', ['pack', '--silent', '--pack-destination', fromTarball], { cwd: clone });
  followManual(fromTarball, readCommands('docs/install.md', /^npm install .*\.tgz$/m));
}, LONGEST_MS);

afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('builds nothing when the project itself installs its dependencies', () => {
  const clone = join(folder, 'only-scripts');
  cpSync(fromRoot('scripts'), join(clone, 'scripts'), { recursive: true });
  cpSync(fromRoot('package.json'), join(clone, 'package.json'));
  const env = { ...process.env, INIT_CWD: clone, npm_command: 'ci' };
  execFileSync(process.execPath, ['scripts/prepare.mjs'], { cwd: clone, env });
  expect(readdirSync(clone)).not.toContain('lib');
});

describe.runIf(isSoak)('installed from git', () => {
  it('has the same files as its tarball, and runs', {
    timeout: LONGEST_MS,
  }, () => {
    commitSources();
    createProject(fromGit);
    followManual(fromGit, `npm install --allow-git=root git+file://"${repository}"`);
    expect(listFiles(fromGit)).toEqual(listFiles(fromTarball));
    const command = join(fromGit, 'node_modules/.bin/quorumscope');
    const report = execFileSync(command, ['run', 'first-light', '--json'], { encoding: 'utf8' });
    expect(JSON.parse(report)).toMatchObject({ scenario: 'first-light', endedBecause: 'quiet' });
  });
});

describe('installed from its tarball', { timeout: LONGEST_MS }, () => {
  const project = fromTarball;
  const command = join(project, 'node_modules/.bin/quorumscope');
  const home = join(project, 'node_modules/quorumscope');

  it('holds nothing but the page, the programs and the documents', () => {
    expect(readdirSync(join(project, 'node_modules'))).toEqual(['.bin', '.package-lock.json', 'quorumscope']);
    expect(readdirSync(home).sort()).toEqual(
      [...DOCUMENTS, 'dist', 'lib', 'package.json', 'public', 'src'].sort(),
    );
  });

  it.skipIf(process.platform !== 'linux')('holds an autograder for Gradescope', () => {
    followManual(
      project,
      readCommands('src/features/teaching/docs/teach/gradescope.md', /(?<=```sh\n)[^`]+/),
    );
    const grade = setUpAutograder(join(folder, 'gradescope'), join(project, 'autograder'));
    const { handIn } = findReleased(released, 'pay-twice', 4);
    expect(grade(null, 'a.json', JSON.stringify(handIn))).toEqual({ output: expect.any(String) });
    expect(grade('--challenge pay-twice', 'a.json', JSON.stringify(handIn)).score).toBe(20);
    expect(grade('--stage 1', 'a.ts', readStage(1).start)).toMatchObject({ score: 0 });
    expect(grade('--stage 1', 'a.ts', readStage(1).solution)).toMatchObject({ score: 20 });
    const { score, tests } = grade(
      '--must agreement --solves log --assumes none --tolerates crashes',
      'a.ts',
      'const = 1;',
    );
    expect([score, tests[0].score, tests[0].max_score]).toEqual([0, 0, 20]);
  });

  it('guesses the encoding of a class list with the detector of the page', () => {
    const { handIn } = findReleased(released, 'pay-twice', 4);
    writeFileSync(join(project, 'hand-in.json'), JSON.stringify(handIn));
    writeFileSync(
      join(project, 'class.csv'),
      createMultibyteEncoder('gbk')('姓名,学号\n张伟,7001\n李娜,7002'),
    );
    const args = ['grade', 'hand-in.json', '--challenge', 'pay-twice', '--class', 'class.csv', '--csv'];
    expect(spawnSync(command, args, { cwd: project, encoding: 'utf8' }).stdout).toContain('李娜');
  });

  it('says how to add Z3, which it does not hold', () => {
    const env = { ...process.env, NODE_PATH: '' };
    const { status, stderr } = spawnSync(command, ['prove', '--protocol', 'pbft'], { encoding: 'utf8', env });
    expect([status, stderr]).toEqual([2, expect.stringContaining('npm install z3-solver')]);
  });

  it('says how many files it wrote for another solver, and claims no proof', () => {
    const env = { ...process.env, NODE_PATH: '' };
    const target = join(folder, 'obligations');
    const args = ['prove', '--protocol', 'pbft', '--smt', target];
    const { status, stdout, stderr } = spawnSync(command, args, { encoding: 'utf8', env });
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(` ${readdirSync(target).length} `);
    expect(stderr).toContain(target);
  });

  it.each([
    ['--version', 300_000, []],
    ['--help', 450_000, []],
    ['grade --help', 450_000, []],
    ['run primary-crash', 2_000_000, ['pbft']],
  ])('loads little for %s', (line, maxBytes, protocols) => {
    const { stderr } = spawnSync(process.execPath, ['--import', LIST_MODULES, command, ...line.split(' ')]);
    const files = (String(stderr).match(/^file:.*/gm) ?? []).map((url) => fileURLToPath(url));
    expect(files).toContain(realpathSync(command));
    expect(files.reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(maxBytes);
    expect(protocolIds.filter((id) => files.some((file) => basename(file) === `${id}.js`))).toEqual(
      protocols,
    );
  });

  it('stays below its size limit', () => {
    const files = readdirSync(home, { recursive: true, withFileTypes: true }).filter((file) => file.isFile());
    const bytes = files.reduce((sum, file) => sum + statSync(join(file.parentPath, file.name)).size, 0);
    expect(bytes).toBeLessThanOrEqual(MAX_BYTES);
  });

  it('holds every file that its documents link to', () => {
    // The page shows its copies of the manual as plain text, in which no link can be followed.
    const pages = readdirSync(home, { recursive: true, encoding: 'utf8' }).filter((path) =>
      /^(?!dist\b).*(?<!licenses)\.md$/.test(path),
    );
    const targets = pages.flatMap((page) =>
      [...withoutFences(readFileSync(join(home, page), 'utf8')).matchAll(/\]\((?!https?:)([^)#\s]+)/g)].map(
        ([, target = '']) => join(home, dirname(page), target),
      ),
    );
    expect(targets.length).toBeGreaterThan(100);
    const missing = targets.filter((target) => !existsSync(target)).map((target) => relative(home, target));
    expect(missing.filter((path) => !isInDeletedPack(path))).toEqual([]);
  });

  it('names its version and the licences of what it bundles, also of what only workers import', () => {
    const said = execFileSync(command, ['--version'], { encoding: 'utf8' });
    expect(said).toContain(` ${JSON.parse(readFileSync(fromRoot('package.json'), 'utf8')).version} `);
    const [lib, page] = (said.match(/(?<=^ +)\S.*licenses\.md$/gm) ?? []).map((path) =>
      readFileSync(path, 'utf8').match(/(?<=^## )\S+(?= - )/gm),
    );
    expect(lib).toEqual(expect.arrayContaining(['xstate', 'bullmq', 'workerpool']));
    expect(page).toEqual(expect.arrayContaining(['react', 'zustand', 'xstate', '@noble/curves']));
    const assets = join(home, 'dist/assets');
    const isLinked = (name: string) => readFileSync(join(assets, name), 'utf8').includes('licenses.md');
    expect(readdirSync(assets).some(isLinked)).toBe(true);
  });

  it('serves the page', async () => {
    const server = spawn(command, ['--port', '0', '--no-open'], { stdio: ['ignore', 'pipe', 'inherit'] });
    const [line] = (await once(server.stdout, 'data')) as [Buffer];
    const [address = ''] = /http:\S+/.exec(String(line)) ?? [];
    const page = await fetch(address);
    expect([page.status, await page.text()]).toEqual([200, expect.stringContaining('<title>Quorumscope')]);
    expect((await fetch(new URL('manual/pages/teach/grading.bin', address))).status).toBe(200);
    const licences = await fetch(new URL('licenses.md', address));
    expect([licences.status, licences.headers.get('content-type')]).toEqual([
      200,
      'text/plain; charset=utf-8',
    ]);
    server.kill();
    expect(await once(server, 'exit')).toEqual([0, null]);
  });

  it('loads the queue, and names a server that is not there', async () => {
    const address = `redis://127.0.0.1:${await freePort()}`;
    const { status, stderr } = spawnSync(command, ['work', '--queue', address], { encoding: 'utf8' });
    expect([status, stderr]).toEqual([2, expect.stringContaining(address)]);
  });

  it('runs a swarm on a queue, and gives up at once when the server refuses its password', async () => {
    const port = await freePort();
    const server = await startServer(port);
    const queue = (secret: string) => ['--queue', `redis://:${secret}@127.0.0.1:${port}`];
    const worker = spawn(command, ['work', '--cores', '1', ...queue(password)], { stdio: 'ignore' });
    try {
      const swarm = ['swarm', '--protocol', 'pbft', '--small', '--seeds', '1..3', '--json'];
      const reportWith = (flags: readonly string[]) => ({
        ...JSON.parse(execFileSync(command, [...swarm, ...flags], { encoding: 'utf8' })),
        wallMs: 0,
      });
      expect(reportWith(queue(password))).toEqual(reportWith(['--cores', '1']));
      const refused = spawnSync(command, ['work', ...queue('wrong')], { encoding: 'utf8', timeout: 60_000 });
      expect([refused.status, refused.stderr]).toEqual([2, expect.stringContaining('password')]);
    } finally {
      await Promise.all([kill(worker), kill(server)]);
    }
  });

  it('writes protocols, checks their types and those of released programs, and runs a copy', () => {
    const id = logIds.at(-1);
    execFileSync(command, ['new', 'mine'], { cwd: project });
    execFileSync(command, ['new', 'copy', '--from', id], { cwd: project });
    const files = {
      ...withChart(),
      'released-protocol.ts': readFileSync(fromRoot('test/protocols/kit/released-protocol.txt'), 'utf8'),
      'released-types.ts': readFileSync(fromRoot('test/cli/released-types.txt'), 'utf8'),
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
    const flags = ['--strict', '--noEmit', '--allowImportingTsExtensions', '--target', 'es2023'];
    const checked = [...flags, 'mine.ts', 'copy/index.ts', ...Object.keys(files)];
    for (const modules of RESOLUTIONS) {
      const { stdout, status } = spawnSync(process.execPath, [COMPILER, ...modules, ...checked], {
        cwd: project,
      });
      expect([String(stdout), status]).toEqual(['', 0]);
    }
    // `tsc --init` asks for declarations, which must be able to name the type of each export.
    writeFileSync(join(project, 'exports.ts'), singleShot.replace(/^const /gm, 'export const '));
    const declared = [
      COMPILER,
      ...RESOLUTIONS[0],
      ...flags,
      '--declaration',
      'mine.ts',
      'exports.ts',
      'copy/index.ts',
    ];
    expect(String(spawnSync(process.execPath, declared, { cwd: project }).stdout)).toBe('');
    const report = execFileSync(command, ['run', 'copy-first', '--with', 'copy/index.ts', '--json'], {
      cwd: project,
    });
    expect(JSON.parse(String(report)).clients.accepted).toBe(2);
  });

  it('is imported by the example of the manual, whose types are checked', () => {
    const [, example = ''] = /```ts\n(.+?)```/s.exec(readFileSync(fromRoot('docs/install.md'), 'utf8')) ?? [];
    // The example may name a protocol whose folder was deleted.
    const listed = /\[('\w+', '\w+')\]/.exec(example)[1];
    const known = listed.replace(/\w+/g, (id) => (protocolIds.includes(id) ? id : 'pbft'));
    writeFileSync(join(project, 'sweep.ts'), example.replace(listed, known));
    const flags = ['--strict', '--target', 'es2023'];
    for (const modules of RESOLUTIONS)
      execFileSync(process.execPath, [COMPILER, ...flags, ...modules, 'sweep.ts'], { cwd: project });
    const table = execFileSync(process.execPath, ['sweep.js'], { cwd: project, encoding: 'utf8' });
    const [head, ...rows] = table.trim().split('\n');
    expect(head).toBe('protocol,max_delay_ms,latency_p50_ms,latency_p95_ms');
    expect(rows).toHaveLength(6);
    for (const row of rows) expect(row).toMatch(/^(pbft|streamlet),\d+,[\d.]+,[\d.]+$/);
  });
});

function copySources(target: string): void {
  for (const name of [...SOURCES, ...DOCUMENTS, 'package.json'])
    cpSync(fromRoot(name), join(target, name), { recursive: true });
  writeFileSync(join(target, 'package-lock.json'), '{}');
}

/** Each package has its own link, because `npm ci` would empty a linked node_modules. */
function linkDependencies(clone: string): void {
  const modules = join(clone, 'node_modules');
  mkdirSync(modules);
  for (const name of readdirSync(fromRoot('node_modules')))
    if (!name.startsWith('.')) symlinkSync(fromRoot(`node_modules/${name}`), join(modules, name));
  // This record tells the build that nothing needs to be installed.
  writeFileSync(join(modules, '.package-lock.json'), '{}');
}

/** A repository with one commit. Its dependencies are links to those that are installed here. */
function commitSources(): void {
  copySources(repository);
  const manifest = JSON.parse(readFileSync(fromRoot('package.json'), 'utf8'));
  const names = Object.keys(manifest.devDependencies);
  const devDependencies = Object.fromEntries(names.map((name) => [name, `file:${linkable(name)}`]));
  writeFileSync(join(repository, 'package.json'), JSON.stringify({ ...manifest, devDependencies }));
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost', '-c', 'commit.gpgsign=false'];
  for (const args of [
    ['init', '--quiet'],
    ['add', '.'],
    [...author, 'commit', '--quiet', '-m', 'All'],
  ]) {
    execFileSync('git', args, { cwd: repository });
  }
}

/** npm runs the `prepare` script of a linked package, which can destroy it. A stand-in has no scripts. */
function linkable(name: string): string {
  const real = fromRoot(`node_modules/${name}`);
  const { scripts, ...manifest } = JSON.parse(readFileSync(join(real, 'package.json'), 'utf8'));
  if (scripts?.prepare === undefined) return real;
  const standIn = mkdtempSync(join(folder, 'package-'));
  for (const file of readdirSync(real))
    if (file !== 'package.json') symlinkSync(join(real, file), join(standIn, file));
  writeFileSync(join(standIn, 'package.json'), JSON.stringify(manifest));
  return standIn;
}

/**
 * The installed files, without the hashes in their names. The bundler orders some imports by their paths,
 * and here the dependencies are outside the clones, so the hashes depend on where the checkout is.
 */
function listFiles(project: string): string[] {
  const paths = readdirSync(join(project, 'node_modules/quorumscope'), { recursive: true, encoding: 'utf8' });
  return paths.map((path) => path.replace(/[0-9a-f]{8,}(?=\.\w+$)/, '')).sort();
}

function createProject(project: string): void {
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
}

function readCommands(page: string, pattern: RegExp): string {
  const [commands] = pattern.exec(readFileSync(fromRoot(page), 'utf8')) ?? [];
  if (commands === undefined) throw new Error(`expected commands like ${pattern}, found none, in ${page}`);
  return commands;
}

function followManual(cwd: string, commands: string): void {
  const env = { ...process.env, npm_config_offline: 'true', npm_config_audit: 'false' };
  execFileSync('sh', ['-ec', commands], { cwd, env, stdio: 'pipe' });
}
