/**
 * The stage: links at the bottom, messages on a canvas above them, replicas and clients on top. React renders
 * everything except the canvas, which redraws itself whenever the clock moves.
 */

import { type RefObject, useContext, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { endpointName } from '../../core/text/names.ts';
import { takesMessages } from '../../session/frames/fault-tools.ts';
import { focusSlot } from '../../session/frames/focus.ts';
import type { Flight, Frame } from '../../session/frames/frame.ts';
import { formatFlights } from '../../session/frames/text/flights.ts';
import { createLetterLookup } from '../format/values.ts';
import { useDescription } from '../store/hooks/use-description.ts';
import { useUnused } from '../store/hooks/use-focus.ts';
import { useUi } from '../store/hooks/use-store.ts';
import { selectToldSlot } from '../store/state/subject.ts';
import { onArrows } from '../widgets/arrows.ts';
import type { Box } from '../widgets/geometry/boxes.ts';
import { isWideStage, type Layout, stageLayout } from '../widgets/geometry/geometry.ts';
import { MATRIX_FROM } from '../widgets/geometry/level.ts';
import { lazyPart } from '../widgets/lazy-part.tsx';
import { minimalText } from '../widgets/least-text.ts';
import { Loading } from '../widgets/loading.tsx';
import { asDisplayed, useMeasuredNames } from '../widgets/measured-names.ts';
import { useNamed, useNames } from '../widgets/names.ts';
import { useTextSpacing } from '../widgets/text-spacing.ts';
import { useSize } from '../widgets/use-size.ts';
import { Figures } from './figures.tsx';
import { Footer } from './foot.tsx';
import { useGestures, useIsChoiceAlone, useOpenChoice } from './gestures/gestures.ts';
import { OwnLabelsContext, UnderlayContext } from './glyphs/additions.ts';
import type { LabelContext } from './glyphs/replica-lines.ts';
import { shownBroken } from './glyphs/roles.ts';
import { findClientSides, placeClientsOnSides } from './links/client-sides.ts';
import { Links } from './links/links.tsx';
import { nameBoxes, OperatorBands } from './links/operator-bands.tsx';
import { withoutUnused } from './messages/in-focus.ts';
import type { Target } from './messages/mark.ts';
import { MessageStop } from './messages/message-stop.tsx';
import { type StageScene, useBoxesNext, useMessageLayer } from './messages/use-message-layer.ts';
import type { ListPlaces } from './payments/places.ts';
import { useStagePointer } from './use-stage-pointer.ts';
import '../widgets/marks.css';
import './stage.css';

/** Messages beyond this number can be reached in the table. */
const MESSAGES_WALKED = 200;
const BOARD_SWITCH = { width: 84, height: 22 } as const;

const MatrixStage = lazyPart(() => import('./matrix/matrix.tsx'), 'MatrixStage');
const HighlightBands = lazyPart(() => import('./links/highlight-bands.tsx'), 'HighlightBands');
const RoundClock = lazyPart(() => import('./round-clock.tsx'), 'RoundClock');
const FaultOverlay = lazyPart(() => import('./fault-overlay/fault-overlay.tsx'), 'FaultOverlay');
const ReasonLayer = lazyPart(() => import('./reason/reason-layer.tsx'), 'ReasonLayer');
const ChoiceLayer = lazyPart(() => import('./liar-choice/choice-layer.tsx'), 'ChoiceLayer');

type StageProps = Pick<LabelContext, 'replacesBoard'> & {
  /** True if it should say little. */
  readonly isAlone: boolean;
};

interface ListReport {
  /** Learns whether the stage lists the payments. */
  readonly onListed?: (listsPayments: boolean) => void;
}

export function Stage({ onListed, ...props }: StageProps & ListReport) {
  const frame = useShownFrame();
  const info = useUi((state) => state.info);
  const isLoading = useUi((state) => state.frame === null && Object.keys(state.notices).length === 0);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const description = useDescription();
  const choice = useOpenChoice();
  const [pickers, setPickers] = useState<readonly Box[]>([]);
  // The ring leaves the row of the pickers free once a choice has needed it, so that it jumps only once.
  const [crowded, setCrowded] = useState<string | null>(null);
  const shape = JSON.stringify([info?.replicas, size]);
  const hasControlledLiar = frame?.replicas.some(({ isControlled }) => isControlled) === true;
  const { editable = false } = useGestures();
  const hasPeople = frame?.names?.clients !== undefined;
  const showsPeople = description.clients === 'people' && hasPeople && isWideStage(size?.width ?? 0);
  const hasRing = info !== null && info.replicas < MATRIX_FROM;
  // A lesson with labels of its own draws the people.
  const ownLabels = useContext(OwnLabelsContext);
  const listsPayments =
    (description.clients === 'list' || showsPeople) && hasRing && !frame?.task && !ownLabels;
  useLayoutEffect(() => onListed?.(listsPayments), [onListed, listsPayments]);
  const hasTaskChoice = useUi((state) => state.taskChoice !== null);
  const hasPickerRow = crowded === shape && (hasTaskChoice || (editable && hasControlledLiar));
  // The words are fitted again when the spacing changes.
  useTextSpacing();
  useMeasuredNames();
  // The clock of the rounds takes the place of a client.
  const [replicas, clients] = [info?.replicas ?? 0, info?.clients || (info?.rounds ? 1 : 0)];
  // Every answer of the engine is a new object. The text keeps the layout while the links are the same.
  const graph = JSON.stringify(info?.neighbours ?? null);
  const layOut = ownLabels?.layOut ?? stageLayout;
  const usualLayout = useMemo(
    () =>
      size === null || replicas === 0
        ? null
        : {
            ...layOut(
              replicas,
              clients,
              size.width,
              size.height,
              minimalText(box.current),
              hasPickerRow,
              listsPayments,
            ),
            neighbours: JSON.parse(graph) ?? undefined,
          },
    [size, replicas, clients, graph, hasPickerRow, listsPayments, layOut],
  );
  const [listPlaces, setListPlaces] = useState<ListPlaces | null>(null);
  const withRows = useMemo(
    () => (usualLayout?.paymentList ? { ...usualLayout, ...listPlaces } : usualLayout),
    [usualLayout, listPlaces],
  );
  const layout = useClientSides(frame, withRows);
  return (
    <section className="stage" ref={box} aria-label="Stage" data-figure="Stage">
      {isLoading && <Loading />}
      {frame !== null && info !== null && layout !== null && (
        <Drawn {...{ frame, info, layout }} {...props} pickers={pickers} onListPlaced={setListPlaces} />
      )}
      {frame !== null && layout !== null && choice !== null && (
        <ChoiceLayer
          choice={choice}
          frame={frame}
          layout={layout}
          onPlaced={setPickers}
          onNeedsRow={() => setCrowded(shape)}
        />
      )}
    </section>
  );
}

export function useClientSides(frame: Frame | null, layout: Layout | null): Layout | null {
  const isRing = frame !== null && layout !== null && layout.replicas.length < MATRIX_FROM;
  const sides = JSON.stringify(isRing ? findClientSides(frame, layout) : []);
  return useMemo(() => layout && placeClientsOnSides(layout, JSON.parse(sides)), [layout, sides]);
}

/** The screen decides who the clients are, because a challenge names people that its scenario does not. */
function useNamedFrame(): Frame | null {
  const frame = useUi((state) => state.frame);
  const names = useNames();
  return useMemo(() => {
    const hasPeople = names?.clients !== undefined || frame?.names?.clients !== undefined;
    return frame && hasPeople ? { ...frame, names: names ?? {} } : frame;
  }, [frame, names]);
}

function useShownFrame(): Frame | null {
  const frame = useNamedFrame();
  const { focus } = useDescription();
  const choice = useOpenChoice();
  return useMemo(() => {
    const shown = frame && focus ? withoutUnused(frame, focus) : frame;
    if (shown === null || choice === null) return shown;
    // The arrows of the choice stand for what the liar is about to tell the replicas.
    const isUnsent = ({ from, to, sentAt, summary }: Flight): boolean =>
      from === choice.liar &&
      typeof to === 'number' &&
      (sentAt === shown.at || summary.type === choice.about.type);
    return { ...shown, inFlight: shown.inFlight.filter((flight) => !isUnsent(flight)) };
  }, [frame, focus, choice]);
}

interface DrawnScene extends StageScene {
  /** The room that a liar's choice takes. Messages keep clear of it. */
  readonly pickers: readonly Box[];
  readonly onListPlaced: (places: ListPlaces) => void;
}

function Drawn({ isAlone, replacesBoard = false, ...scene }: DrawnScene & StageProps) {
  const { frame, info, layout } = scene;
  const { focus, reasons, showsWaits = false } = useDescription();
  const focusedSlot = focus?.slots?.length === 1 ? focus.slots[0] : null;
  const pinned = useUi((state) => state.pinnedSlot) ?? focusedSlot ?? null;
  const told = useUi(selectToldSlot);
  const chosen = useUi(({ selection }) => (selection?.kind === 'replica' ? selection.replica : null));
  const hasOwnLabels = useContext(OwnLabelsContext) !== null;
  const isCaptioned = useUi((state) => state.captioned) || hasOwnLabels;
  const { yours, editable } = useGestures();
  const hasTool = useUi((state) => state.activeTool !== null);
  const boxesNext = useBoxesNext(frame);
  // The code that draws reasons is loaded only when there is one to draw.
  const hasReason = useUi((state) => {
    const reason = state.frame?.narration?.reason;
    const opens = reason !== undefined && (!reason.isRoutine || reasons === 'all');
    return !hasOwnLabels && reasons !== 'none' && (opens || state.reasonChoice !== null);
  });
  const telling: LabelContext = {
    frame,
    slot: focusSlot(frame, pinned ?? told ?? shownBroken(frame)?.slot ?? null),
    letters: createLetterLookup(frame),
    keepsVotes: pinned !== null || shownBroken(frame) !== null,
    // A local view needs all its words, also without a board.
    isAlone: isAlone && frame.viewer === undefined,
    replacesBoard,
    showsWaits,
    offersRecovery: editable,
    yours,
    operators: info.operators,
    unused: useUnused(),
  };
  return (
    <>
      {info.replicas < MATRIX_FROM ? (
        <RingStage {...scene} telling={telling} />
      ) : (
        <MatrixStage {...scene} telling={telling} />
      )}
      {(editable || hasTool) && info.replicas >= MATRIX_FROM && <FaultOverlay {...scene} />}
      {hasReason && <ReasonLayer frame={frame} layout={layout} />}
      <svg
        className="stage-svg stage-figures"
        viewBox={`0 0 ${layout.width} ${layout.height}`}
        aria-hidden="true"
      >
        <Footer {...{ telling, layout, chosen, isCaptioned, boxesNext }} />
      </svg>
    </>
  );
}

const STAGE_KEYS = 'Up and Down choose a replica, a payment or a message';
const SANDBOX_KEYS = 'Enter opens it, and Shift+Right delivers the messages';

interface RingStageProps extends DrawnScene {
  readonly telling: LabelContext;
}

function RingStage({ frame, info, layout, pickers, onListPlaced, telling }: RingStageProps) {
  const named = useNamed();
  const { editable } = useGestures();
  const hasTool = useUi((state) => state.activeTool !== null);
  const root = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const tip = useRef<HTMLOutputElement>(null);
  const aimsAtMessages = useUi(({ activeTool }) => activeTool !== null && takesMessages(activeTool.tool));
  const [hovered, setHovered] = useState<string | null>(null);
  const onHover = (target: Target | null): void => {
    const flight = aimsAtMessages ? frame.inFlight.find(({ id }) => id === target?.id) : undefined;
    setHovered(flight?.id ?? null);
    showTip(tip.current, target && flight ? withEnds(target, flight) : target, layout);
  };
  const isChoosing = useOpenChoice() !== null;
  const { operators, replacesBoard } = telling;
  const taken = useMemo(
    () => [
      ...(isChoosing ? pickers : []),
      ...nameBoxes(operators, layout),
      ...(replacesBoard ? [boardSwitchBox(layout)] : []),
    ],
    [isChoosing, pickers, operators, replacesBoard, layout],
  );
  const layer = useMessageLayer(canvas, { frame, info, layout }, onHover, taken);
  const pointer = useStagePointer(layer, layout);
  const walk = useWalk(root, frame);
  const aimed = aimsAtMessages ? (walk.message?.id ?? hovered) : null;
  const chosen = useUi((state) => state.highlight);
  const highlight = aimed === null ? chosen : { messages: [aimed], links: [], replicas: [] };
  const drawUnderlay = useContext(UnderlayContext);
  const ring = (
    <div
      ref={root}
      className={editable ? 'ring-stage is-editable' : 'ring-stage'}
      // A toolbar also gets the arrow keys. After an application, Orca leaves out the next control.
      role="toolbar"
      aria-orientation="vertical"
      aria-label={editable ? `${STAGE_KEYS}. ${SANDBOX_KEYS}` : STAGE_KEYS}
      {...pointer.handlers}
      onKeyDown={(event) => {
        pointer.handlers.onKeyDown(event);
        walk.onKeyDown(event);
      }}
    >
      <svg className="stage-svg" viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden="true">
        {highlight !== null && <HighlightBands {...{ highlight, frame, layout }} />}
        <Links showsDirections={!!telling.unused?.length} {...{ frame, layout }} hovered={pointer.link} />
        <OperatorBands operators={telling.operators} layout={layout} />
        {drawUnderlay?.({ telling, layout })}
      </svg>
      <canvas ref={canvas} className="stage-canvas" role="img" aria-label={named(inFlightWords(frame))} />
      {info.rounds && info.clients === 0 && <RoundClock rounds={info.rounds} at={frame.at} layout={layout} />}
      <Figures
        telling={telling}
        layout={layout}
        walking={walk.message !== null}
        onListPlaced={onListPlaced}
      />
      {walk.message !== null && (
        <MessageStop
          // Orca reads a button that takes the focus, but not a new name of the focused one.
          key={walk.message.id}
          flight={walk.message}
          layer={layer}
          layout={layout}
          onLeave={() => walk.setMessage(null)}
        />
      )}
      <output className="stage-tip small-text" ref={tip} hidden aria-hidden="true" />
    </div>
  );
  return (
    <>
      {ring}
      {(editable || hasTool) && (
        <FaultOverlay
          frame={frame}
          layout={layout}
          info={info}
          layer={layer}
          stroke={pointer.stroke}
          link={pointer.link}
        />
      )}
    </>
  );
}

/** A ring that replaces the board may have the button "Show board" in its upper right corner. */
function boardSwitchBox({ width }: Layout): Box {
  return { left: width - BOARD_SWITCH.width, top: 0, right: width, bottom: BOARD_SWITCH.height };
}

function inFlightWords({ inFlight }: StageScene['frame']): string {
  return inFlight.length === 0 ? 'No message is in flight' : `In flight: ${formatFlights(inFlight)}`;
}

/**
 * Keyboard access to the stage, which is one tab stop. Up and down move through the replicas, the clients and
 * the messages in flight; left and right belong to the transport.
 */
function useWalk(box: RefObject<HTMLElement | null>, frame: Frame) {
  /** The message that has the keyboard focus. */
  const [message, setMessage] = useState<{ readonly id: string; readonly index: number } | null>(null);
  const isToolUsed = useUi(({ activeTool }) => activeTool?.isUsed === true);
  const flights = useIsChoiceAlone() ? [] : frame.inFlight.slice(0, MESSAGES_WALKED);
  const found = flights.findIndex(({ id }) => id === message?.id);
  // When Drop has taken the message, the focus goes on to the next one.
  const at =
    found < 0 && message !== null && isToolUsed ? Math.min(message.index, flights.length - 1) : found;
  // Otherwise the message would take the focus again when an edit brings it back.
  if (message !== null && at < 0) setMessage(null);

  const walk = (by: number, { target }: { readonly target: EventTarget }) => {
    if (!(target instanceof Element)) return false;
    if (target.closest('[data-replica],[data-client],[data-message]') === null) return false;
    const figures = findFigures(box.current);
    const total = figures.length + flights.length;
    const here = target.closest('[data-message]') === null ? figures.indexOf(target) : figures.length + at;
    const next = (here + by + total) % total;
    const flight = flights[next - figures.length];
    setMessage(flight ? { id: flight.id, index: next - figures.length } : null);
    if (flight === undefined) (figures[next] as SVGGElement | undefined)?.focus();
    return true;
  };
  return { message: at < 0 ? null : (flights[at] ?? null), setMessage, onKeyDown: onArrows({ y: walk }) };
}

function findFigures(box: HTMLElement | null): Element[] {
  return ['[data-replica]', '[data-client]'].flatMap((kind) => [...(box?.querySelectorAll(kind) ?? [])]);
}

function withEnds(target: Target, { from, to }: Flight): Target {
  return { ...target, text: `From ${endpointName(from)} to ${endpointName(to)}: ${target.text}` };
}

/** Places the tooltip of the mark under the pointer on the side with room for it. */
function showTip(tip: HTMLOutputElement | null, target: Target | null, layout: Layout): void {
  if (tip === null) return;
  tip.hidden = target === null;
  if (target === null) return;
  tip.textContent = asDisplayed(target.text);
  const onRight = target.x < layout.width * 0.6;
  const above = target.y > layout.height - 56;
  tip.style.top = `${(target.y + (above ? -52 : 14)) * layout.zoom}px`;
  tip.style.left = onRight ? `${(target.x + 12) * layout.zoom}px` : '';
  tip.style.right = onRight ? '' : `${(layout.width - target.x + 12) * layout.zoom}px`;
}
