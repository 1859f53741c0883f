/**
 * The screen behind the link "Learn": the introduction, the core course, the optional topics, and where to go
 * on. `#/learn/3` shows one chapter instead, and an address that ends in `/end` sums up a unit or a chapter,
 * or is an ending.
 */

import { Check } from 'lucide-react';
import { Cards, Figure } from '../../../../app/parts/cards.tsx';
import { IndexScreen } from '../../../../app/parts/index-screen.tsx';
import { ProtocolCards, protocolEntries } from '../../../../app/parts/protocol-entries.tsx';
import { UnknownAddress } from '../../../../app/routes/unknown-address.ts';
import { usePath } from '../../../../app/routes/use-route.ts';
import { usePage, useUi } from '../../../../app/store/hooks/use-store.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { lazyScreen } from '../../../../app/widgets/lazy-part.tsx';
import { challengeProgress, solvedChallenges } from '../../challenges/ui/challenge-progress.ts';
import { figureEntries } from '../../figures/ui/entries.tsx';
import { BANKS, CORE_ENDING, SEQUEL, summaryHash } from '../../path/model/curriculum.ts';
import { KeptWhere } from '../../path/ui/kept-where.tsx';
import { hasNewerProgress, lessonProgress } from '../../path/ui/lesson-progress.ts';
import { chapterFigures } from './chapter-figures.tsx';
import {
  chapterEntries,
  coreLessons,
  type LessonEntry,
  type LessonGroup,
  lastLessonId,
  lessonToResume,
  OPTIONAL_TOPICS,
  summariseLessons,
  unitEntries,
} from './course.ts';
import { EraseButton } from './erase-button.tsx';
import { exercises } from './exercises.ts';
import { learningPathEntries } from './learning-paths.ts';
import { FoldedGroup, GroupCard } from './lesson-group.tsx';
import { OpenFile } from './open-button.tsx';
import './folded-rows.css';
import './learn.css';

const ChapterEnd = lazyScreen(() => import('./chapter-end.tsx'), 'ChapterEnd');
const ChapterScreen = lazyScreen(() => import('./chapter-screen.tsx'), 'ChapterScreen');
const EndingScreen = lazyScreen(() => import('./ending.tsx'), 'EndingScreen');
const WhereNext = lazyScreen(() => import('./where-next.tsx'), 'WhereNext');

