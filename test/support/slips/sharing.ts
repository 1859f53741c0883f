/** Ways for replicas to share memory, and honest code that looks like them. */

/** A declaration at the top of a file, and a statement of a step that changes it. */
export const sharing: readonly (readonly [declaration: string, statement: string])[] = [
  ['const kept = [];', 'kept.push(1);'],
  ['const kept = new Map();', 'kept.set(0, 1);'],
  ['const kept = new Map([[0, []]]);', 'kept.get(0).push(1);'],
  ['const kept = Object.freeze(new Map());', 'kept.set(0, 1);'],
  ['const kept = Object.freeze({ seen: new Set() });', 'kept.seen.add(1);'],
  ['const kept = new Set();', 'Set.prototype.add.call(kept, 1);'],
  ['class Votes extends Map {} const kept = new Votes();', 'kept.set(0, 1);'],
  ['const kept = new WeakMap();', 'kept.set(kept, 1);'],
  ['const key = {}; const kept = new WeakMap([[key, []]]);', 'kept.get(key).push(1);'],
  ['const kept = new WeakSet();', 'kept.add(kept);'],
  ['const kept = new Uint8Array(4);', 'kept[0] = 1;'],
  ['const kept = new DataView(new ArrayBuffer(4));', 'kept.setInt8(0, 1);'],
  ['const kept = [1, 2, 3].values();', 'kept.next();'],
  ['const kept = [1, 2, 3].values().map((n) => n);', 'for (const n of kept) break;'],
  ['const kept = (function* () { yield 1; })();', 'kept.next();'],
  ['const set = (() => { let n = 0; return () => { n = 1; }; })();', 'set();'],
  ['const set = ((n) => () => { n = 1; })(0);', 'set();'],
  ['const add = (() => { const all = []; return () => all.push(1); })();', 'add();'],
  ['const sets = []; for (let n = 0; n < 1; n++) sets.push(() => { n = 5; });', 'sets[0]();'],
  ['const box = {}; { let n = 0; box.set = () => { n = 1; }; }', 'box.set();'],
  ['namespace N { const all = []; export const add = () => all.push(1); }', 'N.add();'],
  ['function kept() {}', 'kept.value = 1;'],
  ['function kept() {}', 'kept = 1;'],
  ['function kept() {}', 'kept.prototype.value = 1;'],
  ['class Kept { get() {} }', 'Kept.prototype.get = 1;'],
  ['class Kept { static n = 0; }', 'Kept.n = 1;'],
  ['class Kept { static #n = 0; static set() { Kept.#n = 1; } }', 'Kept.set();'],
  ['class Box { n = 0; } const kept = new Box();', 'kept.n = 1;'],
  ['class Box { #n = 0; set() { this.#n = 1; } } const kept = new Box();', 'kept.set();'],
  ['class Box { #all = []; add() { this.#all.push(1); } } const kept = new Box();', 'kept.add();'],
  ['const { set } = new (class { n = 0; set = () => { this.n = 1; }; })();', 'set();'],
  ['const kept = Object.create({ all: [] });', 'kept.all.push(1);'],
  ['const add = [].push.bind([]);', 'add(1);'],
  ['const kept = new Proxy({}, { n: 0, has() { this.n = 1; } });', "'a' in kept;"],
  ['', 'exports.value = 1;'],
  ['', 'protocol.value = 1;'],
  ["import { SlotMap } from 'quorumscope/protocol'; const kept = new SlotMap();", 'kept.set(1, 1);'],
  ["import { emptyList } from 'quorumscope/protocol';", 'emptyList.value = 1;'],
  ["import { remembered } from 'quorumscope/protocol'; const f = remembered(() => []);", 'f(f).push(1);'],
  [
    "import { remembered } from 'quorumscope/protocol'; const f = remembered((_, n = 0) => () => n++);",
    'f(f)();',
  ],
];

/** Each expression is true in every step. */
export const honest: readonly (readonly [declaration: string, expression: string])[] = [
  [
    "const names = new Map([[0, 'A']]); const all = new Set([1]);",
    "names.get(0) === 'A' && [...all][0] === 1",
  ],
  ['const table = new Uint8Array([1, 2]);', 'table.map((n) => 2 * n)[1] === 4'],
  ['const letters = /a/g;', "letters.test('a') && 'aa'.replace(letters, '') === ''"],
  ['const decoder = new TextDecoder();', "decoder.decode(new Uint8Array([65])) === 'A'"],
  ['const above = (n) => (m) => m > n; const isBig = above(2);', 'isBig(3)'],
  ['function counter() { let n = 0; return () => ++n; } const one = counter()();', 'counter()() === one'],
  [
    'class Tally { #n = 0; add() { return ++this.#n; } } const unused = new Tally();',
    'new Tally().add() === 1',
  ],
  [
    'class Bound { get() { return 1; } constructor() { this.get = this.get.bind(this); } }',
    'new Bound().get()',
  ],
  ['class Votes extends Map {}', 'new Votes().set(0, 1).size === 1'],
  ['function* ids() { yield 1; } const [firstId] = ids();', 'ids().next().value === firstId'],
  [
    'const M = Math; const { log } = console; const List = Array;',
    'new List(M.max(1, 2)).fill(0).length === 2',
  ],
  ['', '((list) => (list.values = [1]) === list.values)([])'],
  ['const debug = globalThis.process?.env?.NO_SUCH_VARIABLE;', '!debug'],
  ['', 'Math.sumPrecise([1e20, 0.1, -1e20]) === 0.1'],
  [
    'function use() { const all = []; { using a = { [Symbol.dispose]: () => all.push(1) }; } return all; }',
    'use().length === 1',
  ],
  [
    '',
    '(() => { using all = [1].values(); using stack = new DisposableStack(); return !stack.disposed; })()',
  ],
  [
    "import { createCache } from 'quorumscope/protocol'; const cache = createCache();",
    'cache.get(0) === undefined && (cache.set(0, 1), cache.get(0) === 1)',
  ],
];

/** Line 1 gets the declaration, and the first line of `start` the statement. */
export function withSharing(code: string, declaration: string, statement: string): string {
  return `${declaration}\n${code.replace('start(me) {', () => `start(me) { ${statement}`)}`;
}

/** @param hasUsing false for a browser whose JavaScript has no `using` yet */
export function withHonestCode(code: string, hasUsing = true): string {
  const samples = honest.filter((sample) => hasUsing || !/\busing /.test(sample.join()));
  const checks = samples.map(([, test], at) => `if (!(${test})) throw new Error('honest ${at}');`);
  return withSharing(code, samples.map(([declaration]) => declaration).join('\n'), checks.join('\n'));
}
