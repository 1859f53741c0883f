/**
 * The documents say what is true: every file, name, script and link in them exists, every decision is listed,
 * and the map shows the import table. Each rule is shown to fail on planted text.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { IMPORT_TABLE } from '../../.dependency-cruiser.mjs';
import { fromRoot } from '../../scripts/run.mjs';
import { undeclaredNames } from './docs/declarations.ts';
import {
  brokenLinks,
  type Document,
  emptyMeanings,
  longLines,
  missingNames,
  missingPaths,
  missingScripts,
  readDocument,
  strayItems,
} from './docs/markdown.ts';
import { filesBelow } from './source.ts';

const MAP = 'docs/architecture.md';
const OF_FEATURES = filesBelow('src/features', ['.md']).filter((path) => path.includes('/docs/'));
const OWN = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', ...filesBelow('docs', ['.md']), ...OF_FEATURES];
const decisions = filesBelow('docs/adr', ['.md']);
const READMES = [...filesBelow('src', ['.md']), 'test/README.md'].filter((path) => !OWN.includes(path));
const documents = OWN.map(readDocument);
const folders = IMPORT_TABLE.map(({ files }) => `src/${files}`);
const manifest = JSON.parse(readFileSync(fromRoot('package.json'), 'utf8')) as { scripts: object };
const scripts = Object.keys(manifest.scripts);

type Rule = (document: Document) => readonly string[];

const RULES: readonly (readonly [string, Rule])[] = [
  ['files that are named exist', (document) => missingPaths(document, folders)],
  ['names beside a file are in it', missingNames],
  ['links lead somewhere', brokenLinks],
  ['scripts that are named exist', (document) => missingScripts(document, scripts)],
  ['paragraphs do not turn into lists', strayItems],
  ['no meaning is empty', emptyMeanings],
];

describe('the documents', () => {
  test.each(RULES)('%s', (_name, rule) => {
    expect([...documents, ...READMES.map(readDocument)].flatMap(rule)).toEqual([]);
  });

  test('the package is installed only from its packed file, which needs no script', () => {
    const installs = readFileSync(fromRoot('docs/install.md'), 'utf8').match(/^npm install .*/gm);
    expect(installs).toEqual([expect.stringMatching(/\.tgz$/)]);
  });

  test('a protocol’s manual names functions where they are declared', () => {
    const manuals = filesBelow('src/protocols', ['.md']).map(readDocument);
    expect(manuals.flatMap(undeclaredNames)).toEqual([]);
  });

  test('lines of prose are short', () => {
    expect(documents.flatMap((document) => longLines(document, 110))).toEqual([]);
  });

  test('every picture is shown or named', () => {
    const texts = documents.map(({ text }) => text).join();
    const names = readdirSync(fromRoot('docs/pictures'));
    expect(names.filter((name) => !texts.includes(`pictures/${name}`))).toEqual([]);
  });

  test('every decision has its three sections, a number of its own, and a place in the list', () => {
    const map = readDocument(MAP).text;
    expect(decisions.filter((path) => !map.includes(`](${path.replace('docs/', '')})`))).toEqual([]);
    const numbers = decisions.map((path) => Number(/\/(\d{4})-[a-z-]+\.md$/.exec(path)?.[1]));
    expect(numbers).toEqual(decisions.map((_, index) => index + 1));
    for (const path of decisions) {
      const { text } = readDocument(path);
      for (const part of ['Context', 'Decision', 'Consequences']) {
        expect(text, path).toContain(`\n## ${part}\n`);
      }
    }
  });

  const [, table = ''] = readDocument(MAP).text.split('| folder |');
  const layers = [...table.split('\n\n')[0].matchAll(/^\| `(\w+)` \|/gm)].map(([, name]) => name);

  test('the map and the import table list the folders that there are', () => {
    expect(layers.toSorted()).toEqual(listLayers());
    expect(folders.filter((path) => !existsSync(fromRoot(path.split('/', 2).join('/'))))).toEqual([]);
  });

  test('CONTRIBUTING.md shows the same layers', () => {
    const { text } = readDocument('CONTRIBUTING.md');
    const [chain = ''] = /^\w+( ← \w+)+$/m.exec(text) ?? [];
    expect(chain.match(/\w+/g)).toEqual(layers);
  });

  test('a folder imports only those above it in the map', () => {
    const layerOf = (path: string) => layers.indexOf(path.split(/[/ ]/)[0]);
    // The composition root stands above all layers.
    const downwards = IMPORT_TABLE.filter(({ files }) => !/^[^/]+\.tsx?$/.test(files)).flatMap(
      ({ files, imports }) =>
        imports
          .filter((to) => !to.startsWith('features') && layerOf(to) > layerOf(files))
          .map((to) => `${files} → ${to}`),
    );
    expect(downwards).toEqual([]);
  });
});

