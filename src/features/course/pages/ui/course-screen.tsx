/** The first page of a teacher's course: its words, its lessons and challenges, and what is done. */

import { Flag } from 'lucide-react';
import { useReadRoute } from '../../../../app/routes/use-route.ts';
import { useTitle } from '../../../../app/widgets/use-title.ts';
import { formatCount } from '../../../../core/text/names.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { readChallenge } from '../../challenges/model/challenge.ts';
import { scoreWords } from '../../challenges/model/score.ts';
import { savedProgress, solvedChallenges } from '../../challenges/ui/challenge-progress.ts';
import { player } from '../../challenges/ui/student.ts';
import { NotOpen } from '../../frame/ui/frame.tsx';
import { type Course, type CourseItem, readCourse } from '../../path/model/course.ts';
import { isSequel, SEQUEL, summaryHash } from '../../path/model/curriculum.ts';
import { textInLink } from '../../path/model/file-link.ts';
import { parseOutline } from '../../path/model/path.ts';
import { stepsOnPath } from '../../path/model/step-path.ts';
import { KeptWhere } from '../../path/ui/kept-where.tsx';
import { lessonProgress, openStep } from '../../path/ui/lesson-progress.ts';
import { routes } from '../../path/ui/routes.ts';
import '../../path/ui/built-in.ts';
import { readItem } from '../../path/ui/linked.ts';
import { toProblem } from '../../script/model/mistake.ts';
import { PathStop } from './stop.tsx';
import './learn.css';

export function CourseScreen() {
  const read = useReadRoute(routes.course);
  const page = read?.ok ? coursePage(read.value.file) : { problem: read?.problem ?? '' };
  if ('problem' in page) return <NotOpen navPage="learn" what="course" problem={page.problem} />;
  return <FirstPage {...page} />;
}

function FirstPage({ title, says, paragraphs, licence, language, items, stops }: CoursePage) {
  useTitle(title, language);
  const next = stops.find(({ done }) => !done);
  const count = stops.filter(({ done }) => done).length;
  const ending = isSequel(items) && player.site === null ? summaryHash(SEQUEL.ending) : null;
  return (
    <main className="reading own-course">
      <header className="index-head">
        <div lang={language}>
          <h1>{title}</h1>
          <p className="lead">{says}</p>
        </div>
        {next && (
          <a className="button large primary" href={next.hash}>
            {count === 0 ? 'Start' : 'Continue'}
          </a>
        )}
        {!next && ending && (
          <a className="button large primary" href={ending}>
            To the ending
          </a>
        )}
      </header>
      {[...new Set(paragraphs)].map((text) => (
        <p key={text} lang={language}>
          {text}
        </p>
      ))}
      <section className="chapter surface box">
        <h2>{`${count} of ${stops.length} done`}</h2>
        <ol>
          {stops.map((stop, at) => (
            <PathStop key={stop.hash} {...stop} mark={at + 1} isNext={stop === next} />
          ))}
          {ending && (
            <PathStop hash={ending} title="Ending and homework" state="" mark={<Flag size={16} />} />
          )}
        </ol>
      </section>
      <p className="hint">
        {player.site === null && <KeptWhere what="Your progress" isMade={count > 0} />}{' '}
        {licence && (
          <>
            Licence: <span lang={language}>{licence}</span>
          </>
        )}
      </p>
    </main>
  );
}

interface Stop {
  readonly hash: string;
  readonly title: string;
  readonly language?: string | undefined;
  readonly state: string;
  readonly done: boolean;
}

interface CoursePage extends Course {
  readonly stops: readonly Stop[];
}

/**
 * A teacher's course, with what this browser has done of it.
 * @param file the address's `file=`
 */
export function coursePage(file: string): CoursePage | Problem {
  const text = textInLink(file);
  if (!text.ok) return { problem: text.problem };
  try {
    const course = readCourse(text.value);
    const stops = course.items.map((item) =>
      (item.kind === 'lesson' ? lessonStop : challengeStop)(item, file),
    );
    return { ...course, stops };
  } catch (error) {
    return toProblem(error);
  }
}

function lessonStop(item: CourseItem, file: string): Stop {
  const { id, title, language, minutes, steps } = readItem(item, parseOutline);
  const step = openStep(lessonProgress()[id], steps);
  const path = stepsOnPath(steps);
  const position = path.findIndex((other) => other.id === step) + 1;
  const open = position === 1 ? formatCount(minutes, 'minute') : `step ${position} of ${path.length}`;
  return {
    hash: routes.lesson.hash({ lesson: id, step: step ?? undefined, file }),
    title,
    language,
    state: `Lesson, ${step === null ? 'done' : open}`,
    done: step === null,
  };
}

function challengeStop(item: CourseItem, file: string): Stop {
  const { id, title, language, par } = readItem(item, readChallenge);
  const best = savedProgress(id)?.best;
  const yours = best === undefined ? '' : `your best: ${scoreWords(best)}, `;
  return {
    hash: routes.challenge.hash({ id, file }),
    title,
    language,
    state: `Challenge, ${yours}par: ${scoreWords(par)}`,
    done: solvedChallenges().includes(id),
  };
}
