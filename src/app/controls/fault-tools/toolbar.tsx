/** The fault tools beside the stage. The user picks a tool here, and then its target on the stage. */

import { type ReactNode, useEffect } from 'react';
import { FAULT_TOOLS, type FaultTool, whyUnavailable } from '../../../session/frames/fault-tools.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { useWindowEvent } from '../../widgets/use-window-event.ts';
import { ToolHint } from './hint.tsx';
import { ToolButton, ToolRow } from './tool-buttons.tsx';
import './fault-tools.css';

export function FaultToolbar(): ReactNode {
  const active = useUi(({ activeTool }) => activeTool?.tool ?? null);
  const { pickTool } = useActions();
  const onEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || active === null) return;
    // In a menu or a dialog, Escape closes only that.
    if (event.target instanceof Element && event.target.closest('dialog, [role=dialog]') !== null) return;
    event.preventDefault();
    pickTool(null);
  };
  useWindowEvent('keydown', onEscape, true);
  // Without the toolbar, nothing would show that a click causes a fault.
  useEffect(() => () => pickTool(null), [pickTool]);
  return (
    <>
      <ToolRow className="fault-tools">
        {[null, ...FAULT_TOOLS].map((tool) => (
          <SandboxTool key={tool} tool={tool} isActive={tool === active} />
        ))}
      </ToolRow>
      {active !== null && <ToolHint />}
    </>
  );
}

interface SandboxToolProps {
  readonly tool: FaultTool | null;
  readonly isActive: boolean;
}

/** A tool that does not apply can still be picked, so that its hint can say why. */
function SandboxTool({ tool, isActive }: SandboxToolProps): ReactNode {
  const named = useNamed();
  const reason = useUi(({ frame }) => tool && frame && whyUnavailable(tool, frame));
  // Whoever picks the tool again for the next target must still have it afterwards.
  const putsAway = useUi(({ activeTool }) => isActive && !activeTool?.isBusy && !activeTool?.isUsed);
  const { pickTool } = useActions();
  return (
    <ToolButton
      {...{ tool, isActive }}
      look={`${isActive ? 'primary' : 'quiet'}${reason === null ? '' : ' is-unavailable'}`}
      title={named(reason ?? undefined)}
      leadsToTargets={tool !== null && !putsAway && reason === null}
      onPick={() => pickTool(putsAway ? null : tool)}
    />
  );
}
