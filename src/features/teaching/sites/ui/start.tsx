/** Starts the page inside a SCORM package: it opens the package's course, and reports to the course site. */

import type { ReactNode } from 'react';
import type { SiteParts } from '../../../../app/extensions/extensions.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { challengeCalls } from '../../../course/challenges/ui/calls.ts';
import { type CourseItem, readCourse } from '../../../course/path/model/course.ts';
import { textInLink } from '../../../course/path/model/file-link.ts';
import { parseOutline } from '../../../course/path/model/path.ts';
import { lessonProgress, openStep } from '../../../course/path/ui/lesson-progress.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { DECISIONS } from '../../../practice/model/round.ts';
import { assignedRounds } from '../../../practice/ui/route.ts';
import { isHomeworkText, readHomework } from '../../banks/model/homework.ts';
import { homeworkRoute } from '../../banks/ui/route.ts';
import { readPersonalLink, studentsHash } from '../../keys/model/links.ts';
import { type Replay, withEarlierWork } from './corrected.ts';
import '../../../course/path/ui/built-in.ts';
import { useReported } from '../../../course/path/ui/course-site.ts';
import { readItem } from '../../../course/path/ui/linked.ts';
import { type PackagePart, stepsWithQuestions, type Work } from '../model/work.ts';
import { connect } from './api.ts';
import { PackageHelp } from './package-help.tsx';
import { reportTo } from './report.ts';
import { SiteBar } from './site-bar.tsx';

/** @param file the course, the personal homework or the address of a round, as a link carries it */
export async function startPackage(file: string, engine: EngineApi): Promise<SiteParts> {
  return { barStart: await openMaterial(file, engine), Help: PackageHelp };
}

/** Returns what stands in the bar in place of its links. */
async function openMaterial(file: string, engine: EngineApi): Promise<ReactNode> {
  const text = textInLink(file);
  if (!text.ok) return void location.replace(routes.course.hash({ file }));
  const link = text.value.startsWith('#/practice/') ? readPersonalLink(text.value, assignedRounds) : null;
  if (link?.ok) {
    const round = link.value.personal;
    const hash = studentsHash(round);
    const parts = [
      { id: round.id, asks: Array.from({ length: DECISIONS }, () => true), isRound: true } as const,
    ];
    await startReporting(parts, async (work) => work);
    location.replace(hash);
    return <SiteBar title={round.title} hash={hash} />;
  }
  if (isHomeworkText(text.value)) {
    const homework = readHomework(text.value);
    const hash = homeworkRoute.hash({ file });
    await startReporting([{ id: homework.id, asks: null }], async (work) => work);
    location.replace(hash);
    return <SiteBar title={homework.title} hash={hash} />;
  }
  const { title, language, items } = readCourse(text.value);
  const parts = items.map((item) => ({
    id: item.id,
    asks: item.kind === 'lesson' ? readItem(item, stepsWithQuestions) : null,
  }));
  await startReporting(parts, (work) => updateWork(work, parts, items, engine));
  if (!location.hash.startsWith('#/')) location.replace(firstHash(items, file));
  return <SiteBar title={title} language={language} hash={routes.course.hash({ file })} />;
}

async function startReporting(
  parts: readonly PackagePart[],
  update: (work: Work) => Promise<Work>,
): Promise<void> {
  const site = connect(window);
  if (site === null) return;
  const saver = await reportTo(site, parts, update, location.pathname);
  addEventListener('online', saver.retry);
  addEventListener('beforeunload', (event) => {
    const state = useReported.getState()?.state;
    if (state !== 'saved' && state !== 'no-credit' && state !== 'newer') event.preventDefault();
  });
  const leave = (): void => {
    saver.flush();
    site.finish(performance.now());
  };
  addEventListener('pagehide', leave, { once: true });
  // A page that the browser has kept cannot report any more.
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}

/** If the replay fails, the earlier work stays as it is. */
async function updateWork(
  work: Work,
  parts: readonly PackagePart[],
  items: readonly CourseItem[],
  engine: EngineApi,
): Promise<Work> {
  if (work.earlier === undefined) return work;
  const replay: Replay = async (text, seed, turns) => {
    const standing = await challengeCalls(engine)
      .playChallenge(text, seed, turns)
      .catch(() => null);
    return standing === null || 'problem' in standing ? null : standing;
  };
  const own = items.filter(({ kind, text }) => kind === 'challenge' && text !== null);
  return withEarlierWork(
    work,
    parts,
    own.map((item) => readItem(item, readChallenge)),
    replay,
  );
}

/** A single lesson opens at its first open step. */
function firstHash([item, second]: readonly CourseItem[], file: string): string {
  if (item === undefined || second !== undefined) return routes.course.hash({ file });
  if (item.kind === 'challenge') return routes.challenge.hash({ id: item.id, file });
  const step = openStep(lessonProgress()[item.id], readItem(item, parseOutline).steps) ?? undefined;
  return routes.lesson.hash({ lesson: item.id, step, file });
}
