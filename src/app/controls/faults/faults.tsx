/** The fault menu, beside its replica. It is not modal, so the picture stays visible and usable. */

import { endpointName } from '../../format/names.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import type { OpenFaultMenu } from '../../store/state/state.ts';
import { useNamed } from '../../widgets/names.ts';
import { AnchoredPopover } from '../../widgets/popover.tsx';
import { useMedia } from '../../widgets/use-media.ts';
import { FaultBody } from './fault-body.tsx';
import '../../widgets/controls.css';
import './faults.css';

export function FaultMenu({ replica, anchor }: OpenFaultMenu) {
  const named = useNamed();
  const { closeFaultMenu } = useActions();
  // A low window has more room beside the replica than below it.
  const narrow = useMedia('(max-width: 760px) and (min-height: 501px), (max-width: 559px)');
  return (
    <AnchoredPopover
      anchor={anchor}
      onClose={closeFaultMenu}
      className="pop ctl-faults flex-column"
      aria-label={named(`Faults of ${endpointName(replica)}`)}
      side={narrow ? 'bottom' : 'right'}
      align="start"
      sideOffset={8}
      onOpenAutoFocus={(open) => {
        open.preventDefault();
        (open.target as HTMLElement)
          .querySelector<HTMLElement>('.ctl-item:not([aria-disabled="true"])')
          ?.focus();
      }}
      onCloseAutoFocus={(close) => {
        close.preventDefault();
        // The side panel, if this menu opened it, has the focus already and returns it itself.
        if (document.activeElement?.closest('.side')) return;
        if (anchor instanceof HTMLElement || anchor instanceof SVGElement) anchor.focus();
      }}
    >
      <FaultBody key={replica} replica={replica} onDone={closeFaultMenu} />
    </AnchoredPopover>
  );
}
