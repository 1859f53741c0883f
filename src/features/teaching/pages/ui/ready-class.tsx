/** The classes with which Teach opens: a timetable with a link for each part, and the homework. */

import type { ReactNode } from 'react';
import { listedChallenges } from '../../../course/challenges/ui/contents.ts';
import { readyClasses } from '../../../course/pages/ui/contents.ts';
import type { ClassPart } from '../../../course/path/model/ready-class.ts';
import { listedLessons } from '../../../course/path/ui/contents.ts';
import { routes } from '../../../course/path/ui/routes.ts';

/** A class is left out if it needs a lesson of a lab that has been removed. */
export function ReadyClasses(): ReactNode {
  return readyClasses
    .filter(({ parts }) => parts.every(findListed))
    .map(({ title, parts, homework, file }, index) => (
      <section key={title} className="ready-class">
        <h2>{`${title} in ${minutesOf(parts)} minutes`}</h2>
        <ol className="surface">
          {parts.map((part, at) => (
            <Part
              key={part.id}
              part={part}
              start={minutesOf(parts.slice(0, at))}
              file={file}
              isPrimary={index === 0 && at === 0}
            />
          ))}
          <Row when="Homework" title={homework.title} says={homework.studentsDo}>
            <a className="button" href={routes.assign.hash({ id: homework.id })}>
              Assign
            </a>
          </Row>
        </ol>
      </section>
    ));
}

function findListed({ kind, id }: ClassPart): { readonly title: string } | undefined {
  return (kind === 'lesson' ? listedLessons : listedChallenges).find((item) => item.id === id);
}

function minutesOf(parts: readonly ClassPart[]): number {
  return parts.reduce((sum, { minutes }) => sum + minutes, 0);
}

interface PartProps {
  readonly part: ClassPart;
  readonly start: number;
  readonly file: string | undefined;
  readonly isPrimary: boolean;
}

function Part({ part, start, file, isPrimary }: PartProps): ReactNode {
  const { id, kind, minutes, studentsDo } = part;
  const [main, other] =
    kind === 'lesson'
      ? [
          { label: 'Present', hash: routes.lesson.hash({ lesson: id, present: 1, file }) },
          { label: 'Handout', hash: routes.lesson.hash({ lesson: id, handout: 1 }) },
        ]
      : [
          { label: 'Open', hash: routes.challenge.hash({ id, file }) },
          { label: 'Get the link', hash: routes.assign.hash({ id }) },
        ];
  return (
    <Row when={`${start}–${start + minutes} min`} title={findListed(part)?.title} says={studentsDo}>
      <a className={isPrimary ? 'button primary' : 'button'} href={main.hash}>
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
