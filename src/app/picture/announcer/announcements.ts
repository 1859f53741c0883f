/**
 * Decides what a screen reader hears next. After a move or an action, that is the caption. While the run
 * plays, it hears only the turning points, and has time to read each of them.
 */
import { wholeSentence } from '../../../core/text/names.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { FactKind } from '../../../session/frames/narration.ts';
import { isSameRequest } from '../../../session/frames/requests.ts';
import { describeState } from '../../../session/frames/text/state.ts';
import { withoutMarks } from '../../../session/narration/text/values.ts';
import type { Moved } from '../../../session/open/call.ts';
import { stopWords } from '../../../session/playback/text/stops.ts';
import { nameRequest } from '../../format/requests.ts';
import type { AnnouncementLevel } from '../../stage/announcement-level.ts';
import { timeToRead } from '../../store/playback/caption-pause.ts';
import { runKey } from '../../store/state/run-key.ts';
import { selectPlaying, type UiState, type UiStore } from '../../store/state/state.ts';
import { captionForFrame } from '../caption/content.ts';
import { captionText } from '../caption/words.ts';

/** A screen's own words, which replace the caption once. An empty text keeps the announcer silent. */
export interface OwnWords {
  /** What they belong to, such as the clip of a lesson's step. */
  readonly about: unknown;
  readonly text: string;
  readonly language?: string | undefined;
  /** True if the captions would give a secret away, so that they are never read. */
  readonly hidesCaptions?: boolean | undefined;
}

interface Listener {
  readonly level: AnnouncementLevel;
  readonly own?: OwnWords | undefined;
  /** In ms. */
  readonly now: number;
}

const TURNING_POINTS: readonly FactKind[] = ['equivocation', 'command', 'decision', 'takeover', 'timeout'];

/** Returns a function that gives the next announcement, or an empty text if there is nothing to say. */
export function createAnnouncements(store: UiStore): (listener: Listener) => string {
  let heard = currentMoment(store.getState());
  let heardOwn: unknown;
  let readUntil = Number.NEGATIVE_INFINITY;
  return ({ level, own, now }) => {
    const state = store.getState();
    const moment = currentMoment(state);
    if (moment === null) return '';
    const message = state.spoken.trim();
    if (state.spoken !== '') state.actions.announce('');
    const { broken } = moment.frame;
    const isAlarm = broken !== undefined && broken.event !== heard?.frame.broken?.event;
    if (selectPlaying(state) && !isAlarm && message === '') {
      const matters = level === 'every event' || isTurningPoint(moment.frame);
      if (!matters || now < readUntil) return '';
    }

    let text: string;
    if (own !== undefined && own.about !== heardOwn) text = own.text;
    else if (own?.hidesCaptions) text = message;
    else if (state.isAsking) text = message || describeEvent(moment, heard);
    else if (isAlarm) text = join(message, captionText(moment));
    else text = message || describeMove(moment, heard, level, state.notices.act?.text);
    heard = moment;
    heardOwn = own?.about;
    if (text === '' || (level === 'off' && !isAlarm)) return '';
    readUntil = now + timeToRead(text);
    return text;
  };
}

function currentMoment({ landed, info, stopped, storyLine }: UiState): Moved | null {
  return landed === null || info === null ? null : { frame: landed, info, stopped, storyLine };
}

function isTurningPoint({ caption, cursor, narration }: Frame): boolean {
  if (caption?.from === cursor) return true;
  return narration?.facts.some(({ kind, isKey }) => isKey || TURNING_POINTS.includes(kind)) ?? false;
}

/** While a lesson asks, the caption could give the answer away. So only the last event is told. */
function describeEvent(moment: Moved, before: Moved | null): string {
  return moment.frame === before?.frame ? '' : eventText(moment);
}

/** @param remark what the page notes about the user's action */
function describeMove(moment: Moved, before: Moved | null, level: AnnouncementLevel, remark = ''): string {
  if (moment.frame === before?.frame) return '';
  const news = findNews(moment, before);
  if (news === '') return moment.stopped === null ? '' : wholeSentence(stopWords(moment.stopped));
  // The caption may be about another event of the same instant, and a listener cannot glance at the story.
  const storyLine = moment.frame.cursor === before?.frame.cursor ? '' : withoutMarks(moment.storyLine ?? '');
  const lead = news.includes(storyLine) ? '' : storyLine;
  const told = join(lead, describeAddedPayment(moment, before), news, failureText(moment), remark);
  if (level !== 'every event') return told;
  const event = eventText(moment);
  return join(told, told.includes(event) ? '' : event, describeState(moment.frame));
}

/** The caption of the start names only the first payment, also after Pay. */
function describeAddedPayment({ frame, info }: Moved, before: Moved | null): string {
  const isSameStart = before?.frame.at === 0 && before.info.scenario.id === info.scenario.id;
  if (!isSameStart || captionForFrame(frame, info).kind !== 'start') return '';
  const known = before.frame.requests?.rows;
  const added = frame.requests?.rows.find((row) => known?.every((old) => !isSameRequest(old, row)));
  return added === undefined ? '' : `${nameRequest(added)}.`;
}

/**
 * A scenario's caption stays for several deliveries, and the narrator's for several steps. The listener then
 * needs the words for what has changed in the picture.
 */
function findNews(moment: Moved, before: Moved | null): string {
  for (const describe of [captionText, narratedText, eventText]) {
    const text = describe(moment);
    if (text !== '' && (before === null || text !== describe(before))) return text;
  }
  if (before === null || runKey(moment.info) !== runKey(before.info)) return captionText(moment);
  return moment.frame.cursor === before.frame.cursor ? '' : eventText(moment) || captionText(moment);
}

function narratedText({ frame }: Moved): string {
  return withoutMarks(frame.narration?.sentences.join(' ') ?? '');
}

function eventText({ frame }: Moved): string {
  return withoutMarks(frame.narration?.lastEvent ?? frame.line?.sentence ?? '');
}

/** Why a move has not found what it looked for. The caption itself says when a run rests or is over. */
function failureText({ stopped }: Moved): string {
  const isMissed = stopped?.kind === 'missed' && stopped.sought.kind !== 'round';
  const hasFailed = isMissed || stopped?.kind === 'limit' || stopped?.kind === 'failed';
  return hasFailed || stopped?.kind === 'endless' ? wholeSentence(stopWords(stopped)) : '';
}

function join(...sentences: readonly string[]): string {
  return sentences.filter((sentence) => sentence !== '').join(' ');
}
