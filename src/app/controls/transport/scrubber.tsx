/**
 * The scrubber: a native slider over the events, with the run's history painted below it: views as bands,
 * commits as ticks, faults and violations as marks.
 */
import { type ReactNode, useMemo } from 'react';
import type { TimelineMark } from '../../../session/history/timeline-mark.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { inMs } from '../../format/names.ts';
import { useActions, useCursor, useUi } from '../../store/hooks/use-store.ts';
import { Eras } from './scrubber-eras.tsx';

/** Shortest scrubber, and most free room. Dragging there waits until that many events are simulated. */
const MIN_LENGTH = 32;
const MAX_FREE = 1_024;

interface Known {
  /** First event of the scrubber. */
  readonly start: number;
  /** Event after the last one that is known. */
  readonly known: number;
  readonly ended: boolean;
}

/** Of each frequent kind of mark, no more than these are drawn: more would touch, and cost frames. */
const MARKS_SHOWN = 100;
const FREQUENT: readonly TimelineMark['kind'][] = ['commit', 'accepted', 'view'];

export function Scrubber() {
  const info = useUi((state) => state.info);
  const cursor = useCursor();
  const at = useUi((state) => state.frame?.at ?? 0);
  const { scrubTo } = useActions();
  if (info === null) return <div className="scrubber" />;
  const known = Math.max(cursor, info.length);
  const end = stripEnd({ start: sliderStart(info), known, ended: info.ended !== null });
  const near = info.marks.findLast((mark) => mark.cursor <= cursor);
  const words =
    `event ${cursor} of ${known}, ` + `${inMs(at)}${near === undefined ? '' : `, after: ${near.text}`}`;
  return (
    <div className="scrubber">
      <Paint info={info} end={end} />
      <Eras info={info} end={end} />
      <input
        type="range"
        className="scrubber-range"
        aria-label="Playhead"
        aria-valuetext={words}
        min={Math.min(cursor, sliderStart(info))}
        max={end}
        step={1}
        value={cursor}
        onChange={(change) => scrubTo(change.target.valueAsNumber)}
      />
    </div>
  );
}

/** The slider starts at the first event of the run that the reader sees. */
function sliderStart({ start = 0, length }: RunInfo): number {
  return Math.min(start, length);
}

/** @param end last event of the scrubber; the part beyond the known events is left empty */
function Paint({ info, end }: { readonly info: RunInfo; readonly end: number }) {
  const start = sliderStart(info);
  const length = Math.max(1, end - start);
  const known = Math.max(start, info.length);
  const marks = useMemo(() => sampleMarks(info.marks), [info.marks]);
  const bands = useMemo(() => computeBands(marks, start, known), [marks, start, known]);
  const x = (cursor: number) => `${(100 * Math.max(0, cursor - start)) / length}%`;
  return (
    <svg className="scrubber-paint" aria-hidden="true">
      {bands.map((band) => (
        <rect
          key={band.from}
          className={band.odd ? 'era is-odd' : 'era'}
          x={x(band.from)}
          width={`${(100 * (band.to - band.from)) / length}%`}
          height="100%"
        />
      ))}
      {marks.map((mark) => (
        <svg
          key={`${mark.kind}${mark.cursor}${mark.text}`}
          x={x(mark.cursor)}
          className="mark-at"
          aria-hidden="true"
        >
          {MARK_SHAPES[mark.kind]}
        </svg>
      ))}
      <ToolMarks x={x} length={start + length} />
    </svg>
  );
}

interface ToolMarksProps {
  readonly x: (cursor: number) => string;
  readonly length: number;
}

/** A flag at every note, filled for a cue. Notes beyond the end of the scrubber are left out. */
function NoteFlags({ x, length }: ToolMarksProps) {
  const notes = useUi((state) => state.info?.notes);
  const flags = (notes ?? []).filter(({ cursor }) => cursor <= length);
  return flags.map(({ cursor, cue }, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: notes have no id, and two may have the same cursor.
    <svg key={index} x={x(cursor)} className="mark-at" aria-hidden="true">
      <path className={cue === true ? 'note-flag is-cue' : 'note-flag'} d="M0 20V-5H7V1H0" />
    </svg>
  ));
}

/** Marks where this branch forks from another one, and the results of a search. */
function ToolMarks({ x, length }: ToolMarksProps) {
  const fork = useUi((state) => state.info?.branches.find(({ current }) => current)?.forkedCursor ?? 0);
  const found = useUi((state) => state.search?.found);
  const shown = useMemo(() => evenly(found ?? []), [found]);
  return (
    <>
      <NoteFlags x={x} length={length} />
      {fork > 0 && (
        <svg x={x(fork)} className="mark-at" aria-hidden="true">
          <path className="tick-fork" d="M0 -2V22M0 6C0 12 5 10 5 15" />
        </svg>
      )}
      {shown.map((cursor) => (
        <svg key={cursor} x={x(cursor)} className="mark-at" aria-hidden="true">
          <path className="tick-found" d="M-4 -4H4L0 2z" />
        </svg>
      ))}
    </>
  );
}

/** An even selection of at most `MARKS_SHOWN` entries. */
function evenly<T>(entries: readonly T[]): readonly T[] {
  const keep = Math.ceil(entries.length / MARKS_SHOWN);
  return entries.filter((_, index) => index % keep === 0);
}

const MARK_SHAPES: Readonly<Record<TimelineMark['kind'], ReactNode>> = {
  commit: <path className="tick" d="M0 6V14" />,
  accepted: <rect className="tick-accepted" x="-2.5" y="15" width="5" height="5" />,
  view: <path className="tick-view" d="M0 0L4 4L0 8L-4 4z" />,
  fault: <path className="tick-fault" d="M1 0L-3 6H0L-1 11L3 5H0z" />,
  violation: <path className="tick-violation" d="M-5 0H5V10H-5z" />,
};

interface Band {
  readonly from: number;
  readonly to: number;
  readonly odd: boolean;
}

/** The stretches between view changes; every second one is shaded. Changes before `start` are left out. */
export function computeBands(marks: readonly TimelineMark[], start: number, end: number): Band[] {
  const inside = marks.filter(({ kind, cursor }) => kind === 'view' && cursor > start && cursor < end);
  const edges = [start, ...inside.map(({ cursor }) => cursor), end];
  return edges
    .slice(0, -1)
    .map((from, index) => ({ from, to: edges[index + 1] ?? end, odd: index % 2 === 1 }));
}

/** Keeps all rare marks and an even selection of the frequent ones. */
export function sampleMarks(marks: readonly TimelineMark[]): TimelineMark[] {
  const ofKind = (kind: string) => marks.filter((mark) => mark.kind === kind);
  const kept = new Set(FREQUENT.flatMap((kind) => evenly(ofKind(kind))));
  return marks.filter((mark) => kept.has(mark) || !FREQUENT.includes(mark.kind));
}

/**
 * Computes the length of the scrubber in events. It has room beyond the known events; otherwise the playhead
 * would always be at the right end and jump back whenever the run grows. A finished run has a known length.
 */
export function stripEnd({ start, known, ended }: Known): number {
  if (ended) return Math.max(start + 1, known);
  const events = Math.max(MIN_LENGTH, known - start);
  const doubled = 2 ** Math.ceil(Math.log2(events));
  return start + Math.min(doubled, events + MAX_FREE);
}
