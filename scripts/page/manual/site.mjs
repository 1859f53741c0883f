/**
 * Collects the manual by following its links, beginning with docs/README.md. Each Markdown file becomes a
 * page. So does any other text file that a page links to, because the readers have no repository.
 * src/app/manual/files.ts describes and reads the result.
 */
import { readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { fromRoot } from '../../run.mjs';
import { readLinkGroups, renderMarkdown } from './markdown.mjs';

const INDEX = 'docs/README.md';
const PICTURE = /\.(png|svg)$/;

/**
 * @param {(path: string) => Buffer | null} [read] returns a file of the project, or null if there is none
 * @returns {{ files: Map<string, Buffer>, problems: string[] }} with paths below `dist`
 */
export function buildManual(read = readProjectFile) {
  /** @type {Map<string, Buffer>} */
  const files = new Map();
  /** @type {string[]} */
  const problems = [];
  const paths = new Set([INDEX]);

  /**
   * Compression takes over a megabyte off the package. Some hosts would unpack a file that ends in `.gz`.
   * @type {(name: string, data: object) => void}
   */
  const addData = (name, data) => files.set(`manual/${name}.bin`, gzipSync(JSON.stringify(data)));

  /** @type {(href: string, from: string) => string | null} */
  const followLink = (href, from) => {
    if (/^(https?|mailto):/.test(href)) return href;
    const path = linkedPath(href, from);
    const content = read(path);
    if (content === null) {
      problems.push(`${from}: expected a link to a file, found "${href}"`);
      return null;
    }
    if (path.startsWith('public/')) return posix.relative('public', path);
    if (PICTURE.test(path)) {
      files.set(`manual/${path}`, content);
      return `manual/${path}`;
    }
    paths.add(path);
    const [, part] = href.split('#');
    return `#/manual/${pageId(path)}${part ? `?part=${part}` : ''}`;
  };

  /** @type {Record<string, string>} */
  const titles = {};
  const searchIndex = [];
  // The loop also visits the paths that `followLink` adds.
  for (const path of paths) {
    const id = pageId(path);
    const text = String(read(path)).replaceAll('\r\n', '\n');
    if (!path.endsWith('.md')) {
      titles[id] = posix.basename(path);
      addData(`pages/${id}`, { path, text });
      continue;
    }
    const { html, sections, unknownHtml } = renderMarkdown(text, (href) => followLink(href, path));
    for (const tag of unknownHtml) problems.push(`${path}: expected Markdown or <img>, found "${tag}"`);
    const title = sections[0]?.heading ?? id;
    const headings = sections
      .filter(({ depth }) => depth === 2)
      .map(({ part, heading }) => ({ part, heading }));
    titles[id] = title;
    addData(`pages/${id}`, { html, headings });
    if (path !== INDEX) searchIndex.push({ id, title, sections });
  }

  const groups = readLinkGroups(String(read(INDEX))).map(({ title, links }) => ({
    title,
    pages: links
      .map(({ href, label }) => ({ id: pageId(linkedPath(href, INDEX)), label }))
      .filter(({ id }) => id in titles),
  }));
  addData('contents', { titles, groups });
  addData('search', searchIndex);
  return { files, problems };
}

/**
 * A feature's folder `docs` has the same sections as the project's, so
 * src/features/teaching/docs/teach/grading.md is `teach/grading`. A lab's src/features/cut/README.md is
 * `labs/cut`.
 * @param {string} path
 */
function pageId(path) {
  if (path === INDEX) return 'index';
  // Many hosts hide names that begin with a dot.
  if (!path.endsWith('.md')) return `files/${path}`.replaceAll('/.', '/');
  return path
    .replace(/^(src\/features\/[^/]+\/)?docs\//, '')
    .replace(/^src\/features\//, 'labs/')
    .replace(/^src\//, '')
    .replace(/(\/README)?\.md$/, '')
    .toLowerCase();
}

/**
 * @param {string} href
 * @param {string} from the path of the file that contains the link
 */
function linkedPath(href, from) {
  const [file] = href.split('#');
  return file ? posix.join(posix.dirname(from), file) : from;
}

/** @param {string} path */
function readProjectFile(path) {
  if (path.startsWith('../')) return null;
  const isFile = statSync(fromRoot(path), { throwIfNoEntry: false })?.isFile();
  return isFile ? readFileSync(fromRoot(path)) : null;
}
