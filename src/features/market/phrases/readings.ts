/** The claims and values of a market. They read what its figures show, and round amounts as those do. */
import { wholeDollar } from '../../../core/kernel/assets.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { furthestReplica } from '../../../session/frames/furthest.ts';
import type { LabPhrases } from '../../../session/run/lab-phrases.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { booksOf } from '../model/day.ts';
import type { MarketPicture, Payer } from '../model/picture.ts';
import { proofsAt } from '../service/proofs.ts';
import { wholeMarket } from '../service/whole-market.ts';

const layers: Readonly<Record<string, Payer['who']>> = {
  'its own share': 'trader',
  'the house': 'house',
  'the fund': 'members',
  'the second call': 'again',
  nobody: 'nobody',
};

export function parts(figure: string, run: PageRun, cursor: number): readonly string[] {
  if (figure === 'prices') return run.frame(cursor).replicas.map(({ id }) => `R${id}`);
  const market = marketAt(run, cursor);
  if (!market) return [];
  const accounts = booksOf(market).map(({ account }) => `account ${account}`);
  if (figure === 'fund') return accounts.filter((name) => name !== 'account 0');
  if (['proofs', 'totals', 'path'].includes(figure)) return ['true total', 'signed total', ...accounts];
  return ['books', 'debt', 'margin', 'waterfall'].includes(figure) ? ['price', ...accounts] : [];
}

export const claims: LabPhrases['claims'] = [
  {
    form: 'the last command is refused',
    example: 'the last command is refused',
    of: (_, run, cursor) => Boolean(marketAt(run, cursor)?.last?.refused),
  },
  {
    form: 'account <account> has defaulted',
    example: 'account 1004 has defaulted',
    of: ({ account }, run, cursor) => booksAt(run, cursor, account)?.isDefaulted === true,
  },
  {
    form: 'account <account> is closed out',
    example: 'account 1004 is closed out',
    of: ({ account }, run, cursor) =>
      marketAt(run, cursor)?.defaults.some((entry) => entry.account === account && entry.closed !== null) ===
      true,
  },
  {
    form: 'account <account> accepts the certificate',
    example: 'account 1001 accepts the certificate',
    of: ({ account }, run, cursor) => proofOf(run, cursor, account)?.accepts === true,
  },
];

export const values: LabPhrases['values'] = [
  {
    form: 'price of bitcoin',
    example: 'price of bitcoin',
    of: (_, run, cursor) => toWholeUsd(marketAt(run, cursor)?.quote?.spot),
  },
  {
    form: 'price of the option at <replica>',
    example: 'price of the option at R1',
    of({ replica }, run, cursor) {
      const price = marketAt(run, cursor, replica)?.series[0]?.price ?? null;
      return price === null ? null : Number(price) / Number(wholeDollar);
    },
  },
  {
    form: 'options sold at <replica>',
    example: 'options sold at R1',
    of({ replica }, run, cursor) {
      const market = marketAt(run, cursor, replica);
      return market && Number(market.series[0]?.open ?? 0n);
    },
  },
  {
    form: 'value sold at <replica>',
    example: 'value sold at R1',
    of({ replica }, run, cursor) {
      const market = marketAt(run, cursor, replica);
      const { open = 0n, price } = market?.series[0] ?? {};
      return market && toWholeUsd(open * (price ?? 0n));
    },
  },
  {
    form: 'cash of account <account>',
    example: 'cash of account 1004',
    of: ({ account }, run, cursor) => toWholeUsd(booksAt(run, cursor, account)?.cash),
  },
  {
    form: 'debt of account <account>',
    example: 'debt of account 1004',
    of({ account }, run, cursor) {
      const worth = booksAt(run, cursor, account)?.worth;
      return toWholeUsd(worth && (worth < 0n ? -worth : 0n));
    },
  },
  {
    form: 'margin of account <account>',
    example: 'margin of account 1004',
    of: ({ account }, run, cursor) => toWholeUsd(booksAt(run, cursor, account)?.margin),
  },
  {
    form: 'margin of account <account> for <number> options',
    example: 'margin of account 1004 for 5 options',
    of({ account, number }, run, cursor) {
      const { margin = 0n, positions = [] } = booksAt(run, cursor, account) ?? {};
      const sold = -(positions[0]?.quantity ?? 0n);
      return positions.length === 1 && sold > 0n
        ? toWholeUsd((margin * BigInt(Math.round(number))) / sold)
        : null;
    },
  },
  {
    form: 'missing money',
    example: 'missing money',
    of: (_, run, cursor) => toWholeUsd(marketAt(run, cursor)?.defaults[0]?.bill.missing ?? 0n),
  },
  {
    form: 'paid by account <account>',
    example: 'paid by account 1002',
    of: ({ account }, run, cursor) =>
      total(
        payersAt(run, cursor)
          .flatMap(({ shares }) => shares)
          .map((share) => (share.account === account ? share.amount : 0n)),
      ),
  },
  ...Object.entries(layers).map(([words, layer]): LabPhrases['values'][number] => ({
    form: `paid by ${words}`,
    example: `paid by ${words}`,
    of: (_, run, cursor) => total(payersAt(run, cursor).map(({ who, pays }) => (who === layer ? pays : 0n))),
  })),
  {
    form: 'true total',
    example: 'true total',
    of(_, run, cursor) {
      const market = marketAt(run, cursor);
      return market && total(booksOf(market).map(({ account, cash }) => (account === 0 ? 0n : cash)));
    },
  },
  {
    form: 'signed total',
    example: 'signed total',
    of: (_, run, cursor) => toWholeUsd(proofsAt(run, cursor)?.total),
  },
  { form: 'signers', example: 'signers', of: (_, run, cursor) => proofsAt(run, cursor)?.signers ?? [] },
  {
    form: 'sums shown to account <account>',
    example: 'sums shown to account 1001',
    of: ({ account }, run, cursor) =>
      proofOf(run, cursor, account)?.parts.filter(({ isOwn }) => !isOwn).length ?? null,
  },
];

/** Without a replica: in the ledger that is furthest. Null while the replica is down. */
export function marketAt(run: PageRun, cursor: number, replica?: ReplicaId): MarketPicture | null {
  return wholeMarket(run, cursor, replica ?? furthestReplica(run.frame(cursor)), null);
}

function booksAt(run: PageRun, cursor: number, account: number) {
  const market = marketAt(run, cursor);
  return (market === null ? [] : booksOf(market)).find((books) => books.account === account);
}

/** Of the newest default that is closed. */
function payersAt(run: PageRun, cursor: number): readonly Payer[] {
  return marketAt(run, cursor)?.defaults.find(({ closed }) => closed !== null)?.bill.payers ?? [];
}

function proofOf(run: PageRun, cursor: number, account: number) {
  return proofsAt(run, cursor)?.traders.find((trader) => trader.account === account);
}

function total(amounts: readonly bigint[]): number | null {
  return toWholeUsd(amounts.reduce((sum, amount) => sum + amount, 0n));
}

/** In whole USD. */
function toWholeUsd(amount: bigint | undefined): number | null {
  return amount === undefined ? null : Number((amount + wholeDollar / 2n) / wholeDollar);
}
