/**
 * Lies over the sandbox's stage. While a tool is active, it shows the targets. Otherwise it shows the cure of
 * each standing fault, and the button for the selected replica's menu.
 */
import { Ellipsis } from 'lucide-react';
import { type CSSProperties, type MouseEvent, type ReactNode, type RefObject, useMemo } from 'react';
import type { Frame } from '../../../session/frames/frame.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button, IconButton } from '../../widgets/button.tsx';
import { boxAround } from '../../widgets/geometry/boxes.ts';
import { type Curve, type Point, pointAt } from '../../widgets/geometry/curve.ts';
import { endpointPosition, type Layout } from '../../widgets/geometry/geometry.ts';
import { nameBoxes } from '../links/operator-bands.tsx';
import { computeFences, computeSides } from '../links/sides.ts';
import type { MessageLayer } from '../messages/message-layer.ts';
import type { StageScene } from '../messages/use-message-layer.ts';
import { type Cure, listCures } from './cures.ts';
import { placeButtons } from './places.ts';
import { MatrixTargets, RingTargets } from './targets.tsx';
import './fault-overlay.css';

interface FaultOverlayProps extends StageScene {
  /** Absent over the matrix. */
  readonly layer?: RefObject<MessageLayer | null>;
}

/** The room for a button, in px: its height, and the width of a character. */
const BUTTON = 28;
const CHARACTER = 5.8;
const NARROW = 480;

export function FaultOverlay({ layer, ...scene }: FaultOverlayProps): ReactNode {
  const active = useUi((state) => state.activeTool);
  const { frame, layout } = scene;
  const targets =
    active &&
    (layer ? (
      <RingTargets {...{ active, frame, layout, layer }} />
    ) : (
      <MatrixTargets {...{ active, frame }} />
    ));
  return (
    <div className={layer ? 'fault-overlay' : 'fault-overlay is-list'} data-not-in-figure>
      {targets ?? <StageButtons {...scene} isPlaced={layer !== undefined} />}
    </div>
  );
}

function StageButtons({
  frame,
  info,
  layout,
  isPlaced,
}: StageScene & { readonly isPlaced: boolean }): ReactNode {
  const { applyFault, openFaultMenu } = useActions();
  const selected = useUi(({ selection }) => (selection?.kind === 'replica' ? selection.replica : 0));
  const cures = listCures(frame);
  // In a crowd or on a narrow stage, the place of a button does not tell whose it is.
  const isTight = layout.level.crowd || layout.width * layout.zoom < NARROW;
  const textOf = (cure: Cure): string =>
    cure.replicas.length > (isTight ? 0 : 1) ? fullName(cure) : cure.label;
  const height = BUTTON / layout.zoom;
  const [fence] = computeFences(computeSides(frame, layout), layout);
  const scissors = fence === undefined ? [] : [boxAround(pointAt(fence, 0.3), height / 2)];
  const badge = badgePosition(selected, layout);
  const wanted = cures.map((cure) => ({
    near: faultPosition(cure, frame, layout, fence),
    width: height + (textOf(cure).length * CHARACTER) / layout.zoom,
    height,
  }));
  const taken = [...nameBoxes(info.operators, layout), ...scissors, boxAround(badge, height / 2)];
  // Every frame is a new object. The text keeps the places while the faults are the same.
  const key = JSON.stringify([isPlaced ? wanted : [], taken]);
  const places = useMemo((): readonly CSSProperties[] => {
    const [buttons, reserved] = JSON.parse(key);
    return placeButtons(buttons, layout, reserved).map(({ left, top, right, bottom }) => ({
      left: ((left + right) / 2) * layout.zoom,
      top: ((top + bottom) / 2) * layout.zoom,
    }));
  }, [key, layout]);
  const onCure = ({ commands }: Cure, { currentTarget }: MouseEvent): void => {
    // The button goes away with its fault.
    currentTarget.parentElement?.querySelector<HTMLElement>('.icon')?.focus();
    void applyFault({ commands });
  };
  return (
    <>
      {cures.map((cure, at) => (
        <Button
          key={fullName(cure)}
          look="cure"
          style={places[at]}
          aria-label={fullName(cure)}
          onClick={(click) => onCure(cure, click)}
        >
          {textOf(cure)}
        </Button>
      ))}
      <IconButton
        icon={Ellipsis}
        label={`Actions for R${selected}`}
        title={`Actions for R${selected}`}
        aria-haspopup="dialog"
        style={{ left: badge.x * layout.zoom, top: badge.y * layout.zoom }}
        onClick={({ currentTarget }) =>
          openFaultMenu(
            selected,
            currentTarget.closest('.stage')?.querySelector(`[data-replica="${selected}"]`) ?? currentTarget,
          )
        }
      />
    </>
  );
}

/** On the replica's rim, at the corner that faces away from the messages. */
function badgePosition(replica: number, layout: Layout): Point {
  const { x, y } = endpointPosition(layout, replica);
  const by = Math.SQRT1_2 * (layout.level.glyph / 2 + BUTTON / 3 / layout.zoom);
  return { x: x > layout.centre.x + 1 ? x + by : x - by, y: y > layout.centre.y + 1 ? y + by : y - by };
}

function fullName({ label, replicas }: Cure): string {
  if (replicas.length === 0) return `${label} the network`;
  const who = replicas.length > 1 ? `all ${replicas.length}` : `R${replicas[0]}`;
  return label.includes(' ') ? `${label} (${who})` : `${label} ${who}`;
}

/** The replica, the end of a partition's line, or the middle of a cut link. */
function faultPosition({ replicas: [replica] }: Cure, frame: Frame, layout: Layout, fence?: Curve): Point {
  if (replica !== undefined) return endpointPosition(layout, replica);
  const [a = layout.centre, b = a] = (frame.cuts[0] ?? []).map((end) => endpointPosition(layout, end));
  return fence?.from ?? { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}
