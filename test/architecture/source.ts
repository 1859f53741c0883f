/**
 * The sources as the tidy tests see them: text, syntax tree, comments and imports, from files or from a
 * planted string. A rule is a function from one source to its complaints, so that every rule can be shown to
 * fail.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { type ParseResult, parseSync } from 'rolldown/utils';
import { fromRoot } from '../../scripts/run.mjs';

export interface Source {
  /** From the project's folder, with forward slashes: `src/core/kernel/ids.ts`. */
  readonly path: string;
  readonly text: string;
  readonly program: Node;
  readonly comments: ParseResult['comments'];
  readonly imports: readonly Import[];
}

export interface Import {
  /** As written. A `*` stands for the folder of each lab. */
  readonly specifier: string;
  /** `computed`: a glob, or an `import()` without a plain path. `url`: how a worker is named. */
  readonly kind: 'plain' | 'computed' | 'url';
}

export interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [key: string]: unknown;
}

/** True for a file that runs on the page's thread and draws. */
export function isOfPage(path: string): boolean {
  return /^src\/(app|.*\/ui)\//.test(path);
}

export type Rule = (source: Source) => readonly string[];

/** All files below a folder whose names end so, sorted. */
export function filesBelow(folder: string, endings: readonly string[]): readonly string[] {
  return readdirSync(fromRoot(folder), { recursive: true, encoding: 'utf8' })
    .map((path) => posix.join(folder, path.replaceAll('\\', '/')))
    .filter((path) => endings.some((ending) => path.endsWith(ending)))
    .sort();
}

let sources: readonly Source[] | undefined;

/** Every program file of the project. They are parsed once for all tests. */
export function allSources(): readonly Source[] {
  sources ??= ['src', 'test', 'scripts']
    .flatMap((folder) => filesBelow(folder, ['.ts', '.tsx', '.mjs']))
    .map((path) => sourceOf(path, readFileSync(fromRoot(path), 'utf8')));
  return sources;
}

/** Every TypeScript file of the product. A feature's `build.mjs` is one of the build's scripts. */
export function productSources(): readonly Source[] {
  return allSources().filter(({ path }) => /^src\/.*\.tsx?$/.test(path) && !path.includes('/test/'));
}

/** A source from its text; `path` need not exist. */
export function sourceOf(path: string, text: string): Source {
  const parsed = parseSync(path, text);
  const [error] = parsed.errors;
  if (error) throw new Error(`${path} cannot be parsed: ${error.message}`);
  const program = parsed.program as unknown as Node;
  return { path, text, program, comments: parsed.comments, imports: importsOf(program) };
}

/** `path:line`, and what is wrong there. */
export function complaint(source: Source, at: number, what: string): string {
  return `${source.path}:${lineOf(source.text, at)}: ${what}`;
}

function lineOf(text: string, at: number): number {
  return text.slice(0, at).split('\n').length;
}

/** Calls `visit` for every node below `node`, itself included, with its parent and the key it hangs on. */
export function walk(
  node: Node,
  visit: (node: Node, parent: Node | null, key: string) => void,
  parent: Node | null = null,
  key = '',
): void {
  visit(node, parent, key);
  for (const [name, value] of Object.entries(node)) {
    for (const child of Array.isArray(value) ? value : [value]) {
      if (isNode(child)) walk(child, visit, node, name);
    }
  }
}

export function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && typeof (value as Node).type === 'string';
}

/** The text of a string literal, null for anything else. */
export function literalText(node: unknown): string | null {
  return isNode(node) && node.type === 'Literal' && typeof node.value === 'string' ? node.value : null;
}

/** True for `object.property` written out, with any object when none is named. */
export function isMember(node: unknown, property: string, object?: string): boolean {
  if (!isNode(node) || node.type !== 'MemberExpression' || node.computed === true) return false;
  return nameOf(node.property) === property && (object === undefined || nameOf(node.object) === object);
}

/** An identifier's name, null for anything else. */
export function nameOf(node: unknown): string | null {
  return isNode(node) && node.type === 'Identifier' ? (node.name as string) : null;
}

export function listNodes(value: unknown): readonly Node[] {
  return Array.isArray(value) ? value.filter(isNode) : [];
}

/** The names a file gives to its own variables, parameters, functions and imports, wherever they stand. */
export function ownNames(program: Node): ReadonlySet<string> {
  const names = new Set<string>();
  const collect = (pattern: unknown) => {
    if (!isNode(pattern)) return;
    walk(pattern, (node, parent, key) => {
      const name = nameOf(node);
      if (name !== null && !(parent?.type === 'Property' && key === 'key')) names.add(name);
    });
  };
  walk(program, (node) => {
    if (node.type === 'VariableDeclarator') collect(node.id);
    if (/^(Function|ArrowFunction|Class)/.test(node.type)) collect(node.id);
    for (const parameter of listNodes(node.params)) collect(parameter);
    if (/^Import\w*Specifier$/.test(node.type)) collect(node.local);
  });
  return names;
}

/** Where a relative import leads, below the project's folder; null for a package. */
export function targetOf(source: Source, specifier: string): string | null {
  if (!specifier.startsWith('.')) return null;
  return posix.join(posix.dirname(source.path), specifier.replace(/[?#].*$/, ''));
}

function importsOf(program: Node): readonly Import[] {
  const found: Import[] = [];
  walk(program, (node) => {
    const imported = importOf(node);
    if (imported) found.push(imported);
  });
  return found;
}

function importOf(node: Node): Import | null {
  const specifier = literalText(node.source) ?? '';
  switch (node.type) {
    case 'ImportDeclaration':
    case 'ExportAllDeclaration':
    case 'ExportNamedDeclaration':
    case 'TSImportType':
      return node.source ? { specifier, kind: 'plain' } : null;
    case 'ImportExpression':
      return specifier
        ? { specifier, kind: 'plain' }
        : { specifier: patternIn(node.source), kind: 'computed' };
    case 'CallExpression':
      return parseGlobImport(node);
    case 'NewExpression':
      return workerAddress(node);
    default:
      return null;
  }
}

/** A template with a `*` for each blank; empty for anything else. */
function patternIn(node: unknown): string {
  const parts = isNode(node) ? listNodes(node.quasis) : [];
  return parts.map(({ value }) => (value as { readonly raw: string }).raw).join('*');
}

/** Vite's `import.meta.glob`. */
function parseGlobImport(node: Node): Import | null {
  const specifier = isMember(node.callee, 'glob') ? literalText(listNodes(node.arguments)[0]) : null;
  return specifier === null ? null : { specifier, kind: 'computed' };
}

function workerAddress(node: Node): Import | null {
  const [first, second] = listNodes(node.arguments);
  const specifier = literalText(first);
  const base = isMember(second, 'url') ? second?.object : null;
  const isOwnAddress = isNode(base) && base.type === 'MetaProperty';
  if (nameOf(node.callee) !== 'URL' || specifier === null || !isOwnAddress) return null;
  return { specifier, kind: 'url' };
}
