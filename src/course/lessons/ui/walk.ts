/**
 * Moves a presented lesson by one cue. The address holds the cue, so a press counts also while the run still
 * plays, and a reload loses nothing.
 */

import type { Page } from '../../../app/store/hooks/use-store.ts';
import { placeIn, replacePlace } from '../../frame/ui/lesson-place.ts';
import { cueAfter, cueBefore } from '../model/cues.ts';
import { playedStep } from './lesson-actions.ts';

let walking: Promise<unknown> = Promise.resolve();

export function walk(page: Page, isBack: boolean): void {
  const press = async (): Promise<void> => {
    const { hash } = location;
    const place = placeIn(hash);
    if ('problem' in place) return;
    const step = await playedStep(page, place);
    if ('problem' in step || location.hash !== hash) return;
    const cue = isBack ? cueBefore(step, place.cue) : cueAfter(step, place.cue, place.outline.steps.length);
    if (cue !== null) replacePlace(place, cue);
  };
  walking = walking.then(press, press);
}
