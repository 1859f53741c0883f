/** Every house rule, on planted text: what it must catch, and what it must leave alone. */

import { describe, expect, test } from 'vitest';
import { ledgerIsExact } from './rules/ledger.ts';
import { typedNumbersHaveOneReader } from './rules/numbers.ts';
import { pureFoldersArePure } from './rules/purity.ts';
import {
  commentsAreSentences,
  exportsByName,
  linesAreShort,
  makesNoCodeFromText,
  startsWithHeader,
} from './rules/shape.ts';
import { thresholdsAreAsked } from './rules/thresholds.ts';
import { namesNoProtocol, readsNoSentence } from './rules/words.ts';
import { type Rule, sourceOf } from './source.ts';

/** Rule, path, text. */
type Planted = readonly [rule: Rule, path: string, text: string];

const uiNamesNone: Rule = (source) => namesNoProtocol(source, ['pbft', 'paxos']);

const CAUGHT: readonly Planted[] = [
  [linesAreShort, 'src/app/x.ts', `const a = '${'x'.repeat(110)}';`],
  [startsWithHeader, 'src/app/x.ts', 'const a = 1;'],
  [startsWithHeader, 'src/app/x.ts', '/** */ const a = 1;'],
  [exportsByName, 'src/app/x.ts', 'export default 1;'],
  [exportsByName, 'src/app/x.ts', 'const a = 1; export { a as default };'],
  [exportsByName, 'src/app/x.ts', "export * from './y.ts';"],
  [exportsByName, 'src/app/x.ts', "export * as y from './y.ts';"],
  [commentsAreSentences, 'src/app/x.ts', '// TODO: later'],
  [commentsAreSentences, 'src/app/x.ts', '/* FIXME */'],
  [commentsAreSentences, 'src/app/x.ts', '// ------------ helpers'],
  [makesNoCodeFromText, 'src/app/x.ts', "eval('1');"],
  [makesNoCodeFromText, 'src/app/x.ts', "new Function('return 1');"],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const t = Date.now();'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const d = new Date();'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const t = performance.now();'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'setTimeout(f, 1);'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const x = Math.random();'],
  [pureFoldersArePure, 'src/core/sim/x.ts', "const x = Math['random']();"],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const { random } = Math;'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const m = Math;'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const x = (Math as never).random();'],
  ...['log', 'exp', 'pow', 'sin', 'cos'].map(
    (name): Planted => [pureFoldersArePure, 'src/core/sim/x.ts', `const x = values.map(Math.${name});`],
  ),
  [pureFoldersArePure, 'src/core/sim/x.ts', 'async function f() {}'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const f = async () => 1;'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const x = { now: Date };'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const x = globalThis;'],
  [pureFoldersArePure, 'src/core/kernel/crypto/node-sha256.ts', 'const x = Date.now();'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = Math.floor(1.5);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = base ** 2n;'],
  [ledgerIsExact, 'src/core/ledger/x.ts', "const x = parseFloat('1');"],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = Number(amount);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'for (const key in object) f(key);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = list.sort();'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = Object.keys(object);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'for (const x of Object.entries(object)) f(x);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = a.localeCompare(b);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = JSON.stringify(state);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'let count = 0;'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'export const cache = new Map();'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const seen: string[] = [];'],
  ...[
    '<input type="number" />',
    '<input inputMode="decimal" />',
    '<input onChange={({ target }) => f(Number(target.value))} />',
    '<input onChange={({ target }) => f(target.valueAsNumber)} />',
    '<NumberField onChange={(text) => f(Number.parseInt(text, 10))} />',
    'Number.parseFloat(text)',
    "unitsOf(text.replaceAll(',', ''), 6)",
  ].map((text): Planted => [typedNumbersHaveOneReader, 'src/app/x.tsx', `const x = ${text};`]),
  [uiNamesNone, 'src/app/x.tsx', "if (protocol === 'pbft') f();"],
  [uiNamesNone, 'src/app/x.tsx', 'const x = <p>Paxos elects a leader</p>;'],
  [uiNamesNone, 'src/app/x.tsx', 'const x = `four replicas of PBFT`;'],
  [readsNoSentence, 'src/app/x.ts', 'const [, id] = /^R(\\d+) crashes/.exec(text);'],
  [readsNoSentence, 'src/app/x.ts', "const [said] = text.split(' needs ');"],
  [thresholdsAreAsked, 'src/app/x.tsx', 'const x = info.faults + 1;'],
  [thresholdsAreAsked, 'src/session/x.ts', 'const x = 2 * faults + one;'],
  [thresholdsAreAsked, 'src/app/x.tsx', 'const up = replicas - info.faults;'],
  [thresholdsAreAsked, 'src/core/scenario/x.ts', 'const f = Math.floor((replicas - 1) / 3);'],
];

