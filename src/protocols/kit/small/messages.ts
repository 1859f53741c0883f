/**
 * The messages of the small API. On the network they are signed messages of the kit. A handler sees them
 * without signatures, and with letters for their values.
 */
import { broken } from '../../../core/kernel/assert.ts';
import { isCount, isRecord } from '../../../core/kernel/crypto/signed.ts';
import { digestOfValue } from '../../../core/kernel/verdicts/values.ts';
import { type Field, type Fields, type MessageType, type SignedBy, signed } from '../messages/definition.ts';
import { count, list, maxView, message, view } from '../messages/fields.ts';
import { checkMembers, fail, fitsName, isBuiltInName, limits } from './checks.ts';
import type { SmallMessages } from './types.ts';

export type Members = Readonly<Record<string, unknown>>;
export type WireMessage = { readonly type: string } & SignedBy & Members;
export type WireType = MessageType<string, Fields, true>;

export const valueNames = ['A', 'B'] as const;
/** The number that stands for null on the network. */
export const emptyValue = valueNames.length;
const shapes = ['square', 'triangle', 'disc', 'diamond', 'hexagon'] as const;
const hues = ['proposal', 'vote1', 'vote2'] as const;

/** The first type with a value looks like a proposal, and the later ones like votes. */
export function defineTypes(messages: SmallMessages): readonly WireType[] {
  const names = readNames(messages, 'messages', limits.types);
  const withValue = names.filter((name) => supportsValue(messages[name] ?? {}));
  const types = new Map<string, WireType>();

  function defineField(kind: unknown, place: string, outer: readonly string[]): Field {
    if (kind === 'view') return view();
    if (kind === 'value') return count(0, 1);
    if (kind === 'view?') return view(-1);
    if (kind === 'value?') return count(0, emptyValue);
    if (!Array.isArray(kind) || kind.length !== 1)
      fail(`'view', 'value', 'view?', 'value?' or ['TYPE'] for ${place}`, kind);
    if (!names.includes(kind[0])) fail(`one of ${names.join(', ')} in ${place}`, kind[0]);
    if (outer.includes(kind[0])) fail(`a type that does not contain itself in ${place}`, kind[0]);
    return list(message(types.get(kind[0]) ?? defineType(kind[0], outer)), 'replicas');
  }

  function defineType(type: string, outer: readonly string[]): WireType {
    const fields = readNames(messages[type], type, limits.fields).map((name) => {
      const kind = messages[type]?.[name];
      if (!fitsName(name, kind)) fail(`'${name}' for ${type}.${name}`, kind);
      return [name, defineField(kind, `${type}.${name}`, [...outer, type])] as const;
    });
    const blanks = fields.map(([name]) => (name === 'value' ? '{value}' : `${name} {${name}}`));
    const valueKind = messages[type]?.value;
    const phase = withValue.indexOf(type);
    const defined = signed(type, Object.fromEntries(fields), {
      shape: shapes[names.indexOf(type)] ?? 'bar',
      hue: phase < 0 ? 'change' : (hues[phase] ?? 'vote3'),
      text: `${type} ${blanks.join(', ')}`.trim(),
      says: `A signed ${type} of your protocol.`,
      ...(phase >= 0 && valueKind && { vote: true }),
      ...(valueKind && {
        slot: () => 1,
        value: ({ value }) => (value === emptyValue ? null : digestOfValue(Number(value))),
      }),
      ...(valueKind === 'value?' && { isEmpty: ({ value }) => value === emptyValue, emptyWord: 'null' }),
    });
    types.set(type, defined);
    return defined;
  }
  return names.map((name) => types.get(name) ?? defineType(name, []));
}

/** A value that may be empty and has a view of its own only reports an earlier vote. */
function supportsValue(fields: SmallMessages[string]): boolean {
  const kinds = Object.values(fields);
  const views = kinds.filter((kind) => kind === 'view' || kind === 'view?');
  return kinds.includes('value') || (kinds.includes('value?') && views.length < 2);
}

function readNames(table: unknown, place: string, max: number): readonly string[] {
  if (!isRecord(table)) fail(`an object for ${place}`, table);
  const names = Object.keys(table);
  if (names.length > max) fail(`at most ${max} names in ${place}`, names.length);
  for (const name of names) {
    if (!/^[a-z]\w{0,23}$/i.test(name)) fail(`a name of up to 24 letters, digits and _ in ${place}`, name);
    if (isBuiltInName(name)) fail(`a name that is not built in, in ${place}`, name);
  }
  return names;
}

