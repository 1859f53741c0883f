/** Selects the protocol files of a download from among their helper modules and the students' other files. */
import { basename, dirname, join, normalize, relative, sep } from 'node:path';
import { limits } from '../../../../../assembly/custom/limits.ts';
import type { Cli } from '../../../../../cli/cli.ts';
import {
  createHelperReader,
  definesProtocol,
  findOnDisk,
  removeCommentLines,
} from '../../../../../cli/custom/helpers.ts';
import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import { refuse } from '../../../../../core/scenario/problem.ts';
import { isScript } from '../../model/sources/code.ts';
import { type Sender, senderKey, senderOfPath } from '../../model/sources/sender.ts';
import { ignoredAt, type Submission } from '../../model/sources/submission.ts';

/**
 * How files are divided among students where no course site names their sender.
 * - `one student`: each given path is one student's.
 * - `entries`: each entry of a given folder or zip is one student's.
 * - `class`: the same, but a folder that wraps all entries is skipped. In a zip it is always skipped.
 */
export type Layout = 'one student' | 'entries' | 'class';

interface Module {
  readonly source: string;
  readonly code?: { readonly text: string };
}

const NO_CODE = 'expected a protocol file (.ts or .js), found none';
const PROJECT_FILE = /^((package|package-lock|tsconfig)\.json|.*\.d\.m?ts)$/;

/**
 * Marks all other files as ignored. Each student keeps at least one entry, so nobody is silently left out.
 */
export function selectProtocols(
  found: readonly Submission[],
  paths: readonly string[],
  layout: Layout,
): readonly Submission[] {
  // For one student, every protocol must pass, so a draft in a text file must not count beside real code.
  const skipsRenamed = layout === 'one student' && found.some(({ source }) => isScript(source));
  const all = found
    .filter(({ code, source }) => !(skipsRenamed && code) || isScript(source))
    .map((item) =>
      PROJECT_FILE.test(basename(item.source))
        ? ignoredAt(normalize(item.source), 'a configuration file')
        : { ...item, source: normalize(item.source) },
    );
  const roots = paths.map((path) => findRoot(normalize(path), all, layout));
  const owned = all.map((item) => withOwner(item, findEntry(item.source, roots, layout)));
  // Only files without a sender may share a helper.
  const shared = new Set(owned.filter(({ sender }) => senderKey(sender) === '').flatMap(listActiveImports));
  const selected = [...groupBy(owned, ({ owner }) => owner).values()].flatMap((files) =>
    selectOfStudent(files, new Set([...shared, ...files.flatMap(listActiveImports)])),
  );
  // An empty result would count as a pass.
  if (selected.some(({ ignored }) => ignored === undefined)) return selected;
  return [...selected, { source: paths[0] ?? '', sender: { texts: [] }, file: refuse(NO_CODE) }];
}

/**
 * The name of the entry of `folder` that contains `path`. It is empty for the folder, and ".." outside it.
 */
function entryName(folder: string, path: string): string {
  return relative(folder, path).split(sep)[0] ?? '';
}

function findRoot(path: string, all: readonly Submission[], layout: Layout): string {
  if (layout === 'one student') return path;
  const inside = all.filter(({ source, ignored }) => !ignored && entryName(path, source) !== '..');
  const [name, second] = new Set(inside.map(({ source }) => entryName(path, source)));
  const isWrapped = layout === 'class' || inside.some(({ code }) => code?.isZipped);
  return isWrapped && name && second === undefined ? findRoot(join(path, name), inside, layout) : path;
}

function findEntry(source: string, roots: readonly string[], layout: Layout): string {
  const root = roots.find((path) => entryName(path, source) !== '..') ?? source;
  return layout === 'one student' ? root : join(root, entryName(root, source));
}

/** Code states no name. Without a course site, the name of the student's file or folder identifies them. */
function withOwner(item: Submission, entry: string): Submission {
  const key = senderKey(item.sender);
  if (key !== '') return { ...item, owner: key };
  const id = /^\d{5,}\b/.exec(basename(entry)) ?? [];
  const { texts } = senderOfPath(basename(entry).replace(/\.txt$/i, ''));
  const sender: Sender = { ...item.sender, texts: [...id, ...texts, ...item.sender.texts] };
  return { ...item, sender, owner: entry };
}

function selectOfStudent(files: readonly Submission[], imported: ReadonlySet<string>): readonly Submission[] {
  const read = files.filter(({ ignored }) => ignored === undefined);
  const scripts = read.filter(({ code }) => code !== undefined);
  // The solution may be in a file that is damaged or too large.
  const unread = read.filter(({ code, source }) => !code && (isScript(source) || /\.zip$/i.test(source)));
  const protocols = scripts.filter(({ code }) => definesProtocol(code?.text ?? ''));
  const mains = scripts
    .filter(({ source }) => !imported.has(removeExtension(source).toLowerCase()))
    .slice(0, 1);
  const chosen = new Set([...(protocols.length > 0 ? protocols : mains), ...unread]);
  const [first] = read;
  if (first !== undefined && scripts.length + unread.length === 0) {
    const source = first.sender.label === undefined ? (first.owner ?? first.source) : first.source;
    return [{ ...first, source, file: refuse(NO_CODE) }];
  }
  return files.map((item) =>
    chosen.has(item) ? item : { ...item, ignored: item.ignored ?? 'it does not define a protocol' },
  );
}

/** The texts of a protocol file and of all that it imports, by path. Other students' files are left out. */
export function collectModules(
  main: Submission,
  all: readonly Submission[],
  cli: Pick<Cli, 'readText'>,
): Readonly<Record<string, string>> {
  const students = new Set(all.flatMap(({ owner, ignored }) => (ignored === undefined ? [owner] : [])));
  const isOwn = ({ owner, sender }: Submission): boolean =>
    owner === main.owner || (senderKey(sender) === senderKey(main.sender) && !students.has(owner));
  const byStem = groupBy(all, ({ source }) => removeExtension(source).toLowerCase());
  const disk = createHelperReader(cli, main.source);

  /** If the teacher named single files, their helpers are not part of the download. */
  function findModules(stem: string): readonly Module[] {
    const found = byStem.get(stem.toLowerCase())?.filter(({ code }) => code !== undefined) ?? [];
    if (found.length > 0 || main.code?.isZipped) return found.filter(isOwn);
    return ['.ts', '.js', '.mts', '.mjs'].flatMap((ending) => {
      const source = findOnDisk(stem + ending);
      const text = disk.readText(source, limits.bytes);
      return text.ok ? { source, code: { text: text.value } } : [];
    });
  }

  const modules = new Map([[main.source, main.code?.text ?? '']]);
  for (const [path, text] of modules)
    for (const { source, code } of listImports(path, text).flatMap(findModules))
      modules.set(source, code?.text ?? '');
  return Object.fromEntries(modules);
}

function listActiveImports({ source, code }: Submission): readonly string[] {
  return listImports(source, removeCommentLines(code?.text ?? '')).map((stem) => stem.toLowerCase());
}

/** It reads only the text, so that a file with a syntax error keeps its helpers. */
function listImports(source: string, text: string): readonly string[] {
  return [...text.matchAll(/\b(?:from|import)\s*['"](\.\.?\/[^'"\n]{1,200})['"]/g)]
    .map(([, path = '']) => removeExtension(join(dirname(source), path)))
    .filter((stem) => stem !== removeExtension(source));
}

function removeExtension(path: string): string {
  return path.replace(/\.m?[jt]s$/, '');
}
