/** A compiled protocol file means what TypeScript says, and a refusal names what the user wrote. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { runInThisContext } from 'node:vm';
import ts from 'typescript';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { compile } from '../../../src/assembly/compiler/compile.ts';
import { manifestFrom } from '../../../src/assembly/custom/manifest.ts';
import { scriptName } from '../../../src/assembly/custom/watch.ts';
import { refuse } from '../../../src/core/scenario/problem.ts';
import { programs } from '../../support/cli/custom-programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'own-compiler-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** What each program prints as a real module of Node, after TypeScript's own transpiler. */
let expected: readonly (readonly string[])[] = [];

beforeAll(() => {
  const compilerOptions = { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext };
  for (const [i, program] of programs.entries()) {
    const { outputText } = ts.transpileModule(program, { compilerOptions });
    writeFileSync(join(folder, `${i}.mjs`), outputText.replaceAll('quorumscope/protocol', './kit.mjs'));
  }
  writeFileSync(join(folder, 'kit.mjs'), 'export function slot() {}');
  const main = `import { inspect } from 'node:util';
    const all = [];
    globalThis.out = (...values) => void all.at(-1).push(inspect(values));
    for (let i = 0; i < ${programs.length}; i++) all.push([]), await import('./' + i + '.mjs');
    console.log(JSON.stringify(all));`;
  writeFileSync(join(folder, 'main.mjs'), main);
  expected = JSON.parse(execFileSync(process.execPath, [join(folder, 'main.mjs')], { encoding: 'utf8' }));
}, 60_000);

function run(source: string, out = (..._values: readonly unknown[]) => {}): void {
  manifestFrom(
    runInThisContext(`(out) => ${compile(source, 'mine.ts', () => refuse('found no file'))}`, {
      filename: scriptName,
    })(out),
  );
}

it.each([...programs.entries()])('gives program %i its meaning: %s', (i, program) => {
  const printed: string[] = [];
  const out = (...values: readonly unknown[]) => void printed.push(inspect(values));
  // This mistake is only found after the whole file has run.
  expect(() => run(program, out)).toThrow('defineProtocol');
  expect(printed).not.toEqual([]);
  expect(printed).toEqual(expected[i]);
});

/** These lines become more or fewer lines of JavaScript. */
const before = 'enum E { A, B, C } interface I {\n a: 1\n}\n\n/** A\n * comment. */\nconst text = `\n`;\n';

it.each([
  ['var HERE = 1;', 'found var'],
  ['namespace N {\n export let HERE = 1 }', 'found let'],
  ['enum F {\n HERE = Math.random() }', 'Math.random'],
  ['class A {\n constructor(private HERE = Date.now()) {} }', 'found Date'],
  ['const HERE = { setTimeout };', 'found setTimeout'],
  ['declare const performance: { now(): 1 };\nconst HERE = performance.now();', 'performance.now'],
  ["import { protocol } from 'quorumscope/protocol';\nlet HERE;", 'me.state'],
  ["import { protocol } from 'quorumscope/protocol';\nsetTimeout(HERE);", 'me.setTimer'],
  ['const HERE = new Array(1e9);', 'memory'],
  ['for (let HERE = 0; HERE < 30; HERE++) Array(1e6);', 'loop'],
  ['for (let HERE = [0]; ; ) HERE = HERE.concat(HERE);', 'stops growing'],
  ['class HERE extends Date {}', 'found Date'],
  ['function f() {\n for await (const HERE of []); }', 'await'],
  ['function f() {\n await using HERE = null }', 'await'],
  ['const HERE = import.meta.url;', 'import.meta'],
  ["const HERE = import('node:fs');", 'import()'],
  ["import HERE = require('node:fs');", 'require'],
  ["const HERE = require('node:fs');", 'node:fs'],
  ["export { HERE } from 'node:fs';", 'node:fs'],
  ["import {\n slot,\n HERE } from 'quorumscope/protocol';\nconst f = () => [slot, HERE];", 'found HERE'],
  ["export = 'HERE';", 'export ='],
  ["return 'HERE';", 'return'],
  ['const a = 1;\nconst a = 2; // HERE', 'already been declared'],
  ['function f() {\n break HERE }', 'syntax'],
  ['function HERE() {\n if (1) {\n}\nfunction g() {}\n', 'bracket'],
  ['const HERE = {\n a: 1,\n\nconst b = 2;', 'bracket'],
  ['out(1,\n 2,\n (null as never).HERE,\n 3);', 'TypeError'],
  ['namespace N {\n export const f = () =>\n HERE }\nN.f();', 'ReferenceError'],
  ['a:\nb:\nfor (;;) continue a; // HERE', 'loop'],
  ['function f() {\n throw Object.create(null) } // HERE\nf();', 'an object'],
  ["throw new Error('two\\nlines'); // HERE", 'two lines'],
])('refuses %j', (text, word) => {
  const source = before + text;
  const line = source.split('\n').findIndex((candidate) => candidate.includes('HERE')) + 1;
  expect(() => run(source)).toThrow(word);
  expect(() => run(source)).toThrow(new RegExp(`^expected .*, at mine.ts:${line}$`));
});

it('shows that it is alive at each call, and during a long loop', () => {
  const counts = ['', 'for (let i = 0; i < 250_000; i++);'].map((source) => {
    const module = { ...runInThisContext(compile(source, 'mine.ts')), onAlive: vi.fn() };
    expect(() => manifestFrom(module)).toThrow('found none');
    return module.onAlive.mock.calls.length;
  });
  expect(counts).toEqual([1, 3]);
});

it('refuses text that is nested too deeply for the compiler', () => {
  expect(() => run(`out(${'['.repeat(50_000)});`)).toThrow(/^expected .*, at mine.ts:1$/);
});

it('ends calls that branch for ever', () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now++);
  expect(() => run('\nconst f = (n: number): number => n && f(n - 1) + f(n - 1); f(99);')).toThrow(
    /calls.*:2$/,
  );
  clock.mockRestore();
});
