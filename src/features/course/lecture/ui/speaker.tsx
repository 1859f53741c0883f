/**
 * The speaker's window: what the class sees, the notes, the next cue and a clock. It plays a lesson itself,
 * at the address that the hall tells it. Of a lecture in the sandbox, it gets a still picture.
 */

import { type ReactNode, useEffect, useState } from 'react';
import { WithNames } from '../../../../app/parts/with-names.tsx';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { readJson, tabStorage, tryWrite } from '../../../../app/store/state/web-storage.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { NotOpen } from '../../frame/ui/frame.tsx';
import type { LessonPlace } from '../../frame/ui/lesson-place.ts';
import { cueOnPathAfter, mainBeat, shotAt, shownAnswers } from '../../lessons/model/cues.ts';
import { currentShot, type OpenStep, playedStep } from '../../lessons/ui/lesson-actions.ts';
import { Question, Result, Running } from '../../lessons/ui/question.tsx';
import { StepPicture } from '../../lessons/ui/step-picture.tsx';
import { useStep } from '../../lessons/ui/use-step.ts';
import { describePosition } from '../../path/model/step-path.ts';
import { ClipControls } from '../../picture/ui/clip-controls.tsx';
import { getClipPlayer } from '../../picture/ui/clip-player.ts';
import { Shown } from '../../picture/ui/shown.tsx';
import { StillRun } from '../../picture/ui/still-run.tsx';
import { remoteKeys, useKeys } from '../../picture/ui/use-keys.ts';
import { inBothWindows, type NoteCue, sendToPlayer, useChannel } from './channel.ts';
import './speaker.css';

const KEY = 'quorumscope.lecture.began';

