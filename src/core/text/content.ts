/** Describes the command `say`, whose content may hold any value. A certificate reads as its signers. */
import type { SimCommand } from '../kernel/commands/types.ts';
import { isDigest, isRecord } from '../kernel/form.ts';
import { truncate } from './lies.ts';
import { endpointNames, shortDigest } from './names.ts';

type Members = Readonly<Record<string, unknown>>;

/** "R3 makes up a message for R1, R2: VOTE (view 2, for request 1 of c0)" */
export function sayWords({ replica, to, content }: SimCommand & { readonly do: 'say' }): string {
  const isQuoted = content.type === 'REQUEST' || (content.replica ?? replica) !== replica;
  const verb = isQuoted ? 'passes on a message to' : 'makes up a message for';
  const words = isQuoted ? contentWords(content) : truncate(recordWords(content));
  return `R${replica} ${verb} ${endpointNames(to)}: ${words}`;
}

/** Any message with its fields and its signer. */
export function contentWords(message: unknown): string {
  return truncate(valueWords(message));
}

function recordWords({ type, replica: _signer, signature: _signature, ...fields }: Members): string {
  // A proposal names its request twice: by its digest, and in full.
  const words = [...new Set(Object.entries(fields).map(([name, value]) => fieldWords(name, value)))];
  return [typeof type === 'string' && type, words.length > 0 && `(${words.join(', ')})`]
    .filter(Boolean)
    .join(' ');
}

function fieldWords(name: string, value: unknown): string {
  if (name === 'digest' || name === 'request') return `for ${value === null ? 'nothing' : valueWords(value)}`;
  return `${name} ${valueWords(value)}`;
}

function valueWords(value: unknown): string {
  if (Array.isArray(value)) return listWords(value);
  if (isRecord(value)) return listWords([value]);
  if (isDigest(value)) return shortDigest(value);
  return String(value ?? 'none')
    .slice(0, 40)
    .replace(/^(c\d+)\/(\d+)$/, 'request $2 of $1');
}

/** Equal messages are written once: "VOTE (view 2) by R3, R3, R0". */
function listWords(list: readonly unknown[]): string {
  const signers = new Map<string, readonly number[]>();
  for (const item of list) {
    const words = isRecord(item) ? recordWords(item) : valueWords(item);
    const signer = isRecord(item) && typeof item.replica === 'number' ? [item.replica] : [];
    signers.set(words, [...(signers.get(words) ?? []), ...signer]);
  }
  const parts = [...signers].map(([words, who]) =>
    who.length === 0 ? words : `${words} by ${endpointNames(who)}`,
  );
  return parts.join(' and ') || 'none';
}
