/** Finds the students of a class list whom a name or an id may mean. */
import { remembered } from '../../../../../core/kernel/maps/remembered.ts';
import type { Student } from './class-list.ts';
import {
  accentedWords,
  exactKey,
  guessedWords,
  hasOtherAccents,
  mayBeMisread,
  plainWords,
  withoutAccents,
  withUmlautsSpelt,
} from './spelling.ts';

export interface Finder {
  /** Those of the strictest comparison that finds anybody. */
  find(text: string, order?: 'any order'): readonly Student[];
  /** Those who share a part of the name. They are only suggested. */
  similar(text: string): readonly Student[];
  bySiteId(id: string): readonly Student[];
}

interface Comparison {
  keysOf(student: Student): readonly string[];
  keyOf(text: string): string;
}

const MAX_WORDS = 10;
const WITHOUT_SPACES = /^[\p{scx=Han}\p{scx=Hangul}\p{scx=Hiragana}\p{scx=Katakana}]+$/u;
const sortWords = (words: readonly string[]): string => words.toSorted().join(' ');
const joinWords = (text: string): string =>
  accentedWords(withoutAccents(text))
    .join('')
    .replace(/^0+(?=\d)/, '');
const variants = ({ spellings }: Student): readonly string[] => [
  ...spellings,
  ...spellings.map(withUmlautsSpelt),
];

/** From the strictest to the loosest. */
const COMPARISONS: readonly Comparison[] = [
  { keyOf: (text) => exactKey(text).replace(/^#/, ''), keysOf: ({ ids }) => ids.map(exactKey) },
  // With columns for the last and the first name, "Li Yang" is exactly the one whose first name is Li.
  {
    keyOf: exactKey,
    keysOf: ({ spellings }) =>
      spellings.filter((name, at) => at > 0 || !spellings.includes(name.replace(' ', ', '))).map(exactKey),
  },
  {
    keyOf: (text) => accentedWords(text).join(''),
    keysOf: ({ spellings }) => spellings.map(accentedWords).flatMap(rotations),
  },
  {
    keyOf: joinWords,
    keysOf: (student) => [
      ...variants(student).map(plainWords).flatMap(rotations),
      ...student.ids.map(joinWords),
    ],
  },
  {
    keyOf: (text) => sortWords(plainWords(text)),
    keysOf: (student) =>
      [
        ...variants(student).flatMap((name) => [name, ...student.ids.map((id) => `${name} ${id}`)]),
        // A login is often the first part of the mail address.
        ...student.ids.map((id) => id.replace(/@.*/, '')),
      ].map((text) => sortWords(plainWords(text))),
  },
  // The list does not show where the family name ends in 李娜, but "娜 李" does.
  {
    keyOf: (text) => accentedWords(text).toReversed().join(''),
    keysOf: ({ spellings }) => spellings.filter((name) => WITHOUT_SPACES.test(name)).map(exactKey),
  },
];

/** The first comparison in which the order of the names makes no difference. */
const ANY_ORDER = 2;

/** The first comparison that ignores accents. */
const WITHOUT_ACCENTS = 3;

function rotations(words: readonly string[]): readonly string[] {
  return words.slice(0, MAX_WORDS).map((_, at) => [...words.slice(at), ...words.slice(0, at)].join(''));
}

/** Each of the teacher's decisions grades the same class again. */
export const getFinder: (students: readonly Student[]) => Finder = remembered(createFinder);

function createFinder(students: readonly Student[]): Finder {
  const indexes = COMPARISONS.map(({ keyOf, keysOf }) => ({ keyOf, lookUp: indexBy(students, keysOf) }));
  const byWord = indexBy(students, (student) => [
    ...wordsOfName(student),
    ...student.ids.map(joinWords),
    ...logins(student),
  ]);
  const guessed = students.filter(({ isNameGuessed }) => isNameGuessed);
  return {
    find(text, order) {
      for (const [at, { keyOf, lookUp }] of indexes.entries()) {
        if (order !== undefined && at < ANY_ORDER) continue;
        const found = lookUp(keyOf(text)).filter(
          ({ spellings }) => !hasOtherAccents(text, spellings.join(' ')),
        );
        if (found.length === 0) continue;
        // A loose match counts only if no other encoding could make it another student's name.
        return at < WITHOUT_ACCENTS ? found : [...new Set([...found, ...findMisread(text, guessed)])];
      }
      return [];
    },
    similar(text) {
      const words = plainWords(text).slice(0, MAX_WORDS);
      const [rarest = [], second = []] = words
        .map(byWord)
        .filter(({ length }) => length > 0)
        .sort((a, b) => a.length - b.length);
      const candidates = new Set([...rarest.slice(0, MAX_COMPARED), ...second.slice(0, MAX_COMPARED)]);
      const similar = [...candidates].filter((student) => isSimilar(text, student));
      return [...new Set([...similar, ...findMisread(text, guessed)])];
    },
    bySiteId: indexBy(students, ({ siteId = '' }) => [siteId]),
  };
}

/** A large class has many students with one word in their names. */
const MAX_COMPARED = 100;

/** The students whose whole name the text may have, if the list is in another encoding than was guessed. */
export function findMisread(text: string, students: readonly Student[]): readonly Student[] {
  const typed = accentedWords(text).slice(0, 2 * MAX_WORDS);
  const isTyped = (listed: string): boolean => typed.some((word) => mayBeMisread(word, listed));
  const found: Student[] = [];
  for (const student of students) {
    if (student.isNameGuessed && student.spellings.some((name) => guessedWords(name).every(isTyped)))
      found.push(student);
    if (found.length === MAX_COMPARED) break;
  }
  return found;
}

/** True if the text has the student's id or likely login, or if one of the two names is part of the other. */
export function isSimilar(text: string, student: Student): boolean {
  const [typed, listed] = [plainWords(text), wordsOfName(student)];
  const ids = [...student.ids.map(joinWords), ...logins(student)];
  return (
    typed.some((word) => word.length > 2 && ids.includes(word)) ||
    (typed.length > 0 && typed.every((word) => listed.includes(word))) ||
    student.spellings
      .map(plainWords)
      .some((words) => words.length > 0 && words.every((word) => typed.includes(word)))
  );
}

function wordsOfName(student: Student): readonly string[] {
  return variants(student).flatMap(plainWords);
}

/** "aokafor" for Ada Okafor. */
function logins({ spellings }: Student): readonly string[] {
  return spellings
    .map(plainWords)
    .flatMap((words) => (words.length > 1 ? `${words[0]?.[0]}${words.at(-1)}` : []));
}

/** The index is built at the first look-up, because most classes need only the strict comparisons. */
function indexBy(
  students: readonly Student[],
  keysOf: Comparison['keysOf'],
): (key: string) => readonly Student[] {
  let index: Map<string, Student[]> | undefined;
  return (wanted) => {
    if (index === undefined) {
      index = new Map();
      for (const student of students)
        for (const key of new Set(keysOf(student)))
          if (key !== '' && index.get(key)?.push(student) === undefined) index.set(key, [student]);
    }
    return index.get(wanted) ?? [];
  };
}
