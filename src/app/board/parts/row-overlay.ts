/** Lets a lesson draw on the rows of a board. */
import { createContext, type ReactNode } from 'react';
import type { GridRow } from '../../../session/frames/board.ts';

export interface PlacedRows {
  readonly rows: readonly GridRow[];
  readonly top: number;
  /** Of one row. */
  readonly height: number;
  readonly width: number;
}

export const RowOverlayContext = createContext<((rows: PlacedRows) => ReactNode) | null>(null);
