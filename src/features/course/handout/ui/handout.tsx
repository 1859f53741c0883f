/**
 * A lesson on paper: its beats beside their pictures, answers to tick, and on request the right answers.
 */

import { Printer } from 'lucide-react';
import { createElement, Fragment, type ReactNode, useState } from 'react';
import { PRINT_COLOURS } from '../../../../app/parts/export/print-palette.ts';
import { type PageServices, usePage } from '../../../../app/store/hooks/use-store.ts';
import { openStudio } from '../../../../app/studio/studio.tsx';
import { Button } from '../../../../app/widgets/button.tsx';
import { Checkbox } from '../../../../app/widgets/fields/checkbox.tsx';
import { useTitle } from '../../../../app/widgets/use-title.ts';
import { isLocalAddress } from '../../../../core/scenario/links/local-address.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { NotOpen } from '../../frame/ui/frame.tsx';
import { hashOfPlace, type LessonPlace } from '../../frame/ui/lesson-place.ts';
import { usePlay } from '../../frame/ui/use-play.ts';
import { shownAnswers } from '../../lessons/model/cues.ts';
import type { PlayedStep, Shot } from '../../lessons/model/played.ts';
import { playedStep } from '../../lessons/ui/lesson-actions.ts';
import { StepPicture } from '../../lessons/ui/step-picture.tsx';
import { studentsLink } from '../../path/model/file-link.ts';
import { firstPosition, pathPositions } from '../../path/model/step-path.ts';
import { getClipPlayer } from '../../picture/ui/clip-player.ts';
import { keepFormulasWhole } from '../../script/model/caption.ts';
import { type Row, rowsOf, type StepRows } from '../model/rows.ts';
import { createPrint } from './print.ts';
import { PrintedFigure } from './printed-figure.tsx';
import './handout.css';

/** In px. handout.css reduces it to the width of the paper. */
const FIGURE = { width: 610, height: 340 };

/** Nobody types a longer address, so paper only gets it as a link of the PDF. */
const TYPED_CHARACTERS = 120;

export function Handout({ place }: { readonly place: LessonPlace }) {
  const page = usePage();
  const [hasAnswers, setHasAnswers] = useState(false);
  const [drawn, setDrawn] = useState(0);
  const { title, says, text, language } = place.outline;
  const { state: steps, problem } = usePlay<readonly PrintedStep[]>(
    JSON.stringify([text, place.ref]),
    (_page, _from, left) => printedSteps(page, place, left, setDrawn),
    'handout',
    { isStill: true },
  );
  const lesson = hashOfPlace({
    ...place,
    step: firstPosition(place.outline.steps),
    isHandout: false,
    presenting: false,
  });
  const total = pathPositions(place.outline.steps).length;
  useTitle(title, language);
  if (problem !== null) return <NotOpen navPage="teach" what="handout" problem={problem} />;
  return (
    <main className="handout has-cards" data-busy={steps === null}>
      <div className="handout-tools index-head">
        <a className="button" href={lesson}>
          Open the lesson
        </a>
        <p role="status">{steps === null && `Drawing step ${drawn + 1} of ${total} …`}</p>
        <Checkbox label="Add the answers" checked={hasAnswers} onChange={setHasAnswers} />
        <Button look="primary" disabled={!steps} onClick={() => print()}>
          <Printer size={16} /> Print, or save as PDF
        </Button>
      </div>
      <article className="handout-sheet surface" style={PRINT_COLOURS} lang={language}>
        <header>
          <h1>{title}</h1>
          <p>{says}</p>
        </header>
        {steps?.map((step) => (
          <Step key={step.number} step={step} />
        ))}
        {steps && <Credits place={place} address={new URL(studentsLink(lesson), location.href).href} />}
        {steps && hasAnswers && <Answers steps={steps.filter(({ question }) => question !== null)} />}
      </article>
    </main>
  );
}

function Step({ step }: { readonly step: PrintedStep }) {
  const { number, title, rows, proof, source } = step;
  return (
    <section className="handout-step">
      <h2>
        {number}. {title}
      </h2>
      <Rows step={step} rows={rows.opening} />
      {proof !== null && <h3>{proof.title}</h3>}
      <Rows step={step} rows={rows.proof} isProof />
      <Rows step={step} rows={rows.afterProof} />
      {source !== null && (
        <p className="handout-small">
          <span lang="en">Source:</span> {source.title}, <a href={source.address}>{source.address}</a>
        </p>
      )}
    </section>
  );
}

