/**
 * Finds the names in a sentence, and the marks that they point at. The names of one sentence narrow each
 * other: "R1 holds A" points at the A of R1, and not at every A.
 */

import type { Endpoint } from '../../../../../core/kernel/ids.ts';
import { isArticle } from '../../../script/model/caption.ts';
import { ON_ITS_WAY, type PictureMark } from './marks.ts';

export interface NameInText {
  readonly at: number;
  readonly text: string;
  /** Its entry in {@link PictureMark.names}. */
  readonly name: string;
  /** It can only mean a mark, as "R1" or "PREPARE" do. "leader" or "vote" may be meant in general. */
  readonly isExact: boolean;
}

export interface ResolvedName extends NameInText {
  readonly marks: readonly PictureMark[];
}

/** A caption can name the values A to H. */
export const LETTERS = 8;

const QUOTED = /[“"„«]([^“”"„«»]{1,40})[”"“»]/g;
const NUMBERED =
  /(?<![\p{L}\d])(?:[Ss]lot|[Bb]lock|[Aa]ccount|[Rr]ound|[Ee]poch|[Vv]iew|[Hh]eight) \d+[′″‴]?/gu;
/** The end of a hash, such as 9c62, is no word. */
const WORD = /\b[A-Za-z][A-Za-z\d]*(?:-[A-Za-z]+)*/g;
/** A role means certain replicas only after one of these words. */
const BEFORE_ROLE = /\b(?:the|this|these|their|its|all|both|each|every|are) (?:new |lying |other )?$/i;
/** After these words, a type that is not drawn means a missing message, or the type in general. */
const BEFORE_GENERAL = /\b(?:no|without|an?|each|every|any) $/i;
/** "The ledger" is the whole system, and not the state of a replica. */
const BEFORE_SYSTEM = /\b(?:the|this) $/i;
/** "R1 holds 3 PREPAREs" means the messages to R1. */
const BEFORE_RECEIVED = /\b(?:holds?|has|got|gets?) (?:\d+|an?|the|too few) $/;

/** @param types the protocol's types of message, which are names also while none is drawn */
export function findNames(
  text: string,
  marks: readonly PictureMark[],
  types: readonly string[],
): NameInText[] {
  const kinds = new Map(marks.flatMap(({ names, kind }) => names.map((name) => [name, kind] as const)));
  const found: NameInText[] = [];
  const add = ({ index: at, 0: whole }: RegExpExecArray, name: string | undefined, isExact: boolean) => {
    const isFree = found.every(
      (other) => at >= other.at + other.text.length || at + whole.length <= other.at,
    );
    if (name !== undefined && isFree) found.push({ at, text: whole, name, isExact });
  };
  for (const match of text.matchAll(QUOTED)) if (kinds.has(match[1] ?? '')) add(match, match[1], true);
  for (const match of text.matchAll(NUMBERED)) {
    const name = match[0].toLowerCase();
    if (kinds.has(name) || /^(slot|block)/.test(name)) add(match, name, true);
  }
  for (const match of text.matchAll(/on (?:its|their) way/g)) add(match, ON_ITS_WAY, false);
  for (const match of text.matchAll(WORD)) {
    const [word, before] = [match[0], text.slice(0, match.index)];
    if (word === 'A' && isArticle(text, match.index)) continue;
    if (word === 'ledger' && BEFORE_SYSTEM.test(before)) continue;
    const exact = /^([Rc]\d+|[A-H])$/.test(word)
      ? word
      : singularForms(word).find((singular) => types.includes(singular));
    const forms = [word === 'I' ? '' : word, ...(word.length > 1 ? singularForms(word.toLowerCase()) : [])];
    const plain = forms.find(
      (form) =>
        kinds.has(form) && (kinds.get(form) !== 'endpoint' || form === 'client' || BEFORE_ROLE.test(before)),
    );
    const isType = exact !== undefined && types.includes(exact);
    if (isType && !kinds.has(exact) && BEFORE_GENERAL.test(before)) continue;
    const operator = /^[A-Z][a-z]/.test(word) && kinds.get(word) === 'endpoint' ? word : undefined;
    add(match, exact ?? operator ?? plain, (exact ?? operator) !== undefined);
  }
  return found.sort((a, b) => a.at - b.at);
}

function singularForms(word: string): readonly string[] {
  const endings = [
    [/s$/, ''],
    [/e[sd]$/, ''],
    [/ies$/, 'y'],
    [/^propos(es?|ed)$/, 'proposal'],
  ] as const;
  return [word, ...endings.map(([ending, singular]) => word.replace(ending, singular))];
}

/**
 * @param isStrict a name gets no marks if the others exclude all. Otherwise they narrow it only as far as
 * some are left.
 */
export function resolveNames(
  text: string,
  names: readonly NameInText[],
  marks: readonly PictureMark[],
  isStrict = false,
): ResolvedName[] {
  const named = names.map((name) => ({
    ...name,
    marks: marks.filter((mark) => mark.names.includes(name.name)),
  }));
  // A letter or a firm does not narrow the other names.
  const ownersOf = (some: readonly ResolvedName[]) =>
    some
      .flatMap(({ name, marks }) => (/^[A-Z]\D*$/.test(name) ? [] : marks))
      .flatMap(({ kind, owners }) => (kind === 'endpoint' ? owners : []));
  const after = (word: string) =>
    ownersOf(
      named.filter(({ at }) => new RegExp(`\\b${word} ([Rc]\\d+(, | and ))*$`).test(text.slice(0, at))),
    );
  const [owners, from, to] = [ownersOf(named), after('from'), after('to')];
  const isAmong = (ends: readonly Endpoint[], end?: Endpoint) =>
    ends.length === 0 || ends.some((endpoint) => endpoint === end);
  const belongs = ({ kind, owners: own }: PictureMark): boolean => {
    if (kind !== 'message') return owners.length === 0 || own.some((end) => owners.includes(end));
    return from.length + to.length > 0
      ? isAmong(from, own[0]) && isAmong(to, own[1])
      : isAmong(owners, own[0]);
  };
  const letters = names.map(({ name }) => name).filter(isLetter);
  // "R2 proposes B" does not point at its proposals of A.
  const fitsValues = ({ kind, names: own }: PictureMark): boolean =>
    kind !== 'message' ||
    letters.length === 0 ||
    own.filter(isLetter).every((letter) => letters.includes(letter));
  return named.map((name) => {
    const byKind = [...new Set(name.marks.map(({ kind }) => kind))].map((kind) => {
      const all = name.marks.filter((mark) => mark.kind === kind && (name.isExact || fitsValues(mark)));
      if (kind === 'endpoint' || kind === 'card') return all;
      const received = all.filter((mark) => kind === 'message' && isAmong(owners, mark.owners[1]));
      if (kind === 'message' && BEFORE_RECEIVED.test(text.slice(0, name.at))) return received;
      const own = all.filter(belongs);
      // An ordinary word points only at what the sentence's replicas have.
      const fallback = isStrict ? [] : received.length > 0 || !name.isExact ? received : all;
      return sharedWith(named, own.length > 0 ? own : fallback);
    });
    // A value or a vote is where it is held. Only while nobody holds it, it is in the messages.
    const held = byKind.flat().filter(({ kind }) => kind !== 'message');
    const isValue =
      /^([A-Z]|vote)$/.test(name.name) && !held.some(({ label }) => label === 'vote') && held.length > 0;
    return { ...name, marks: isValue ? held : byKind.flat() };
  });
}

export function isLetter(name: string): boolean {
  return /^[A-Z]$/.test(name);
}

/** Those of some marks that have the most names of the sentence: "A in slot 1" is not every A. */
function sharedWith(names: readonly NameInText[], marks: readonly PictureMark[]): readonly PictureMark[] {
  const said = [...new Set(names.map(({ name }) => name))];
  const counts = marks.map((mark) => said.filter((name) => mark.names.includes(name)).length);
  const max = counts.reduce((a, b) => Math.max(a, b), 0);
  return marks.filter((_, index) => counts[index] === max);
}