const LEFT_ALONE: readonly Planted[] = [
  [startsWithHeader, 'src/app/x.ts', '/**\n * What this is for.\n */\nconst a = 1;'],
  [exportsByName, 'src/app/x.ts', "export { a } from './y.ts'; export const b = 1;"],
  [commentsAreSentences, 'src/app/x.ts', '// TODO #12: the other half'],
  [commentsAreSentences, 'src/app/x.ts', '/*  r0 ──▶ r1  */'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const x = Math.floor(Math.min(1.5, value.log));'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'const { self } = ctx; f(self, view.document, { process: 1 });'],
  [pureFoldersArePure, 'src/core/sim/x.ts', 'type Results = number | Promise<number>;'],
  [pureFoldersArePure, 'src/session/x.ts', 'const t = performance.now(); async function f() {}'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const scale = 10n ** 36n; const byte = Number(x & 0xffn);'],
  [
    ledgerIsExact,
    'src/core/ledger/x.ts',
    'const x = Object.keys(object).sort(compare); list.toSorted(compare);',
  ],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const x = (Object.keys(object) as Name[]).sort(compare);'],
  [ledgerIsExact, 'src/core/ledger/x.ts', 'const codes = new Map([[1, "E_DECODE"]]);'],
  [
    ledgerIsExact,
    'src/core/ledger/x.ts',
    'function f() { let count = 0; const seen = new Set(); g(count, seen); }',
  ],
  [ledgerIsExact, 'src/core/sim/x.ts', 'let count = 0;'],
  [
    typedNumbersHaveOneReader,
    'src/app/x.tsx',
    '<input type="range" onChange={(e) => f(e.target.valueAsNumber)} />;',
  ],
  [typedNumbersHaveOneReader, 'src/app/x.tsx', '<select onChange={(e) => f(Number(e.target.value))} />;'],
  [uiNamesNone, 'src/app/x.tsx', "const x = 'multipaxos';"],
  [uiNamesNone, 'src/protocols/pbft/x.ts', "const id = 'pbft';"],
  [readsNoSentence, 'src/app/x.ts', "const [first] = text.split(' ');"],
  [readsNoSentence, 'src/app/x.ts', 'const isNumber = /^[0-9]+$/.test(text);'],
  [readsNoSentence, 'src/core/text/x.ts', 'const isLate = / late$/.test(text);'],
  [thresholdsAreAsked, 'src/protocols/pbft/x.ts', 'const x = 2 * faults + 1;'],
  [thresholdsAreAsked, 'src/app/x.tsx', 'const last = replicas - 1; const half = replicas / 2;'],
];

describe('caught', () => {
  test.each(CAUGHT.map(([rule, path, text]) => ({ name: rule.name || 'uiNamesNone', rule, path, text })))(
    '$name: $path: $text',
    ({ rule, path, text }) => expect(rule(sourceOf(path, text))).not.toEqual([]),
  );
});

describe('left alone', () => {
  test.each(LEFT_ALONE.map(([rule, path, text]) => ({ name: rule.name || 'uiNamesNone', rule, path, text })))(
    '$name: $path: $text',
    ({ rule, path, text }) => expect(rule(sourceOf(path, text))).toEqual([]),
  );
});
