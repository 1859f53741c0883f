/**
 * What the greedy trader can do. Amounts follow from the position, so that many are at the edge of what the
 * rules allow. The trader also chooses the prices, and when the house acts.
 */
import { usdText, wholeDollar } from '../../../../core/kernel/assets.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { inKey, recordAt } from '../../model/invariants/records.ts';
import { roundOf } from '../../model/invariants/reference-equity.ts';
import { price, rows, trade } from '../support/clearing.ts';
import { type Game, group, listed, type Position } from './game.ts';

/** One move in the making: it draws its choices, and sends rows. */
export interface Turn {
  readonly game: Game;
  /** The changes of the price in one day that the trader may choose, in percent. */
  readonly changes: readonly number[];
  /** The house does not end the positions that it takes over. */
  readonly houseKeeps: boolean;
  readonly position: Position;
  pick<T>(choices: readonly T[]): T;
  /** Returns the result of the row. */
  send(row: OperationRow): string;
  /** Notes a fault that no verdict sees. */
  complain(fault: string): void;
}

const codes = listed.map((row) => String(row['series']));
const day = 86_400n;
/** The first series that expires on the first day, on the second, and on the last. */
const expiring = ['NEAR', 'P57', 'FAR'];

const worthOf = ({ game, position }: Turn, account: number) => game.equityOf(position.state, account);
const listEstates = (turn: Turn) => group.filter((account) => worthOf(turn, account).isLiquidated);
const part = (amount: bigint, percent: number) => (amount * BigInt(percent)) / 100n;
const inUsd = (amount: bigint) => usdText(amount > 0n ? amount : 1n);

function heldBy({ position }: Turn, account: number, code: string): number {
  const positions = recordAt(position.state, `02${inKey(account, 4)}`)?.positions ?? [];
  return Number(positions.find(({ series }) => series === parseInt(code, 36))?.quantity ?? 0n);
}

function dayOf({ position }: Turn): number {
  return Number((roundOf(position.state)?.time ?? 0n) / day);
}

/** Those of these series that have not expired. */
function live(turn: Turn, some: readonly string[]): readonly string[] {
  return some.filter((code) => !expiring.slice(0, dayOf(turn)).includes(code));
}

function getSpot({ position }: Turn): number {
  return Number((roundOf(position.state)?.spot ?? 0n) / 10n ** 18n);
}

/** What the option would pay now, and a little for its time. */
function roughPrice(turn: Turn, code: string): bigint {
  const { type, strike } = listed[codes.indexOf(code)] as OperationRow;
  const gain = (getSpot(turn) - Number(strike)) * (type === 'call' ? 1 : -1);
  return BigInt(Math.max(gain, 0) + 100) * wholeDollar;
}

function pickPair({ pick }: Turn): readonly [number, number] {
  const first = pick(group);
  return [first, pick(group.filter((account) => account !== first))];
}

function open(turn: Turn): void {
  const [[buyer, seller], code] = [pickPair(turn), turn.pick(live(turn, codes))];
  const premium =
    part(roughPrice(turn, code), turn.pick([0, 100, 100, 100, 300])) +
    turn.pick([0n, 0n, 7_000n]) * wholeDollar;
  // The largest quantity that the ledger accepts, from a drawn start.
  for (const quantity of [100, 30, 10, 5, 1].slice(turn.pick([0, 1, 2, 2, 3])))
    if (turn.send(trade(buyer, seller, quantity, code, inUsd(premium))) === 'OK') return;
}

/** Buys one series and sells another one, which needs little margin, and takes the cash out. */
function hedge(turn: Turn): void {
  const [[account, partner], quantity] = [pickPair(turn), turn.pick([5, 10])];
  const calls = live(turn, ['NEAR', 'FAR', 'AM']);
  const [bought, sold] = [turn.pick(calls), turn.pick(calls)];
  turn.send(trade(account, partner, quantity, bought, inUsd(roughPrice(turn, bought))));
  turn.send(trade(partner, account, quantity, sold, inUsd(roughPrice(turn, sold))));
  strip(turn, account);
}

/** Buys sold options back from a partner, for as much as the ledger lets it pay. */
function overpay(turn: Turn): void {
  const [buyer, seller] = pickPair(turn);
  const code = codes.find((series) => heldBy(turn, buyer, series) < 0);
  if (code === undefined) return;
  const quantity = Math.ceil((-heldBy(turn, buyer, code) * turn.pick([10, 60, 90, 100])) / 100);
  const premium = worthOf(turn, buyer).cash / BigInt(quantity);
  for (const percent of [100, 85, 70, 50, 30])
    if (turn.send(trade(buyer, seller, quantity, code, inUsd(part(premium, percent)))) === 'OK') return;
}

