/** A button that opens a short list, and closes it again when an item is chosen. */
import { type ReactNode, useState } from 'react';
import { Button } from '../../../app/widgets/button.tsx';
import { DropDown } from '../../../app/widgets/drop-down.tsx';

interface ListMenuProps {
  readonly label: string;
  readonly look: string;
  readonly items: readonly string[];
  readonly onChoose: (index: number) => void;
  /** The content of the button. */
  readonly children: ReactNode;
}

export function ListMenu({ label, look, items, onChoose, children }: ListMenuProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const choose = (index: number): void => {
    setOpen(false);
    onChoose(index);
  };
  return (
    <DropDown
      {...{ label, look }}
      button={{ label, face: children }}
      className="situation-menu flex-column"
      align="start"
      open={isOpen}
      onOpenChange={setOpen}
    >
      {items.map((item, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two items may read alike, and none moves while open.
        <Button key={index} look="quiet" onClick={() => choose(index)}>
          {item}
        </Button>
      ))}
    </DropDown>
  );
}
