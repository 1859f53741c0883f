/** The address of a lesson. */

import { isEmbedded } from '../../../../app/routes/embed.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { arrangeLessons, SEQUEL, summaryHash } from '../../path/model/curriculum.ts';
import { OWN } from '../../path/model/custom-file.ts';
import { type Cue, type LessonOutline, type LessonRef, parseOutline } from '../../path/model/path.ts';
import { firstPosition, pathPositions } from '../../path/model/step-path.ts';
import { useReported } from '../../path/ui/course-site.ts';
import { type LessonHeading, lessonHeadings } from '../../path/ui/headings.ts';
import { progressOf } from '../../path/ui/lesson-progress.ts';
import { findLinkedItem, type InCourse } from '../../path/ui/linked.ts';
import { routes } from '../../path/ui/routes.ts';
import type { Press } from './frame.tsx';

export interface LessonPlace {
  readonly outline: LessonOutline;
  readonly ref: LessonRef;
  /** Its position, counted from 1. The address has its id. */
  readonly step: number;
  readonly presenting: boolean;
  readonly cue: Cue;
  /** In the speaker's window, the name of the window that it drives. */
  readonly speaker: string | undefined;
  readonly isHandout: boolean;
  /** The text of a teacher's lesson or course, as the address carries it. */
  readonly file: string | undefined;
  readonly course: InCourse | null;
}

export function parseLessonPlace(hash: string): LessonPlace | Problem {
  const read = routes.lesson.read(hash);
  if (!read?.ok) return { problem: read?.problem ?? 'expected the id of a lesson, found none' };
  const { lesson, step: namedId, n, seed, present, speaker, handout, file } = read.value;
  const { beat, line, choice, guess, did, ran } = read.value;
  const found = findLinkedItem({ kind: 'lesson', id: lesson }, file, parseOutline);
  if ('problem' in found) return found;
  const { read: outline, course } = found;
  const { length } = outline.steps;
  // In a released link, a beat or an answer without a step belongs to the id 1, which may have moved since.
  const hasCue = (beat ?? line ?? choice ?? guess ?? did ?? ran) !== undefined;
  const id = namedId ?? (hasCue ? 1 : undefined);
  const step =
    id === undefined
      ? firstPosition(outline.steps)
      : outline.steps.findIndex((candidate) => candidate.id === id) + 1;
  if (step === 0) return { problem: `expected a step from 1 to ${length}, found ${id}` };
  const ref = {
    lesson: outline.id,
    ...(n !== undefined && { replicas: n }),
    ...(seed !== undefined && { seed }),
  };
  const [presenting, isHandout] = [present !== undefined, handout !== undefined];
  const cue = { step, beat, line, choice, guess, did, ran: ran !== undefined };
  return { outline, ref, step, presenting, cue, speaker, isHandout, file, course };
}

/** Steps replace each other in the browser's history, so that its Back leaves the lesson. */
export function replacePlace(place: LessonPlace, cue?: Cue): void {
  location.replace(hashOfPlace(place, cue));
}

export function hashOfPlace(place: LessonPlace, cue: Cue = { step: place.step }): string {
  const { ref, presenting, speaker, isHandout, file, course } = place;
  const { replicas: n, seed } = ref;
  const lesson = file !== undefined && course === null ? OWN : ref.lesson;
  const { beat, line, choice, guess, did } = cue;
  const handout = isHandout ? 1 : undefined;
  return routes.lesson.hash({
    lesson,
    step: stepId(place, cue.step),
    n,
    seed,
    beat,
    line,
    present: presenting ? 1 : undefined,
    choice,
    guess,
    did,
    ran: cue.ran ? 1 : undefined,
    speaker: presenting ? speaker : undefined,
    handout,
    file,
  });
}

export function stepId({ outline }: LessonPlace, position: number): number {
  return outline.steps[position - 1]?.id ?? position;
}

/**
 * How full each step of the path is in the progress bar. A step off the path has no place in the bar, which
 * then shows the steps that are done.
 * @param share of the open step
 */
export function progressShares(place: LessonPlace, share: number): readonly number[] {
  const { outline, ref, step } = place;
  const path = pathPositions(outline.steps);
  if (path.includes(step))
    return path.map((position) => (position === step ? share : Number(position < step)));
  const outcomes = progressOf(ref);
  return path.map((position) => Number(outcomes[stepId(place, position)] !== undefined));
}

/** The main button at the end of a lesson. */
export function lastButton(place: LessonPlace): Press {
  const { outline, presenting, course } = place;
  // A package on a course site holds no ending, and a lecture goes on to the next lesson.
  const showsEnding = !presenting && !isEmbedded() && useReported.getState() === null;
  if (showsEnding && outline.id === SEQUEL.lessons.at(-1) && (course?.isSequel ?? true))
    return { label: 'To the ending', act: () => location.assign(summaryHash(SEQUEL.ending)) };
  if (course !== null) {
    const { label, hash } = course.next;
    const staysPresented = presenting && routes.lesson.read(hash) !== null;
    return { label, act: () => location.assign(staysPresented ? hash.replace('?', '?present=1&') : hash) };
  }
  const isOpen = ({ id }: LessonHeading): boolean => id === outline.id;
  const unit = arrangeLessons(lessonHeadings).find(({ lessons }) => lessons.some(isOpen));
  if (unit === undefined || isEmbedded())
    return {
      label: 'Start again',
      act: () => replacePlace({ ...place, step: firstPosition(outline.steps) }),
    };
  // A lecture skips the summaries, which show one learner's progress.
  const lessons = presenting ? lessonHeadings : unit.lessons;
  const next = findNextInSequel(outline.id) ?? lessons[lessons.findIndex(isOpen) + 1];
  if (next === undefined) {
    const label = unit.kind === 'introduction' ? 'Where to go next' : 'Summary';
    return { label, act: () => location.assign(summaryHash(unit.id)) };
  }
  const hash = routes.lesson.hash({ lesson: next.id, present: presenting ? 1 : undefined });
  return { label: 'Next lesson', act: () => location.assign(hash) };
}

function findNextInSequel(id: string): LessonHeading | undefined {
  const position = SEQUEL.lessons.indexOf(id);
  if (position < 0) return undefined;
  return lessonHeadings.find((heading) => heading.id === SEQUEL.lessons[position + 1]);
}
