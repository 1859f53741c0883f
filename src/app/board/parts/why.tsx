/** Asks the engine why a cell or a block is as it is, and shows the answer beside it. */
import { useContext } from 'react';
import type { BoardColumn } from '../../../session/frames/board.ts';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { useCursor, useUi } from '../../store/hooks/use-store.ts';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { BoardSideContext } from './side.ts';

const WhyPopover = lazyPart(() => import('./why-popover.tsx'), 'WhyPopover');

interface WhyProps {
  /** The id of its element. */
  readonly element: string;
  /** The digest of a block, or a cell of the grid. */
  readonly about: string | { readonly replica: number; readonly column: BoardColumn };
  /** Where the answer stands. Default: below the element. */
  readonly beside?: 'left' | undefined;
  readonly onClose: () => void;
}

export function Why({ element, about, beside, onClose }: WhyProps) {
  const cursor = useCursor();
  const viewer = useUi((state) => state.frame?.viewer);
  const side = useContext(BoardSideContext);
  const { value } = useAsk(`${cursor} ${viewer} ${JSON.stringify(about)}`, (engine) =>
    typeof about === 'string'
      ? engine.whyBlock(cursor, about, side)
      : engine.whyCell(cursor, about.replica, about.column, side),
  );
  const anchor = document.getElementById(element);
  return value && anchor && <WhyPopover anchor={anchor} why={value} side={beside} onClose={onClose} />;
}
