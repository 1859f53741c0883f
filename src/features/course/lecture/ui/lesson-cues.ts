/**
 * The cues of a presented lesson. The address holds the cue, so a press counts also while the run still
 * plays, and a reload loses nothing.
 */

import type { PageServices } from '../../../../app/store/hooks/use-store.ts';
import {
  hashOfPlace,
  type LessonPlace,
  parseLessonPlace,
  replacePlace,
} from '../../frame/ui/lesson-place.ts';
import { answeredAt, cueOnPathAfter, isSameShot, markedAt } from '../../lessons/model/cues.ts';
import { backCue } from '../../lessons/ui/given-answers.ts';
import { playedSteps } from '../../lessons/ui/lesson-actions.ts';
import { readOnIfMore } from '../../lessons/ui/use-reading.ts';
import type { Cue } from '../../path/model/path.ts';
import { findLecturerFile } from '../../path/ui/lecturer-files.ts';
import { END, getClipPlayer } from '../../picture/ui/clip-player.ts';
import { inBothWindows, sendToPlayer } from './channel.ts';
import type { Cues } from './presenter.tsx';

let walking: Promise<unknown> = Promise.resolve();

export function cuesFromLesson(page: PageServices, place: LessonPlace): Cues {
  const file = findLecturerFile(place.ref.lesson);
  const withNotes = file === null ? place : { ...place, file, course: null };
  return {
    walk: (isBack, send) =>
      pressMainButton(page, isBack, () => inBothWindows(getClipPlayer(page), send).seek(END)),
    speakerHash: (speaker) => hashOfPlace({ ...withNotes, speaker }, place.cue),
    // The speaker's window shows the same lesson, so it sends one of this lesson's cues.
    onMessage: (message) =>
      message.kind === 'choose'
        ? replacePlace(place, message.cue as Cue)
        : sendToPlayer(getClipPlayer(page), message),
  };
}

function pressMainButton(page: PageServices, isBack: boolean, showResult: () => void): void {
  const press = async (): Promise<void> => {
    const { hash } = location;
    const place = parseLessonPlace(hash);
    if ('problem' in place) return;
    const played = await playedSteps(page, place);
    if ('problem' in played || location.hash !== hash) return;
    const [{ step, steps }, player] = [played, getClipPlayer(page)];
    const [{ ran }, { clip, seen }] = [answeredAt(step, place.cue), player.state.getState()];
    // No press skips an explanation: while the answer still runs, it shows the result.
    if (!isBack && ran && !(clip && isSameShot(clip, ran.shot) && seen >= markedAt(step, ran))) {
      showResult();
      return;
    }
    if (!isBack && readOnIfMore()) return;
    const cue = isBack ? backCue(place, steps) : cueOnPathAfter(step, place.cue, place.outline);
    if (cue !== null) replacePlace(place, cue);
  };
  walking = walking.then(press, press);
}