describe('each rule fails on planted text', () => {
  const plantedDocument = (text: string): Document => ({ path: 'docs/planted.md', text });

  test.each([
    ['a file', missingPaths, 'See `src/core/kernel/nothing.ts`.'],
    ['a file after an example', missingPaths, '```\nnpm test\n```\n\nSee `src/nothing.ts`.'],
    ['a folder', missingPaths, 'See `src/nowhere/`.'],
    ['a pattern', missingPaths, 'See `src/core/kernel/nothing-*.ts`.'],
    ['a function', missingNames, '`nowhere()` in `src/core/kernel/ids.ts`'],
    ['a type', missingNames, '| slot | `Slut` in `src/core/kernel/ids.ts` |'],
    ['an imported name', undeclaredNames, '`../src/core/kernel/protocol.ts`: `Manifest`, `RuleId`'],
    ['a name in a column', undeclaredNames, '| in `../src/core/kernel/protocol.ts` |\n|-|\n| `RuleId` |'],
    ['a relative path', undeclaredNames, '`Slot` in `ids.ts`'],
    ['a link', brokenLinks, '[x](nothing.md)'],
    ['a heading', brokenLinks, '[x](architecture.md#nothing)'],
    ['a script', (document: Document) => missingScripts(document, scripts), '`npm run nothing`'],
    ['a long line', (document: Document) => longLines(document, 110), 'word '.repeat(30)],
    ['an empty meaning in a table', emptyMeanings, '| key | meaning |\n|---|---|\n| `a` |  |'],
    ['an empty meaning in a list', emptyMeanings, '- `a: number`:\n- `b`: The other.'],
    ['a list by accident', strayItems, 'R0 leads epoch\n1. Echoes are off.'],
  ] as const)('%s', (_name, rule, text) => {
    expect(rule(plantedDocument(text))).toHaveLength(1);
  });

  test.each([
    ['a name in another block', missingNames, '`src/core/kernel/ids.ts`\n\n`nowhere()`'],
    ['an example', missingPaths, '```\n`src/nothing.ts`\n```'.replaceAll('`src', 'src')],
    ['a heading that is there', brokenLinks, '[x](architecture.md#the-map)'],
    ['a script that is there', (document: Document) => missingScripts(document, scripts), '`npm test`'],
    ['a long row', (document: Document) => longLines(document, 110), `| ${'word '.repeat(30)} |`],
    ['a column without a title', emptyMeanings, '| key | |\n|---|---|\n| `a` | one |'],
    ['a list after a paragraph', strayItems, 'Three steps:\n\n1. One\n   more\n2. Two'],
  ] as const)('but not on %s', (_name, rule, text) => {
    expect(rule(plantedDocument(text))).toEqual([]);
  });
});

function listLayers(): readonly string[] {
  return [...new Set(filesBelow('src', ['.ts', '.tsx']).map((path) => path.split('/')[1] ?? ''))]
    .filter((name) => !name.includes('.'))
    .sort();
}
