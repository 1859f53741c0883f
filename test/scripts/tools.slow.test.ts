/**
 * The linter and dependency-cruiser, on planted files in a folder of their own: a configuration that has
 * stopped working would otherwise look like a clean house.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { PURE_FOLDERS } from '../../scripts/import-table.mjs';
import { fromRoot } from '../../scripts/run.mjs';

const CONFIGURATION = ['biome.json', '.gitignore', '.dependency-cruiser.mjs', 'scripts', 'package.json'];
const BIOME = 'node_modules/@biomejs/biome/bin/biome';
const CRUISER = 'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs';

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumscope-'));
  for (const name of CONFIGURATION) cpSync(fromRoot(name), join(folder, name), { recursive: true });
  symlinkSync(fromRoot('node_modules'), join(folder, 'node_modules'), 'junction');
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

describe('the linter', () => {
  const planted = [
    'const t = Date.now();',
    'const t = performance.now();',
    'setTimeout(() => 1, 1);',
    'const x = Math.random();',
    ...['log', 'exp', 'pow', 'sin', 'cos'].map((name) => `const x = Math.${name}(2, 3);`),
    "const x = Math['random']();",
    'const { random } = Math;',
    "const x = 'a'.localeCompare('b');",
    'const x = (3).toLocaleString();',
    'const x = globalThis;',
  ];

  test('denies clocks, chance and inexact arithmetic in pure code', () => {
    const paths = PURE_FOLDERS.flatMap((room) =>
      planted.map((text, index) =>
        plant(`src/${room.replace('*', 'x')}/planted${index}.ts`, `export ${asDeclaration(text)}\n`),
      ),
    );
    const { output } = run(BIOME, ['lint', '--max-diagnostics=none', '--colors=off', 'src']);
    expect(paths.filter((path) => !output.replaceAll('\\', '/').includes(path))).toEqual([]);
  });

  test('leaves clocks to the session and the page', () => {
    plant('src/session/planted.ts', 'export const t = Date.now() + performance.now() + Math.random();\n');
    expect(run(BIOME, ['lint', 'src/session']).code).toBe(0);
  });

  test.each(['export const x: any = 1;\n', 'export default 1;\n', "export * from './x.ts';\n"])(
    'denies everywhere: %s',
    (text) => {
      plant('src/app/planted.ts', text);
      expect(run(BIOME, ['lint', 'src/app']).code).not.toBe(0);
    },
  );
});

describe('dependency-cruiser', () => {
  test('sees cycles, imports that lead nowhere, and nothing else', () => {
    plant('src/core/kernel/ids.ts', 'export const a = 1;\n');
    plant('src/core/kernel/bad.ts', "import './missing.ts';\n");
    plant('src/core/ledger/ok.ts', "import { a } from '../kernel/ids.ts';\nexport const b = a;\n");
    plant('src/core/sim/one.ts', "import type { T } from './two.ts';\nexport type S = T;\n");
    plant('src/core/sim/two.ts', "import type { S } from './one.ts';\nexport type T = S;\n");
    const { output } = run(CRUISER, ['--config', '.dependency-cruiser.mjs', '--output-type', 'json', 'src']);
    expect(parseViolations(output)).toEqual([
      'no-cycle: src/core/sim/one.ts -> src/core/sim/two.ts',
      'resolves: src/core/kernel/bad.ts -> ./missing.ts',
    ]);
  });
});

function plant(path: string, text: string): string {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
  return path;
}

/** Statements cannot be exported; wrap them. */
function asDeclaration(text: string): string {
  return text.startsWith('const') ? text : `const f = () => { ${text} };`;
}

function run(
  tool: string,
  args: readonly string[],
): { readonly code: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [fromRoot(tool), ...args], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  return { code: status, output: stdout + stderr };
}

interface Violation {
  readonly rule: { readonly name: string };
  readonly from: string;
  readonly to: string;
}

function parseViolations(json: string): readonly string[] {
  const { summary } = JSON.parse(json) as { summary: { violations: readonly Violation[] } };
  return summary.violations
    .map(({ rule, from, to }) => `${rule.name}: ${from} -> ${to.replace(/^.*node_modules\//, '')}`)
    .sort();
}
