/**
 * The linter and dependency-cruiser, on planted files in a folder of their own: a configuration that has
 * stopped working would otherwise look like a clean house.
 */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { PURE_FOLDERS } from '../architecture/rules/purity.ts';
import { filesBelow, sourceOf, targetOf } from '../architecture/source.ts';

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

  test.each([
    'export const x: any = 1;',
    'export default 1;',
    "export * from './x.ts';",
    "export { readFileSync } from 'fs';",
    "export { x } from '../../x.js';",
    "export const x = import('./x');",
  ])('denies everywhere: %s', (text) => {
    plant('src/app/planted.ts', `${text}\n`);
    expect(run(BIOME, ['lint', 'src/app']).code).not.toBe(0);
  });
});

describe('dependency-cruiser', () => {
  /** A file below `src`, its text, and the rule that refuses it. */
  const IMPORTS = [
    ['core/kernel/a.ts', "import { x } from '../sim/x.ts';", 'row core/kernel'],
    ['core/kernel/b.ts', "export type { X } from '../ledger/x.ts';", 'row core/kernel'],
    ['core/kernel/c.ts', "type X = import('../ledger/x.ts').X;", 'row core/kernel'],
    ['core/kernel/d.ts', "import('../ledger/x.ts');", 'row core/kernel'],
    ['core/kernel/e.ts', "import '../../../test/x.ts';", 'row core/kernel'],
    ['core/kernel/f.ts', "import '../sim/test/x.ts';", 'row core/kernel'],
    ['core/kernel/g.ts', "import '@noble/hashes/sha2.js';", 'row core/kernel'],
    ['core/kernel/crypto/a.ts', "import '@noble/hashes/sha2.js'; import './x.ts';", null],
    ['core/kernel/h.ts', "import './missing';", 'resolves'],
    ['core/kernel/i.ts', "import 'no-such-package';", 'resolves'],
    ['core/ledger/a.ts', "import 'node:fs';", 'row core/ledger'],
    ['cli/a.ts', "import 'node:fs/promises';", null],
    ['cli/b.ts', "import 'd3';", 'row cli'],
    ['core/run/a.ts', "import '../../features/a/index.ts';", 'row core/run'],
    ['core/scenario/a.ts', "import { x } from '../sim/x.ts';", 'types only in core/scenario'],
    ['core/scenario/b.ts', "import { type X } from '../sim/x.ts';", null],
    ['core/sim/a.ts', "import { quorum } from '../kernel/quorum.ts';", 'no-thresholds-by-hand'],
    ['core/sim/b.ts', "import type { C } from './c.ts';", 'no-cycle'],
    ['core/sim/c.ts', "import type { B } from './b.ts';", null],
    ['protocols/raft/a.ts', "import type { X } from '../pbft/x.ts';", 'row protocols/*'],
    ['protocols/raft/b.ts', "import 'xstate';", 'row protocols/*'],
    ['protocols/raft/c.ts', "import '../../core/kernel/x.ts';", 'row protocols/*'],
    ['protocols/raft/d.ts', "import '../kit/index.ts'; import './rules.ts';", null],
    ['protocols/raft/verdicts.ts', "import './rules.ts';", 'row protocols/*/verdicts.ts'],
    ['protocols/a/verdicts.ts', "import type { X } from './messages.ts';", null],
    ['protocols/b/verdicts.ts', "import type { X } from '../a/messages.ts';", 'row protocols/*/verdicts.ts'],
    ['protocols/registry.ts', "import './raft/rules.ts';", 'row protocols/registry.ts'],
    ['session/a.ts', "import '../protocols/pbft/index.ts';", 'row session'],
    ['app/a.tsx', "import '../core/sim/x.ts';", 'row app'],
    ['app/b.tsx', "import { x } from '../session/x.ts';", 'types only in app'],
    ['app/c.tsx', "import '../session/frames/x.ts'; import 'react-dom/client'; import './x.css';", null],
    ['features/a/model/a.ts', "import '../../../app/x.ts';", 'row features'],
    ['features/a/deep/ui/a.ts', "import '../../../../app/x.ts';", null],
    ['elsewhere/a.ts', "import './x.ts';", 'has-a-row'],
  ] as const;

  test('refuses each kind of forbidden import, and no other', () => {
    for (const [path, text] of IMPORTS) plant(`src/${path}`, text);
    for (const [path, text] of IMPORTS) plantTargets(`src/${path}`, text);
    const refused = IMPORTS.filter(([, , rule]) => rule !== null);
    expect(cruise().filter((line) => !line.startsWith('no-unused-file'))).toEqual(
      refused.map(([path, , rule]) => `${rule}: src/${path}`).sort(),
    );
  });

  test('finds unused files, but not those that are loaded by a pattern or as workers', () => {
    const text = `import type { X } from './app/type.ts';
      import('./app/later.ts');
      import(\`./app/\${id}/part.ts\`);
      import.meta.glob<X>('./app/*/link.ts');
      new Worker(new URL('./app/x.worker.ts', import.meta.url));`;
    plantTargets(plant('src/main.tsx', text), text);
    plant('src/app/unused.ts', "import './later.ts';");
    plant('src/app/unused.css', '');
    expect(cruise()).toEqual(['no-unused-file: src/app/unused.css', 'no-unused-file: src/app/unused.ts']);
  });

  test('allows the product’s globs and computed imports, which it sees only as plain ones', () => {
    const computing = filesBelow('src', ['.ts', '.tsx'])
      .filter((path) => !path.includes('/test/'))
      .map((path) => ({ path, text: readFileSync(fromRoot(path), 'utf8') }))
      .filter(({ text }) => /import\.meta\.glob|import\((?!'[^']*'\))/.test(text));
    for (const { path, text } of computing) {
      const computed = sourceOf(path, text).imports.filter(({ kind }) => kind === 'computed');
      // An `import()` of a variable becomes an import that leads nowhere.
      const plain = computed.map(
        ({ specifier }) => `import '${specifier.replaceAll('*', 'x') || 'variable'}';`,
      );
      plantTargets(plant(path, plain.join('\n')), plain.join('\n'));
    }
    expect(computing).not.toEqual([]);
    expect(cruise().filter((line) => !line.startsWith('no-unused-file'))).toEqual([]);
  });
});

function plant(path: string, text: string): string {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
  return path;
}

/** Creates the missing files that a text imports. */
function plantTargets(path: string, text: string): void {
  const source = sourceOf(path, text);
  const targets = source.imports.map(({ specifier }) => targetOf(source, specifier.replaceAll('*', 'x')));
  for (const target of targets)
    if (target !== null && posix.extname(target) !== '' && !existsSync(join(folder, target)))
      plant(target, '');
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

/** Each broken rule, with the file that breaks it. */
function cruise(): readonly string[] {
  const { summary } = JSON.parse(run(CRUISER, ['--output-type', 'json', 'src']).output);
  return summary.violations.map(({ rule, from }) => `${rule.name}: ${from}`).sort();
}
