/**
 * The speaker's window: what the class sees, the notes, the next cue and a clock. It plays the lesson itself,
 * at the address that the hall tells it.
 */

import { useEffect, useState } from 'react';
import { ClipControls } from '../../../app/player/clip-controls.tsx';
import { clipPlayerOf } from '../../../app/player/clip-player.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { NotOpen } from '../../frame/ui/frame.tsx';
import type { LessonPlace } from '../../frame/ui/lesson-place.ts';
import { remoteKeys, useKeys } from '../../frame/ui/use-keys.ts';
import { answeredAt, cueAfter } from '../../lessons/model/cues.ts';
import { shownOf, useStep } from '../../lessons/ui/lesson.tsx';
import { choiceOf, type OpenStep, playedStep } from '../../lessons/ui/lesson-actions.ts';
import { Question } from '../../lessons/ui/question.tsx';
import { StepPicture } from '../../lessons/ui/step-picture.tsx';
import { inBothWindows, useChannel } from './channel.ts';
import { SpeakerClock } from './speaker-clock.tsx';
import './speaker.css';

interface SpeakerProps {
  readonly place: LessonPlace;
  /** The name of the window that the class sees. */
  readonly hall: string;
}

export function Speaker({ place, hall }: SpeakerProps) {
  const { state, problem, busy, isMarked } = useStep(place);
  const [isHeard, setHeard] = useState(false);
  const send = useChannel(hall, (message) => {
    if (message.kind !== 'at') return;
    setHeard(message.hash !== null);
    if (message.hash?.startsWith('#') && message.hash !== location.hash) location.replace(message.hash);
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: it asks once on each channel.
  useEffect(() => send({ kind: 'where' }), [hall]);
  const walk = (isBack: boolean) => send({ kind: 'walk', isBack });
  const player = clipPlayerOf(usePage());
  useKeys(remoteKeys(walk));
  if (state === null) return <NotOpen door="learn" what="lecture" problem={problem} />;
  const shot = shownOf(state, isMarked);
  const { caption } = shot;
  const { step, outline } = state.place;
  return (
    <main className="speaker" data-busy={busy}>
      <header data-in-view>
        <h1>
          {step} of {outline.steps.length}: {outline.steps[step - 1]?.title}
        </h1>
        <SpeakerClock />
      </header>
      <section className="speaker-now" aria-label="On the screen">
        <p>
          <strong>{caption[0]}</strong> {caption[1]}
        </p>
        <div className="speaker-picture" inert>
          <StepPicture shot={shot} beside={state.step.beside} title={outline.steps[step - 1]?.title} />
        </div>
        <Question
          open={state}
          isMarked={isMarked}
          onChoose={(answer) => send({ kind: 'choose', cue: { step, choice: choiceOf(state, answer) } })}
        />
      </section>
      <Notes open={state} />
      <footer data-in-view>
        <p className="speaker-status" role="status">
          {!isHeard && 'No window presents this lecture now.'}
        </p>
        <ClipControls actions={inBothWindows(player, send)} />
        {(['Back', 'Next'] as const).map((label) => (
          <button
            key={label}
            type="button"
            className={label === 'Next' ? 'button large primary' : 'button large'}
            aria-disabled={!isHeard}
            onClick={() => walk(label === 'Back')}
          >
            {label}
          </button>
        ))}
      </footer>
    </main>
  );
}

function Notes({ open }: { readonly open: OpenStep }) {
  const { notes, answers } = open.step;
  const right = answers.filter(({ isRight }) => isRight).map(({ text }) => text);
  return (
    <div className="speaker-side">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long notes scroll, also by keyboard. */}
      <section className="speaker-notes" aria-label="Notes" tabIndex={0}>
        <h2>Notes</h2>
        {notes.length === 0 && <p className="speaker-none">This step has none.</p>}
        {[...new Set(notes)].map((text) => (
          <p key={text}>{text}</p>
        ))}
        {right.length > 0 && (
          <>
            <h2>Right answer</h2>
            <p>{right.join(' ')}</p>
          </>
        )}
      </section>
      <NextCue open={open} />
    </div>
  );
}

function NextCue({ open: { place, step } }: { readonly open: OpenStep }) {
  const page = usePage();
  const cue = cueAfter(step, place.cue, place.outline.steps.length);
  const { value, problem } = useAsk(cue && `${cue.step}`, () => playedStep(page, place, cue?.step));
  const caption = value && cue && (answeredAt(value, cue).ran ?? value).shot.caption;
  return (
    <section className="speaker-next" aria-label="Next cue" data-in-view>
      <h2>Next</h2>
      <p>
        <strong>{cue === null ? 'The lecture ends here.' : caption?.[0]}</strong> {problem ?? caption?.[1]}
      </p>
    </section>
  );
}
