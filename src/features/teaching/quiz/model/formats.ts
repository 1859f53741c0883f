/** The formats of a quiz, and the settings that the page and the command line share. */
import { isLocalAddress } from '../../../../core/scenario/links/local-address.ts';
import type { Quiz } from '../../../practice/model/quiz.ts';
import { moodleQuiz } from './moodle.ts';
import { printableKey, printableQuiz } from './print.ts';
import { qtiQuiz } from './qti.ts';
import type { QuizSheet } from './sheet.ts';

export interface QuizFormat {
  readonly id: string;
  readonly label: string;
  readonly extension: string;
  readonly write: (sheet: QuizSheet) => string | Uint8Array<ArrayBuffer>;
  /** Absent if a course site keeps the key from the students. */
  readonly writeKey?: (sheet: QuizSheet) => string;
}

export const QUIZ_FORMATS: readonly QuizFormat[] = [
  { id: 'html', label: 'Save to print', extension: 'html', write: printableQuiz, writeKey: printableKey },
  { id: 'moodle', label: 'Save for Moodle', extension: 'xml', write: moodleQuiz },
  { id: 'qti', label: 'Save for Canvas', extension: 'zip', write: qtiQuiz },
];

/** A browser prints the name of an HTML file in its footer, so that name must not reveal the seed. */
export function quizFileName({ protocol, seed }: Quiz, sheet: QuizSheet, { extension }: QuizFormat): string {
  return `${protocol}-quiz-${extension === 'html' ? sheet.id.slice(-8) : seed}.${extension}`;
}

/** `exam.html` has its key in `exam-key.html`. */
export function keyFileName(quizFile: string): string {
  return quizFile.replace(/(\.\w+)?$/, '-key$1');
}

export const DEFAULT_COUNT = 12;
export const MAX_TITLE_LENGTH = 200;
/** Without a seed, one below this is drawn. A fixed one would give every student the key. */
export const DRAWN_SEEDS = 1_000_000_000;

/** The address for a quiz's links. Null if only the teacher's own machine can open this page. */
export function publicAddress(page: Record<'origin' | 'pathname', string>): string | null {
  const address = page.origin + page.pathname;
  return isLocalAddress(address) ? null : address;
}
