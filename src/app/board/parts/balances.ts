/** Lets a lesson end the rows of a board with the balances of several accounts. */
import { createContext } from 'react';
import type { AccountBalance, GridBoard } from '../../../session/frames/board.ts';

type BalancesByReplica = readonly (readonly AccountBalance[])[];

export const BalancesContext = createContext<BalancesByReplica>([]);

/** A board that shows state hashes has no room for more balances. */
export function withBalances(board: GridBoard, all: BalancesByReplica): GridBoard {
  const [first] = all.flat();
  if (first === undefined || board.rows.some(({ end }) => end?.root)) return board;
  const rows = board.rows.map((row) => {
    const balances = all[row.replicas[0] ?? 0] ?? [];
    const balance = balances.map(({ account, now }) => `account ${account} has ${now}`).join(', ');
    return { ...row, end: row.end && { ...row.end, balances, balance: balance || null } };
  });
  return { ...board, rows, account: `account ${first.account}` };
}
