/**
 * Lies over the sandbox's stage. While a tool is active, it shows the targets. Unless the tool waits for its
 * first target, it shows the cure of each standing fault.
 */

import {
  type CSSProperties,
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { type Cure, listCures, listTakeovers, nameCure } from '../../../session/frames/cures.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { STAGE_ID } from '../../parts/skip-to-stage.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectCanChoose } from '../../store/state/choosing.ts';
import { Button } from '../../widgets/button.tsx';
import { CURE_ICONS } from '../../widgets/fault-icons.ts';
import { type Box, gapTo } from '../../widgets/geometry/boxes.ts';
import type { Curve, Point } from '../../widgets/geometry/curve.ts';
import { endpointPosition, type Layout, TEXT } from '../../widgets/geometry/geometry.ts';
import { readFontSize } from '../../widgets/least-text.ts';
import { useNamed } from '../../widgets/names.ts';
import { useOpenChoice } from '../gestures/gestures.ts';
import { nameBoxes } from '../links/operator-bands.tsx';
import { computeFences, computeSides, scissorBoxes } from '../links/sides.ts';
import { fateMarks } from '../messages/fates.ts';
import type { MessageLayer } from '../messages/message-layer.ts';
import type { StageScene } from '../messages/use-message-layer.ts';
import { BUTTON, type ButtonPlace, placeButtons, type WantedPlace } from './places.ts';
import { MatrixTargets, RingTargets } from './targets.tsx';
import './fault-overlay.css';

interface FaultOverlayProps extends StageScene {
  /** Absent over the matrix, as is `onPlaced`. */
  readonly layer?: RefObject<MessageLayer | null>;
  /** Reports the room that the buttons take, so that messages and their names avoid it. */
  readonly onPlaced?: (boxes: readonly Box[]) => void;
}

/** The room for a character and the height of a button with text, in font sizes. */
const [CHARACTER, LINE] = [0.483, 1.55];

export function FaultOverlay({ layer, ...scene }: FaultOverlayProps): ReactNode {
  const active = useUi(({ activeTool }) => (activeTool?.isBusy ? null : activeTool));
  const { frame, layout } = scene;
  const isChoosing = useOpenChoice() !== null;
  const overlay = useRef<HTMLDivElement>(null);
  const [font, setFont] = useState(TEXT);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text grows with the stage on a projector.
  useLayoutEffect(() => setFont(readFontSize(overlay.current) || TEXT), [layout]);
  const showsButtons = active === null ? !isChoosing : active.isUsed === true;
  const targets =
    active &&
    (layer ? (
      <RingTargets {...{ active, frame, layout, layer }} />
    ) : (
      <MatrixTargets {...{ active, frame }} />
    ));
  return (
    <div ref={overlay} className={layer ? 'fault-overlay' : 'fault-overlay is-list'} data-not-in-figure>
      {targets}
      {showsButtons && <StageButtons {...scene} font={font} />}
    </div>
  );
}

/** @param font the size of the buttons' text, in px */
function StageButtons({ font, ...scene }: FaultOverlayProps & { readonly font: number }): ReactNode {
  const named = useNamed();
  const { applyFault } = useActions();
  const canChoose = useUi(selectCanChoose);
  const selected = useUi(({ selection }) => (selection?.kind === 'replica' ? selection.replica : undefined));
  const cures = [...listCures(scene.frame, selected), ...(canChoose ? listTakeovers(scene.frame) : [])];
  const places = usePlaces(scene, cures, font);
  const { zoom, width } = scene.layout;
  // A button that is wider than its estimate grows towards the middle, so the edge never cuts it off.
  const styleOf = (box?: Box): CSSProperties | undefined =>
    box && {
      ...(box.left + box.right > width
        ? { right: Math.round((width - box.right) * zoom) }
        : { left: Math.round(box.left * zoom) }),
      top: Math.round(box.top * zoom),
      minWidth: Math.round((box.right - box.left) * zoom),
    };
  const onCure = ({ commands, replicas: [replica = 0] }: Cure, { currentTarget }: MouseEvent): void => {
    // The button goes away with its fault.
    const glyph = currentTarget.closest('.stage')?.querySelector<SVGElement>(`[data-replica="${replica}"]`);
    (glyph ?? document.getElementById(STAGE_ID))?.focus({ preventScroll: true });
    void applyFault({ commands });
  };
  return (
    <>
      {cures.map((cure, at) => {
        const [place, name, Icon] = [places[at], nameCure(cure), CURE_ICONS[cure.label]];
        const text = place === undefined ? name : place.hasText && shortName(cure);
        return (
          <Button
            key={name}
            look={text ? 'cure' : 'cure icon'}
            style={styleOf(place)}
            aria-label={named(name)}
            title={named(name)}
            onClick={(click) => onCure(cure, click)}
          >
            {text || <Icon size={14} />}
          </Button>
        );
      })}
    </>
  );
}

/** The places of the cures. Empty over the matrix. */
function usePlaces(
  { frame, info, layout, onPlaced }: FaultOverlayProps,
  cures: readonly Cure[],
  font: number,
): readonly ButtonPlace[] {
  const [fence] = onPlaced ? computeFences(computeSides(frame, layout), layout) : [];
  const scissors = onPlaced ? scissorBoxes(frame, layout) : [];
  const wanted: WantedPlace[] = cures.map((cure) => ({
    near: faultPosition(cure, frame, layout, fence),
    width: BUTTON + shortName(cure).length * CHARACTER * font,
    height: Math.max(BUTTON, LINE * font),
    isOwned: cure.replicas.length === 1,
  }));
  const lost = onPlaced
    ? fateMarks({ frame, layout }, Infinity).filter(({ kind }) => kind === 'dropped')
    : [];
  const crosses = lost.map(({ x, y }) => ({ x, y }));
  // Every frame is a new object. The text keeps the places while the faults are the same.
  const key = JSON.stringify([wanted, [...nameBoxes(info.operators, layout), ...scissors], crosses]);
  const places = useMemo((): readonly ButtonPlace[] => {
    const [buttons, reserved, signs] = JSON.parse(key);
    return onPlaced ? placeButtons(buttons, layout, reserved, signs) : [];
  }, [key, layout, onPlaced]);
  useEffect(() => onPlaced?.(places), [onPlaced, places]);
  return places;
}

function shortName(cure: Cure): string {
  return cure.replicas.length === 1 ? cure.label : nameCure(cure);
}

/** The replica, the freer end of a partition's line, or the middle of a cut link. */
function faultPosition({ replicas: [replica] }: Cure, frame: Frame, layout: Layout, fence?: Curve): Point {
  if (replica !== undefined) return endpointPosition(layout, replica);
  const [a = layout.centre, b = a] = (frame.cuts[0] ?? []).map((end) => endpointPosition(layout, end));
  if (fence === undefined) return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const roomAt = (end: Point): number => Math.min(...layout.labels.map((label) => gapTo(label, end)));
  return roomAt(fence.to) > roomAt(fence.from) ? fence.to : fence.from;
}
