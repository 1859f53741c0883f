/** An open box beside a part of the page. It is not modal. Escape or a press elsewhere closes it. */
import { Popover } from 'radix-ui';
import type { ComponentProps } from 'react';

interface AnchoredPopoverProps extends ComponentProps<typeof Popover.Content> {
  readonly anchor: Pick<Element, 'getBoundingClientRect'> | null;
  readonly onClose: () => void;
}

export function AnchoredPopover({ anchor, onClose, ...content }: AnchoredPopoverProps) {
  return (
    <Popover.Root open onOpenChange={onClose}>
      <Popover.Anchor virtualRef={{ current: anchor }} />
      <Popover.Portal>
        <Popover.Content collisionPadding={8} {...content} />
      </Popover.Portal>
    </Popover.Root>
  );
}