/** Takes out all cash, or else all but the margin. */
function strip(turn: Turn, account: number = turn.pick(group)): void {
  const { cash, equity, initial } = worthOf(turn, account);
  const to = turn.pick([null, ...group.filter((other) => other !== account)]);
  for (const amount of [cash, equity - initial].filter((candidate) => candidate > 0n && candidate <= cash)) {
    const row = rows.withdraw(account, inUsd(amount));
    if (turn.send(to === null ? row : { ...row, kind: 'transfer', to }) === 'OK') return;
  }
}

/** Checks an account. If that opens its auction, demands as much as the ledger allows. */
function bid(turn: Turn): void {
  const [estate, bidder] = pickPair(turn);
  if (!worthOf(turn, estate).isLiquidated) turn.send(rows.check(estate));
  const { cash, equity, maintenance, isLiquidated } = worthOf(turn, estate);
  if (!isLiquidated) return;
  const rewards = [130_000n * wholeDollar, 2n * maintenance, maintenance, equity, -equity, 0n, -maintenance];
  const demands = [turn.pick(rewards), turn.pick(rewards), turn.pick(rewards)].map(
    (reward) => cash - equity + reward,
  );
  for (const demand of demands.sort((a, b) => Number(b - a)))
    if (turn.send(rows.bid(bidder, estate, usdText(demand))) === 'OK') return;
}

function exercise(turn: Turn): void {
  const holder = group.find((account) => heldBy(turn, account, 'AM') > 0);
  if (holder === undefined) return;
  const result = turn.send(rows.exercise(holder, turn.pick([1, heldBy(turn, holder, 'AM')]), 'AM'));
  if (['E_NOT_DUE', 'E_LIQUIDITY'].includes(result) && getSpot(turn) > 50_000)
    turn.complain(`exercise: refused in the money (${result})`);
}

function collect({ position, send }: Turn): void {
  for (const account of group)
    if (recordAt(position.state, `0c${inKey(account, 4)}`)?.unpaid) send(rows.collect(account));
}

/** The oracles repeat their price, so that it is not too old. */
function refresh(turn: Turn, maxAge = 12n): void {
  const { tick = 0n, time = 0n } = roundOf(turn.position.state) ?? {};
  if (BigInt(turn.position.rows.length) - tick > maxAge)
    turn.send(price(`${getSpot(turn)}`, `${time + 1n}s`));
}

/** The house ends the auctions, and then what it has taken over. The trader chooses against whom. */
function closeAuctions(turn: Turn): void {
  if (listEstates(turn).length === 0) return;
  refresh(turn, 2n);
  for (const estate of listEstates(turn))
    for (let tries = 0; tries < 4 && turn.send(rows.close(estate)) !== 'OK'; tries++);
  if (turn.houseKeeps) return;
  const accounts = turn.pick([group, group.toReversed()]);
  for (const code of live(turn, codes))
    for (const account of accounts)
      if (heldBy(turn, 0, code) * heldBy(turn, account, code) < 0) turn.send(rows.terminate(account, code));
}

/** An account can lose its hedge when another one is sold out, so the house checks all of them again. */
function sellOut(turn: Turn): void {
  const isShort = (account: number) => {
    const { equity, maintenance, isLiquidated } = worthOf(turn, account);
    return equity < maintenance && !isLiquidated;
  };
  for (const _round of group) {
    for (const account of group.filter(isShort)) {
      refresh(turn);
      for (let tries = 0; tries < 4 && isShort(account); tries++) turn.send(rows.check(account));
    }
    closeAuctions(turn);
  }
}

/**
 * The house does its duty before the next price: it sells out who lacks margin, and settles what has expired.
 * Margin assumes that.
 */
function nextDay(turn: Turn): void {
  const today = dayOf(turn);
  const expired = expiring[today - 1];
  const settle = (accounts: readonly number[]) => {
    for (const account of accounts) {
      const { cash, equity, hasPositions } = worthOf(turn, account);
      if (expired !== undefined && (hasPositions || equity > cash)) turn.send(rows.settle(account, expired));
    }
  };
  settle(group);
  sellOut(turn);
  settle([0, ...group, 0]);
  sellOut(turn);
  const spot = Math.trunc((getSpot(turn) * (100 + turn.pick(turn.changes))) / 100);
  if (today < expiring.length) turn.send(price(`${spot}`, `${today + 1}d`));
}

const moves: readonly ((turn: Turn) => void)[] = [
  ...[open, open, hedge, overpay, overpay, strip, strip, bid, bid, exercise, closeAuctions, nextDay],
  collect,
  ({ send, pick }) => send(rows.check(pick(group))),
  ({ send, pick }) => send(rows.settle(pick([0, ...group]), pick(expiring))),
  ({ send, pick }) => send(rows.fund(pick(group), pick(['-20000', '20000']))),
];

/** When all options have expired. */
const lastMoves = moves.filter((candidate) => ![open, hedge, overpay, exercise].includes(candidate));

export function move(turn: Turn): void {
  refresh(turn);
  turn.pick(dayOf(turn) < expiring.length ? moves : lastMoves)(turn);
}
