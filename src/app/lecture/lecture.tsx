/**
 * A lecture: one sentence above the picture and the lecturer's controls below it, readable from the last row.
 */

import {
  ChevronLeft,
  ChevronRight,
  ChevronsLeft,
  ChevronsRight,
  Eye,
  EyeOff,
  type LucideIcon,
  X,
} from 'lucide-react';
import type { ReactNode } from 'react';
import type { Note } from '../../core/scenario/types.ts';
import { applyNames } from '../../core/text/display-names.ts';
import { lastSlot } from '../../session/frames/focus.ts';
import { NoticeArea } from '../controls/header/notice.tsx';
import { inMs } from '../format/names.ts';
import { Announcer } from '../picture/announcer/announcer.tsx';
import { captionText } from '../picture/caption/words.ts';
import type { LectureLinks } from '../routes/links.ts';
import { useEnding } from '../store/hooks/use-ending.ts';
import { useLectureZoom } from '../store/hooks/use-lecture.ts';
import { useActions, useCursor, usePage, useUi } from '../store/hooks/use-store.ts';
import { selectCursor, type UiState } from '../store/state/state.ts';
import { selectSubjectSlot } from '../store/state/subject.ts';
import type { LectureState } from '../store/state/teaching.ts';
import { Button } from '../widgets/button.tsx';
import { lazyPart } from '../widgets/lazy-part.tsx';
import { useNamed } from '../widgets/names.ts';
import { endLecture, notesAtCue, swapPicture, toggleReveal, walkCue } from './lecture-actions.ts';
import { nextCue, noteAt } from './note-actions.ts';
import { type Cues, Presenter } from './presenter.tsx';
import './lecture.css';

const [speaker] = Object.values(
  import.meta.glob<LectureLinks>('../../features/*/ui/links/lecture.ts', { eager: true, import: 'links' }),
);

const NONE: readonly Note[] = [];

const Timeline = lazyPart(() => import('../timeline/timeline.tsx'), 'Timeline');

interface HallProps {
  readonly lecture: LectureState;
  /** The picture. */
  readonly children: ReactNode;
}

export function LectureHall({ lecture, children }: HallProps) {
  const cover = useUi((state) => state.cover);
  const ending = useEnding();
  const sentence = useUi((state) => sentenceAt(state, ending));
  const cues = useCuesFromNotes(sentence);
  const zoom = { '--lecture-zoom': useLectureZoom() };
  return (
    <main className="lecture" style={zoom}>
      <section className="lecture-sentence" aria-label="Lecture">
        <h1>{sentence}</h1>
      </section>
      <NoticeArea />
      <div className="lecture-picture flex-column">
        {lecture.diagram && cover === null ? (
          <div className="lecture-diagram flex-fill">
            <Timeline />
          </div>
        ) : (
          children
        )}
        <Announcer />
      </div>
      <LectureBar lecture={lecture} presenter={<Presenter cues={cues} />} />
    </main>
  );
}

/** The cue's question; after revealing, what happened. */
function sentenceAt({ lecture, info, frame, landed, stopped }: UiState, ending: string): string {
  const cursor = selectCursor({ frame });
  const notes = info?.notes ?? NONE;
  const title = applyNames(info?.scenario.title ?? '', frame?.names);
  if (lecture?.revealed && landed && info)
    return applyNames(`${captionText({ frame: landed, info, stopped })}\n${ending}`.trim(), landed.names);
  const note = noteAt(notes, cursor) ?? (lecture?.cue && noteAt(notes, lecture.cue.cursor));
  return note?.text ?? (cursor === 0 ? title : 'What happens next?');
}

/** The speaker's picture follows when the playhead rests. */
function useCuesFromNotes(caption: string): Cues {
  const named = useNamed();
  const page = usePage();
  const info = useUi((state) => state.info);
  const frame = useUi((state) => state.landed);
  const still = info && frame && { title: named(info.scenario.title), caption, info, frame };
  return {
    walk: (isBack) => void walkCue(page, isBack),
    speakerHash: speaker?.speakerHash,
    current: still ? { still, ...notesAtCue(page) } : undefined,
  };
}

