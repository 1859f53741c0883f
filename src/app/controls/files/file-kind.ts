/**
 * Recognises an opened file by its content: a scenario or session, or rows. The engine checks the content
 * itself.
 */

import { isUnicode } from '../../../core/scenario/formats/encodings.ts';
import { firstCharacter, readJson } from '../../../core/scenario/formats/json.ts';

export type UserFile =
  | {
      readonly kind: 'session';
      readonly name: string;
      readonly value: unknown;
      /** The file with the scenario's rows, without folders; null if it needs none. */
      readonly rowsIn: string | null;
    }
  | {
      readonly kind: 'rows';
      readonly name: string;
      readonly text: string;
      /** The encoding was guessed, so that letters may be wrong. */
      readonly isGuess?: boolean;
    }
  | { readonly kind: 'problem'; readonly text: string };

/** Largest file, bytes. The engine refuses larger ones. */
const maxBytes = 8_388_608;

/** The members of `File` that are read. */
export type GivenFile = Pick<File, 'name' | 'size' | 'arrayBuffer'>;

export async function readUserFile(file: GivenFile): Promise<UserFile> {
  const read = await readUserText(file);
  if (read.kind === 'problem') return read;
  const found = detectFileKind(read.name, read.text);
  return found.kind === 'rows' ? read : found;
}

/** The text of a file, whatever it holds. */
export async function readUserText(
  file: GivenFile,
  max: number = maxBytes,
): Promise<Exclude<UserFile, { kind: 'session' }>> {
  if (file.size > max) {
    return {
      kind: 'problem',
      text: `${file.name}: expected at most ${max / 2 ** 20} MB, found ${(file.size / 1e6).toFixed(1)} MB.`,
    };
  }
  try {
    const { decodeText, detectEncoding } = await import('../../../core/scenario/formats/text-of.ts');
    const bytes = new Uint8Array(await file.arrayBuffer());
    const encoding = detectEncoding(bytes);
    const text = decodeText(bytes, encoding);
    if (!text.ok) return { kind: 'problem', text: `${file.name}: ${text.problem}.` };
    return { kind: 'rows', name: file.name, text: text.value, isGuess: !isUnicode(encoding) };
  } catch {
    return {
      kind: 'problem',
      text: `${file.name}: it could not be read. Was it moved or changed meanwhile?`,
    };
  }
}

/** An object is a scenario or session, a list is rows, and anything else is CSV. */
export function detectFileKind(name: string, text: string): UserFile {
  const first = firstCharacter(text);
  if (first === undefined)
    return { kind: 'problem', text: `${name}: expected a scenario, a session or commands, found nothing.` };
  if (first !== '{') return { kind: 'rows', name, text };
  const read = readJson(text, maxBytes);
  if (!read.ok) return { kind: 'problem', text: `${name}: ${read.problem}.` };
  const { value } = read.value;
  if (member(value, 'version') === undefined && member(value, 'commands') !== undefined)
    return { kind: 'rows', name, text };
  return { kind: 'session', name, value, rowsIn: rowsFileName(value) };
}

/** The file name in `"source": "file:days/monday.csv"`, here `monday.csv`. */
function rowsFileName(value: unknown): string | null {
  const scenario = member(member(value, 'session'), 'scenario') ?? value;
  const source = member(member(scenario, 'workload'), 'source');
  const [, name = null] = /^file:(?:.*[/\\])?(.+)$/.exec(typeof source === 'string' ? source : '') ?? [];
  return name;
}

function member(value: unknown, name: string): unknown {
  const isObject = typeof value === 'object' && value !== null && Object.hasOwn(value, name);
  return isObject ? (value as Readonly<Record<string, unknown>>)[name] : undefined;
}
