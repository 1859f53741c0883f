/** Which run a board shows, if it stands beside the open one. Its questions to the engine must say so. */
import { createContext } from 'react';
import type { BoardSide } from '../../../session/frames/board.ts';

export const BoardSideContext = createContext<BoardSide | undefined>(undefined);
