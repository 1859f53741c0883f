/**
 * The editor: a file's text beside what students will see. The text is the only model. The engine plays it
 * whenever the writer rests.
 */
import { useEffect, useRef, useState } from 'react';
import { Crumbs } from '../../../app/parts/crumbs.tsx';
import { routes } from '../../../app/routes/routes.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { scoreWords } from '../../challenges/model/score.ts';
import type { CourseFile } from '../../path/model/path.ts';
import { PREVIEW, type Solved } from '../../path/ui/preview.ts';
import { type Edit, type Writing, withHeadLine, withSolution } from '../model/edits.ts';
import { lineAt, partAt, startOfLine, titleOf } from '../model/places.ts';
import { type Finding, solutionLines } from '../model/review.ts';
import { isKept, saveDraft } from './drafts.ts';
import { Findings } from './findings.tsx';
import { HandOut } from './hand-out.tsx';
import { Insert } from './insert.tsx';
import { meaningOf } from './manual.ts';
import { Preview } from './preview.tsx';
import { previewHash, reviewDraft } from './review-draft.ts';
import { applyTo, selectIn, TextPane, writingIn } from './text-pane.tsx';

const REST_MS = 400;

export function Editor({ draft }: { readonly draft: CourseFile }) {
  const area = useRef<HTMLTextAreaElement>(null);
  const [writing, setWriting] = useState<Writing>({ text: draft.text, from: 0, to: 0 });
  const { review, hash, isBusy, hasMistake } = useReview(writing);
  const write = (next: Writing) => {
    if (next.text !== writing.text) saveDraft({ id: draft.id, text: next.text });
    setWriting(next);
  };
  const change = (editOf: (now: Writing) => Edit) => {
    if (area.current === null) return;
    applyTo(area.current, editOf(writingIn(area.current)));
    write(writingIn(area.current));
  };
  const go = ({ line }: Finding) => {
    const { from, to } = lineAt(writing.text, startOfLine(writing.text, line));
    if (area.current !== null) selectIn(area.current, from, to);
  };
  const mend = (finding: Finding) => {
    go(finding);
    change((now) => withHeadLine(now, finding.mend ?? ''));
  };
  const keep = ({ turns, score }: Solved) => {
    change((now) => withHeadLine(now, `par: ${scoreWords(score)}`));
    change((now) => withSolution(now, solutionLines(turns)));
  };
  return (
    <main className="write" data-busy={isBusy}>
      <h1 className="visually-hidden">Write: {titleOf(writing.text)}</h1>
      <Crumbs
        door="teach"
        up={{ label: 'Your drafts', hash: routes.write.hash() }}
        here={titleOf(writing.text)}
      >
        <HandOut text={writing.text} hasMistake={hasMistake} />
      </Crumbs>
      <section className="write-file" aria-label="Text">
        <Insert writing={writing} apply={(edit) => change(() => edit)} />
        <TextPane area={area} text={writing.text} findings={review?.findings ?? []} onWrite={write} />
        <Help {...writing} isKept={isKept(draft.id)} />
        <Findings review={review} onGo={go} onMend={mend} />
      </section>
      <Shown hash={hash} isOld={hasMistake} onKeep={keep} />
    </main>
  );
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
  const meaning = key && meaningOf(partAt(text, from).kind, key);
  return (
    <p className="write-help">
      {meaning && <b>{key}: </b>}
      {meaning || `Click into a line to see what it means.${isKept ? ' This browser keeps your draft.' : ''}`}
    </p>
  );
}

interface ShownProps {
  readonly hash: string | null;
  readonly isOld: boolean;
  readonly onKeep: (solved: Solved) => void;
}

function Shown({ hash, isOld, onKeep }: ShownProps) {
  const [solved, setSolved] = useState<(Solved & { readonly hash: string | null }) | null>(null);
  useEffect(() => {
    // The cast holds because only `tellEditor` sends this event.
    const hear = (event: Event) => setSolved({ ...(event as CustomEvent<Solved>).detail, hash });
    addEventListener(PREVIEW, hear);
    return () => removeEventListener(PREVIEW, hear);
  }, [hash]);
  const keep = (one: Solved) => {
    onKeep(one);
    setSolved(null);
  };
  return (
    <section className="write-preview" aria-label="Preview" data-old={isOld}>
      <header>
        <h2>{isOld ? 'The preview waits until the mistake is corrected' : 'What students see'}</h2>
        {solved?.hash === hash && (
          <button type="button" className="button primary" onClick={() => keep(solved)}>
            Keep my moves as the solution
          </button>
        )}
      </header>
      {hash === null ? <div className="write-frame" /> : <Preview hash={hash} />}
    </section>
  );
}
