/**
 * The house rules, over every file of the product. What each rule catches is shown in rules.test.ts on
 * planted text.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { ledgerIsExact } from './rules/ledger.ts';
import { typedNumbersHaveOneReader } from './rules/numbers.ts';
import { EXACT_MATH, PURE_FOLDERS, pureFoldersArePure } from './rules/purity.ts';
import {
  commentsAreSentences,
  exportsByName,
  linesAreShort,
  makesNoCodeFromText,
  startsWithHeader,
} from './rules/shape.ts';
import { thresholdsAreAsked } from './rules/thresholds.ts';
import { namesNoProtocol, readsNoSentence } from './rules/words.ts';
import { productSources, type Rule } from './source.ts';

const sources = productSources();

const RULES: readonly (readonly [string, Rule])[] = [
  ['lines are short', linesAreShort],
  ['files start with a header', startsWithHeader],
  ['exports have names', exportsByName],
  ['comments are sentences', commentsAreSentences],
  ['no code is made from text', makesNoCodeFromText],
  ['pure code has no side effects', pureFoldersArePure],
  ['the ledger is exact', ledgerIsExact],
  ['the page names no protocol', namesNoProtocol],
  ['the page parses no sentence', readsNoSentence],
  ['typed numbers have one reader', typedNumbersHaveOneReader],
  ['thresholds come from the protocol', thresholdsAreAsked],
];

/** The exceptions to the rules, with their reasons. One that is no longer needed fails. */
const EXCEPTIONS: readonly { readonly rule: string; readonly path: string; readonly because: string }[] = [
  {
    rule: 'pure code has no side effects',
    path: 'src/core/kernel/crypto/authenticator.ts',
    because: 'The curve is loaded when it is asked for, once, before any replica runs.',
  },
  {
    rule: 'typed numbers have one reader',
    path: 'src/features/situations/ui/cell.tsx',
    because: 'A cell stays text, which the solver reads like a pasted one. It only asks for a number pad.',
  },
];

describe('every file of the product', () => {
  test.each(RULES)('%s', (name, rule) => {
    const complaints = sources.flatMap((source) => rule(source));
    const excepted = EXCEPTIONS.filter((exception) => exception.rule === name).map(({ path }) => path);
    const isExcepted = (complaint: string) => excepted.some((path) => complaint.startsWith(`${path}:`));
    expect(complaints.filter((complaint) => !isExcepted(complaint))).toEqual([]);
    expect(
      excepted.filter((path) => !complaints.some((complaint) => complaint.startsWith(`${path}:`))),
    ).toEqual([]);
  });
});

describe('the configuration files', () => {
  test('the type checker and the linter agree on which folders are pure', () => {
    const project = readFileSync(fromRoot('tsconfig.pure.json'), 'utf8');
    const checked = [...project.matchAll(/"src\/([^"]+)\/\*\*\/\*"/g)].map(([, folder]) => folder);
    expect(checked).toEqual(PURE_FOLDERS);
  });

  test('the linter and the tidy test allow the same members of Math', () => {
    const plugin = readFileSync(fromRoot('scripts/biome/exact-math.grit'), 'utf8');
    expect(plugin).toContain(`"^(?:${EXACT_MATH.join('|')})$"`);
  });
});
