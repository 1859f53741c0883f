/** Turns the values of a student's code into one-line summaries that can be unfolded. */
import { CUT } from '../../../../assembly/custom/recorder.ts';
import { isRecord } from '../../../../core/kernel/crypto/signed.ts';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { markValue } from '../../../../session/narration/text/values.ts';
import { recordingLimits as limits, type ShownValue } from '../../model/recording.ts';

type Members = Readonly<Record<string, unknown>>;

const summaryCharacters = 160;

export class ValueTable {
  readonly values: ShownValue[] = [];
  characters = 0;
  work = 0;
  private readonly indexes = new Map<string, number>();

  /** Takes a limited copy, and returns its index. */
  add(value: unknown): number {
    this.work++;
    const isFull = this.characters > limits.characters;
    const parts = (isFull ? [] : listParts(value)).map(([name, part]): [string, number] => [
      cutText(name, summaryCharacters),
      this.add(part),
    ]);
    const shown = { text: cutText(summarise(value), summaryCharacters), parts };
    const key = JSON.stringify(shown);
    const known = this.indexes.get(key);
    if (known !== undefined) return known;
    this.characters += key.length;
    this.indexes.set(key, this.values.length);
    return this.values.push(shown) - 1;
  }
}

export function cutText(text: string, max: number = limits.text): string {
  return text.length > max ? text.slice(0, max - CUT.length) + CUT : text;
}

function isMessage(value: unknown): value is Members {
  return isRecord(value) && typeof value.type === 'string' && typeof value.from === 'number';
}

/** A message unfolds to the messages that it carries. What a summary already shows does not unfold. */
function listParts(value: unknown): readonly (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null) return [];
  const entries = Object.entries(value);
  const lists = entries.filter(([, part]) => Array.isArray(part));
  if (isMessage(value)) return lists.length === 1 ? listParts(lists[0]?.[1]) : lists;
  const isPlain = (part: unknown): boolean =>
    isMessage(part) ? !Object.values(part).some(Array.isArray) : Object(part) !== part;
  if (entries.length < 8 && entries.every(([, part]) => isPlain(part)))
    if (summarise(value).length <= summaryCharacters) return [];
  return Array.isArray(value) ? value.map((item) => ['', item]) : entries;
}

/** "PREPARE A in view 0": what a message says, without its sender and what it carries. */
export function summariseContent(message: Members): string {
  const { type, from: _, value, view, ...others } = message;
  const fields = Object.entries(others)
    .filter(([, part]) => !Array.isArray(part))
    .map(([name, part]) => `${name}: ${summarise(part)}`);
  const words = [
    value !== undefined && summarise(value),
    view !== undefined && `in view ${summarise(view)}`,
    fields.length > 0 && `(${fields.join(', ')})`,
  ];
  return [type, ...words.filter(Boolean)].join(' ');
}

export function summarise(value: unknown): string {
  if (value === 'A' || value === 'B') return markValue(value);
  if (typeof value === 'string') return value === CUT ? CUT : `'${value}'`;
  if (Array.isArray(value)) {
    if (!value.every(isMessage)) return `[${value.map(summarise).join(', ')}]`;
    const groups = [...groupBy(value, summariseContent)].map(
      ([content, group]) => `${content} from ${group.map(({ from }) => `R${from}`).join(', ')}`,
    );
    return `[${groups.join('; ')}]`;
  }
  if (!isRecord(value)) return String(value);
  const entries = Object.entries(value);
  const write = ([name, part]: [string, unknown]): string => `${name}: ${summarise(part)}`;
  if (!isMessage(value)) return `{${entries.map(write).join(', ')}}`;
  const lists = entries.filter(([, part]) => Array.isArray(part));
  return [`${summariseContent(value)} from R${value.from}`, ...lists.map(write)].join(', ');
}
