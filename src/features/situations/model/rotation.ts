/**
 * The order in which the replicas lead, where they do so in turn. A turn is a view or a round. In a run, R0
 * always leads turn 0, so the run gets the rows in this order, and shows the user's names and numbers.
 */
import { nameOfRow, nameRows } from './cells.ts';
import { LEADS, listLeaders } from './leaders.ts';
import type { Explanation, Situation } from './situation.ts';
import type { CellMistake } from './solver.ts';

export const TURN_NUMBER = /^\d{1,9}$/;

interface Leader {
  readonly row: number;
  readonly turn: number;
}

function parseLeaders(situation: Situation): readonly Leader[] {
  const leaders = listLeaders(situation).map(({ row, turn }) => ({ row, turn: Number(turn) }));
  return leaders.sort((a, b) => a.turn - b.turn);
}

export function checkLeaders(situation: Situation, noun: string): CellMistake | null {
  const wrong = listLeaders(situation).find(({ turn }) => !TURN_NUMBER.test(turn));
  if (wrong === undefined) return null;
  return { expected: `the number of a ${noun}`, found: wrong.turn, place: { row: wrong.row, detail: LEADS } };
}

/** Names two stated leaders that no order allows. */
export function refuteLeaders(situation: Situation, noun: string): Explanation | null {
  const { length } = situation.rows;
  const leaders = parseLeaders(situation);
  for (const one of leaders) {
    const other = leaders.find(({ row, turn }) => (row === one.row) !== ((turn - one.turn) % length === 0));
    if (other === undefined) continue;
    const facts = [one, other].map(({ row, turn }) => `${nameOfRow(situation, row)} leads ${noun} ${turn}`);
    const rule =
      one.turn === other.turn
        ? `a ${noun} has only one leader`
        : `the replicas lead in turn, so each leads again after exactly ${length} ${noun}s`;
    return {
      answer: 'no',
      argument: 'leader-order',
      headline: 'No, these leaders contradict each other.',
      reason: `The table says that ${facts.join(', and that ')}. But ${rule}.`,
      marks: { clash: [one, other].map(({ row }) => ({ row, detail: LEADS })) },
    };
  }
  return null;
}

/** The rows that lead `firstTurn` and the turns after it. Those that are not named keep their order. */
export function findOrder(situation: Situation, firstTurn: number): readonly number[] {
  const rows = [...situation.rows.keys()];
  const leaders = parseLeaders(situation);
  const [first = { row: 0, turn: 0 }] = leaders;
  const others = rotate(rows, first.row).filter((row) => leaders.every((leader) => leader.row !== row));
  const order = rows.map((offset) => {
    const named = leaders.find(({ turn }) => (turn - first.turn) % rows.length === offset);
    return named?.row ?? others.shift() ?? 0;
  });
  return rotate(order, firstTurn - first.turn);
}

/** The same cycle, from so many turns later or earlier. */
export function rotate(order: readonly number[], turns: number): readonly number[] {
  const start = turns % order.length;
  return [...order.slice(start), ...order.slice(0, start)];
}

/** The orders in which another replica begins. There are none if the user has named a leader. */
export function listOtherOrders(situation: Situation, order: readonly number[]): (readonly number[])[] {
  if (listLeaders(situation).length > 0) return [];
  const others = order.slice(1).map((_, index) => rotate(order, index + 1));
  // The likeliest one for names from 1 is that in which replica 1 leads turn 1.
  return situation.names?.[0]?.endsWith('1') ? others.reverse() : others;
}

/**
 * Names such as A and B do not say who begins. If the names count from 1 and the state has no turn 0, the
 * turns may count from 1 too.
 */
export function isOrderOpen({ names }: Situation, hasTurnZero: boolean): boolean {
  if (names === undefined) return false;
  return names.some((name) => !/\d/.test(name)) || (!hasTurnZero && !names[0]?.endsWith('0'));
}

/** Empty for the usual order, in which the first row leads turn 0. */
export function describeOrder(
  situation: Situation,
  order: readonly number[],
  firstTurn: number,
  noun: string,
): string {
  if (rotate(order, -firstTurn).every((row, index) => row === index)) return '';
  const turn = parseLeaders(situation)[0]?.turn ?? firstTurn;
  const [row = 0, ...others] = rotate(order, turn - firstTurn);
  const first = `${nameOfRow(situation, row)} leads ${noun} ${turn}`;
  return `All answers assume that ${first}, followed by ${nameRows(situation, others)}.`;
}

/** Turns a "yes" into one that needs a certain leader. */
export function addCondition<T extends Explanation>(answer: T, leads: string): T {
  const { filled } = answer;
  return {
    ...answer,
    headline: `Yes, if ${leads}.`,
    ...(filled && { filled: { ...filled, condition: `${leads}, and ${filled.condition}` } }),
  };
}