/** A new copy of the message, as a handler sees it. */
export function toReceived(messages: SmallMessages, wire: WireMessage): Members {
  const received: Record<string, unknown> = { type: wire.type, from: wire.replica };
  const fields = messages[wire.type] ?? {};
  for (const name in fields) {
    const value = wire[name];
    if (Array.isArray(value)) received[name] = value.map((inner) => toReceived(messages, inner));
    else if (fields[name] === 'view' || fields[name] === 'view?') received[name] = value;
    else received[name] = valueNames[Number(value)] ?? null;
  }
  return received;
}

/**
 * The fields of a new message, as the network carries them. Its lists get their signatures from the inbox.
 */
export function toWireFields(
  messages: SmallMessages,
  type: string,
  given: unknown,
  { inbox, replicas }: { readonly inbox: readonly WireMessage[]; readonly replicas: number },
): Members {
  const fields = messages[type] ?? {};
  // A handler may pass on the fields of a message that it has received.
  checkMembers(
    given,
    [...Object.keys(fields), ...(isRecord(given) && given.type ? ['type', 'from'] : [])],
    type,
  );
  const members: Record<string, unknown> = {};
  for (const name in fields) {
    const kind = fields[name] ?? '';
    const value = given[name];
    const place = `${type}.${name}`;
    if (typeof kind === 'string') {
      members[name] = toWireNumber(kind, value, place);
      continue;
    }
    if (!Array.isArray(value) || value.length > replicas)
      fail(`a list of at most ${replicas} ${kind[0]} messages for ${place}`, value);
    const find = (item: unknown) =>
      findCarried(inbox, (wire) => wire.type === kind[0] && isReceivedAs(messages, wire, item)) ??
      broken(`expected only ${kind[0]} messages as me.got returns them in ${place}, found something else`);
    members[name] = [...value].map(find);
  }
  return members;
}

function toWireNumber(kind: string, value: unknown, place: string): number {
  const isView = kind.startsWith('view');
  const [read, empty] = isView ? [readView, -1] : [readValue, null];
  const isOptional = kind.endsWith('?');
  if (value !== empty) return read(value, isOptional ? `${place} (or ${empty} for none)` : place);
  if (isOptional) return empty ?? emptyValue;
  return read(
    value,
    place.endsWith('.view') ? place : `${place} (declare it as '${kind}?' to allow ${empty})`,
  );
}

export function listCarried(wire: Members): readonly WireMessage[] {
  return Object.values(wire).filter(Array.isArray).flat();
}

/** The first fitting one of these messages and of those that they carry, at any depth. */
function findCarried(
  wires: readonly WireMessage[],
  fits: (wire: WireMessage) => boolean,
): WireMessage | undefined {
  for (const wire of wires) {
    if (fits(wire)) return wire;
    for (const name in wire) {
      const member = wire[name];
      const found = Array.isArray(member) ? findCarried(member, fits) : undefined;
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** The sender and the view are compared first, because that saves most of the copies. */
function isReceivedAs(messages: SmallMessages, wire: WireMessage, given: unknown): boolean {
  if (!isRecord(given) || given.from !== wire.replica) return false;
  return (wire.view === undefined || given.view === wire.view) && isSame(toReceived(messages, wire), given);
}

/** The order of a list does not count, because a handler may have sorted it. */
function isSame(known: unknown, given: unknown): boolean {
  if (Array.isArray(known) && Array.isArray(given))
    return (
      known.length === given.length &&
      known.every((a) => given.some((b) => isSame(a, b))) &&
      given.every((b) => known.some((a) => isSame(a, b)))
    );
  if (!isRecord(known) || !isRecord(given)) return known === given;
  return Object.keys(known).every((name) => isSame(known[name], given[name]));
}

/** True if two messages differ at most in what they carry. */
export function isRepeat(a: WireMessage, b: WireMessage): boolean {
  if (a.replica !== b.replica || a.type !== b.type) return false;
  for (const name in a) if (typeof a[name] === 'number' && a[name] !== b[name]) return false;
  return true;
}

export function hasRepeat(messages: readonly WireMessage[], message: WireMessage): boolean {
  const { replica } = message;
  for (const old of messages) if (old.replica === replica && isRepeat(old, message)) return true;
  return false;
}

export function readView(value: unknown, place: string): number {
  return isCount(value) && value <= maxView
    ? value
    : fail(`a whole number from 0 to ${maxView} for ${place}`, value);
}

export function readValue(value: unknown, place: string): number {
  return value === 'A' || value === 'B' ? valueNames.indexOf(value) : fail(`'A' or 'B' for ${place}`, value);
}
