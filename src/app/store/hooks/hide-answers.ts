/** A board says what its rules make of a difference. That could answer a lesson's question, so it waits. */
import { useMemo } from 'react';
import type { Board } from '../../../session/frames/board.ts';
import { useUi } from './use-store.ts';

export function useShownBoard(): Board | undefined {
  const board = useUi((state) => state.frame?.board);
  const isAsking = useUi((state) => state.isAsking || state.hidesFuture);
  return useMemo(() => (board && isAsking ? hideBoardAnswers(board) : board), [board, isAsking]);
}

export function hideBoardAnswers(board: Board): Board {
  if (board.kind === 'graph') return board;
  if (board.kind !== 'tree')
    return { ...withoutOutlook(board), brackets: board.brackets.map(withoutOutlook) };
  const { progress, ...tree } = board;
  // With epochs, even the short text says what will happen.
  const count = progress && !board.epochs && { progress: withoutOutlook(progress) };
  return { ...tree, ...count, brackets: board.brackets.map(withoutOutlook) };
}

function withoutOutlook<Part extends { readonly outlook?: string }>({ outlook: _, ...rest }: Part) {
  return rest;
}
