/**
 * The editor: a file's text beside what students will see. The text is the only model. The engine plays it
 * whenever the writer rests.
 */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { Breadcrumbs } from '../../../../app/parts/breadcrumbs.tsx';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { useSize } from '../../../../app/widgets/use-size.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { formatCount } from '../../../../core/text/names.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { scoreWords } from '../../../course/challenges/model/score.ts';
import { beatAtLine, readLesson } from '../../../course/lessons/model/lesson.ts';
import { paddedText, readCourse } from '../../../course/path/model/course.ts';
import { forLecturer, OWN } from '../../../course/path/model/custom-file.ts';
import type { CourseFile } from '../../../course/path/model/path.ts';
import { draftHash, isKept, readBackup, saveEdit } from '../../../course/path/ui/drafts.ts';
import { readItem } from '../../../course/path/ui/linked.ts';
import { PREVIEW, type Solved } from '../../../course/path/ui/preview.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { type Edit, type Writing, withHeadLine, withSolution } from '../model/edits.ts';
import {
  kindOfDraft,
  lineAt,
  parseLanguage,
  parseTitle,
  partAt,
  splitSections,
  startOfLine,
  stepAt,
} from '../model/places.ts';
import {
  findNearestPicture,
  type PictureNote,
  type Review,
  type ReviewFinding,
  solutionLines,
  toFinding,
} from '../model/review.ts';
import { editorCalls } from './calls.ts';
import { HandOut } from './hand-out.tsx';
import { Insert } from './insert.tsx';
import { describeKey } from './manual.ts';
import { applyTo, readTextArea, selectRange, TextPane } from './text-pane.tsx';
import { TrySeeds } from './try-seeds.tsx';
import '../../../course/path/ui/built-in.ts';
import { Check, CircleAlert, TriangleAlert } from 'lucide-react';
import { Button, LinkButton } from '../../../../app/widgets/button.tsx';

const MAX_SHOWN = 3;

const LAPTOP = 960;
/** A narrower pane shows what a phone shows. */
const MIN_WIDTH = 520;

const REST_MS = 400;

export function Editor({ draft }: { readonly draft: CourseFile }) {
  const area = useRef<HTMLTextAreaElement>(null);
  const [selection, setSelection] = useState({ from: 0, to: 0 });
  const writing = useMemo((): Writing => ({ text: draft.text, ...selection }), [draft.text, selection]);
  const { review, hash, isBusy, hasMistake } = useReview(writing);
  // An edit in another tab moves the selection along with the text, without an event.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the selection is read from the text area.
  useEffect(() => {
    if (area.current !== null)
      setSelection({ from: area.current.selectionStart, to: area.current.selectionEnd });
  }, [draft.text]);
  const write = ({ text, from, to }: Writing) => {
    saveEdit({ id: draft.id, text });
    setSelection({ from, to });
  };
  const change = (editOf: (now: Writing) => Edit) => {
    if (area.current === null) return;
    applyTo(area.current, editOf(readTextArea(area.current)));
    write(readTextArea(area.current));
  };
  const go = ({ line }: ReviewFinding) => {
    const { from, to } = lineAt(writing.text, startOfLine(writing.text, line));
    if (area.current !== null) selectRange(area.current, from, to);
  };
  const mend = (finding: ReviewFinding) => {
    go(finding);
    change((now) => withHeadLine(now, finding.mend ?? ''));
  };
  const keep = ({ turns, score }: Solved) => {
    change((now) => withHeadLine(now, `par: ${scoreWords(score)}`));
    change((now) => withSolution(now, solutionLines(turns)));
  };
  const language = parseLanguage(writing.text);
  const byName = hasMistake || isBusy ? null : challengeByName(writing);
  return (
    <main className="write has-cards" data-busy={isBusy}>
      <h1 className="visually-hidden">
        Write: <span lang={language}>{parseTitle(writing.text)}</span>
      </h1>
      <Breadcrumbs
        navPage="teach"
        up={{ label: 'Your drafts', hash: routes.write.hash() }}
        here={parseTitle(writing.text)}
        language={language}
      >
        <HandOut text={writing.text} review={isBusy ? null : review} />
      </Breadcrumbs>
      <section className="write-file surface box" aria-label="Text">
        <Insert writing={writing} apply={(edit) => change(() => edit)} />
        <TextPane area={area} text={writing.text} findings={review?.findings ?? []} onWrite={write} />
        <Help {...writing} isKept={isKept(draft.id)} />
        {review !== null && <PictureDetails review={review} writing={writing} />}
        <Backup id={draft.id} text={writing.text} />
        <Findings review={review} onGo={go} onMend={mend} />
      </section>
      <Shown hash={hash} isOld={hasMistake} onKeep={keep}>
        {byName !== null && <TrySeeds key={byName} text={byName} />}
      </Shown>
    </main>
  );
}

