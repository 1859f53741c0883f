/** The lessons of a unit or a chapter: as an open card, or folded into one row. */
import { Check, ChevronDown, Flag, Table2 } from 'lucide-react';
import { Figure } from '../../../../app/parts/cards.tsx';
import { labEntries } from '../../../../app/routes/lab-entries.ts';
import { chapterNumber } from '../../migrations/model/chapters.ts';
import type { LessonEntry, LessonGroup } from './course.ts';
import { PathStop } from './stop.tsx';

interface GroupProps {
  readonly group: LessonGroup;
  /** The lesson that the screen's main button opens. */
  readonly next: LessonEntry | undefined;
}

export function GroupCard({ group, next }: GroupProps) {
  return (
    <section className="chapter surface box">
      <Figure>{group.figure}</Figure>
      <h3>{group.title}</h3>
      <p className="hint">{group.says}</p>
      <LessonList group={group} next={next} />
    </section>
  );
}

/** A topic that the learner has begun starts unfolded, until it is finished. */
export function FoldedGroup({ group, next }: GroupProps) {
  const isUnderWay = !group.done && group.lessons.some(({ isBegun }) => isBegun);
  return (
    <details open={isUnderWay}>
      <summary className="flex-line">
        <span className="flex-fill flex-column">
          <strong>{group.title}</strong>
          <span className="muted">{group.says}</span>
        </span>
        {group.done && <Check className="topic-done" size={20} aria-hidden />}
        <ChevronDown size={16} />
      </summary>
      <LessonList group={group} next={next} />
    </details>
  );
}

export function LessonList({ group: { lessons, endHash }, next }: GroupProps) {
  const labs = labEntries.filter((lab) =>
    lessons.some(({ outline }) => chapterNumber(outline) === lab.chapter),
  );
  return (
    <ol>
      {lessons.map((lesson, at) => (
        <PathStop key={lesson.outline.id} {...lesson} mark={at + 1} isNext={lesson.hash === next?.hash} />
      ))}
      {labs.map((lab) => (
        <PathStop key={lab.hash} hash={lab.hash} title={lab.name} state="lab" mark={<Table2 size={16} />} />
      ))}
      <PathStop hash={endHash} title="Summary and practice" state="" mark={<Flag size={16} />} />
    </ol>
  );
}
