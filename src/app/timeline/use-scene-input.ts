/** Collects the input for the diagram that changes only when React renders. */

import { type RefObject, useEffect, useMemo, useRef } from 'react';
import { toMicroseconds } from '../../core/scenario/types.ts';
import type { Frame } from '../../session/frames/frame.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { usePage, useUi } from '../store/hooks/use-store.ts';
import { usePalette } from '../store/hooks/use-theme.ts';
import { NO_FILTER, parseSlot } from '../store/state/filter.ts';
import { selectSubjectSlot } from '../store/state/subject.ts';
import type { Palette } from '../theme/tokens.ts';
import { useMedia } from '../widgets/use-media.ts';
import type { Size } from '../widgets/use-size.ts';
import { axisDelay, type DiagramData } from './diagram-data.ts';
import type { SceneInput } from './drawing/diagram-layer.ts';
import type { ArrowStore } from './scene/arrow-store.ts';
import { messageId } from './scene/arrow-store.ts';
import { type AxisKind, type DiagramAxis, stepAxis, timeAxis } from './scene/axis.ts';
import { computeEras } from './scene/eras.ts';
import {
  computeGeometry,
  createLanes,
  figureGeometry,
  fitNames,
  type Geometry,
  nameLanes,
  scrubberGeometry,
} from './scene/lanes.ts';
import { blockColumn, letterColumn, liveRows } from './scene/live-rows.ts';
import { createArrowFilter, type RowRef, type Scene, withinSlot } from './scene/scene.ts';
import { BusyRanges, timeMap } from './scene/time-map.ts';
import { useDiagramData } from './use-diagram-data.ts';

interface SceneProps {
  readonly info: RunInfo;
  readonly frame: Frame;
  readonly axis: AxisKind;
  readonly turned: boolean;
  readonly figure?: Scene['figure'];
  /** The scrubber has one lane for all clients, and ignores the filter. */
  readonly isScrubber?: boolean;
}

export function useSceneInput(
  given: SceneProps,
  size: Size | null,
  scrolled: number,
): RefObject<SceneInput | null> {
  const { info, frame, turned, figure, isScrubber } = given;
  const hasSlot = useUi(({ filter }) => parseSlot(filter) !== null);
  const pinned = useUi((state) => state.pinnedSlot);
  const subjectSlot = useUi(selectSubjectSlot);
  const selection = useUi((state) => state.selection);
  const found = useUi((state) => state.search?.found ?? NONE);
  const hidesFuture = useUi((state) => state.hidesFuture);
  const seen = figure || hidesFuture ? frame.cursor : info.length;
  const palette = useDiagramPalette();
  const [data, version] = useDiagramData(info);
  const lanes = nameLanes(createLanes(info.clients, info.replicas, isScrubber), frame);
  const arrowFilter = useArrowFilter(given, found);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the version says that the data have grown.
  const live = useMemo(
    () =>
      liveRows(
        frame.inFlight,
        info.protocol.messages,
        data.arrows,
        frame.cursor,
        letterColumn(frame),
        blockColumn(frame),
      ),
    [frame, info.protocol.messages, data, version],
  );
  const axis = useAxis(given, data, version, live, arrowFilter.hasRoutine);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the version says that the data have grown.
  const eras = useMemo(() => computeEras(info, frame, data.marks), [info, frame, data, version]);
  const focus = figure ? (pinned ?? 0) : subjectSlot;
  const input = useRef<SceneInput | null>(null);
  input.current =
    size === null
      ? null
      : {
          isLoading: data.length < frame.cursor,
          arrows: data.arrows,
          live,
          marks: data.marks,
          story: hidesFuture ? info.marks.filter(({ cursor }) => cursor <= seen) : info.marks,
          axis,
          lanes,
          figure,
          isScrubber,
          geometry: fitNames(geometryFor(given, size, lanes.all.length, scrolled), lanes),
          // The narrow lanes of a vertical diagram have room for one slot at a time.
          arrowFilter: turned && !hasSlot && !figure ? withinSlot(arrowFilter, focus) : arrowFilter,
          styles: info.protocol.messages,
          inputs: info.task?.values,
          values: frame,
          palette,
          cursor: frame.cursor,
          seen,
          focus,
          found,
          eras,
          ...whatIsKnown(given),
          viewKey: `${data.run} ${given.axis} ${turned}`,
          selected:
            selection?.kind === 'message' ? findRow(selection.id, data.arrows, live, frame.cursor) : null,
        };
  useRedraw();
  return input;
}

