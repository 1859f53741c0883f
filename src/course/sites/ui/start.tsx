/** Starts the page inside a SCORM package: it opens the package's course, and reports to the course site. */
import { type ReactNode, useSyncExternalStore } from 'react';
import { routes } from '../../../app/routes/routes.ts';
import { counted } from '../../../core/text/names.ts';
import { readCourse } from '../../path/model/course.ts';
import { textInLink } from '../../path/model/file-link.ts';
import { lessonProgress, openStep } from '../../path/ui/lesson-progress.ts';
import '../../path/ui/built-in.ts';
import { readItem } from '../../path/ui/linked.ts';
import { asksOf, type Part } from '../model/work.ts';
import { connect } from './api.ts';
import { type Reported, reportTo } from './report.ts';
import './site-bar.css';

/** Null without a site. */
let reported: Reported | null = null;
const changes = new EventTarget();

/**
 * @param file the course, as a link carries it
 * @returns what stands in the bar in place of its links
 */
export function startPackage(file: string): ReactNode {
  const text = textInLink(file);
  if (!text.ok) return void location.replace(routes.course.hash({ file }));
  const { title, items } = readCourse(text.value);
  const parts = items.map((item) => ({
    id: item.id,
    asks: item.kind === 'lesson' ? readItem(item, asksOf) : null,
  }));
  const site = connect(window);
  if (site !== null) {
    reportTo(site, parts, (now) => {
      reported = now;
      changes.dispatchEvent(new Event('change'));
    });
    addEventListener('pagehide', () => site.finish(performance.now()), { once: true });
    // A page that the browser has kept cannot report any more.
    addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
  }
  if (!location.hash.startsWith('#/')) location.replace(firstHash(parts, file));
  return <SiteBar title={title} hash={routes.course.hash({ file })} />;
}

/** A single lesson opens at its first open step. */
function firstHash([part, second]: readonly Part[], file: string): string {
  if (part === undefined || second !== undefined) return routes.course.hash({ file });
  if (part.asks === null) return routes.challenge.hash({ id: part.id, file });
  const step = openStep(lessonProgress()[part.id], part.asks.length) ?? undefined;
  return routes.lesson.hash({ lesson: part.id, step, file });
}

function SiteBar({ title, hash }: { readonly title: string; readonly hash: string }) {
  const now = useSyncExternalStore(subscribe, () => reported);
  return (
    <div className="site-bar">
      <a href={hash}>{title}</a>
      <span role="status">{statusWords(now)}</span>
    </div>
  );
}

function subscribe(onChange: () => void): () => void {
  changes.addEventListener('change', onChange);
  return () => changes.removeEventListener('change', onChange);
}

function statusWords(now: Reported | null): string {
  if (now === null) return 'No course site answers, so no score is reported.';
  if (!now.isSaved) return 'The course site did not save your last step.';
  const score = `${now.status === 'incomplete' ? 'Saved' : 'Done and saved'}: ${now.score} of 100 points`;
  const { length } = now.leftOut;
  return length === 0
    ? score
    : `${score}. Hand in ${counted(length, 'challenge')} yourself: the site is full.`;
}