/** The challenge at the caret, if it has `seed: by name`. */
function challengeByName({ text, from }: Writing): string | null {
  const { kind, item } = partAt(text, from);
  if (kind !== 'challenge') return null;
  try {
    const own = item === 0 ? { line: 0, text } : readCourse(text).items[item - 1];
    if (!own?.text) return null;
    const file = paddedText(own.text, own.line);
    return readChallenge({ id: '', text: file }).seed === 'by name' ? file : null;
  } catch {
    return null;
  }
}

/** The preview stays at the last text that had no mistake. */
function useReview(writing: Writing) {
  const [rested, rest] = useState(writing);
  const [hash, setHash] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => rest(writing), REST_MS);
    return () => clearTimeout(timer);
  }, [writing]);
  const { text, from } = rested;
  const { value: review, loading } = useAsk(text, (engine) => reviewDraft(engine, text));
  const hasMistake = review?.findings.some(({ kind }) => kind === 'mistake') ?? false;
  useEffect(() => {
    if (!loading && !hasMistake) setHash(previewHash(text, from));
  }, [text, from, loading, hasMistake]);
  return { review, hash, hasMistake, isBusy: loading || text !== writing.text };
}

function Help({ text, from, isKept }: Writing & { readonly isKept: boolean }) {
  const { key } = lineAt(text, from);
  const meaning = key && describeKey(partAt(text, from).kind, key);
  return (
    <p className="write-help hint">
      {meaning && <b>{key}: </b>}
      {meaning || `Click a line to see what it means.${isKept ? ' This browser keeps your draft.' : ''}`}
    </p>
  );
}

/** Says what the picture of the caption nearest to the caret keeps and leaves out. */
function PictureDetails({ review, writing }: { readonly review: Review; readonly writing: Writing }) {
  const caretLine = writing.text.slice(0, writing.from).split('\n').length;
  const picture = findNearestPicture(review, caretLine);
  if (picture === undefined) return null;
  return (
    <p className="write-details hint">
      The picture of line {picture.line} has these {picture.text}.
    </p>
  );
}

function Backup({ id, text }: CourseFile): ReactNode {
  const backup = readBackup(id);
  if (backup === null || backup === text) return null;
  return (
    <LinkButton onClick={() => location.assign(draftHash(backup))}>
      Open the text from before your last large deletion
    </LinkButton>
  );
}

interface ShownProps {
  readonly hash: string | null;
  readonly isOld: boolean;
  readonly onKeep: (solved: Solved) => void;
  /** Stands at the end of the header. */
  readonly children: ReactNode;
}

function Shown({ hash, isOld, onKeep, children }: ShownProps) {
  const [solved, setSolved] = useState<(Solved & { readonly hash: string | null }) | null>(null);
  useEffect(() => {
    // The cast holds because only `notifyEditor` sends this event.
    const hear = (event: Event) => setSolved({ ...(event as CustomEvent<Solved>).detail, hash });
    addEventListener(PREVIEW, hear);
    return () => removeEventListener(PREVIEW, hear);
  }, [hash]);
  const keep = (solution: Solved) => {
    onKeep(solution);
    setSolved(null);
  };
  return (
    <section className="write-preview surface box" aria-label="Preview" data-old={isOld}>
      <header className="actions">
        <h2 className="flex-fill">
          {isOld ? 'Correct the mistake to update the preview' : 'What students see'}
        </h2>
        {solved?.hash === hash && (
          <Button look="primary" onClick={() => keep(solved)}>
            Keep my moves as the solution
          </Button>
        )}
        {children}
      </header>
      {hash === null ? (
        <EmptyState>The preview appears once the file has been checked and has no mistakes.</EmptyState>
      ) : (
        <Preview hash={hash} />
      )}
    </section>
  );
}

