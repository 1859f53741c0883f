/**
 * The column of a lesson: the earlier steps to look back at, and the beats of this step up to the current.
 */

import { Fragment, type ReactNode } from 'react';
import { useNamed } from '../../../../app/widgets/names.ts';
import { hashOfPlace } from '../../frame/ui/lesson-place.ts';
import { firstPosition, nextPosition } from '../../path/model/step-path.ts';
import { beatsOf, mainBeat } from '../model/cues.ts';
import type { PlayedStep, Shot } from '../model/played.ts';
import { findReplacedTask, toldShots } from './given-answers.ts';
import type { OpenStep } from './lesson-actions.ts';
import { findNewTerms, Prose } from './prose.tsx';
import { OtherRun, Result, Running } from './question.tsx';
import type { Reading } from './use-reading.ts';
import './step-text.css';

interface StepTextProps {
  readonly open: OpenStep;
  readonly isMarked: boolean;
  /** True if the learner began another version of this lesson. */
  readonly isRevised: boolean;
  readonly reading: Reading;
  /** The open question or the proof. */
  readonly children: ReactNode;
}

export function StepText({ open, isMarked, isRevised, reading, children }: StepTextProps): ReactNode {
  const named = useNamed();
  const { place, steps, step, beat, line, ran } = open;
  const { outline } = place;
  const isReplaced = outline.steps[place.step - 1]?.isReplaced === true;
  const isMain = beat === mainBeat(step);
  const isBeatCurrent = ran === null && line === 0;
  const shots = [...toldShots(place, step, place.step, beat), ...(isMarked && ran ? [ran.shot] : [])];
  const termsIn = findNewTerms(outline.steps[place.step - 1]?.terms ?? [], shots);
  const current = isBeatCurrent || isMarked ? shots.at(-1) : undefined;
  const replaced = isBeatCurrent ? findReplacedTask(place, steps, beat) : undefined;
  // The title goes with the first beat, and the question with the run of its answer.
  const startsLaterRun = (shot: Shot): boolean =>
    shot !== shots[0] &&
    shot !== shots[mainBeat(step)] &&
    (shot.startsRun || (replaced !== undefined && shot === current));
  const paragraph = (shot: Shot): ReactNode => (
    <p
      className="step-beat"
      lang={languageOf(shot, step, open)}
      data-current={shot === current || undefined}
      data-new-run={startsLaterRun(shot) || undefined}
    >
      <Prose
        text={shot.caption}
        terms={termsIn(shot)}
        language={outline.language}
        isCurrent={shot === current}
      />
    </p>
  );
  return (
    <div lang={outline.language}>
      {steps
        .slice(0, -1)
        .map(
          (earlier, at) =>
            !earlier.isOptional &&
            !isReplaced && (
              <EarlierStep key={outline.steps[at]?.id} open={open} step={earlier} position={at + 1} />
            ),
        )}
      <div
        ref={reading.ref}
        className="step-text course-caption"
        data-has-more={reading.readOn !== null}
        aria-live="polite"
      >
        <h1 data-current={(beat === 1 && isBeatCurrent) || undefined}>
          {named(outline.steps[place.step - 1]?.title)}
        </h1>
        {isReplaced && <ReplacedNotice open={open} />}
        {isRevised && !isReplaced && !place.presenting && (
          <p className="step-note" lang="en" data-notice>
            This lesson has changed since you began it. Your answers are kept, but the steps are different.
          </p>
        )}
        {shots.map((shot, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a paragraph is known by its position.
          <Fragment key={`${place.step} ${at}`}>
            {at === mainBeat(step) && <Asked step={step} startsRun={shot.startsRun} />}
            {shot === ran?.shot ? <Result {...open}>{paragraph(shot)}</Result> : paragraph(shot)}
            {replaced && shot === current && <OtherRun open={open} task={replaced} />}
            {shot.note !== null && shot.note !== shots[at - 1]?.note && (
              <p className="step-note">{named(shot.note)}</p>
            )}
          </Fragment>
        ))}
        {isMain && ran === null && children}
        {ran !== null && !isMarked && (
          <>
            <Asked step={step} startsRun={ran.shot.startsRun} />
            <Running {...open} />
          </>
        )}
        {beat === beatsOf(step).length && (!isMain || isMarked || !step.question) && <Sources open={open} />}
      </div>
    </div>
  );
}

function ReplacedNotice({ open: { place } }: Pick<StepTextProps, 'open'>): ReactNode {
  const start = hashOfPlace(place, { step: firstPosition(place.outline.steps) });
  return (
    <p className="step-note" lang="en" data-notice>
      This step has been replaced, and is no longer part of <a href={start}>today’s lesson</a>.
    </p>
  );
}

/** The narrator speaks English. */
function languageOf(shot: Shot, { answers }: PlayedStep, { place }: OpenStep): string | undefined {
  return answers.some((answer) => answer.isNarrated && answer.shot === shot) ? 'en' : place.outline.language;
}

interface EarlierStepProps {
  readonly open: OpenStep;
  readonly step: PlayedStep;
  readonly position: number;
}

function EarlierStep({ open, step, position }: EarlierStepProps): ReactNode {
  const named = useNamed();
  const { title, terms = [] } = open.place.outline.steps[position - 1] ?? {};
  const shots = toldShots(open.place, step, position);
  const termsIn = findNewTerms(terms, shots);
  return (
    <div className="step-text is-earlier">
      <h2>{named(title)}</h2>
      {shots.map((shot, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a paragraph is known by its position.
        <Fragment key={at}>
          {at === mainBeat(step) && shot !== step.after[0] && <Asked step={step} />}
          <p lang={languageOf(shot, step, open)}>
            <Prose text={shot.caption} terms={termsIn(shot)} language={open.place.outline.language} />
          </p>
        </Fragment>
      ))}
    </div>
  );
}

interface AskedProps {
  readonly step: PlayedStep;
  /** True if the text below it is about a new run. */
  readonly startsRun?: boolean;
}

/** The question or the heading of the proof, once the step has gone beyond it. */
function Asked({ step: { question, proof }, startsRun }: AskedProps): ReactNode {
  return (
    <p className="step-asked" data-new-run={startsRun || undefined}>
      <Prose text={question?.text ?? proof?.title ?? ''} />
    </p>
  );
}

/** The source of an incident, and at the end of the lesson its paper and its licence. */
function Sources({ open: { place, step } }: Pick<StepTextProps, 'open'>): ReactNode {
  const { steps, paper, licence } = place.outline;
  return (
    <>
      {step.source !== null && (
        <p className="step-note" data-source>
          <span lang="en">Source:</span>{' '}
          <a href={step.source.address} target="_blank" rel="noreferrer">
            {step.source.title}
          </a>
        </p>
      )}
      {nextPosition(steps, place.step) === undefined && (paper || licence) && (
        <p className="step-note" data-source>
          {paper && <span lang="en">Paper: </span>}
          {paper}
          {paper && licence && ' · '}
          {licence && <span lang="en">Text: </span>}
          {licence}
        </p>
      )}
    </>
  );
}
