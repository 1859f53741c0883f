/** The end of a unit or a chapter: what each lesson taught, what was missed, and where to practise. */

import { termHash } from '../../../../app/format/glossary.ts';
import { Breadcrumbs } from '../../../../app/parts/breadcrumbs.tsx';
import { Cards } from '../../../../app/parts/cards.tsx';
import { CORE_ENDING, summaryHash } from '../../path/model/curriculum.ts';
import { stepsOnPath } from '../../path/model/step-path.ts';
import { lessonDetails } from '../../path/ui/details.ts';
import { missedSteps } from '../../path/ui/lesson-progress.ts';
import { routes } from '../../path/ui/routes.ts';
import { keepFormulasWhole } from '../../script/model/caption.ts';
import { type LessonEntry, type LessonGroup, OPTIONAL_TOPICS } from './course.ts';
import { challengesAfter, exercisesAfter } from './entries.ts';
import { sequelsOf } from './learning-paths.ts';
import { PathStop } from './stop.tsx';
import './learn.css';

interface ChapterEndProps {
  readonly group: LessonGroup;
  /** The group after it, among the units or among the chapters. */
  readonly next: LessonGroup | undefined;
}

export function ChapterEnd({ group, next }: ChapterEndProps) {
  const { title, says, lessons } = group;
  const onward = onwardLink(group, next);
  const challenges = challengesAfter(lessons);
  const sequels = sequelsOf(lessons);
  return (
    <main className="reading chapter-end" ref={enterAtTop} tabIndex={-1}>
      <header className="index-head">
        <div>
          <Breadcrumbs navPage="learn" here="Summary" />
          <h1>{title}</h1>
          <p className="lead">Review the main ideas of these lessons, and then put them to use.</p>
        </div>
        <a className="button large primary" href={onward.hash}>
          {onward.label}
        </a>
      </header>
      {sequels.length > 0 && (
        <section>
          <h2>The story goes on</h2>
          <Cards entries={sequels} isLarge />
        </section>
      )}
      <section>
        <h2>
          What to remember <small className="pill">{says}</small>
        </h2>
        <div className="cards large">
          {lessons.map((lesson) => (
            <Summary key={lesson.outline.id} {...lesson} />
          ))}
        </div>
      </section>
      <Missed lessons={lessons} />
      {challenges.length > 0 && (
        <section>
          <h2>Challenges</h2>
          <Cards entries={challenges} />
        </section>
      )}
      <section>
        <h2>Play and practise</h2>
        <Cards entries={exercisesAfter(lessons)} />
      </section>
    </main>
  );
}

/** Optional topics have no order, so the learner chooses the next one. */
function onwardLink(group: LessonGroup, next: LessonGroup | undefined): { label: string; hash: string } {
  const first = next?.lessons[0];
  if (first !== undefined && next?.kind !== 'optional')
    return { label: `Next: ${next?.title}`, hash: first.hash };
  if (group.kind === 'chapter') return { label: 'Go to the challenges', hash: '#/challenges' };
  if (group.kind === 'core') return { label: 'To the ending', hash: summaryHash(CORE_ENDING) };
  return { label: 'Choose an optional topic', hash: OPTIONAL_TOPICS };
}

/** Learn is the same screen, so its scrolled position would stay. */
export function enterAtTop(main: HTMLElement | null): void {
  main?.querySelector('header')?.scrollIntoView({ block: 'end' });
  main?.focus({ preventScroll: true });
}

function Summary({ outline: { id, title, steps } }: LessonEntry) {
  return (
    <article className="surface box">
      <h3>{title}</h3>
      <p className="flex-fill">{keepFormulasWhole(lessonDetails[id]?.summary ?? '')}</p>
      <ul className="chapter-terms flex-row" aria-label="Terms">
        <li className="hint" aria-hidden>
          Terms
        </li>
        {[...new Set(stepsOnPath(steps).flatMap(({ terms }) => terms))].map((term) => (
          <li key={term} className="flex-line">
            <a className="link is-short" href={termHash(term)}>
              <span className="pill">{term}</span>
            </a>
          </li>
        ))}
      </ul>
    </article>
  );
}

function Missed({ lessons }: Pick<LessonGroup, 'lessons'>) {
  const missed = lessons.flatMap(({ outline, hash, title, done }, at) => [
    ...missedSteps(outline).map((step) => ({
      hash: routes.lesson.hash({ lesson: outline.id, step: step.id }),
      mark: at + 1,
      title: step.title,
      state: 'wrong answer',
    })),
    ...(done ? [] : [{ hash, mark: at + 1, title, state: 'not finished' }]),
  ]);
  return (
    <section className="surface box">
      <h2>What is left to do</h2>
      {missed.length === 0 && <p>You have finished every lesson, and have no wrong answers to revisit.</p>}
      <ul>
        {missed.map((stop) => (
          <PathStop key={stop.hash} {...stop} />
        ))}
      </ul>
    </section>
  );
}
