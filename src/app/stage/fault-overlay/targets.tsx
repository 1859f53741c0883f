/** Shows the possible targets of the active tool. */
import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import { takesMessages, whyNotTarget } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { useActions, usePage } from '../../store/hooks/use-store.ts';
import type { ActiveTool } from '../../store/state/tools.ts';
import { Button } from '../../widgets/button.tsx';
import type { Point } from '../../widgets/geometry/curve.ts';
import { endpointPosition, type Layout } from '../../widgets/geometry/geometry.ts';
import type { MessageLayer } from '../messages/message-layer.ts';

interface TargetsProps {
  readonly active: ActiveTool;
  readonly frame: Frame;
}

interface RingTargetsProps extends TargetsProps {
  readonly layout: Layout;
  readonly layer: RefObject<MessageLayer | null>;
}

/** The distance between a target and the corners around it. */
const GAP = 4;

/** Four corners of a square, as in a viewfinder. A circle would look like a timer or a selection. */
function corners({ x, y }: Point, size: number): string {
  const half = size / 2 + GAP;
  const corner = (dx: number, dy: number): string => `M${x + dx} ${y + dy / 2}V${y + dy}H${x + dx / 2}`;
  return [-half, half].map((dx) => corner(dx, -half) + corner(dx, half)).join('');
}

/** These marks take no clicks, because the ring below them does. */
export function RingTargets({ active: { tool, side }, frame, layout, layer }: RingTargetsProps): ReactNode {
  const { loop } = usePage();
  const messages = useRef<SVGPathElement>(null);
  const { glyph, mark } = layout.level;
  useEffect(() => {
    const flights = takesMessages(tool) ? frame.inFlight : [];
    const draw = (): void => {
      const places = flights.flatMap(({ id }) => layer.current?.find(id) ?? []);
      messages.current?.setAttribute('d', places.map((at) => corners(at, mark)).join(''));
    };
    draw();
    return loop.paint(draw);
  }, [tool, frame, mark, layer, loop]);
  const targets = frame.replicas.filter(
    ({ id }) => !whyNotTarget(tool, { kind: 'replica', replica: id }, frame),
  );
  return (
    <svg
      className="stage-svg fault-targets"
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      aria-hidden="true"
    >
      {targets.map(({ id }) => {
        const at = endpointPosition(layout, id);
        const size = glyph + 2 * GAP;
        return (
          <g key={id} className={side.includes(id) ? 'is-chosen' : undefined}>
            <rect x={at.x - size / 2} y={at.y - size / 2} width={size} height={size} />
            <path d={corners(at, glyph)} />
          </g>
        );
      })}
      <path ref={messages} />
    </svg>
  );
}

/** The cells of the matrix are too small for a finger and take no keys, so each replica gets a button. */
export function MatrixTargets({ active: { tool, side }, frame }: TargetsProps): ReactNode {
  const { pickTarget } = useActions();
  return (
    <fieldset className="matrix-targets" aria-label="Replicas">
      {frame.replicas.map(({ id }) => (
        <Button
          key={id}
          data-replica={id}
          look={side.includes(id) ? 'primary' : ''}
          aria-pressed={tool === 'partition' ? side.includes(id) : undefined}
          aria-disabled={whyNotTarget(tool, { kind: 'replica', replica: id }, frame) !== null}
          onClick={() => void pickTarget({ kind: 'replica', replica: id })}
        >
          R{id}
        </Button>
      ))}
    </fieldset>
  );
}
