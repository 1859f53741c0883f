/**
 * Gives copies of a program the same fingerprint, whatever their layout, comments and names. Honest students
 * also submit equal code: the starting code, or the one obvious short solution. So a program gets a
 * fingerprint only if it adds enough to the code that everybody was given.
 */
import { createHash } from 'node:crypto';

/** Programs are compared by their sequences of this many tokens. */
const SEQUENCE_TOKENS = 6;
/** About five lines of new code contain this many new sequences. */
const MIN_NEW_SEQUENCES = 50;
/** With less new code, the comments must be equal too, and must contain this many new words. */
const MIN_NEW_WORDS = 5;
/** What most programs contain was probably handed out, provided that at least this many contain it. */
const MIN_MAJORITY = 4;

const COMMENT = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g;
/** Formatters change quotes, commas and semicolons, so these are not tokens. */
const TOKEN = /[\p{L}\p{N}_$]+|[^\s'"`,;]/gu;
const NAME = /^[\p{L}_$]/u;

interface Program {
  readonly tokens: readonly string[];
  readonly sequences: ReadonlySet<string>;
  readonly commentWords: ReadonlySet<string>;
}

export interface GivenCode {
  /** Starting code, hints and model solutions. */
  readonly texts: readonly string[];
  /** False if the teacher may have handed out more, or if the obvious solution is unknown. */
  readonly isComplete: boolean;
}

/** Returns one fingerprint for each text. It is empty if an equal text would not be suspicious. */
export function computeFingerprints(texts: readonly string[], given: GivenCode): readonly string[] {
  const programs = texts.map(parseProgram);
  const known = new Set([
    ...given.texts.flatMap((text) => [...parseProgram(text).sequences, ...listWords(text)]),
    ...(given.isComplete ? [] : listCommonParts(programs)),
  ]);
  const countNew = (parts: ReadonlySet<string>): number =>
    [...parts].filter((part) => !known.has(part)).length;
  return programs.map(({ tokens, sequences, commentWords }) => {
    if (countNew(sequences) >= MIN_NEW_SEQUENCES) return digest(numberNames(tokens));
    return countNew(commentWords) >= MIN_NEW_WORDS ? digest([...numberNames(tokens), ...commentWords]) : '';
  });
}

/** True if the two differ at most in their layout, comments and names. */
export function isSameCode(a: string, b: string): boolean {
  const normalise = (text: string): string => numberNames(parseProgram(text).tokens).join(' ');
  return normalise(a) === normalise(b);
}

function parseProgram(text: string): Program {
  const tokens: readonly string[] = text.replace(COMMENT, ' ').match(TOKEN) ?? [];
  // Renaming a variable does not make the code around it new.
  const shape = tokens.map((token, at) => (NAME.test(token) && tokens[at - 1] !== '.' ? '_' : token));
  const sequences = shape
    .slice(SEQUENCE_TOKENS - 1)
    .map((_, at) => shape.slice(at, at + SEQUENCE_TOKENS).join(' '));
  const comments = text.match(COMMENT)?.join(' ') ?? '';
  return { tokens, sequences: new Set(sequences), commentWords: new Set(listWords(comments)) };
}

function listWords(text: string): readonly string[] {
  return text.toLowerCase().match(/\p{L}+/gu) ?? [];
}

function listCommonParts(programs: readonly Program[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const { sequences, commentWords } of programs)
    for (const part of [...sequences, ...commentWords]) counts.set(part, (counts.get(part) ?? 0) + 1);
  return [...counts].flatMap(([part, count]) =>
    count >= MIN_MAJORITY && 2 * count > programs.length ? part : [],
  );
}

/** Replaces each name with the rank of its first appearance. */
function numberNames(tokens: readonly string[]): readonly string[] {
  const names = [...new Set(tokens.filter((token) => NAME.test(token)))];
  const numbers = new Map(names.map((name, at) => [name, `#${at}`]));
  return tokens.map((token) => numbers.get(token) ?? token);
}

function digest(tokens: readonly string[]): string {
  return createHash('sha256').update(tokens.join(' ')).digest('hex');
}
