/** Finds the cells that the last move of the playhead has changed, forwards or backwards. */
import { useState } from 'react';
import type { Board, BoardCell, GridBoard } from '../../../session/frames/board.ts';
import { useUi } from '../../store/hooks/use-store.ts';

/** The board on which the running move began, or the last move if none runs. */
export function useBoardBefore(): Board | undefined {
  const landed = useUi((state) => state.landed);
  const isMoving = useUi((state) => state.frame !== state.landed);
  const run = useUi(({ info }) => `${info?.scenario.id} ${info?.seed} ${info?.replicas} ${info?.viewer}`);
  const [known, setKnown] = useState({ run, landed, before: landed });
  if (known.landed !== landed || known.run !== run)
    setKnown({ run, landed, before: known.run === run ? known.landed : landed });
  return (isMoving ? landed : known.before)?.board;
}

/** False for a column that was not on the board before. */
export function hasChanged(before: GridBoard, replica: number, column: string, cell: BoardCell): boolean {
  const index = before.columns.findIndex(({ name }) => name === column);
  const old = before.rows.find(({ replicas }) => replicas.includes(replica))?.cells[index];
  return old !== undefined && contentOf(old) !== contentOf(cell);
}

export function contentOf({ form, letter, text, view }: BoardCell): string {
  return `${form} ${letter} ${text} ${view}`;
}
