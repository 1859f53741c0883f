/** The player of a step: its controls, its pace, its stills, and when an answer is marked. */

import { beforeEach, expect, it } from 'vitest';
import { good, movingPage, placeOf, runAnswer } from '../../../../test/support/app/course.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { playLessonText } from '../../../../test/support/course.ts';
import { pauseWhenHidden } from '../../../app/shell/embed/start.ts';
import { flightProgress } from '../../../app/stage/messages/message-path.ts';
import { markedAt } from '../lessons/model/cues.ts';
import { openStep } from '../lessons/ui/lesson-actions.ts';
import { parseOutline } from '../path/model/path.ts';
import { getClipPlayer } from '../picture/ui/clip-player.ts';

beforeEach(() => void newStorage());

const text = `# T
## Predict
scenario: first-light
say: A request.
ask: Does R1 vote?
- Yes
  right if: R1 sends PREPARE
- No
  right if: not R1 sends PREPARE
- Yes, but R1 never times out
  right if: R1 sends PREPARE and not R1 times out
until: c0 is answered
explain: Done.
## Long
scenario: first-light
do: crash R0
until: c0 is answered
check: R2 times out
say: R2 gets a NEW-VIEW.
## Act
scenario: first-light
until: R1 gets PRE-PREPARE
say: Votes travel.
task: Which arrive?
- Those to R2
  do: deliver PREPARE to R2
- None
  do: crash R2
right if: R2 is prepared in slot 1
explain: A PREPARE arrives.
## Seat
scenario: first-light
do: crash R3
until: c0 is answered
view: R1
say: R1 knows little.
## Card
scenario: first-light
do: crash R0
until: R1 sends NEW-VIEW
card: NEW-VIEW
say: Read this.`;
const outline = parseOutline({ id: 'own', text });

async function openAtStep(step: number, tickMs = 100) {
  const page = movingPage(tickMs);
  const open = good(await openStep(page, placeOf(outline, step)));
  return { page, open, player: getClipPlayer(page), now: () => page.store.getState() };
}

it('pauses between two events, and goes on from there', async () => {
  const { page, open, player, now } = await openAtStep(2);
  await page.watch(null, 3);
  await page.watch(player.pause());
  const paused = { cursor: now().frame.cursor, at: page.clock.time() };
  expect(player.state.getState().isPlaying).toBe(false);
  expect(paused.at).toBeGreaterThan(now().frame.at);
  expect((await page.watch(player.play()))[0]).toMatchObject(paused);
  expect(now().landed.cursor).toBe(open.clip.to);
  expect((await page.watch(player.replay()))[0].cursor).toBe(open.clip.from);
});

it('waits while its embed is not seen', async () => {
  const { page, player } = await openAtStep(2);
  pauseWhenHidden(page.store)(false);
  await page.watch(null, 5);
  expect(player.state.getState()).toMatchObject({ position: 0, isPlaying: true });
});

it('steps by deliveries, and never leaves the step', async () => {
  const { page, open, player, now } = await openAtStep(1, 400);
  const { clip } = good(await runAnswer(page, open));
  await page.watch(player.seek(0));
  const stepThrough = async (back: boolean) => {
    const cursors = [];
    for (let presses = 0; presses < 8; presses++) {
      await page.watch(player.step(back));
      cursors.push(now().frame.cursor);
    }
    return [...new Set(cursors)];
  };
  const forwards = await stepThrough(false);
  // The request, three phases and the replies.
  expect([forwards.length, forwards.at(-1)]).toEqual([5, clip.to]);
  expect(await stepThrough(true)).toEqual([clip.from, ...forwards.slice(0, -1)].reverse());
});

it('opens the end of a step at a beat that is gone', async () => {
  const place = placeOf(outline, 1);
  const open = async (cue) => good(await openStep(movingPage(100), { ...place, cue: { step: 1, ...cue } }));
  expect((await open({ beat: 1, choice: 2 })).ran).toBeNull();
  expect((await open({ beat: 2, choice: 2 })).ran.text).toBe('No');
  expect((await open({ beat: 2 })).ran.text).toBe('Yes');
});

it('shows the newest position of a slider', async () => {
  const { page, open, player, now } = await openAtStep(2);
  await page.watch(Promise.all([1e9, 2000, 0].map((position) => player.seek(position))));
  expect([now().frame.cursor, player.state.getState().seen]).toEqual([open.clip.from, open.clip.from]);
});

