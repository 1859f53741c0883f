/** The first lesson: one caption at a time, and one button that acts on a real run. */
import { useEffect } from 'react';
import { Picture } from '../../../app/picture/picture.tsx';
import { NotOpen } from '../../frame/ui/frame.tsx';
import { LessonFrame } from '../../frame/ui/lesson-frame.tsx';
import { type LessonPlace, onwards, replacePlace } from '../../frame/ui/lesson-place.ts';
import { usePlay } from '../../frame/ui/use-play.ts';
import { noteOutcome } from '../../path/ui/lesson-progress.ts';
import { CHAPTERS, guideLabel, guideWords } from '../text/guide.ts';
import { Votes } from './votes.tsx';
import { openChapter, press, stepBack, type Walk } from './walk.ts';

export function Guide({ place }: { readonly place: LessonPlace }) {
  const { ref, step } = place;
  const { state, problem, busy, change } = usePlay<Walk>(
    JSON.stringify([ref, step]),
    async (page, now, left) => (now?.chapter === step ? now : openChapter(page, ref, step, left)),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the address follows the run, not itself.
  useEffect(() => {
    if (state === null) return;
    if (state.act === null) noteOutcome(ref, state.chapter, null);
    if (state.chapter > step) noteOutcome(ref, step, null);
    if (state.chapter !== step) replacePlace({ ...place, step: state.chapter });
  }, [state]);
  if (state === null) return <NotOpen door="learn" what="lesson" problem={problem} />;
  const { said, act, split, trail } = state;
  const { caption, asks } = guideWords(said);
  return (
    <LessonFrame
      place={place}
      steps={CHAPTERS}
      caption={caption}
      task={
        split === undefined ? <h2>{asks}</h2> : <Votes split={split} imagined={said.kind === 'one-fewer'} />
      }
      back={trail.length === 0 ? null : () => change(stepBack)}
      main={act === null ? onwards(place) : { label: guideLabel(act), act: () => change(press) }}
      busy={busy}
    >
      <Picture marked={[]} />
    </LessonFrame>
  );
}
