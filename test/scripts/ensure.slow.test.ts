/** The set-up of a fresh clone, in a folder with a space in its name and a dependency that is on disk. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';

it('installs the development dependencies with NODE_ENV=production', () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'fresh clone ')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (path, json) => writeFileSync(join(folder, path), JSON.stringify(json));
  cpSync(fromRoot('scripts'), join(folder, 'scripts'), { recursive: true });
  mkdirSync(join(folder, 'tool'));
  const project = { devDependencies: { tool: 'file:tool' } };
  const link = { resolved: 'tool', link: true };
  write('package.json', project);
  write('tool/package.json', { version: '1.0.0' });
  write('package-lock.json', {
    lockfileVersion: 3,
    packages: { '': project, 'node_modules/tool': link, tool: { version: '1.0.0', dev: true } },
  });
  const env = { ...process.env, NODE_ENV: 'production', npm_config_offline: 'true' };
  const { status } = spawnSync(process.execPath, [join(folder, 'scripts/ensure.mjs')], { env });
  expect([status, existsSync(join(folder, 'node_modules/tool'))]).toEqual([0, true]);
});

it.each([
  ['20.20.2', 1],
  ['25.9.0', 1],
  ['26.0.0', 0],
  ['27.0.0', 0],
])('Node %s ends with the code %i', (version, code) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${version}'})`;
  const args = ['--import', pretend, fromRoot('scripts/ensure.mjs'), '--help'];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(status).toBe(code);
  expect(stderr.match(/.+/g)).toEqual(code === 0 ? null : [expect.stringContaining(version)]);
});
