/** The graph unrolled: the end of a log as one line of blocks. Equal places stand below each other. */

import { formatCount, sentenceCase } from '../../../core/text/names.ts';
import type { GraphRow } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useFocus, useMarks } from '../../store/hooks/use-focus.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { selectToldSubject } from '../../store/state/subject.ts';
import { useNamed } from '../../widgets/names.ts';
import { textWidth } from '../parts/measure.ts';
import { endWidth, hasHashes, hasOtherState, RowEndView } from '../parts/row-parts.tsx';
import { standingWords } from '../tree/notes.ts';
import { fitLabel, type GraphLayout, LOG, labelWidth, logLabel, WIDE } from './layout.ts';
import { BlockMark, type GraphProps } from './marks.tsx';

interface LogsProps extends GraphProps {
  readonly width: number;
  readonly places: LogPlaces;
}

/** The places of the log that are drawn. */
export type LogPlaces = ReadonlyMap<number, { readonly x: number; readonly width: number }>;

/** The height of a block in the log, in font sizes. */
const BLOCK = 1.4;

/** This many places stay in view after the first one at which logs differ. */
const AFTER_FORK = 5;

export function useLogPlaces({ rows, font }: GraphLayout, width: number): LogPlaces {
  const marks = useFocus()?.marks;
  const told = useUi(selectToldSubject)?.namedBlocks;
  const isNamed = (id: string): boolean => marks?.[markKey.block(id)] === true || told?.includes(id) === true;
  return layoutLogPlaces(rows, BLOCK * font, width, isNamed);
}

export function Logs({ board, layout: { rows, logs, font, small, logsTop }, width, places }: LogsProps) {
  const named = useNamed();
  const mark = useMarks();
  const size = BLOCK * font;
  const hidden = board.rows
    .filter((row) => !row.lies && !rows.includes(row))
    .flatMap(({ replicas }) => replicas).length;
  const shape = { isTight: width < WIDE * font };
  const labelled = rows.map((row) => labelBalance(row, board.account));
  const end = width - endWidth(labelled, small, shape);
  return labelled.map((row, index) => {
    const y = logsTop + index * LOG * font + 0.75 * font;
    const isLast = index === rows.length - 1;
    const more =
      hidden > 0 && isLast && !shape.isTight ? ` (${formatCount(hidden, 'other replica')} not shown)` : '';
    const hasLog = index < logs || (row.log.length === 0 && !hasOtherState(row));
    const name = `${hasLog ? 'Log' : 'State'} of ${standingWords(row)}`;
    const note = hasLog && row.log.length === 0 ? ': empty' : more;
    const head = shape.isTight ? 'Hash' : 'State hash';
    const hasHead = textWidth(name, small, true) + textWidth(note + head, small) + small <= end;
    return (
      <g key={row.replicas[0]} className={`board-row is-${row.status}`}>
        <text y={y} fontSize={small}>
          <tspan className="board-strong">{named(name)}</tspan>
          {named(note)}
        </text>
        {hasHead && hasHashes(rows) && row.end !== null && (
          <text x={end - 0.8 * small} y={y} fontSize={small} textAnchor="end" className="board-muted">
            {head}
          </text>
        )}
        {board.account !== '' && <RowEndView row={row} x={end} y={y} font={small} {...shape} />}
        {row.log.map((entry) => {
          const at = hasLog && places.get(entry.place);
          const box = at && { ...at, y: y + 1.2 * font, height: size };
          return (
            box && (
              <g key={entry.place} {...mark(markKey.block(entry.id))}>
                <BlockMark block={entry} box={box} label={fitLabel([logLabel(entry)], box)} />
              </g>
            )
          );
        })}
      </g>
    );
  });
}

/** The logs have no line of headings, so a balance says whose it is. */
function labelBalance(row: GraphRow, account: string): GraphRow {
  if (!row.end?.balance) return row;
  return { ...row, end: { ...row.end, balance: `${sentenceCase(account)}: ${row.end.balance}` } };
}

/**
 * The last places that fit, or those at which the logs part. A leader ends its group.
 * @param isNamed a block that a lesson has in focus keeps its place
 */
export function layoutLogPlaces(
  rows: readonly GraphRow[],
  size: number,
  room: number,
  isNamed: (id: string) => boolean = () => false,
) {
  const entries = rows.flatMap(({ log }) => log);
  const fork = Math.min(...entries.filter(({ isBroken }) => isBroken).map(({ place }) => place));
  const latestFirst = [...new Set(entries.map(({ place }) => place))]
    .filter((place) => place <= fork + AFTER_FORK)
    .sort((a, b) => b - a)
    .map((place) => {
      const here = entries.filter((entry) => entry.place === place);
      const width = Math.max(...here.map((entry) => labelWidth(logLabel(entry), size)));
      const step = width + (here.some(({ leads }) => leads) ? 0.7 : 0.15) * size;
      return { place, width, step, isKept: here.some(({ id }) => isNamed(id)) };
    });
  let used = 0;
  const fitting = latestFirst
    .toSorted((a, b) => Number(b.isKept) - Number(a.isKept))
    .filter(({ step }) => {
      used += step;
      return used <= room;
    })
    .sort((a, b) => a.place - b.place);
  let x = 1;
  return new Map(
    fitting.map(({ place, width, step }) => {
      x += step;
      return [place, { x: x - step, width }];
    }),
  );
}
