/** The lessons of one chapter, for an address such as `#/learn/3`. Learn lists them under several units. */
import { Breadcrumbs } from '../../../../app/parts/breadcrumbs.tsx';
import { enterAtTop } from './chapter-end.tsx';
import type { LessonGroup } from './course.ts';
import { LessonList } from './lesson-group.tsx';

export function ChapterScreen({ chapter }: { readonly chapter: LessonGroup }) {
  const next = chapter.lessons.find(({ done }) => !done);
  return (
    <main className="reading own-course chapter-end" ref={enterAtTop} tabIndex={-1}>
      <header className="index-head">
        <div>
          <Breadcrumbs navPage="learn" here={`Chapter ${chapter.id}`} />
          <h1>{chapter.title}</h1>
          <p className="lead">{chapter.says}</p>
        </div>
        {next && (
          <a className="button large primary" href={next.hash}>
            {chapter.lessons.some(({ isBegun }) => isBegun) ? 'Continue' : 'Start'}
          </a>
        )}
      </header>
      <div className="chapter surface box">
        <LessonList group={chapter} next={next} />
      </div>
    </main>
  );
}
