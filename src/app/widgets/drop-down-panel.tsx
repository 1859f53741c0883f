/**
 * The open panel of a `DropDown`. It is not modal. Escape closes it, and gives the focus back to the button.
 */
import { type ReactNode, type RefObject, useRef } from 'react';
import { AnchoredPopover } from './popover.tsx';

interface DropDownPanelProps {
  readonly anchor: RefObject<HTMLButtonElement | null>;
  readonly label: string;
  readonly className: string;
  readonly align: 'start' | 'end';
  readonly onOpenAutoFocus: ((open: Event) => void) | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function DropDownPanel({ anchor, label, className, align, children, ...props }: DropDownPanelProps) {
  const { onOpenAutoFocus, onClose } = props;
  const wasLeft = useRef(false);
  return (
    <AnchoredPopover
      anchor={anchor.current}
      onClose={onClose}
      className={`pop ${className}`}
      align={align}
      sideOffset={4}
      aria-label={label}
      {...(onOpenAutoFocus && { onOpenAutoFocus })}
      onInteractOutside={(event) => {
        // The button closes the panel itself.
        if (event.target instanceof Node && anchor.current?.contains(event.target)) event.preventDefault();
        else wasLeft.current = true;
      }}
      onCloseAutoFocus={(event) => {
        event.preventDefault();
        if (!wasLeft.current) anchor.current?.focus();
      }}
    >
      {children}
    </AnchoredPopover>
  );
}
