/** Every house rule, on planted text: what it must catch, and what it must leave alone. */

import { describe, expect, test } from 'vitest';
import { importsFollowTheTable } from './rules/imports.ts';
import { ledgerIsExact } from './rules/ledger.ts';
import { typedNumbersHaveOneReader } from './rules/numbers.ts';
import { pureFoldersArePure } from './rules/purity.ts';
import { orphans } from './rules/reach.ts';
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
  [importsFollowTheTable, 'src/core/kernel/ids.ts', "import { run } from '../sim/engine.ts';"],
  [importsFollowTheTable, 'src/core/kernel/ids.ts', "import { sha256 } from '@noble/hashes/sha2.js';"],
  [importsFollowTheTable, 'src/core/kernel/ids.ts', "import { x } from './other';"],
  [importsFollowTheTable, 'src/core/kernel/ids.ts', "import { x } from '../../../test/x.ts';"],
  [importsFollowTheTable, 'src/core/kernel/ids.ts', "export type { X } from '../ledger/x.ts';"],
  [importsFollowTheTable, 'src/core/kernel/ids.ts', "type X = import('../ledger/x.ts').X;"],
  [importsFollowTheTable, 'src/core/kernel/ids.ts', 'const x = import(name);'],
  [importsFollowTheTable, 'src/elsewhere/x.ts', 'export const x = 1;'],
  [importsFollowTheTable, 'src/core/ledger/x.ts', "import { readFileSync } from 'node:fs';"],
  [importsFollowTheTable, 'src/cli/x.ts', "import { readFileSync } from 'fs';"],
  [importsFollowTheTable, 'src/protocols/raft/x.ts', "import type { X } from '../pbft/types.ts';"],
  [importsFollowTheTable, 'src/protocols/raft/x.ts', "import { createActor } from 'xstate';"],
  [importsFollowTheTable, 'src/protocols/raft/verdicts.ts', "import { mayVote } from './rules.ts';"],
  [importsFollowTheTable, 'src/protocols/registry.ts', "import { x } from './raft/rules.ts';"],
  [importsFollowTheTable, 'src/core/scenario/x.ts', "import { drawDelay } from '../sim/latency.ts';"],
  [importsFollowTheTable, 'src/app/x.tsx', "import { digestOf } from '../core/sim/engine.ts';"],
  [importsFollowTheTable, 'src/app/x.tsx', "import { drive } from '../session/run/page-run.ts';"],
  [importsFollowTheTable, 'src/session/x.ts', "import { pbft } from '../protocols/pbft/index.ts';"],
  [importsFollowTheTable, 'src/core/run/x.ts', "import { x } from '../../features/a/index.ts';"],
  [importsFollowTheTable, 'src/features/a/model/x.ts', "import { b } from '../../../app/b.ts';"],
  [importsFollowTheTable, 'src/protocols/raft/x.ts', "import { x } from '../../core/kernel/ids.ts';"],
  [importsFollowTheTable, 'src/app/x.tsx', "import { a } from '../session/ids.ts';"],
  [importsFollowTheTable, 'src/core/kernel/x.ts', "import '../ledger/x.ts';"],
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
  [thresholdsAreAsked, 'src/core/sim/x.ts', "import { quorum } from '../kernel/quorum.ts';"],
];

const LEFT_ALONE: readonly Planted[] = [
  [
    importsFollowTheTable,
    'src/core/kernel/crypto/sha256.ts',
    "import { sha256 } from '@noble/hashes/sha2.js';",
  ],
  [importsFollowTheTable, 'src/core/kernel/ids.ts', "import { x } from './other.ts';"],
  [
    importsFollowTheTable,
    'src/protocols/raft/x.ts',
    "import { setup } from '../kit/index.ts'; import './rules.ts';",
  ],
  [importsFollowTheTable, 'src/protocols/raft/verdicts.ts', "import type { Vote } from './messages.ts';"],
  [importsFollowTheTable, 'src/protocols/registry.ts', "import { raft } from './raft/pack.ts';"],
  [importsFollowTheTable, 'src/core/scenario/x.ts', "import type { Delay } from '../sim/latency.ts';"],
  [importsFollowTheTable, 'src/core/scenario/x.ts', "import { type Delay } from '../sim/latency.ts';"],
  [importsFollowTheTable, 'src/app/x.tsx', "import { focusSlot } from '../session/frames/focus.ts';"],
  [importsFollowTheTable, 'src/app/x.tsx', "import type { Move } from '../session/playback/move.ts';"],
  [
    importsFollowTheTable,
    'src/app/x.tsx',
    "import { createRoot } from 'react-dom/client'; import './x.css';",
  ],
  [importsFollowTheTable, 'src/cli/x.ts', "import { readFileSync } from 'node:fs';"],
  [importsFollowTheTable, 'src/main.tsx', "import { App } from './app/page.tsx'; import 'react';"],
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

describe('orphans', () => {
  const main = sourceOf('src/main.tsx', "import './app/page.tsx';");
  const app = sourceOf(
    'src/app/page.tsx',
    "import type { X } from './x.ts'; const later = import('./later.ts');",
  );
  const x = sourceOf('src/app/x.ts', "new Worker(new URL('./x.worker.ts', import.meta.url));");
  const later = sourceOf('src/app/later.ts', '');
  const worker = sourceOf('src/app/x.worker.ts', '');

  test('are files that nothing imports', () => {
    const alone = sourceOf('src/app/alone.ts', "import './page.tsx';");
    expect(orphans([main, app, x, later, worker, alone])).toEqual(['src/app/alone.ts']);
  });

  test('exclude files that are imported for types, on demand or as workers', () => {
    expect(orphans([main, app, x, later, worker])).toEqual([]);
  });
});
