/**
 * The greedy trader searches for a profit at the others' cost. It keeps the most profitable position of each
 * kind that it has reached, and goes on from one of them with a few drawn moves. The verdicts judge each row.
 */
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { inKey, recordAt } from '../../model/invariants/records.ts';
import { roundOf } from '../../model/invariants/reference-equity.ts';
import { type Game, group, type Position } from './game.ts';
import { move, type Turn } from './moves.ts';

/** Changes of the price in one day, in percent: those of the margin scenarios, and those beyond. */
export const honestChanges = [-15, -10, -5, 0, 5, 10, 15, 15] as const;
export const jumps = [-39, -25, 0, 15, 25, 39] as const;

export interface Search {
  readonly seed: number;
  readonly changes: readonly number[];
  readonly houseKeeps?: boolean;
  /** Asked after each few moves. */
  isOver(found: Found): boolean;
}

export interface Found {
  /** Rows that were executed. */
  sent: number;
  /** The position with the largest profit. */
  best: Position;
  /** Each fault, with the first position that had it and the rows that were executed until then. */
  readonly faults: Map<string, { readonly position: Position; readonly sent: number }>;
  /** How often each kind of row had each result, such as `close OK`. */
  readonly results: Map<string, number>;
}

const movesInARow = 4;
const maxRows = 150;

export function search(game: Game, { seed, changes, houseKeeps = false, isOver }: Search): Found {
  const found: Found = { sent: 0, best: game.start, faults: new Map(), results: new Map() };
  const archive = new Map([[kindOf(game, game.start), game.start]]);
  const key = streamKey(seed, 'greedy trader');
  let draws = 0;
  const turn: Turn & { position: Position } = {
    game,
    changes,
    houseKeeps,
    position: game.start,
    // There is always a choice.
    pick: (choices) => choices[Math.floor(drawAt(key, draws++) * choices.length)] as (typeof choices)[number],
    send(row) {
      turn.position = game.send(turn.position, row);
      const { result, faults, profit } = turn.position;
      found.sent++;
      found.results.set(`${row.kind} ${result}`, (found.results.get(`${row.kind} ${result}`) ?? 0) + 1);
      if (profit > found.best.profit) found.best = turn.position;
      for (const fault of faults) turn.complain(fault);
      return result;
    },
    complain(fault) {
      if (!found.faults.has(fault)) found.faults.set(fault, { position: turn.position, sent: found.sent });
    },
  };
  while (!isOver(found)) {
    const drawn = turn.pick([...archive.values()]);
    turn.position = turn.pick([game.start, found.best, drawn, drawn, drawn, drawn, drawn, drawn]);
    for (let made = 0; made < movesInARow && turn.position.rows.length < maxRows; made++) {
      move(turn);
      const kind = kindOf(game, turn.position);
      if (isBetter(turn.position, archive.get(kind))) archive.set(kind, turn.position);
    }
  }
  return found;
}

function isBetter({ profit, rows }: Position, known: Position | undefined): boolean {
  return (
    known === undefined ||
    profit > known.profit ||
    (profit === known.profit && rows.length < known.rows.length)
  );
}

/** The day, and the troubles of the accounts. */
function kindOf({ equityOf }: Game, { state }: Position): string {
  const troubles = [0, ...group].flatMap((account) => {
    const { cash, equity, maintenance, initial, hasPositions, isLiquidated } = equityOf(state, account);
    const holdsAmerican = recordAt(state, `02${inKey(account, 4)}`)?.positions?.some(
      ({ series }) => series === parseInt('AM', 36),
    );
    const signs = {
      takenOver: account === 0 && hasPositions,
      tight: hasPositions && 4n * equity < 5n * initial,
      short: equity < maintenance,
      insolvent: equity < 0n,
      indebted: cash < 0n,
      illiquid: holdsAmerican && 4n * cash < equity,
      isLiquidated,
    };
    return Object.entries(signs).flatMap(([name, holds]) => (holds ? name : []));
  });
  return [(roundOf(state)?.time ?? 0n) / 86_400n, ...[...new Set(troubles)].sort()].join();
}