interface RowsProps {
  readonly step: PrintedStep;
  readonly rows: readonly Row[];
  readonly isProof?: boolean;
}

function Rows({ step, rows, isProof }: RowsProps): ReactNode {
  return rows.map(({ shots, drawn }, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a row is known by its position.
    <div key={at} className={isProof ? 'handout-row handout-line' : 'handout-row'}>
      <div className="handout-text">
        {shots.map(({ caption, note }) => (
          <Fragment key={caption}>
            <p>
              {isProof && <b>({at + 1})</b>} {keepFormulasWhole(caption)}
            </p>
            {note !== null && !isProof && <p className="handout-small">{note}</p>}
          </Fragment>
        ))}
        {drawn === step.shot && <Question step={step} />}
      </div>
      <PrintedFigure
        className="handout-figure"
        lang="en"
        aria-label={`The run at step ${step.number}. ${drawn.focus?.words ?? ''}`.trim()}
        print={step.figures.get(drawn)}
      />
    </div>
  ));
}

function Question({ step }: { readonly step: PlayedStep }): ReactNode {
  if (step.question === null) return null;
  return (
    <>
      <h3>{step.question.text}</h3>
      {step.answers[0]?.number === undefined ? (
        <ul>
          {shownAnswers(step).map(({ text }) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      ) : (
        <p className="handout-number" lang="en">
          Your number:
        </p>
      )}
    </>
  );
}

function Credits({ place, address }: { readonly place: LessonPlace; readonly address: string }) {
  const { paper, licence, language } = place.outline;
  const isLocal = isLocalAddress(address);
  const isPrinted = !isLocal && address.length <= TYPED_CHARACTERS;
  return (
    <footer className="handout-small" lang="en">
      {paper && (
        <p>
          Paper: <span lang={language}>{paper}</span>.
        </p>
      )}
      <p>
        {licence && (
          <>
            Text: <span lang={language}>{licence}</span>.{' '}
          </>
        )}
        The figures show runs in Quorumscope. Play this lesson at{' '}
        <a href={isLocal ? undefined : address}>{isPrinted ? address : 'the link from your teacher'}</a>
      </p>
    </footer>
  );
}

function Answers({ steps }: { readonly steps: readonly PrintedStep[] }) {
  if (steps.length === 0) return null;
  return (
    <section className="handout-answers" aria-labelledby="handout-answers">
      <h2 id="handout-answers" lang="en">
        Answers
      </h2>
      {steps.map((step) => (
        <div key={step.number}>
          <h3>
            {step.number}. {step.question?.text}
          </h3>
          {shownAnswers(step)
            .filter(({ isRight }) => isRight)
            .map(({ text, shot }) => (
              <p key={text}>
                <strong>{text}</strong> {shot.caption}
              </p>
            ))}
          <Rows step={step} rows={step.rows.afterAnswer} />
        </div>
      ))}
    </section>
  );
}

interface PrintedStep extends PlayedStep {
  /** Counted from 1. */
  readonly number: number;
  readonly title: string;
  readonly rows: StepRows;
  readonly figures: ReadonlyMap<Shot, HTMLElement>;
}

/** Plays the steps on a lesson's path, and draws the figure of each row. */
async function printedSteps(
  page: PageServices,
  place: LessonPlace,
  left: AbortSignal,
  onProgress: (drawn: number) => void,
): Promise<readonly PrintedStep[] | Problem> {
  const studio = openStudio(page, FIGURE);
  const steps: PrintedStep[] = [];
  try {
    for (const position of pathPositions(place.outline.steps)) {
      if (left.aborted) break;
      onProgress(steps.length);
      const step = await playedStep(page, place, position);
      if ('problem' in step) return step;
      const rows = rowsOf(step);
      const figures = new Map<Shot, HTMLElement>();
      for (const { drawn: shot } of [
        ...rows.opening,
        ...rows.proof,
        ...rows.afterProof,
        ...rows.afterAnswer,
      ]) {
        if (left.aborted) break;
        const problem = await getClipPlayer(page).open({ ...shot, from: shot.to });
        if (problem !== null) return problem;
        await studio.show(createElement(StepPicture, { shot }), {
          isAsking: step.question !== null && shot === step.shot,
          pinnedSlot: shot.slot,
          focus: shot.focus,
          card: shot.card,
        });
        figures.set(shot, createPrint(studio));
      }
      const title = place.outline.steps[position - 1]?.title ?? '';
      steps.push({ ...step, number: steps.length + 1, title, rows, figures });
    }
    return steps;
  } finally {
    studio.close();
  }
}
