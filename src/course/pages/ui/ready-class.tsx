/** The class with which Teach opens: a timetable with a link for each part, and the homework with its key. */

import type { ReactNode } from 'react';
import { routes } from '../../../app/routes/routes.ts';
import { listedChallenges } from '../../challenges/ui/contents.ts';
import { CLASS_PARTS, type ClassPart, HOMEWORK } from '../../path/model/ready-class.ts';
import { listedLessons } from '../../path/ui/contents.ts';
import { classFile } from './contents.ts';

export function ReadyClass(): ReactNode {
  const homework = listedChallenges.find(({ id }) => id === HOMEWORK.id);
  return (
    <section className="ready-class">
      <h2>{`Byzantine fault tolerance in ${minutesOf(CLASS_PARTS)} minutes`}</h2>
      <ol className="surface">
        {CLASS_PARTS.map((part, at) => (
          <Part key={part.id} part={part} start={minutesOf(CLASS_PARTS.slice(0, at))} />
        ))}
        <Row when="Homework" title={homework?.title} says={homework?.says}>
          <a className="button" href={routes.assign.hash({ id: HOMEWORK.id })}>
            Assign
          </a>
          <a className="button" href="#/teach/grade?key">
            Answer key
          </a>
        </Row>
      </ol>
    </section>
  );
}

function minutesOf(parts: readonly ClassPart[]): number {
  return parts.reduce((sum, { minutes }) => sum + minutes, 0);
}

function Part({ part, start }: { readonly part: ClassPart; readonly start: number }): ReactNode {
  const { id, kind, minutes, studentsDo } = part;
  const listed = (kind === 'lesson' ? listedLessons : listedChallenges).find((item) => item.id === id);
  const [main, other] =
    kind === 'lesson'
      ? [
          { label: 'Present', hash: routes.lesson.hash({ lesson: id, present: 1, file: classFile }) },
          { label: 'Handout', hash: routes.lesson.hash({ lesson: id, handout: 1 }) },
        ]
      : [
          { label: 'Open', hash: routes.challenge.hash({ id, file: classFile }) },
          { label: 'Get the link', hash: routes.assign.hash({ id }) },
        ];
  return (
    <Row when={`${start}–${start + minutes} min`} title={listed?.title} says={studentsDo}>
      <a className={start === 0 ? 'button primary' : 'button'} href={main.hash}>
        {main.label}
      </a>
      <a className="button" href={other.hash}>
        {other.label}
      </a>
    </Row>
  );
}

interface RowProps {
  readonly when: string;
  readonly title: string | undefined;
  readonly says: string | undefined;
  readonly children: ReactNode;
}

function Row({ when, title, says, children }: RowProps): ReactNode {
  return (
    <li>
      <span className="muted">{when}</span>
      <span className="flex-column">
        <strong>{title}</strong>
        <span className="muted">{says}</span>
      </span>
      <span className="actions">{children}</span>
    </li>
  );
}