interface LectureBarProps {
  readonly lecture: LectureState;
  readonly presenter: ReactNode;
}

function LectureBar({ lecture, presenter }: LectureBarProps) {
  const page = usePage();
  const { move } = useActions();
  const at = useUi((state) => state.frame?.at ?? 0);
  const RevealIcon = lecture.revealed ? EyeOff : Eye;
  return (
    <section className="lecture-bar flex-row" aria-label="Lecture controls">
      <CueButtons />
      <span className="lecture-group flex-line">
        <Arrow
          act="Back one delivery"
          press="Shift ←"
          icon={ChevronsLeft}
          onPress={() => void move({ kind: 'round', back: true })}
        />
        <Button look="primary" title="Deliver (Shift →)" onClick={() => void move({ kind: 'round' })}>
          Deliver <ChevronsRight size={24} />
        </Button>
      </span>
      <Button title="Reveal what happened (r)" onClick={() => toggleReveal(page)}>
        <RevealIcon size={24} /> {lecture.revealed ? 'Cover' : 'Reveal'}
      </Button>
      <Button
        title={lecture.diagram ? 'Show the picture (d)' : 'Show the diagram (d)'}
        onClick={() => swapPicture(page)}
      >
        {lecture.diagram ? 'Picture' : 'Diagram'}
      </Button>
      {!lecture.diagram && <SlotChoice />}
      <span className="lecture-time">{inMs(at)}</span>
      {presenter}
      <Button look="quiet" title="Leave the lecture (l)" onClick={() => endLecture(page)}>
        <X size={24} />
        <span className="visually-hidden">Leave the lecture</span>
      </Button>
    </section>
  );
}

/** Selects the stage's slot. The button with the number pins the slot or follows the run again. */
function SlotChoice() {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  const pinned = useUi((state) => state.pinnedSlot);
  const slot = useUi(selectSubjectSlot);
  const { pinSlot } = useActions();
  if (frame === null) return null;
  return (
    <span className="lecture-group flex-line">
      <Arrow act="Previous slot" icon={ChevronLeft} off={slot <= 1} onPress={() => pinSlot(slot - 1)} />
      <Button
        look="quiet"
        title={named(pinned === null ? `Stay at slot ${slot}` : 'Let the slot move on')}
        aria-pressed={pinned !== null}
        onClick={() => pinSlot(pinned === null ? slot : null)}
      >
        {named(`slot ${slot}`)}
      </Button>
      <Arrow
        act="Next slot"
        icon={ChevronRight}
        off={slot > lastSlot(frame)}
        onPress={() => pinSlot(slot + 1)}
      />
    </span>
  );
}

function CueButtons() {
  const page = usePage();
  const notes = useUi((state) => state.info?.notes ?? NONE);
  const from = useCursor();
  const cues = notes.filter((note) => note.cue === true);
  if (cues.length === 0) return null;
  const place = cues.filter((note) => note.cursor <= from).length;
  return (
    <span className="lecture-group flex-line">
      <Arrow
        act="Previous cue"
        press="PageUp"
        icon={ChevronLeft}
        off={nextCue(notes, from, true) === null}
        onPress={() => void walkCue(page, true)}
      />
      <span>
        cue {place} / {cues.length}
      </span>
      <Arrow
        act="Next cue"
        press="PageDown"
        icon={ChevronRight}
        off={nextCue(notes, from, false) === null}
        onPress={() => void walkCue(page, false)}
      />
    </span>
  );
}

interface ArrowProps {
  readonly act: string;
  /** The key for the same act. */
  readonly press?: string;
  readonly icon: LucideIcon;
  readonly off?: boolean;
  readonly onPress: () => void;
}

function Arrow({ act, press, icon: Icon, off = false, onPress }: ArrowProps) {
  return (
    <Button title={press === undefined ? act : `${act} (${press})`} disabled={off} onClick={onPress}>
      <Icon size={24} />
      <span className="visually-hidden">{act}</span>
    </Button>
  );
}