it('hurries through the set-up of a scenario, and skips it for a card', async () => {
  const { page, open, player, now } = await openAtStep(2);
  const { keyframes } = await page.engine.pace(open.step.shot);
  expect(player.state.getState().length).toBeLessThan(0.75 * keyframes.at(-1).ms);
  const { clip } = good(await openStep(page, placeOf(outline, 5), open));
  expect([now().frame.cursor, player.state.getState().isPlaying]).toEqual([clip.to, false]);
});

it('lets the named message travel slowly, also when the rest hurries', async () => {
  const { page, open } = await openAtStep(2);
  const { from, to, highlights } = open.step.shot;
  const frames = await Promise.all(highlights.map((cursor) => page.engine.frame(cursor)));
  const named = frames.flatMap(({ fates }) => fates).find(({ summary }) => summary.type === 'NEW-VIEW');
  expect(named.to).toBe(2);
  const measurePace = async (cursors: readonly number[]) => {
    const { keyframes } = await page.engine.pace({ from, to, highlights: cursors, maxMs: 1000 });
    const [left, came] = [named.sentAt, named.dueAt].map((time) => keyframes.find(({ at }) => at >= time).ms);
    return came - left;
  };
  expect(await measurePace(highlights)).toBeGreaterThan(1300);
  expect(await measurePace([])).toBeLessThan(300);
});

it('marks an answer at the event that decides it, and a claim of absence at the end', async () => {
  const { page, open, player } = await openAtStep(1);
  const [yes, no, never] = open.step.answers;
  const cursor = markedAt(open.step, yes);
  await runAnswer(page, open, no);
  expect(player.state.getState().seen).toBeLessThan(cursor);
  expect((await page.engine.frame(cursor)).fates).toMatchObject([
    { to: 1, summary: { type: 'PRE-PREPARE' } },
  ]);
  expect([markedAt(open.step, no), markedAt(open.step, never)]).toEqual([cursor, never.shot.to]);
});

it('does not slow down for time that only passes', async () => {
  const [{ shot }] = await playLessonText(
    '# T\n## S\nscenario: first-light\nuntil: 900 ms pass\nsay: Nothing.',
  );
  expect(shot.highlights).toEqual([]);
});

it('opens the next step while one plays, and shows the end of a step that one comes back to', async () => {
  const { page, open, now } = await openAtStep(2);
  const next = good(await openStep(page, placeOf(outline, 3), open));
  expect(now().frame.cursor).toBe(next.clip.from);
  await openStep(page, placeOf(outline, 2), next);
  expect([now().frame.cursor, getClipPlayer(page).state.getState().isPlaying]).toEqual([open.clip.to, false]);
});

it('shows a step again after a press forwards that was taken back at once', async () => {
  const { page, open, now } = await openAtStep(2);
  await openStep(page, placeOf(outline, 3), open);
  await openStep(page, placeOf(outline, 2), open);
  expect(now().frame.cursor).toBe(open.clip.to);
});

it('lets a message travel that an act delivers in no time, and never back', async () => {
  const { page, open, now } = await openAtStep(3);
  await runAnswer(page, open);
  const shares: number[] = [];
  while ((await page.watch(null, 1)).length > 0) {
    const flight = now().frame.inFlight.find(({ from, to }) => from === 1 && to === 2);
    if (flight)
      shares.push(Math.round(10 * flightProgress(flight, { time: page.clock.time(), stepped: false })));
  }
  expect(new Set(shares).size).toBeGreaterThan(8);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
});

it('shows its turning points as stills with reduced motion', async () => {
  const { page, open, player } = await openAtStep(2);
  player.showsStills = true;
  const shown = await page.watch(player.replay());
  const pictures = new Set(shown.map(({ cursor, at }) => `${cursor} ${at}`));
  const { highlights, to } = open.clip;
  expect(pictures.size).toBeLessThanOrEqual(2 * highlights.length + 1);
  expect(shown.length).toBeGreaterThan(8 * (pictures.size - 1));
  expect([...shown.map(({ cursor }) => cursor), to]).toEqual(expect.arrayContaining([...highlights]));
});

it('never shows more than a seat knows, neither in a picture nor by its pace', async () => {
  const page = movingPage(400);
  const viewers = new Set<number | undefined>();
  page.store.subscribe(({ frame }) => frame && viewers.add(frame.viewer));
  const { clip } = good(await openStep(page, placeOf(outline, 4)));
  await page.watch(null);
  expect([...viewers]).toEqual([1]);
  const { keyframes } = await page.engine.pace({ from: clip.from, to: clip.to });
  await page.engine.setLocalView(null, 0);
  const frames = await Promise.all(keyframes.slice(1, -1).map(({ cursor }) => page.engine.frame(cursor)));
  expect([...new Set(frames.map(({ line }) => line.where))]).toEqual([1]);
});
