/** The fault tools beside the stage. The user picks a tool here, and then its target on the stage. */
import {
  DatabaseZap,
  type LucideIcon,
  MailX,
  MousePointer2,
  Power,
  Scissors,
  Snail,
  VenetianMask,
} from 'lucide-react';
import { type MouseEvent, type ReactNode, useEffect } from 'react';
import { sentenceCase } from '../../../core/text/names.ts';
import { FAULT_TOOLS, type FaultTool, whyUnavailable } from '../../../session/frames/fault-tools.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { onArrows } from '../../widgets/arrows.ts';
import { Button } from '../../widgets/button.tsx';
import { useWindowEvent } from '../../widgets/use-window-event.ts';
import { ToolHint } from './hint.tsx';
import './fault-tools.css';

const ICONS: Readonly<Record<FaultTool, LucideIcon>> = {
  crash: Power,
  lie: VenetianMask,
  corrupt: DatabaseZap,
  partition: Scissors,
  delay: Snail,
  drop: MailX,
};

export function FaultToolbar(): ReactNode {
  const active = useUi(({ activeTool }) => activeTool?.tool ?? null);
  const { pickTool } = useActions();
  const onEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || active === null) return;
    event.preventDefault();
    pickTool(null);
  };
  useWindowEvent('keydown', onEscape, true);
  // Without the toolbar, nothing would show that a click causes a fault.
  useEffect(() => () => pickTool(null), [pickTool]);
  return (
    <>
      <div className="fault-tools" role="toolbar" aria-label="Fault tools" onKeyDown={walk}>
        {[null, ...FAULT_TOOLS].map((tool) => (
          <ToolButton key={tool} tool={tool} isActive={tool === active} />
        ))}
      </div>
      {active !== null && <ToolHint />}
    </>
  );
}

interface ToolButtonProps {
  readonly tool: FaultTool | null;
  readonly isActive: boolean;
}

/** A tool that does not apply can still be picked, so that its hint can say why. */
function ToolButton({ tool, isActive }: ToolButtonProps): ReactNode {
  const reason = useUi(({ frame }) => tool && frame && whyUnavailable(tool, frame));
  const putsAway = useUi(({ activeTool }) => isActive && !activeTool?.isBusy);
  const { pickTool } = useActions();
  const Icon = tool === null ? MousePointer2 : ICONS[tool];
  const onClick = ({ detail }: MouseEvent): void => {
    pickTool(putsAway ? null : tool);
    // A key made this click, so the keyboard goes on to the targets.
    if (detail === 0 && tool !== null && !putsAway && reason === null)
      requestAnimationFrame(() => document.querySelector<HTMLElement>('.stage [data-replica]')?.focus());
  };
  return (
    <Button
      look={`${isActive ? 'primary' : 'quiet'}${reason === null ? '' : ' is-unavailable'}`}
      aria-pressed={isActive}
      tabIndex={isActive ? 0 : -1}
      title={reason ?? undefined}
      onClick={onClick}
    >
      <Icon size={18} />
      {sentenceCase(tool ?? 'inspect')}
    </Button>
  );
}

function focusNext(by: number, { currentTarget }: { readonly currentTarget: HTMLElement }): void {
  const buttons = [...currentTarget.querySelectorAll('button')];
  buttons.at((buttons.findIndex((button) => button.matches(':focus')) + by) % buttons.length)?.focus();
}

const walk = onArrows<HTMLDivElement>({ x: focusNext, y: focusNext });
