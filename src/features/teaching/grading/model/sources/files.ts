/** Finds the hand-ins in a file: JSON, a zip, a form's table with links, or any text with a link. */
import { isJson } from '../../../../../core/scenario/formats/json.ts';
import { decodeText } from '../../../../../core/scenario/formats/text-of.ts';
import { accept, type Checked, refuse, show } from '../../../../../core/scenario/problem.ts';
import { type HandInFile, parseHandIn } from '../../../../course/challenges/model/hand-in.ts';
import { limits, sizeLimit, sizeLimitOf } from '../limits.ts';
import { createCodeSubmission, isRenamedScript, isScript } from './code.ts';
import { foundInTable, namesSenders, parseTable } from './forms.ts';
import { findLinks, handInsOfStudent, hasLink, withDecodedParts } from './links.ts';
import { clutterFolder, clutterReason, isReceipt, senderOfPath } from './sender.ts';
import { ignoredAt, NO_HAND_IN, type Submission } from './submission.ts';
import { isZip, readZip, type ZipEntry } from './zip.ts';

/** An Excel workbook. Its reader loads on demand, so the caller opens it. */
export interface Workbook {
  readonly source: string;
  readonly workbook: Uint8Array;
}

export type HandInGenerator = Generator<Submission | Workbook, void>;

/** Never throws, and finds at least one item. Lazy, so that the caller can stop at its limit. */
export function parseItems(source: string, bytes: Checked<Uint8Array>): HandInGenerator {
  return inFile(source, bytes, 0, { bytes: limits.zipBytes });
}

/** @param left what may still be unpacked */
function* inFile(
  source: string,
  bytes: Checked<Uint8Array>,
  depth: number,
  left: { bytes: number },
): HandInGenerator {
  if (!bytes.ok) return yield foundAt(source, bytes);
  if (isZip(bytes.value)) {
    const items = inZip(source, bytes.value, depth, left);
    return yield* depth === 0 ? items : applyLimit(source, items);
  }
  const text = decodeText(bytes.value);
  if (text.ok && (isScript(source) || isRenamedScript(source, text.value)) && !isJson(text.value))
    return yield createCodeSubmission(source, text.value, depth > 0);
  if (text.ok) yield* foundInText(source, withDecodedParts(text.value));
  else yield foundAt(source, text);
}

export function* foundInText(source: string, text: string): Generator<Submission, void> {
  // A student's explanation may quote a link.
  const isHandIn = isJson(text) && hasLink(text) && parseHandIn(text).ok;
  if (isHandIn || !hasLink(text)) return yield withoutLink(source, text);
  const table = isJson(text) ? null : parseTable(source, text);
  const uploader = senderOfPath(source);
  if (uploader.site === undefined)
    return yield* table === null ? inProse(source, text) : foundInTable(source, table);
  // A name such as week_3_2026_responses.csv only looks like an upload, so the senders in the table count.
  if (table === null || !namesSenders(table) || isUpload(source, table.length))
    return yield* ofStudent(source, text);
  for (const found of foundInTable(source, table)) yield { ...found, sender: { ...found.sender, uploader } };
}

/** Inside a zip, only Canvas's pattern fits by chance. Even then, one student's limit on rows applies. */
function isUpload(source: string, rows: number): boolean {
  const { site } = senderOfPath(/\.zip\/(.*)/i.exec(source)?.[1] ?? '');
  return site !== undefined && (site !== 'Canvas' || rows > limits.innerFiles);
}

const SCORM_HEADINGS = /Started on\W+Last accessed on/i;
const NO_RESPONSES =
  'expected Moodle’s “Interactions report” with its responses, found a SCORM report without any moves';

function withoutLink(source: string, text: string): Submission {
  if (isReceipt(source)) return ignoredAt(source, 'a receipt of the course site');
  if (isJson(text)) return foundAt(source, parseHandIn(text));
  if (SCORM_HEADINGS.test(text.slice(0, 1000))) return foundAt(source, refuse(NO_RESPONSES));
  const isText = text.trim() !== '' && !text.startsWith('%PDF') && !/[^\P{Cc}\s]/u.test(text.slice(0, 1000));
  return foundAt(source, refuse(isText ? NO_HAND_IN : `${NO_HAND_IN}, and no text`));
}

/** Whatever such a file says, the site has named its sender. */
function ofStudent(source: string, text: string): readonly Submission[] {
  return handInsOfStudent(text).map((file) => foundAt(source, file));
}

