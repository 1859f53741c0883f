/**
 * Plans a video: which frame of the run is seen when, and for how long. It has the pace of Play, and rests
 * wherever there is a new caption to read.
 */

import type { TimeUs } from '../../core/kernel/ids.ts';
import { applyNames } from '../../core/text/display-names.ts';
import type { EngineApi } from '../../engine/engine.ts';
import type { Frame } from '../../session/frames/frame.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import type { PaceRequest } from '../../session/playback/pace.ts';
import { captionForFrame } from '../picture/caption/content.ts';
import { createReader, ROUTINE_WORDS } from '../picture/caption/reading.ts';
import { type CaptionWords, captionWords } from '../picture/caption/words.ts';
import { timeToRead } from '../store/playback/caption-pause.ts';
import { isOver, maxDuration } from '../store/playback/move-shown.ts';
import {
  clipLength,
  isSamePicture,
  momentAt,
  type Pictured,
  shortestStay,
  withDeliveries,
} from '../store/playback/play-clip.ts';

/** One picture of the video. */
export interface VideoStill {
  readonly frame: Frame;
  /** The frame at which the last delivery ended. The caption is about it. */
  readonly landed: Frame;
  /** True if that caption is left out, because it would only repeat earlier ones. */
  readonly isRoutine: boolean;
  readonly time: TimeUs;
  /** How long it is seen, in pictures of the video. */
  readonly ticks: number;
}

export interface Storyboard {
  readonly stills: readonly VideoStill[];
  /** The run as far as the engine knows it now. */
  readonly info: RunInfo;
  /** True if the limit on the length ends it. */
  readonly isCut: boolean;
}

/** In events. Without `to`, it goes on until the run is over. */
export interface ClipRange {
  readonly from: number;
  readonly to?: number;
}

export const PER_SECOND = 30;
export const MAX_SECONDS = 300;
/** Players seek badly in a picture that lasts longer. */
const REST_TICKS = 15;

export async function buildStoryboard(
  engine: EngineApi,
  known: RunInfo,
  { from, to }: ClipRange,
  signal: AbortSignal,
  maxSeconds = MAX_SECONDS,
): Promise<Storyboard> {
  // Only a move brings the closing caption.
  const showAt = async (cursor: number): Promise<Frame> =>
    (await engine.move(cursor, { kind: 'event', target: cursor })).frame;
  const first = await showAt(from);
  const stills = [...resting(first, known)];
  const read = createReader();
  let here = first;
  let info = known;
  let reading = read({ frame: first, info, stopped: null });
  // A promise that was broken before the video does not end it.
  const hasEnded = ({ broken, ...frame }: Frame): boolean =>
    to === undefined ? (broken !== undefined && !first.broken) || isOver(frame, info) : frame.cursor >= to;
  do {
    signal.throwIfAborted();
    const moved = await engine.move(here.cursor, { kind: 'round', toCaption: true, skipsRoutine: true });
    const next = to !== undefined && moved.frame.cursor > to ? await showAt(to) : moved.frame;
    info = moved.info;
    if (next.cursor <= here.cursor) break;
    const way = await moving(engine, here, reading.isRoutine, {
      to: next.cursor,
      routineUntil: moved.routineUntil,
    });
    if (countTicks([...stills, ...way, ...resting(next, info)]) > maxSeconds * PER_SECOND)
      return { stills: ending(stills, here, info), info, isCut: true };
    here = next;
    reading = read({ frame: here, info, stopped: null });
    stills.push(...way, ...(reading.ms > 0 ? resting(here, info) : []));
  } while (!hasEnded(here));
  return { stills: ending(stills, here, info), info, isCut: false };
}

export function isResting({ ticks }: VideoStill): boolean {
  return ticks === REST_TICKS;
}

export function countTicks(stills: readonly VideoStill[]): number {
  return stills.reduce((sum, { ticks }) => sum + ticks, 0);
}

export function captionAt(
  { landed: frame, isRoutine }: Pick<VideoStill, 'landed' | 'isRoutine'>,
  info: RunInfo,
): CaptionWords & { readonly isBroken: boolean } {
  if (isRoutine) return { ...ROUTINE_WORDS, isBroken: false };
  const said = captionForFrame(frame, info);
  const { headline, rest } = captionWords(said, frame, info);
  return {
    headline: applyNames(headline, frame.names),
    rest: applyNames(rest, frame.names),
    isBroken: said.kind === 'broken',
  };
}

/** The captions of a video with their times, for who cannot see it. */
export function formatTranscript({ stills, info }: Storyboard): string {
  const lines = [applyNames(info.scenario.title, stills[0]?.landed.names)];
  let [ticks, last] = [0, ''];
  for (const still of stills) {
    const { headline, rest } = captionAt(still, info);
    const words = `${headline} ${rest}`.trim();
    if (words !== last) lines.push(`${Math.floor(ticks / PER_SECOND)} s: ${words}`);
    [ticks, last] = [ticks + still.ticks, words];
  }
  return `${lines.join('\n')}\n`;
}

/** The video rests on its last frame. */
function ending(stills: readonly VideoStill[], last: Frame, info: RunInfo): readonly VideoStill[] {
  return stills.at(-1)?.frame === last ? stills : [...stills, ...resting(last, info)];
}

function resting(frame: Frame, info: RunInfo): readonly VideoStill[] {
  const still = { frame, landed: frame, isRoutine: false, time: frame.at, ticks: REST_TICKS };
  const { headline, rest } = captionAt(still, info);
  const length = Math.ceil((timeToRead(`${headline} ${rest}`) * PER_SECOND) / 1000 / REST_TICKS);
  return Array.from({ length }, () => still);
}

/** The way from a frame up to a cursor, without that cursor's frame. It takes at least one picture. */
async function moving(
  engine: EngineApi,
  landed: Frame,
  isRoutine: boolean,
  way: Pick<PaceRequest, 'to' | 'routineUntil'>,
): Promise<readonly VideoStill[]> {
  const pace = await engine.pace({ ...way, from: landed.cursor, maxMs: maxDuration('play') });
  const stills: VideoStill[] = [];
  let shown: Pictured = { cursor: landed.cursor };
  let frame = landed;
  let mayChangeAt = 0;
  for (let position = 0; position < clipLength(pace); position += 1000 / PER_SECOND) {
    const { keyframe, at } = momentAt(pace, position);
    if (!isSamePicture(keyframe, shown) && position >= mayChangeAt) {
      shown = keyframe;
      frame = withDeliveries(await engine.frame(keyframe.cursor), keyframe);
      mayChangeAt = position + shortestStay(frame);
    }
    stills.push({ frame, landed, isRoutine, time: at, ticks: 1 });
  }
  return stills;
}
