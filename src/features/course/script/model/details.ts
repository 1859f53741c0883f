/** Reads the line `details:`, which lists what a picture keeps. It leaves out all other details. */
import type { ScriptLine } from './lines.ts';
import { expectedError } from './mistake.ts';

/** The run may need one of these, and the picture then keeps it even if the file does not list it. */
export const MAIN_DETAILS = [
  'timers',
  'votes',
  'views',
  'clients',
  'heartbeats',
  'balances',
  'hashes',
] as const;

export const MINOR_DETAILS = [
  'locks',
  'weights',
  'heads',
  'checkpoints',
  'gaps',
  'snapshots',
  'resending',
  'acceptance',
] as const;

const OTHER_DETAILS = ['ledgers', 'replies', 'types', 'power', 'refusals', 'pauses'] as const;

export const NAMED_DETAILS = [...MAIN_DETAILS, ...MINOR_DETAILS, ...OTHER_DETAILS];

export type NamedDetail = (typeof NAMED_DETAILS)[number];

/** Each is a named detail, a type of message, a column in quotes, `only "input"` or `only slot 2`. */
export type Details = readonly string[];

const ONLY_SLOT = /^only slot (\d{1,9})$/;
const ONLY_COLUMN = /^only "([^"]+)"$/;
const COLUMN = /^"([^"]+)"$/;
const TYPE = /^[A-Z][A-Z\d_-]*$/;
const OPEN_FORMS = [TYPE, COLUMN, ONLY_SLOT, ONLY_COLUMN];

/** Undefined without a line. */
export function readDetails(line: ScriptLine | undefined): Details | undefined {
  if (line === undefined) return undefined;
  if (line.text === 'none') return [];
  const details = line.text.split(/[,;]/).map((part) => part.trim().replace(/[“”„]/g, '"'));
  const unknown = details.find((detail) => !isDetail(detail));
  if (unknown === undefined) return details;
  const forms = `${NAMED_DETAILS.join(', ')}, a type of message, a column in quotes, or 'only slot 1'`;
  throw expectedError(`none, or details out of ${forms}`, unknown, line.line);
}

function isDetail(text: string): boolean {
  return NAMED_DETAILS.some((name) => name === text) || OPEN_FORMS.some((form) => form.test(text));
}

/** The details that name none of these columns and types of messages. A later slot may still come. */
export function listUnknown(details: Details, columns: readonly string[], types: readonly string[]): Details {
  return details.filter((detail) => {
    const column = (COLUMN.exec(detail) ?? ONLY_COLUMN.exec(detail))?.[1];
    if (column !== undefined) return !columns.includes(column) && !/^slot \d+$/.test(column);
    return TYPE.test(detail) && !types.includes(detail);
  });
}

export function columnDetail(name: string): string {
  return `"${name}"`;
}

export function slotDetail(slot: number): string {
  return `only slot ${slot}`;
}

/** The columns to which the board is limited. Empty if the file sets no such limit. */
export function listOnlyColumns(details: Details): string[] {
  return details.flatMap((detail) => ONLY_COLUMN.exec(detail)?.[1] ?? []);
}

/** The slots to which the picture is limited. Empty if it shows all of them. */
export function listSlots(details: Details): number[] {
  return details.flatMap((detail) => ONLY_SLOT.exec(detail)?.[1] ?? []).map(Number);
}
