/** In every lesson, the picture follows a task's slider before the number is judged. */
import { expect, it } from 'vitest';
import { coursePage, good, placeOf } from '../../../../../test/support/app/course.ts';
import { newStorage } from '../../../../../test/support/app/storage.ts';
import { oneOfEach } from '../../../../../test/support/suite.ts';
import { currentShot, openStep } from '../../lessons/ui/lesson-actions.ts';
import { path } from '../../path/ui/built-in.ts';
import { progressOf } from '../../path/ui/lesson-progress.ts';
import { getClipPlayer } from '../../picture/ui/clip-player.ts';
import { readScript } from '../../script/model/lines.ts';

const tasks = path.flatMap((outline) =>
  readScript(outline.text).sections.flatMap(({ lines }, at) => {
    const hasSlider = lines.some(({ key, text }) => key === 'tools' && text.startsWith('slider'));
    return hasSlider ? { outline, position: at + 1, name: `${outline.id}/${outline.steps[at].id}` } : [];
  }),
);

const pictureOf = ({ session, to, show, point }) => ({ session, to, show, point });

it.each(oneOfEach(tasks, ({ outline }) => outline.id))(
  '$name',
  { timeout: 120_000 },
  async ({ outline, position }) => {
    newStorage();
    const page = coursePage();
    const place = placeOf(outline, position);
    let open = good(await openStep(page, place));
    const { min, max } = open.step.slider;
    const pictures = [];
    for (const value of [min, max]) {
      open = good(await openStep(page, { ...place, cue: { step: position, did: `${value}` } }, open));
      const shown = currentShot(open, false);
      const result = open.step.answers.at(-1).shot;
      expect(pictureOf(shown)).toEqual(pictureOf(result));
      expect(shown.caption).toBe(open.step.shot.caption);
      expect(page.store.getState().frame.cursor).toBe(result.to);
      expect(getClipPlayer(page).state.getState().isPlaying).toBe(false);
      pictures.push(pictureOf(shown));
    }
    expect(pictures[0]).not.toEqual(pictures[1]);
    expect(progressOf(place.ref)).toEqual({});
  },
);
