/**
 * Starts other programs for the scripts. The project's tools are started by their entry files, so no command
 * prompts, depends on the shell, or needs anything on the PATH except Node. Imports only Node's own modules,
 * because it must work before anything is installed.
 */
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The project's folder, with a trailing separator. */
export const ROOT = fileURLToPath(new URL('..', import.meta.url));

/**
 * Flags of Node for a machine on which no core is free. Without them, V8's compiler and garbage collector
 * take a third of the processor time of the tests, in threads of their own.
 */
export const LOW_CPU_FLAGS = [
  // What a short run leaves behind then dies young, and the garbage collector need not copy it.
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  '--max-inlined-bytecode-size-cumulative=200',
];

/** How many processes each runner of tests starts. Vitest and Playwright run at once, and share the cores. */
export const WORKERS = Math.min(8, Math.max(2, Math.floor(availableParallelism() / 2)));

/** Each tool chooses its own mode. The caller's NODE_ENV would give the page or the tests the wrong React. */
const TOOL_ENV = { NODE_ENV: undefined };

/** The arguments with which Node runs each tool. */
const TOOLS = {
  types: ['node_modules/@typescript/native/bin/tsc', '--build'],
  lint: ['node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings', '--diagnostic-level=warn'],
  format: ['node_modules/@biomejs/biome/bin/biome', 'check', '--write', '--linter-enabled=false'],
  rules: [
    ...LOW_CPU_FLAGS,
    'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs',
    '--output-type=err-long',
    'src',
  ],
  size: ['scripts/size.mjs'],
  vitest: [...LOW_CPU_FLAGS, 'node_modules/vitest/vitest.mjs', 'run'],
  watch: ['node_modules/vitest/vitest.mjs', 'watch'],
  build: ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'error'],
  vite: ['node_modules/vite/bin/vite.js'],
  playwright: [...LOW_CPU_FLAGS, 'node_modules/@playwright/test/cli.js', 'test'],
};

/** @typedef {keyof typeof TOOLS} Tool */

/**
 * Runs a tool of this project to its end. It shares the output of this process and has no standard input.
 * @param {Tool} tool
 * @param {readonly string[]} [args]
 * @param {Record<string, string>} [env] added to the environment
 * @returns {Promise<number>} the exit code
 */
export function runTool(tool, args = [], env = {}) {
  return run(process.execPath, [...TOOLS[tool], ...args], { env: { ...TOOL_ENV, ...env } });
}

/**
 * Runs a tool to its end and keeps its output, so that another one can write meanwhile.
 * @param {Tool} tool
 * @param {readonly string[]} args
 * @param {Record<string, string>} [env] added to the environment
 * @returns {Promise<{ code: number, output: string }>}
 */
export function runQuietly(tool, args, env = {}) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [...TOOLS[tool], ...args], {
      cwd: ROOT,
      env: { ...process.env, ...TOOL_ENV, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text) => {
        output += text;
      });
    }
    child.on('error', (error) => resolve({ code: 127, output: error.message }));
    child.on('close', (code) => resolve({ code: code ?? 1, output }));
  });
}

/**
 * Runs a program to its end.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ env?: NodeJS.ProcessEnv, stdio?: import('node:child_process').StdioOptions, shell?: boolean
 * }} [options]
 * @returns {Promise<number>} its exit code; 1 when a signal ended it; 127 when it could not be started
 */
export function run(command, args, options = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, [...args], {
      cwd: ROOT,
      env: { ...process.env, ...options.env },
      stdio: options.stdio ?? ['ignore', 'inherit', 'inherit'],
      shell: options.shell ?? false,
    });
    child.on('error', () => resolve(127));
    child.on('exit', (code) => resolve(code ?? 1));
  });
}

/**
 * @param {string} path below the project's folder
 * @returns {string}
 */
export function fromRoot(path) {
  return join(ROOT, path);
}