/** @param name the name of the window that the class sees */
function useHall(name: string) {
  const player = getClipPlayer(usePage());
  const [isHeard, setHeard] = useState(false);
  const [current, setCurrent] = useState<NoteCue>();
  const send = useChannel(name, (message) => {
    if (message.kind !== 'at') return sendToPlayer(player, message);
    setHeard(message.hash !== null);
    if (message.current) setCurrent(message.current);
    if (message.hash?.startsWith('#') && message.hash !== location.hash) location.replace(message.hash);
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: it asks once on each channel.
  useEffect(() => send({ kind: 'where' }), [name]);
  const walk = (isBack: boolean) => send({ kind: 'walk', isBack });
  useKeys(remoteKeys(walk));
  return { isHeard, current, send, walk };
}

export function NotesSpeaker({ hall: name }: { readonly hall: string }) {
  const hall = useHall(name);
  const { still, notes = [], next = '' } = hall.current ?? {};
  return (
    <Speaker hall={hall} title={still?.title ?? 'Lecture'} notes={notes} next={next}>
      <p>{still?.caption}</p>
      <div className="speaker-picture" aria-live="off">
        {still && (
          <StillRun {...still} focus={null} captioned>
            <WithNames>
              <Shown name="both" />
            </WithNames>
          </StillRun>
        )}
      </div>
    </Speaker>
  );
}

export function LessonSpeaker({ place, hall: name }: { readonly place: LessonPlace; readonly hall: string }) {
  const named = useNamed();
  const page = usePage();
  const { state, problem, busy, isMarked } = useStep(place);
  const hall = useHall(name);
  const next = useNextCaption(state);
  if (state === null) return <NotOpen navPage="learn" what="lesson" problem={problem} />;
  const shot = currentShot(state, isMarked);
  const { step, outline } = state.place;
  const title = outline.steps[step - 1]?.title;
  return (
    <Speaker
      hall={hall}
      title={
        <>
          {describePosition(outline.steps, step)}: <span lang={outline.language}>{named(title)}</span>
        </>
      }
      language={outline.language}
      notes={state.step.notes.map(named)}
      rightAnswers={shownAnswers(state.step)
        .filter(({ isRight }) => isRight)
        .map(({ text }) => named(text))}
      next={named(next)}
      controls={<ClipControls actions={inBothWindows(getClipPlayer(page), hall.send)} />}
      busy={busy}
    >
      <p lang={outline.language}>{named(shot.caption)}</p>
      <div className="speaker-picture" aria-live="off" inert>
        <StepPicture shot={shot} />
      </div>
      {state.ran && (isMarked ? <Result {...state} /> : <Running {...state} />)}
      {!state.ran && state.beat === mainBeat(state.step) && (
        <Question open={state} onCue={(cue) => hall.send({ kind: 'choose', cue })} />
      )}
    </Speaker>
  );
}

function useNextCaption(open: OpenStep | null): SpeakerProps['next'] {
  const page = usePage();
  const cue = open && cueOnPathAfter(open.step, open.place.cue, open.place.outline);
  const { value, problem } = useAsk(
    cue && `${cue.step}`,
    async () => open && playedStep(page, open.place, cue?.step),
  );
  const caption = value && cue && shotAt(value, cue).caption;
  return cue && (caption ?? problem ?? '');
}

interface SpeakerProps {
  readonly hall: ReturnType<typeof useHall>;
  readonly title: ReactNode;
  readonly language?: string | undefined;
  readonly notes: readonly string[];
  readonly rightAnswers?: readonly string[];
  /** Null after the last cue. */
  readonly next: string | null;
  readonly controls?: ReactNode;
  readonly busy?: boolean;
  /** What the class sees. */
  readonly children: ReactNode;
}

function Speaker(props: SpeakerProps) {
  const { hall, title, language, notes, rightAnswers = [], next, controls, busy, children } = props;
  return (
    <main className="speaker flex-fill has-cards" data-busy={busy ?? false}>
      <header className="actions" data-in-view>
        <h1 className="flex-fill">{title}</h1>
        <SpeakerClock />
      </header>
      <section className="speaker-now surface box" aria-label="On the screen" aria-live="polite">
        {children}
      </section>

      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long notes scroll, also by keyboard. */}
      <section className="speaker-notes surface box" aria-label="Notes" tabIndex={0}>
        <h2>Notes</h2>
        {notes.length === 0 && <p className="muted">There are no notes here.</p>}
        {[...new Set(notes)].map((text) => (
          <p key={text} lang={language}>
            {text}
          </p>
        ))}
        {rightAnswers.length > 0 && (
          <>
            <h2>Right answer</h2>
            <p lang={language}>{rightAnswers.join(' · ')}</p>
          </>
        )}
      </section>
      <section className="surface box" aria-label="Next cue" data-in-view>
        <h2>Next</h2>
        <p className="lead" lang={next ? language : undefined}>
          {next ?? 'The lecture ends here.'}
        </p>
      </section>
      <footer className="actions" data-in-view>
        <p className="flex-fill" role="status">
          {!hall.isHeard && 'The presentation window is not open.'}
        </p>
        {controls}
        <Button look="large" aria-disabled={!hall.isHeard} onClick={() => hall.walk(true)}>
          Previous
        </Button>
        <Button look="large primary" aria-disabled={!hall.isHeard} onClick={() => hall.walk(false)}>
          Next
        </Button>
      </footer>
    </main>
  );
}

/**
 * The time since the lecture began, and the time of day. The window's storage keeps the start in a reload.
 */
function SpeakerClock() {
  const [now, setNow] = useState(Date.now);
  const [began, setBegan] = useState(() => Number(readJson(KEY, tabStorage)) || now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  useEffect(() => void tryWrite(() => tabStorage.setItem(KEY, String(began))), [began]);
  const seconds = Math.max(0, Math.floor((now - began) / 1000));
  return (
    <div className="actions">
      <strong role="timer" aria-label="Time spoken">
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, '0')}
      </strong>
      <Button onClick={() => setBegan(Date.now())}>Reset</Button>
      <span>{new Date(now).toLocaleTimeString([], { timeStyle: 'short' })}</span>
    </div>
  );
}
