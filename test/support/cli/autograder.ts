/**
 * Gradescope's folders on this machine, with the autograder of a package. A stand-in for curl supplies Node.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Runs the setup.sh of the uploaded folder, and returns a function that grades one submission. */
export function setUpAutograder(root, uploaded) {
  const at = (...parts) => join(root, ...parts);
  for (const folder of ['source', 'results', 'tools/node/bin']) mkdirSync(at(folder), { recursive: true });
  cpSync(uploaded, at('source'), { recursive: true });
  symlinkSync(process.execPath, at('tools/node/bin/node'));
  writeFileSync(at('tools/curl'), '#!/bin/sh\ntar -czf - -C "$(dirname "$0")" node', { mode: 0o755 });
  execFileSync('bash', [at('source/setup.sh')], { env: { PATH: `${at('tools')}:${process.env.PATH}` } });
  writeFileSync(at('submission_metadata.json'), JSON.stringify({ users: [{ name: 'Ada' }] }));
  const script = readFileSync(at('source/run_autograder'), 'utf8');
  return (assignment, name, text) => {
    rmSync(at('submission'), { recursive: true, force: true });
    mkdirSync(at('submission'));
    writeFileSync(at('submission', name), text);
    const filled = script.replace(/^ASSIGNMENT=.*/m, `ASSIGNMENT=(${assignment})`);
    writeFileSync(at('run_autograder'), assignment === null ? script : filled);
    execFileSync('bash', ['run_autograder'], { cwd: root, stdio: 'pipe' });
    return JSON.parse(readFileSync(at('results/results.json'), 'utf8'));
  };
}
