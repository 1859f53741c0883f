/** The screen behind the link "Teach": ready classes, the teacher's tools, and the outline of the course. */

import { ChevronDown } from 'lucide-react';
import { Figure } from '../../../../app/parts/cards.tsx';
import { IndexScreen } from '../../../../app/parts/index-screen.tsx';
import { formatCount } from '../../../../core/text/names.ts';
import { scoreWords } from '../../../course/challenges/model/score.ts';
import { type ListedChallenge, listedChallenges } from '../../../course/challenges/ui/contents.ts';
import { type LessonGroup, unitEntries } from '../../../course/pages/ui/course.ts';
import type { ListedLesson } from '../../../course/path/model/path.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { deckRoute } from '../../../deck/ui/route.ts';
import { ReadyClasses } from './ready-class.tsx';
import { Examples, Tools } from './teach-ways.tsx';
import '../../../../app/widgets/controls.css';
import '../../../course/pages/ui/folded-rows.css';
import './teach.css';

export function TeachScreen() {
  return (
    <IndexScreen
      navPage="teach"
      says="Start with a ready class, or make your own. Your students only need a link."
      action={
        <div className="actions">
          <a className="button large" href={deckRoute.hash()}>
            Record your own lecture
          </a>
          <a className="button large" href="#/manual/teach/classroom">
            Read the teacher’s guide
          </a>
        </div>
      }
    >
      <ReadyClasses />
      <Tools />
      <Syllabus />
      <Examples />
    </IndexScreen>
  );
}

const KINDS = { introduction: '', core: 'Core: ', optional: 'Optional: ', chapter: '' };

/** One line for each unit of Learn. It unfolds to the lessons and to the homework. */
function Syllabus() {
  return (
    <section className="syllabus">
      <h2>The whole course</h2>
      <div className="folded-rows surface">
        {unitEntries().map((unit) => (
          <Folded key={unit.id} {...unit} />
        ))}
        <p className="hint">
          Students see the same outline under Learn. The times are estimates for one student, so allow more
          for a discussion in class.
        </p>
      </div>
    </section>
  );
}

function Folded({ id, kind, title, figure, lessons: entries }: LessonGroup) {
  const lessons = entries.map(({ outline }) => outline);
  const minutes = lessons.reduce((sum, lesson) => sum + lesson.minutes, 0);
  const homework = listedChallenges.filter((challenge) =>
    lessons.some((lesson) => lesson.id === challenge.lesson),
  );
  return (
    <details>
      <summary className="flex-line">
        <Figure>{figure}</Figure>
        <span className="flex-fill flex-column">
          <strong>{title}</strong>
          <span className="muted">
            {KINDS[kind]}
            {formatCount(lessons.length, 'lesson')} in {formatCount(minutes, 'minute')}
            {homework.length > 0 && `, ${formatCount(homework.length, 'challenge')}`}
          </span>
        </span>
        <ChevronDown size={16} />
      </summary>
      <ul>
        {lessons.map((lesson) => (
          <LessonRow key={lesson.id} {...lesson} />
        ))}

        {homework.map((challenge) => (
          <ChallengeRow key={challenge.id} {...challenge} />
        ))}
      </ul>
      <a className="button" href={routes.assign.hash({ id: `unit-${id}` })}>
        Assign this unit
      </a>
    </details>
  );
}

function LessonRow({ id, title, says, minutes }: ListedLesson) {
  return (
    <li>
      <a href={routes.lesson.hash({ lesson: id })}>{title}</a>
      <span className="muted">{says}</span>
      <span className="hint">{formatCount(minutes, 'minute')}</span>
      <span className="actions">
        <a className="pill" href={routes.lesson.hash({ lesson: id, present: 1 })}>
          Present
        </a>
        <a className="pill" href={routes.lesson.hash({ lesson: id, handout: 1 })}>
          Print
        </a>
        <a className="pill" href={routes.assign.hash({ id })}>
          Assign
        </a>
      </span>
    </li>
  );
}

function ChallengeRow({ id, title, says, level, par }: ListedChallenge) {
  return (
    <li>
      <a href={routes.challenge.hash({ id })}>{title}</a>
      <span className="muted">{says}</span>
      <span className="hint">{`Homework: ${level}, ${scoreWords(par)}`}</span>
      <span className="actions">
        <a className="pill" href={routes.assign.hash({ id })}>
          Assign
        </a>
      </span>
    </li>
  );
}
