/**
 * Installs the dependencies if they are missing, so that `npm start` or `npm test` is the only command that a
 * fresh clone needs. Writes only to standard error, because `npm run sim` owns standard output. Imports only
 * Node's own modules.
 */
import './node-version.mjs';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { readFlags } from './flags.mjs';
import { fromRoot, run } from './run.mjs';

/** The digest of the lock file that node_modules was installed from. */
const STAMP = 'node_modules/.quorumscope-lock';
/** npm writes this file last, so its presence shows that the installation was not interrupted. */
const NPM_RECORD = 'node_modules/.package-lock.json';
/** `npm install` writes the lock file a moment after its record. A change within this time is no update. */
const SAME_INSTALL_MS = 10_000;

/** Installs the dependencies if they are missing or older than the lock file, or ends the process. */
export async function ensureDependencies() {
  const lock = createHash('sha256')
    .update(readFileSync(fromRoot('package-lock.json')))
    .digest('hex');
  if (isInstalled(lock)) return;
  process.stderr.write('Installing the dependencies (npm ci) …\n');
  // All packages are devDependencies, which npm would leave out with NODE_ENV=production.
  const code = await npm(['ci', '--include=dev', '--no-audit', '--no-fund', '--loglevel=error']);
  if (code !== 0) {
    process.stderr.write('npm ci failed; see above. Is the package registry reachable?\n');
    process.exit(1);
  }
  writeFileSync(fromRoot(STAMP), lock);
}

/** @param {string} lock */
function isInstalled(lock) {
  if (![NPM_RECORD, 'node_modules/vite'].every((path) => existsSync(fromRoot(path)))) return false;
  if (existsSync(fromRoot(STAMP)) && readFileSync(fromRoot(STAMP), 'utf8') === lock) return true;
  const isNewer = modifiedTime(NPM_RECORD) + SAME_INSTALL_MS >= modifiedTime('package-lock.json');
  if (isNewer) writeFileSync(fromRoot(STAMP), lock);
  return isNewer;
}

/** @param {string} path */
function modifiedTime(path) {
  return statSync(fromRoot(path)).mtimeMs;
}

/**
 * Runs npm with its output on standard error. npm tells its scripts its own path; other callers use the
 * command on the PATH, which on Windows is a .cmd file that only a shell can start.
 * @param {string[]} args
 */
function npm(args) {
  const cli = process.env.npm_execpath;
  /** @type {import('node:child_process').StdioOptions} */
  const stdio = ['ignore', 2, 2];
  if (cli?.endsWith('npm-cli.js')) return run(process.execPath, [cli, ...args], { stdio });
  return run('npm', args, { stdio, shell: process.platform === 'win32' });
}

if (import.meta.main) {
  readFlags(`node scripts/ensure.mjs
    Installs the dependencies when they are missing or older than the lock file.`);
  await ensureDependencies();
}
