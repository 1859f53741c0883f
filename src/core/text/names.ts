/**
 * Names, counts and lists, the parts of every sentence. A replica is R2 and a client c0. The locale is fixed,
 * so every machine writes the same. Text that enters a hash is not made here.
 */
// biome-ignore-all lint/style/noRestrictedGlobals: Intl gets a fixed locale, and no hash covers this text.
import type { Digest, ReplicaId } from '../kernel/ids.ts';
import type { Weighed } from '../kernel/members.ts';

export { fieldName } from '../kernel/ids.ts';

// Each is made at its first use, because a replica's worker seldom needs one.
let lists: Intl.ListFormat | undefined;
let numbers: Intl.NumberFormat | undefined;
let plurals: Intl.PluralRules | undefined;

/** Only numbers are replicas. Strings, such as clients, stay as they are. */
export function endpointName(end: number | string): string {
  return typeof end === 'number' ? `R${end}` : end;
}

/** "R0, R2 and R3"; "nobody" for an empty list. */
export function endpointNames(ends: readonly (number | string)[]): string {
  return ends.length === 0 ? 'nobody' : joinWithAnd(ends.map(endpointName));
}

/** "a, b and c". British English has no comma before "and". */
export function joinWithAnd(parts: readonly string[]): string {
  lists ??= new Intl.ListFormat('en-GB');
  return lists.format(parts);
}

/** "led by R1", "led by R0 and R3", "without a leader" */
export function ledBy(leaders: readonly ReplicaId[]): string {
  return leaders.length === 0 ? 'without a leader' : `led by ${endpointNames(leaders)}`;
}

export function shortDigest(digest: Digest | null): string {
  return digest === null ? 'none' : digest.slice(0, 4);
}

/** "12,345.5" */
export function groupDigits(value: number | bigint): string {
  numbers ??= new Intl.NumberFormat('en-GB', { maximumFractionDigits: 20, signDisplay: 'negative' });
  return numbers.format(value);
}

/** The form of a word that goes with a count: "link" or "links", "is" or "are". */
export function plural(count: number, singular: string, many = `${singular}s`): string {
  plurals ??= new Intl.PluralRules('en-GB');
  return plurals.select(count) === 'one' ? singular : many;
}

/** "1 link", "4 links". */
export function formatCount(count: number, singular: string, many = `${singular}s`): string {
  return `${groupDigits(count)} ${plural(count, singular, many)}`;
}

/** "2 equal replies". Where one reply is enough, it equals no other: "1 reply". */
export function repliesWords(count: number | string, needed: number, { weights }: Weighed = {}): string {
  if (weights !== undefined) return `equal replies worth ${count}`;
  return `${count} ${plural(needed, 'reply', 'equal replies')}`;
}

/** "Four", for the beginning of a sentence; digits from eight on. */
export function numberWord(count: number): string {
  return ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven'][count] ?? String(count);
}

/** "PREPAREs", "REPLIES", "STATUSes" */
export function pluralOf(type: string): string {
  if (type.endsWith('S')) return type.endsWith('IES') ? type : `${type}es`;
  // READY is no noun.
  return /[^AEIOUD]Y$/.test(type) ? `${type.slice(0, -1)}IES` : `${type}s`;
}

/** Capitalises a text that begins a sentence. The name of a client stays as it is. */
export function sentenceCase(text: string): string {
  return /^c\d/.test(text) ? text : `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}

/** Gives a text the capital and the full stop that it may lack. */
export function wholeSentence(text: string): string {
  return withFullStop(sentenceCase(text.trim()));
}

export function withFullStop(text: string): string {
  return text === '' || /[.!?]$/.test(text) ? text : `${text}.`;
}

/** "election timer", "second copy’s election timer". A name such as the paper's "timeoutPropose" stays. */
export function timerName(timer: string): string {
  const name = timer
    .replace(/^twin\//, 'second copy’s ')
    .replace('idle-', '')
    .replace(/\btimeout([A-Z][a-z]+)$/, (_, step: string) => `${step.toLowerCase()} timeout`)
    .replace(/\bovertime$/, 'mining')
    .replace(/\bagain$/, 'resend');
  return name.includes('timeout') ? name : `${name} timer`;
}
