/** The way through the guide: forwards by its button, backwards through the moments before each press. */
import { invariant } from '../../../core/kernel/assert.ts';
import type { Problem } from '../../../session/open/call.ts';
import { goTo, type Moment, momentNow, openRun, type Stage } from '../../frame/ui/moment.ts';
import type { LessonRef } from '../../path/model/path.ts';
import { perform } from './acts.ts';
import { chapterAt, guideAt } from './steps.ts';
import type { GuideStep } from './types.ts';

export interface Walk extends GuideStep {
  readonly chapter: number;
  /** The moments before this one. */
  readonly trail: readonly Moment[];
}

const SCENARIO = { kind: 'catalogue', id: 'first-light' } as const;
/** The stories need a tolerated fault, and the table of votes has room for seven. */
const [FEWEST, MOST] = [4, 7];
const MAX_PRESSES = 60;

/** Presses the button from the start until the chapter begins. */
export async function openChapter(
  page: Stage,
  { replicas = FEWEST, seed }: LessonRef,
  chapter: number,
  left?: AbortSignal,
): Promise<Walk | Problem> {
  if (replicas < FEWEST || replicas > MOST)
    return { problem: `expected ${FEWEST} to ${MOST} replicas in this lesson, found ${replicas}` };
  const { actions } = page.store.getState();
  const problem = await openRun(page, { ...SCENARIO, ...(seed !== undefined && { seed }) });
  if (problem !== null) return problem;
  if (replicas !== FEWEST) await actions.restart({ replicas });
  let walk = walkNow(page, []);
  actions.setSpeed(Number.POSITIVE_INFINITY);
  while (walk.chapter < chapter && walk.trail.length < MAX_PRESSES && walk.act !== null && !left?.aborted)
    walk = await press(page, walk, left);
  actions.setSpeed(1);
  return walk;
}

export async function press(page: Stage, { act, trail }: Walk, left?: AbortSignal): Promise<Walk> {
  const before = momentNow(page);
  if (act !== null) await perform(page.store, act, left);
  return walkNow(page, [...trail, before]);
}

export async function stepBack(page: Stage, { trail }: Walk): Promise<Walk | Problem> {
  return (await goTo(page, trail.at(-1) ?? momentNow(page))) ?? walkNow(page, trail.slice(0, -1));
}

function walkNow({ store }: Stage, trail: readonly Moment[]): Walk {
  const { frame, info } = store.getState();
  invariant(frame !== null && info !== null, 'expected an open run');
  return { ...guideAt(frame, info), chapter: chapterAt(frame, info), trail };
}
