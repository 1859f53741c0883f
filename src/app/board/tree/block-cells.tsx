/** The blocks of a tree or a graph as cells that keys walk, and that say why they are as they are. */
// biome-ignore-all lint/a11y/useSemanticElements: SVG has no table, and only SVG can be saved as a figure.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid has the focus, and names its active cell.
// biome-ignore-all lint/a11y/useKeyWithClickEvents: the grid takes the keys of all its cells.

import { type ReactNode, useId } from 'react';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { useNamed } from '../../widgets/names.ts';
import { useCellFocus } from '../grid/use-cell-focus.ts';
import { Why } from '../parts/why.tsx';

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

interface BlockGridProps {
  readonly cells: readonly BlockCell[];
  readonly focus: ReturnType<typeof useCellFocus>;
  /** What Enter does, for screen readers. */
  readonly enter: string;
  readonly beside?: 'left' | undefined;
}

/** The cells of a tree, whose layout does not depend on the focus. */
export function BlockCells({ cells }: Pick<BlockGridProps, 'cells'>) {
  const ids = cells.map(({ id }) => id);
  const focus = useCellFocus([[0]], ids);
  return <BlockGrid cells={cells} focus={focus} enter="says why, or opens a fold" />;
}

export function BlockGrid({ cells, focus, enter, beside }: BlockGridProps) {
  const named = useNamed();
  const id = useId();
  const mark = useMarks();
  const active = cells[focus.column];
  if (active === undefined) return null;
  return (
    <>
      <g
        role="grid"
        tabIndex={0}
        aria-label={`Blocks. Arrow keys walk them; Enter ${enter}`}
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
              aria-label={named(cell.words)}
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
      {focus.isAsking && (
        <Why element={`${id}${active.id}`} about={active.id} beside={beside} onClose={focus.close} />
      )}
    </>
  );
}
