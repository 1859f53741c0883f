/** Shows the possible targets of the active tool. */
import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import { takesMessages, whyNotTarget } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { useActions, usePage } from '../../store/hooks/use-store.ts';
import type { ActiveTool } from '../../store/state/tools.ts';
import { Button } from '../../widgets/button.tsx';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import type { MessageLayer } from '../messages/message-layer.ts';

interface TargetsProps {
  readonly active: ActiveTool;
  readonly frame: Frame;
}

interface RingTargetsProps extends TargetsProps {
  readonly layout: Layout;
  readonly layer: RefObject<MessageLayer | null>;
}

/** The distance between a target and the circle around it. */
const GAP = 5;

/** The circles take no clicks, because the ring below them does. */
export function RingTargets({ active: { tool, side }, frame, layout, layer }: RingTargetsProps): ReactNode {
  const { loop } = usePage();
  const messages = useRef<SVGPathElement>(null);
  useEffect(() => {
    const r = layout.level.mark / 2 + GAP;
    const draw = (): void => {
      const marks = takesMessages(tool)
        ? frame.inFlight.flatMap(({ id }) => layer.current?.find(id) ?? [])
        : [];
      const circles = marks.map(({ x, y }) => `M${x} ${y - r}a${r} ${r} 0 1 0 0.01 0z`);
      messages.current?.setAttribute('d', circles.join(''));
    };
    draw();
    return loop.paint(draw);
  }, [tool, frame, layout, layer, loop]);
  return (
    <svg
      className="stage-svg fault-targets"
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      aria-hidden="true"
    >
      {frame.replicas
        .filter(({ id }) => whyNotTarget(tool, { kind: 'replica', replica: id }, frame) === null)
        .map(({ id }) => (
          <circle
            key={id}
            className={side.includes(id) ? 'is-chosen' : undefined}
            cx={layout.replicas[id]?.x}
            cy={layout.replicas[id]?.y}
            r={layout.level.glyph / 2 + GAP}
          />
        ))}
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
