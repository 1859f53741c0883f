/** The acts that are allowed, beside the replica that they concern. */
import { Popover } from 'radix-ui';
import { useMemo } from 'react';
import { useMedia } from '../../../app/widgets/use-media.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Act } from './acts.ts';

export interface OpenMenu {
  readonly replica: ReplicaId;
  /** The replica's circle. */
  readonly anchor: Element;
}

interface MenuProps extends OpenMenu {
  readonly acts: readonly Act[];
  /** Null closes the menu without an act. */
  readonly onAct: (act: Act | null) => void;
}

export function ActMenu({ replica, anchor, acts, onAct }: MenuProps) {
  const virtualRef = useMemo(() => ({ current: anchor }), [anchor]);
  const isNarrow = useMedia('(max-width: 760px)');
  const refusals = new Set(acts.flatMap(({ refused }) => refused ?? []));
  return (
    <Popover.Root open onOpenChange={(isOpen) => !isOpen && onAct(null)}>
      <Popover.Anchor virtualRef={virtualRef} />
      <Popover.Portal>
        <Popover.Content
          className="act-menu"
          aria-label={`Acts on R${replica}`}
          side={isNarrow ? 'bottom' : 'right'}
          align="start"
          sideOffset={12}
          collisionPadding={8}
          onCloseAutoFocus={(close) => {
            close.preventDefault();
            if (document.activeElement === document.body) anchor.closest<SVGElement>('[tabindex]')?.focus();
          }}
        >
          <strong>R{replica}</strong>
          {acts.map((act) => (
            <button key={act.label} type="button" disabled={act.refused !== null} onClick={() => onAct(act)}>
              {act.label}
            </button>
          ))}
          {[...refusals].map((why) => (
            <p key={why}>{why}</p>
          ))}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
