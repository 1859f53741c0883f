/**
 * Decides how long Play and a video hold each caption. A caption is new until one about the same things has
 * been held. After that it is routine, until the run changes its course.
 */
import type { Fact, FactKind } from '../../../session/frames/narration.ts';
import type { Moved } from '../../../session/open/call.ts';
import { timeToRead } from '../../store/playback/caption-pause.ts';
import { NOTHING_TO_READ, type Reading, selectPlaying, type UiStore } from '../../store/state/state.ts';
import { captionForFrame } from './content.ts';
import { type CaptionWords, captionText } from './words.ts';

/** It stands in the caption's place while routine plays. */
export const ROUTINE_WORDS: CaptionWords = { headline: '', rest: 'The run goes on in the same way.' };

const CHANGES_OF_COURSE: readonly FactKind[] = ['violation', 'equivocation', 'timeout', 'takeover'];

/** How long a run that is only an illustration rests at a change of course, in ms. */
const GLANCE_MS = 2000;

/** It is called with each moment at which playing arrives, in order. */
export type Reader = (moment: Moved) => Reading;

export function createReader(): Reader {
  const topics = new Set<string>();
  let lastText = '';
  return (moment) => {
    const { frame, info, stopped } = moment;
    const { kind } = captionForFrame(frame, info, stopped);
    if (kind === 'act' || changesCourse(moment)) topics.clear();
    if (kind === 'narrated') {
      const facts = frame.narration?.facts ?? [];
      const isNew = facts.some((fact) => !topics.has(topicOf(fact)));
      for (const fact of facts) topics.add(topicOf(fact));
      if (!isNew) return { ms: 0, isRoutine: true };
    }
    // A scenario's own caption stays for several deliveries.
    const text = captionText(moment);
    if (text === lastText) return NOTHING_TO_READ;
    lastText = text;
    return { ms: timeToRead(text), isRoutine: false };
  };
}

/** For a run that plays beside the text of a page, where a picture that mostly stands still would be dull. */
export function createGlancer(): Reader {
  return (moment) => ({ ms: changesCourse(moment) ? GLANCE_MS : 0, isRoutine: false });
}

/** Gives each press of Play a reader, and keeps its answer in the store. Returns a function that stops. */
export function followCaptions(store: UiStore, create: () => Reader = createReader): () => void {
  const { setCaptioned, setReading } = store.getState().actions;
  let read = create();
  setCaptioned(true);
  const unsubscribe = store.subscribe((now, before) => {
    const { landed, info, stopped } = now;
    if (!selectPlaying(now) || landed === null || info === null) return;
    if (!selectPlaying(before)) read = create();
    else if (landed === before.landed) return;
    setReading(read({ frame: landed, info, stopped }));
  });
  return () => {
    unsubscribe();
    setCaptioned(false);
    setReading(NOTHING_TO_READ);
  };
}

function changesCourse({ frame }: Moved): boolean {
  return CHANGES_OF_COURSE.some((kind) => kind === frame.narration?.facts[0]?.kind);
}

/** What a fact is about, apart from its replicas, values and slots. */
function topicOf({ kind, weight, code, message }: Fact): string {
  return `${kind} ${weight} ${code} ${message?.type}`;
}