export function LearnScreen() {
  // An import changes what is done.
  useUi((state) => state.notices.progress);
  const hash = usePath();
  const ending = [CORE_ENDING, SEQUEL.ending].find((id) => summaryHash(id) === hash);
  if (ending !== undefined) return <EndingScreen key={hash} id={ending} />;
  const units = unitEntries();
  const chapters = chapterEntries();
  const asked = hash.replace(/^#\/learn\/?/, '');
  const chapter = chapters.find(({ id }) => id === asked);
  const ended = [...units, ...chapters].find(({ endHash }) => endHash === hash);
  const isKnown = asked === '' || hash === OPTIONAL_TOPICS || chapter !== undefined || ended !== undefined;
  if (!isKnown) return <UnknownAddress />;
  if (chapter) return <ChapterScreen key={hash} chapter={chapter} />;
  if (ended === undefined) return <Overview units={units} />;
  if (ended.kind === 'introduction') return <WhereNext />;
  const groups = ended.kind === 'chapter' ? chapters : units;
  return <ChapterEnd key={hash} group={ended} next={groups[groups.indexOf(ended) + 1]} />;
}

function Overview({ units }: { readonly units: readonly LessonGroup[] }) {
  const ofKind = (kind: LessonGroup['kind']) => units.filter((unit) => unit.kind === kind);
  const introduction = ofKind('introduction').flatMap(({ lessons }) => lessons);
  const next = lessonToResume() ?? undefined;
  const main = mainLink(units, next);
  return (
    <IndexScreen
      navPage="learn"
      hasParts
      says="Each lesson explains one idea with a real run."
      action={
        <a className="button large primary" href={main.hash}>
          {main.label}
        </a>
      }
    >
      <nav className="protocol-links actions flex-row" aria-label="Protocols">
        <span className="muted">Protocols:</span>
        {protocolEntries.map(({ hash, title }) => (
          <a key={hash} className="pill" href={hash}>
            {title}
          </a>
        ))}
      </nav>
      {introduction.map((lesson) => (
        <Introduction key={lesson.hash} {...lesson} />
      ))}
      <section>
        <h2>
          The core course <small className="pill">{summariseLessons(coreLessons())}</small>
        </h2>
        <div className="cards core-course">
          {ofKind('core').map((unit) => (
            <GroupCard key={unit.id} group={unit} next={next} />
          ))}
        </div>
        <a className="core-ending card surface box" href={summaryHash(CORE_ENDING)}>
          <strong>The ending</strong>
          <span>Look back on your attacks, and then audit three banks that you have not seen.</span>
        </a>
      </section>
      {exercises.length > 0 && (
        <section className="learn-practice">
          <h2>Practise</h2>
          <Cards entries={exercises.map(({ card }) => card)} />
        </section>
      )}
      <OptionalTopics topics={ofKind('optional')} next={next} />
      <section>
        <h2>Play with a figure</h2>
        <Cards isLarge entries={figureEntries} />
      </section>
      <ProtocolCards />
      <Footer />
    </IndexScreen>
  );
}

export function mainLink(
  units: readonly LessonGroup[],
  next: LessonEntry | undefined,
): { label: string; hash: string } {
  if (isEndingNext(units)) return { label: 'Continue with the ending', hash: summaryHash(CORE_ENDING) };
  if (next !== undefined) return { label: `Continue with ${next.name}`, hash: next.hash };
  const lessons = units.flatMap((unit) => unit.lessons);
  const [first] = lessons;
  if (first !== undefined && !lessons.some(({ isBegun }) => isBegun))
    return { label: 'Start learning', hash: first.hash };
  if (units.some(({ kind, done }) => kind === 'optional' && !done))
    return { label: 'Choose an optional topic', hash: OPTIONAL_TOPICS };
  return { label: 'Continue with the challenges', hash: '#/challenges' };
}

/** The ending follows the core, but does not interrupt an optional topic that the learner is working on. */
function isEndingNext(units: readonly LessonGroup[]): boolean {
  const lastId = lastLessonId();
  const current = units.find(({ lessons }) => lessons.some(({ outline }) => outline.id === lastId));
  const isInTopic = current?.kind === 'optional' && !current.done;
  const solved = solvedChallenges();
  return !isInTopic && coreLessons().every(({ done }) => done) && BANKS.some((id) => !solved.includes(id));
}

function Introduction({ hash, title, says, state, done }: LessonEntry) {
  return (
    <a className="introduction card surface box" href={hash}>
      <Figure>{chapterFigures[0]}</Figure>
      <span className="flex-column">
        <strong>{title}</strong>
        <span>{says}</span>
        <span className="actions">
          <span className="pill">{state || 'Introduction'}</span>
        </span>
      </span>
      {done && <Check className="card-done" size={20} aria-hidden />}
    </a>
  );
}

interface TopicsProps {
  readonly topics: readonly LessonGroup[];
  readonly next: LessonEntry | undefined;
}

function OptionalTopics({ topics, next }: TopicsProps) {
  const isAsked = usePath() === OPTIONAL_TOPICS;
  return (
    <section className="topics" {...(isAsked && { ref: enter, tabIndex: -1 })}>
      <h2>Optional topics</h2>
      <div className="folded-rows surface">
        {topics.map((topic) => (
          <FoldedGroup key={topic.id} group={topic} next={next} />
        ))}
        <p className="actions">
          <span className="muted">Or follow a path through one subject:</span>
          {learningPathEntries().map(({ hash, title, says }) => (
            <a key={hash} className="pill" href={hash} title={says}>
              {title}
            </a>
          ))}
        </p>
      </div>
    </section>
  );
}

/** The next Tab leads to the first topic. */
function enter(topics: HTMLElement | null): void {
  topics?.scrollIntoView({ block: 'start' });
  topics?.focus({ preventScroll: true });
}

function Footer() {
  const page = usePage();
  const hasProgress =
    Object.keys(lessonProgress()).length + challengeProgress().games.length > 0 ||
    exercises.some(({ isBegun }) => isBegun?.());
  return (
    <div className="learn-foot cards large">
      <section className="surface box">
        <h2>Your progress</h2>
        <p>
          <KeptWhere what="Your progress" isMade={hasProgress} /> Export it to keep a copy, or to add it to
          your progress in another browser. On a shared computer, erase it before you leave.
        </p>
        {hasNewerProgress() && (
          <p>A newer version of this page has saved progress here, which only that version can show.</p>
        )}
        <OpenFile label="Import" kind="progress" after={<EraseButton />}>
          <Button look="large" onClick={async () => (await import('./open-file.ts')).saveProgress(page)}>
            Export
          </Button>
        </OpenFile>
      </section>
      <section className="surface box">
        <h2>Glossary</h2>
        <p>
          The <a href="#/terms">glossary</a> defines each term and links to a run that illustrates it.
        </p>
      </section>
      <section className="surface box">
        <h2>Licence</h2>
        <p>
          The texts of the lessons and challenges are under{' '}
          <a href="https://creativecommons.org/licenses/by/4.0/" target="_blank" rel="noopener license">
            CC BY 4.0
          </a>
          . You may copy and change them if you credit Quorumscope. You can download their files under{' '}
          <a href="#/teach">Teach</a>.
        </p>
      </section>
    </div>
  );
}
