/** Reads the `message:` lines of a stage's file. It refuses what the small API would refuse in the code. */
import { fieldKinds, fitsName, isBuiltInName, limits } from '../../../protocols/kit/small/checks.ts';
import type { ScriptLine } from '../../course/script/model/lines.ts';
import { expectedError } from '../../course/script/model/mistake.ts';
import type { WorkshopStage } from './stage.ts';

type Messages = WorkshopStage['messages'];

/** `PROPOSE view value last:view? changes[VIEW_CHANGE]` */
export function readMessages(lines: readonly ScriptLine[]): Messages {
  if (lines.length > limits.types)
    throw expectedError(`at most ${limits.types} types of message`, lines.length, lines[limits.types]?.line);
  const types = lines.map(({ text }) => text.split(/[ ,]/)[0] ?? '');
  const messages: Record<string, Messages[string]> = {};
  for (const { text, line } of lines) {
    const [type = '', ...words] = text.replace(/: +/g, ':').split(/[ ,]+/);
    if (!/^[A-Z]\w{1,23}$/.test(type) || type in messages)
      throw expectedError('a new type such as VOTE', type, line);
    if (words.length > limits.fields)
      throw expectedError(`at most ${limits.fields} fields`, words.length, line);
    const fields = Object.fromEntries(words.map((word) => readField(word, types, line)));
    const builtIn = [type, ...Object.keys(fields)].find(isBuiltInName);
    if (builtIn) throw expectedError('a name that is not built in', builtIn, line);
    messages[type] = fields;
    if (containsItself(messages, type))
      throw expectedError('a type that does not contain itself', type, line);
  }
  return messages;
}

function readField(word: string, types: readonly string[], line: number): readonly [string, string] {
  const [, name = word.replace('?', ''), kind = word] = /^([a-z]\w{0,23})(?=[:[]):?(.*)$/.exec(word) ?? [];
  const kinds = [...fieldKinds, ...types.map((type) => `[${type}]`)];
  if (/^\w/.test(name) && kinds.includes(kind) && fitsName(name, kind)) return [name, kind];
  throw expectedError('a field such as view, value, value?, last:view? or proof[VOTE]', word, line);
}

function containsItself(messages: Messages, type: string): boolean {
  const kinds = new Set(Object.values(messages[type] ?? {}));
  for (const kind of kinds)
    for (const inner of Object.values(messages[kind.slice(1, -1)] ?? {})) kinds.add(inner);
  return kinds.has(`[${type}]`);
}
