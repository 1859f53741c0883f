/** Runs the measurements with the sources of a checkout: this one, or another one beside it. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { fromRoot } from '../../../scripts/run.mjs';
import { digestText } from '../../../src/core/kernel/crypto/hash.ts';

const run = promisify(execFile);

interface TimedCall {
  /** Processor time from the start to the end, with all threads. */
  readonly seconds: number;
  readonly stdout: string;
}

export class Checkout {
  private readonly root: string;
  private readonly program: string;

  /** Writes a copy of part.ts into the checkout's cache, where its imports find that checkout's sources. */
  constructor(folder: string) {
    this.root = resolve(folder);
    const has = (path: string): boolean => existsSync(join(this.root, path));
    if (!has('scripts/run-ts.mjs') || !has('node_modules'))
      throw new Error(`expected a checkout of Quorumscope after npm ci, found none, at ${folder}`);
    const part = readFileSync(fromRoot('test/bench/beside/part.ts'), 'utf8');
    // The second release has all these files in one folder.
    const moved = has('src/runtime')
      ? part.replace(/src\/(assembly|explore\/swarm)\//g, 'src/runtime/')
      : part;
    const tuning = "import { tuneCompiler } from '../../../src/cli/program.ts';\ntuneCompiler();\n";
    mkdirSync(join(this.root, 'node_modules/.cache/beside'), { recursive: true });
    // The cache of bundles does not notice a change below node_modules, so each version has its own name.
    this.program = `node_modules/.cache/beside/part-${digestText(part).slice(0, 8)}.ts`;
    writeFileSync(join(this.root, this.program), has('src/cli/tuning.ts') ? tuning + moved : moved);
  }

  async measure<T>(task: object): Promise<T> {
    const args = ['--expose-gc', 'scripts/run-ts.mjs', this.program];
    const running = run(process.execPath, args, { cwd: this.root });
    running.child.stdin?.end(JSON.stringify(task));
    return JSON.parse((await running).stdout);
  }

  /** Runs the command line from the sources. */
  time(args: readonly string[]): Promise<TimedCall> {
    return timeProcess(['scripts/sim.mjs', ...args], this.root);
  }

  /** Runs the command as users install it. */
  timePackage(args: readonly string[], folder = this.root): Promise<TimedCall> {
    return timeProcess([join(this.root, 'lib/quorumscope.js'), ...args], folder);
  }

  /** Builds the package, unless it has the digest of the present sources. */
  async buildPackage(): Promise<void> {
    const [built] = (await this.timePackage(['--version'])).stdout.split('\n');
    const [present] = (await this.time(['--version'])).stdout.split('\n');
    if (built !== present) await run(process.execPath, ['scripts/prepare.mjs'], { cwd: this.root });
  }
}

/** The shell's `times` also counts the processes that the command starts, as `try` does. */
async function timeProcess(args: readonly string[], cwd: string): Promise<TimedCall> {
  const script = ['-c', '"$@"; times >&2', 'bash', process.execPath, ...args];
  const { stdout, stderr } = await run('bash', script, { cwd, maxBuffer: 2 ** 28 });
  const ofChildren = stderr.trim().split('\n').at(-1) ?? '';
  const times = [...ofChildren.matchAll(/(\d+)m([\d.]+)s/g)];
  const seconds = times.reduce((sum, [, minutes, rest]) => sum + 60 * Number(minutes) + Number(rest), 0);
  return { seconds, stdout };
}
