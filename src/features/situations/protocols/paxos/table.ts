/** Checks the cells of a situation and turns them into acceptors, and writes acceptors back into cells. */

import { joinWithAnd } from '../../../../core/text/names.ts';
import { majority } from '../../../../protocols/kit/index.ts';
import { nameOfRow } from '../../model/cells.ts';
import { LEADS, listLeaders, NOW } from '../../model/leaders.ts';
import { listOutcomes } from '../../model/outcomes.ts';
import { NOTHING, type Situation, UNKNOWN } from '../../model/situation.ts';
import type { CellMistake } from '../../model/solver.ts';
import { type Acceptor, ANY_PROMISE, type Cluster, type Leader, withAcceptors } from './acceptors.ts';
import { BALLOT, normaliseCells, PROMISE, VALUE } from './rows.ts';

type Cells = readonly string[];

const NUMBER = /^\d{1,6}(\.\d)?$/;

export function readCluster(situation: Situation): Cluster | CellMistake {
  const { rows, bugs, down = [] } = situation;
  const table = rows.map(normaliseCells);
  const mistake = table.map(findMistake).find(Boolean);
  if (mistake) return mistake;
  const led = listLeaders(situation).map(({ turn }) => turn);
  const scale = [led, ...table.map((cells) => cells.slice(0, VALUE))].join().includes('.') ? 10 : 1;
  const offset = table.some(acceptsInBallotZero) || led.map(Number).includes(0) ? 1 : 0;
  function ballotText(ballot: number): string {
    return ((ballot - offset) / scale).toFixed(scale === 1 ? 0 : 1);
  }
  const cluster: Cluster = {
    acceptors: [],
    quorum: majority(rows.length),
    values: [],
    leaders: [],
    outcomes: listOutcomes(situation),
    scale,
    offset,
    hasBug: (...asked) => asked.some((bug) => bugs.includes(bug)),
    names: (ids) => joinWithAnd(ids.map((id) => nameOfRow(situation, id))),
    ownerFirst(ids, ballot) {
      const digit = ballotText(ballot).split('.')[1];
      const owners = ids.filter((id) => digit !== undefined && nameOfRow(situation, id).endsWith(digit));
      return [...new Set([...owners, ...ids])];
    },
    ballotText,
    ballotName: (ballot) => `ballot ${ballotText(ballot)}`,
  };
  const omitsPromises = table.every((cells) => !cells[PROMISE]) && table.some(hasAccepted);
  const acceptors = table.map((cells, id): Acceptor => {
    const isOmitted =
      !rows[id]?.[PROMISE]?.trim() &&
      (omitsPromises || hasAccepted(cells) || situation.details?.[LEADS]?.[id]);
    const promised = isOmitted ? ANY_PROMISE : readBallot(cluster, cells[PROMISE]);
    return { id, promised, ...readAccepted(cluster, cells, promised), isDown: down.includes(id) };
  });
  return addLeaders(withAcceptors(cluster, acceptors), situation);
}

function addLeaders(cluster: Cluster, situation: Situation): Cluster | CellMistake {
  const leaders: Leader[] = [];
  for (const { row, turn } of listLeaders(situation)) {
    const mistake = { found: turn, place: { row, detail: LEADS } };
    const isCurrent = turn === NOW;
    const ballot = isCurrent ? findCurrentBallot(cluster, row) : readBallot(cluster, turn);
    if (!isCurrent && !NUMBER.test(turn)) return { ...mistake, expected: `a ballot number, or "${NOW}"` };
    const rival = leaders.find((other) => other.ballot === ballot && other.id !== row);
    if (rival) {
      const expected = `one leader of ${cluster.ballotName(ballot)}`;
      return { ...mistake, expected, found: cluster.names([rival.id, row]) };
    }
    leaders.push({ id: row, ballot, isCurrent });
  }
  return { ...cluster, leaders };
}

/** A leader has promised its own ballot. Without a promise, it leads the highest ballot, or a new one. */
function findCurrentBallot({ acceptors }: Cluster, row: number): number {
  const { promised = 0, maxBallot = 0 } = acceptors[row] ?? {};
  if (promised > 0 && promised !== ANY_PROMISE) return promised;
  const highest = Math.max(
    1,
    ...acceptors.flatMap((one) => [one.promised, one.ballot]).filter(Number.isFinite),
  );
  return maxBallot < highest && acceptors.some(({ ballot }) => ballot === highest) ? highest + 1 : highest;
}

function findMistake(cells: Cells, row: number): CellMistake | null {
  const [, ballot = '', value = ''] = cells;
  function at(column: number, expected: string): CellMistake {
    return { expected, found: cells[column] ?? '', place: { row, column } };
  }
  for (const column of [PROMISE, BALLOT])
    if (cells[column] && cells[column] !== UNKNOWN && !NUMBER.test(cells[column]))
      return at(column, 'a ballot number below one million, such as 5 or 3.1');
  if (value === UNKNOWN) return null;
  if (value === '')
    return Number(ballot) > 0 ? at(VALUE, `the value that was accepted in ballot ${ballot}`) : null;
  if (ballot === '') return at(BALLOT, `the ballot in which ${value} was accepted`);
  const isName = value.length <= 12 && /^[\p{L}\p{N}_$.+-]+$/u.test(value);
  return isName ? null : at(VALUE, 'a value of up to 12 letters or digits');
}

function hasValue([, , value = '']: Cells): boolean {
  return value !== '' && value !== UNKNOWN;
}

function hasAccepted(cells: Cells): boolean {
  return hasValue(cells) || Number(cells[BALLOT]) > 0;
}

/** Lecture notes write 0 both for "none" and for the first ballot. Only a value tells them apart. */
function acceptsInBallotZero(cells: Cells): boolean {
  const highest = cells[BALLOT] === UNKNOWN ? cells[PROMISE] : cells[BALLOT];
  return hasValue(cells) && highest !== '' && Number(highest) === 0;
}

function readBallot({ scale, offset }: Cluster, cell = ''): number {
  if (cell === UNKNOWN) return Number.POSITIVE_INFINITY;
  return cell === '' ? 0 : Math.round(scale * Number(cell)) + offset;
}

/** If one of the two cells says "nothing", the acceptor has accepted nothing. */
function readAccepted(
  cluster: Cluster,
  cells: Cells,
  promised: number,
): Pick<Acceptor, 'ballot' | 'maxBallot' | 'value'> {
  const [, ballotCell, value = ''] = cells;
  const written = readBallot(cluster, ballotCell);
  if (ballotCell !== UNKNOWN && hasAccepted(cells)) return { ballot: written, maxBallot: written, value };
  const mayExceedPromise = cluster.hasBug('promise-not-raised', 'promise-forgotten');
  const maxBallot =
    mayExceedPromise || (promised === 0 && hasValue(cells)) ? written : Math.min(written, promised);
  return value === '' || maxBallot === 0
    ? { ballot: 0, maxBallot: 0, value: '' }
    : { ballot: 0, maxBallot, value };
}

export function hasUnknownCells({ rows }: Situation): boolean {
  return rows.some((cells) => normaliseCells(cells).includes(UNKNOWN));
}

/** The cells of a cluster in which nothing is unknown. */
export function writeRows(cluster: Cluster): Situation['rows'] {
  const write = (ballot: number): string => (ballot === 0 ? NOTHING : cluster.ballotText(ballot));
  return cluster.acceptors.map(({ promised, ballot, value }) => [
    write(promised),
    write(ballot),
    value || NOTHING,
  ]);
}
