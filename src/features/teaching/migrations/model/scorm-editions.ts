/**
 * The editions in the data of a course site. A teacher may update a package in the middle of a term, so work
 * is scored on the course as it was in each edition in which it was done.
 */
import { EDITION } from '../../../../core/scenario/edition.ts';
import {
  ADDED_IN_EDITION,
  isBuiltInLesson,
  releasedSteps,
} from '../../../course/migrations/model/released-steps.ts';

export interface WorkEditions {
  /** The edition in which it was begun, if that is an earlier one. Edition 3 did not write its number. */
  readonly edition?: number;
  /** The last edition in which such work was continued. Editions up to 6 did not write this. */
  readonly continued?: number;
}

interface Part {
  readonly id: string;
  readonly asks: readonly (boolean | null)[] | null;
}

/** @param hasProgress whether the text names any lesson or challenge */
export function readEditions(text: string, parts: readonly Part[], hasProgress: boolean): WorkEditions {
  // Up to edition 6, a package wrote its edition only if it had a lesson of edition 3.
  const unwritten = parts.some(({ id }) => releasedSteps(id, 3) !== undefined) ? 3 : 6;
  const edition = readNumber(text, 'edition') ?? unwritten;
  const continued = readNumber(text, 'continued');
  return {
    ...(hasProgress && hasBuiltInLesson(parts) && edition < EDITION && { edition }),
    ...(continued !== undefined && { continued }),
  };
}

export function namesNewerEdition(text: string): boolean {
  return ['edition', 'continued'].some((name) => (readNumber(text, name) ?? 0) > EDITION);
}

/** The words from which `readEditions` reads them again. */
export function writeEditions(
  { edition = EDITION, continued }: WorkEditions,
  parts: readonly Part[],
  hasProgress: boolean,
): readonly string[] {
  const words: string[] = [];
  if (hasProgress && hasBuiltInLesson(parts) && edition > 3) words.push(`edition=${edition}`);
  if (continued !== undefined) words.push(`continued=${continued}`);
  return words;
}

/** From now on, earlier work is scored on today's course too. */
export function markContinued<Work extends WorkEditions>(work: Work): Work {
  return work.edition === undefined ? work : { ...work, continued: EDITION };
}

/** Work that names no later edition may have been continued up to edition 6. */
export function listEditions({ edition = EDITION, continued }: WorkEditions): readonly number[] {
  if (continued === undefined) return [edition, Math.max(edition, 6)];
  const later = Array.from({ length: EDITION - 6 }, (_, at) => 7 + at);
  return [edition, ...later.filter((other) => other > edition && other <= continued)];
}

/** The parts of the package as they were in each of the work's editions. */
export function listCourses(parts: readonly Part[], work: WorkEditions): readonly (readonly Part[])[] {
  return listEditions(work).map((edition) => asReleased(parts, edition));
}

function asReleased(parts: readonly Part[], edition: number): readonly Part[] {
  const released = parts.flatMap((part) => {
    if ((ADDED_IN_EDITION.get(part.id) ?? 0) > edition) return [];
    const steps = releasedSteps(part.id, edition);
    if (steps === undefined) return part;
    return { ...part, asks: [...steps].map((step) => (step === '-' ? null : step === '?')) };
  });
  // A teacher may have replaced the whole package.
  return released.length > 0 ? released : parts;
}

function hasBuiltInLesson(parts: readonly Part[]): boolean {
  return parts.some(({ id }) => isBuiltInLesson(id));
}

function readNumber(text: string, name: string): number | undefined {
  const digits = new RegExp(` ${name}=(\\d+)`).exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}
