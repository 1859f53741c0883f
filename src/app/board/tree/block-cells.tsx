/** The blocks of a tree as cells that keys walk, and that say why they are as they are. */
// biome-ignore-all lint/a11y/useSemanticElements: SVG has no table, and only SVG can be saved as a figure.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid has the focus, and names its active cell.
// biome-ignore-all lint/a11y/useKeyWithClickEvents: the grid takes the keys of all its cells.

import { type ReactNode, useId } from 'react';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { useCellFocus } from '../grid/use-cell-focus.ts';
import { WhyBlock } from '../parts/why-block.tsx';

interface BlockCell {
  /** The digest of its block. */
  readonly id: string;
  readonly words: string;
  readonly mark: ReactNode;
  /** The digests of a fold's blocks. */
  readonly folded?: readonly string[];
  /** Present for a fold. */
  readonly onOpen?: () => void;
}

export function BlockCells({ cells }: { readonly cells: readonly BlockCell[] }) {
  const id = useId();
  const mark = useMarks();
  const focus = useCellFocus(
    [[0]],
    cells.map((cell) => cell.id),
  );
  const active = cells[focus.column];
  if (active === undefined) return null;
  return (
    <>
      <g
        role="grid"
        tabIndex={0}
        aria-label="Blocks. Arrow keys walk them; Enter says why, or opens a fold"
        aria-activedescendant={`${id}${active.id}`}
        onKeyDown={(event) => {
          if (event.key === 'Enter' || event.key === ' ') active.onOpen?.();
          focus.onKeyDown(event);
        }}
      >
        <g role="row">
          {cells.map((cell, index) => (
            <g
              key={cell.id}
              id={`${id}${cell.id}`}
              role="gridcell"
              aria-label={cell.words}
              {...mark(...(cell.folded ?? [cell.id]).map(markKey.block))}
              className={cell === active ? 'board-cell is-active' : 'board-cell'}
              onClick={() => {
                cell.onOpen?.();
                focus.toggle(0, index);
              }}
            >
              {cell.mark}
            </g>
          ))}
        </g>
      </g>
      {focus.isAsking && <WhyBlock element={`${id}${active.id}`} block={active.id} onClose={focus.close} />}
    </>
  );
}
