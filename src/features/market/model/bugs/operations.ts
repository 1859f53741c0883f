/** Operations whose rules or effects are wrong. */
import type { Hex } from '../../../../core/kernel/ids.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { pay } from '../clearing/book.ts';
import type { MarketOperation } from '../clearing/define.ts';
import { claims, readRound, writeRound } from '../clearing/oracle.ts';
import { allSeries } from '../clearing/series.ts';

type Change = (operation: MarketOperation) => MarketOperation;

/** Changes the operations of a market for one replica. */
export function flawedOperations(bugs: readonly string[], replica: number): Change {
  const changes = bugs.flatMap((bug) => flaws[bug]?.(replica) ?? []);
  return (operation) => changes.reduce((changed, change) => change(changed), operation);
}

const flaws: Readonly<Record<string, (replica: number) => Change>> = {
  'own-clock': (replica) =>
    only(['trade'], (trade) => ({
      ...trade,
      check: (state, values, context) => trade.check(ahead(state, BigInt(replica)), values, context),
    })),
  'settled-again': () => only(['settle'], settledAgain),
  'rounded-up': () =>
    only(['trade'], (trade) => ({
      ...trade,
      execute(state, values, context) {
        const event = trade.execute(state, values, context);
        for (const side of ['buyer', 'seller']) pay(state, values[side] as number, 1n);
        return event;
      },
    })),
  'old-price': () =>
    only(['withdraw', 'transfer', 'input', 'trade', 'exercise', 'fund'], (operation) => ({
      ...operation,
      check: (state, values, context) =>
        operation.check(state, values, { ...context, tick: readRound(state).tick }),
    })),
};

function only(names: readonly string[], change: Change): Change {
  return (operation) => (names.includes(operation.declared.name) ? change(operation) : operation);
}

/** The state as a replica sees it whose clock is some seconds ahead of the last price. */
function ahead(state: StateReader, seconds: bigint): StateReader {
  const changed = new Map<Hex, Hex>();
  const round = readRound(state);
  const view = {
    ...state,
    put: (key: Hex, value: Hex) => void changed.set(key, value),
    del: () => undefined,
  };
  writeRound(view, { ...round, time: round.time + seconds });
  return { get: (key) => changed.get(key) ?? state.get(key) };
}

/** The claim of a winner stays after it was paid. Later winners find less money than they are owed. */
function settledAgain(settle: MarketOperation): MarketOperation {
  return {
    ...settle,
    execute(state, values, context) {
      const event = settle.execute(state, values, context);
      const { account, paid } = event as { readonly account: number; readonly paid: bigint };
      const time = allSeries.read(state, values['series'] as number)?.expiry ?? 0n;
      if (paid > 0n) claims.write(state, [time, account], paid);
      return event;
    },
  };
}