/** The students' own screen in a frame. It has the width of a small laptop, and is scaled to fit. */
function Preview({ hash }: { readonly hash: string }) {
  const [box, frame] = [useRef<HTMLDivElement>(null), useRef<HTMLIFrameElement>(null)];
  const { width = 0 } = useSize(box) ?? {};
  const scale = width < MIN_WIDTH ? 1 : Math.min(1, width / LAPTOP);
  const address = new URL(hash, location.href).href;
  const [first] = useState(address);
  // A new `src` would add to the browser's history.
  useEffect(() => frame.current?.contentWindow?.location.replace(address), [frame, address]);
  return (
    <div ref={box} className="write-frame">
      <iframe
        ref={frame}
        name={PREVIEW}
        title="What students see"
        src={first}
        onLoad={({ currentTarget }) => currentTarget.contentDocument?.documentElement.classList.add(PREVIEW)}
        style={{ width: `${100 / scale}%`, height: `${100 / scale}%`, transform: `scale(${scale})` }}
      />
    </div>
  );
}

/** Has the engine play a draft. */
export async function reviewDraft(engine: EngineApi, text: string): Promise<Review> {
  const kind = kindOfDraft(text);
  if (kind !== 'course') return editorCalls(engine).reviewFile(kind, text);
  try {
    const { items } = readCourse(text);
    const findings: ReviewFinding[] = [];
    const pictures: PictureNote[] = [];
    for (const item of items) {
      const file = readItem(item, (unchanged) => unchanged);
      if (item.text === null) continue;
      const own = await editorCalls(engine).reviewFile(item.kind, file.text);
      findings.push(...own.findings.map((finding) => ({ ...finding, line: item.line + finding.line })));
      pictures.push(...(own.pictures ?? []).map((note) => ({ ...note, line: item.line + note.line })));
    }
    const count = (singular: string): string =>
      formatCount(items.filter((item) => item.kind === singular).length, singular);
    const says = `No mistakes were found in ${count('lesson')} and ${count('challenge')}.`;
    return { findings, says, pictures };
  } catch (error) {
    return { findings: [toFinding('mistake', error)], says: '' };
  }
}

/** @param text has no mistake */
export function previewHash(text: string, caret: number): string {
  const file = encodeLink(forLecturer(text)) ?? '';
  const part = partAt(text, caret);
  const item = (part.item > 0 && readCourse(text).items[part.item - 1]) || { ...part, id: OWN, text };
  const { kind, id } = item;
  if (kind !== 'lesson')
    return kind === 'course' ? routes.course.hash({ file }) : routes.challenge.hash({ id, file });
  const position = stepAt(text, caret);
  const step = item.text === null ? undefined : readLesson(item.text).steps[position - 1];
  const linesBelowTitle = text.slice(splitSections(text, part)[position]?.from, caret).split('\n').length - 1;
  const beat = step ? beatAtLine(step, step.section.line + linesBelowTitle) : 1;
  return routes.lesson.hash({ lesson: id, step: step?.id, ...(beat > 1 && { beat }), file });
}

interface FindingsProps {
  /** Null until the file has first been played. */
  readonly review: Review | null;
  readonly onGo: (finding: ReviewFinding) => void;
  readonly onMend: (finding: ReviewFinding) => void;
}

/** Below the text: what is wrong with it, each with a button that leads to its line. */
function Findings({ review, onGo, onMend }: FindingsProps) {
  const isMistake = ({ kind }: ReviewFinding): number => Number(kind === 'mistake');
  const shown = review?.findings.toSorted((a, b) => isMistake(b) - isMistake(a)).slice(0, MAX_SHOWN) ?? [];
  return (
    <div id="write-findings" className="write-findings" role="status" data-in-view>
      {review === null && <p>Checking the file …</p>}
      {review?.findings.length === 0 && (
        <p>
          <Check size={18} /> {review.says}
        </p>
      )}
      {shown.map((finding) => {
        const Icon = isMistake(finding) ? CircleAlert : TriangleAlert;
        return (
          <p key={`${finding.kind} ${finding.line}`} data-finding={finding.kind}>
            <Icon size={18} role="img" aria-label={isMistake(finding) ? 'Mistake:' : 'Warning:'} />
            <span>
              <LinkButton onClick={() => onGo(finding)}>Line {finding.line}</LinkButton>: {finding.text}
            </span>
            {finding.mend !== undefined && <Button onClick={() => onMend(finding)}>Correct it</Button>}
          </p>
        );
      })}
    </div>
  );
}