/** Each render may have changed the scene. */
function useRedraw(): void {
  const { loop } = usePage();
  useEffect(() => loop.invalidate());
}

function geometryFor(
  { figure, turned, axis, isScrubber }: SceneProps,
  { width, height }: Size,
  lanes: number,
  scrolled: number,
): Geometry {
  if (isScrubber) return scrubberGeometry(width, height, lanes);
  if (figure !== undefined) return figureGeometry(width, height, lanes, turned);
  return computeGeometry(width, height, lanes, turned, axis === 'steps', scrolled);
}

/** A replica knows which slots are contested. It never learns of GST. */
function whatIsKnown({ info, frame }: SceneProps): Pick<Scene, 'viewer' | 'lettered' | 'gst'> {
  if (frame.viewer === undefined) return { gst: info.gst && toMicroseconds(info.gst.atMs) };
  return { viewer: frame.viewer, lettered: new Set(frame.contested.map(({ slot }) => slot)) };
}

const NONE: readonly number[] = [];
/** Without busy stretches, there are no gaps between them to fold. */
const NEVER_IDLE = new BusyRanges();

function useArrowFilter({ info, isScrubber }: SceneProps, found: readonly number[]) {
  const { messages, idleTypes } = info.protocol;
  const filter = useUi((state) => (isScrubber ? NO_FILTER : state.filter));
  return useMemo(
    () => createArrowFilter(filter, messages, idleTypes, found),
    [filter, messages, idleTypes, found],
  );
}

/** A time axis has its final length from the start of an animation, so that its scale stays. */
function useAxis(
  { axis, info, frame, figure, isScrubber }: SceneProps,
  data: DiagramData,
  version: number,
  live: ArrowStore,
  hasRoutine: boolean,
): DiagramAxis {
  const delay = axisDelay(info);
  const last = Math.max(frame.at, info.endedAt, data.arrows.lastEnd());
  const busy = figure?.until !== undefined ? NEVER_IDLE : hasRoutine ? data.busy : data.active;
  // The scrubber must reach every moment, a lesson may point at any, and a filter shows all that it finds.
  const repeated = isScrubber || figure || hasRoutine ? undefined : frame.loop?.middle;
  const flying = axis === 'steps' ? live : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the version says that the data have grown.
  return useMemo(
    () =>
      flying === null
        ? timeAxis(timeMap(busy, delay, last, repeated), delay, last)
        : stepAxis(data.arrows, lastStep(flying)),
    [data, busy, version, flying, delay, last, repeated],
  );
}

export function useDiagramPalette(): Palette {
  const palette = usePalette();
  return useMedia('(forced-colors: active)') ? FORCED : palette;
}

/** The system's colours, for a reader who forces them. */
const FORCED: Palette = {
  paper: 'Canvas',
  surface: 'Canvas',
  band: 'Canvas',
  ink: 'CanvasText',
  muted: 'CanvasText',
  line: 'GrayText',
  hair: 'GrayText',
  onAccent: 'HighlightText',
  onHue: 'Canvas',
  contra: 'Mark',
  pointed: 'Mark',
  neutral: 'CanvasText',
  proposal: 'Highlight',
  vote1: 'CanvasText',
  vote2: 'CanvasText',
  vote3: 'CanvasText',
  change: 'LinkText',
  valueA: 'CanvasText',
  valueB: 'LinkText',
  valueC: 'CanvasText',
  valueD: 'LinkText',
  valueE: 'CanvasText',
  valueF: 'LinkText',
};

function lastStep(live: ArrowStore): number {
  let last = 0;
  for (let row = 0; row < live.count; row += 1) last = Math.max(last, live.columns.endStep.at(row) as number);
  return last;
}

/** Number of rows before and after the playhead that are searched for the selected message. */
const LOOKED = 8_192;

function findRow(id: string, arrows: ArrowStore, live: ArrowStore, cursor: number): RowRef | null {
  for (let row = 0; row < live.count; row += 1) if (messageId(live, row) === id) return { live: true, row };
  const near = arrows.endedBy(cursor);
  const number = Number.parseInt(id.slice(id.lastIndexOf('#') + 1), 10);
  for (let row = Math.max(0, near - LOOKED); row < Math.min(arrows.count, near + LOOKED); row += 1) {
    if (arrows.columns.number.at(row) === number && messageId(arrows, row) === id)
      return { live: false, row };
  }
  return null;
}