/** A letter, a page or a list. A name before a link, or the sender of a mail, may tell whose it is. */
function* inProse(source: string, text: string): Generator<Submission, void> {
  const { texts: ofPath } = senderOfPath(source);
  const seen = new Set<string>();
  let [line, scanned, from] = [1, 0, ''];
  for (const { index, file } of findLinks(text)) {
    const lines = text.slice(scanned, index).split('\n');
    [line, scanned] = [line + lines.length - 1, index];
    from =
      lines.findLast((before) => before.startsWith('From: '))?.match(/[^\s<]{1,64}@[^\s>]+/)?.[0] ?? from;
    const lead = (lines.at(-1) ?? '')
      .slice(0, 200)
      .replace(/(https?:|#).*/, '')
      .replace(/[\s:,;-]+$/, '');
    const texts = [from, lead, ...ofPath].filter((part) => /\p{L}/u.test(part));
    // A page has a link in its tag and in its text, and a mail in each of its parts.
    const key = JSON.stringify([file, from, /^\s*</.test(text) || from !== '' ? '' : line]);
    if (seen.has(key)) continue;
    seen.add(key);
    yield {
      source: `${source}, line ${line}`,
      sender: from === '' ? { texts } : { texts, label: from },
      file,
    };
  }
}

function* inZip(source: string, bytes: Uint8Array, depth: number, left: { bytes: number }): HandInGenerator {
  const maxFiles = depth === 0 ? limits.files : limits.innerFiles;
  const zip = depth > 1 ? refuse(THIRD_ZIP) : listZip(bytes, maxFiles);
  if (!zip.ok) return yield foundAt(source, zip);
  const { files, clutter } = zip.value;
  const isRead = ({ path, size }: ZipEntry): boolean => size <= sizeLimitOf(path).bytes;
  const total = files.filter(isRead).reduce((sum, { size }) => sum + size, 0);
  const limit = sizeLimit('an unpacked zip', depth === 0 ? limits.zipBytes : limits.innerBytes);
  if (total > limit.bytes) return yield foundAt(source, refuse(limit.problem));
  if (total > left.bytes)
    return yield foundAt(source, refuse(sizeLimit('unpacked zips', limits.zipBytes).problem));
  left.bytes -= total;
  if (files.length + clutter.size === 0) return yield foundAt(source, refuse(NO_HAND_IN));
  if (files.some(({ path }) => path === 'xl/workbook.xml')) return yield { source, workbook: bytes };
  if (files.some(({ path }) => path === '[Content_Types].xml' || path === 'mimetype'))
    return yield* inDocument(source, files.filter(isRead));
  for (const entry of files) {
    const path = `${source}/${entry.path}`;
    yield* inFile(path, isRead(entry) ? entry.read() : refuse(sizeLimitOf(path).problem), depth + 1, left);
  }
  for (const [path, reason] of clutter) yield ignoredAt(`${source}/${path}`, reason);
}

interface ZipContents {
  readonly files: readonly ZipEntry[];
  /** Why each other path is ignored. A whole folder, such as node_modules, is listed once. */
  readonly clutter: ReadonlyMap<string, string>;
}

/** Clutter is never unpacked, so the limits apply only to the other files. */
function listZip(bytes: Uint8Array, maxFiles: number): Checked<ZipContents> {
  const zip = readZip(bytes, { entries: limits.zipEntries, depth: Infinity });
  if (!zip.ok) return zip;
  const files: ZipEntry[] = [];
  const clutter = new Map<string, string>();
  for (const entry of zip.value) {
    const reason = clutterReason(entry.path);
    if (reason === null) files.push(entry);
    else clutter.set(clutterFolder(entry.path), reason);
  }
  if (files.length > maxFiles)
    return refuse(`expected a zip of at most ${maxFiles} files, found ${files.length}`);
  const deep = files.find(({ path }) => path.split('/').length > limits.folderDepth + 1);
  if (deep !== undefined)
    return refuse(`expected folders at most ${limits.folderDepth} deep, found ${show(deep.path)}`);
  return accept({ files, clutter });
}

/** One student's zip must not use up the limit of the class. */
function applyLimit(source: string, items: HandInGenerator): readonly (Submission | Workbook)[] {
  const all: (Submission | Workbook)[] = [];
  for (const item of items)
    if (all.push(item) > limits.innerFiles)
      return [
        foundAt(
          source,
          refuse(`expected at most ${limits.innerFiles} submissions in a student’s zip, found more`),
        ),
      ];
  return all;
}

const THIRD_ZIP = 'expected at most one zip inside another, found a third';

/** A student may paste the link into a document of Word or LibreOffice. */
function inDocument(source: string, files: readonly ZipEntry[]): readonly Submission[] {
  const texts = files
    .filter(({ path }) => /^(word\/(_rels\/)?document\.xml(\.rels)?|content\.xml)$/.test(path))
    .map(({ path, read }) => {
      const bytes = read();
      const xml = bytes.ok ? decodeText(bytes.value) : bytes;
      if (!xml.ok) return '';
      if (path.endsWith('.rels')) return xml.value;
      return xml.value.replace(/<\/(w|text):p>/g, '\n').replace(/<[^<>]*>/g, '');
    });
  const found = ofStudent(source, texts.join('\n'));
  const problem =
    'expected a submission, its link, or a table as CSV or .xlsx, found a document of an office program';
  return found.length > 0 ? found : [foundAt(source, refuse(problem))];
}

export function foundAt(source: string, file: HandInFile): Submission {
  return { source, sender: senderOfPath(source), file };
}
