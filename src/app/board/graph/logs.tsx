/** The graph unrolled: the end of a log as one line of blocks. Equal places stand below each other. */

import { counted } from '../../../core/text/names.ts';
import type { GraphBoard, GraphRow } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { textWidth } from '../parts/measure.ts';
import { endHead, endWidth, RowEndView } from '../parts/row-parts.tsx';
import { standingWords } from '../tree/notes.ts';
import { type GraphLayout, LOG, WIDE, widthOf } from './layout.ts';
import { BlockMark } from './marks.tsx';

interface LogsProps {
  readonly board: GraphBoard;
  readonly layout: GraphLayout;
  readonly width: number;
}

/** So many places stay in view after the first one at which logs differ. */
const AFTER_FORK = 5;

export function Logs({ board, layout: { rows, font, small, logsTop }, width }: LogsProps) {
  const mark = useMarks();
  const size = 1.4 * font;
  const places = placesOf(rows, size, width);
  const hidden = board.rows
    .filter((row) => !row.lies && !rows.includes(row))
    .flatMap(({ replicas }) => replicas).length;
  const shape = { isNarrow: width < WIDE * font };
  const end = width - endWidth(rows, small, shape);
  return rows.map((row, index) => {
    const y = logsTop + index * LOG * font + 0.75 * font;
    const isLast = index === rows.length - 1;
    const more = hidden > 0 && isLast && !shape.isNarrow ? ` (${counted(hidden, 'replica')} not shown)` : '';
    const [name, note] = [`Log of ${standingWords(row)}`, row.log.length === 0 ? ': empty' : more];
    const head = endHead(board.account, { isTight: shape.isNarrow });
    const hasHead = textWidth(name, small, true) + textWidth(note + head, small) + small <= end;
    return (
      <g key={row.replicas[0]} className={`board-row is-${row.status}`}>
        <text y={y} fontSize={small}>
          <tspan className="board-strong">{name}</tspan>
          {note}
        </text>
        {index === 0 && hasHead && (
          <text x={end - 0.5 * small} y={y} fontSize={small} textAnchor="end" className="board-muted">
            {head}
          </text>
        )}
        <RowEndView row={row} x={end} y={y} font={small} {...shape} />
        {row.log.map((entry) => {
          const at = places.get(entry.place);
          return (
            at && (
              <g key={entry.place} {...mark(markKey.block(entry.id))}>
                <BlockMark block={entry} box={{ ...at, y: y + 1.2 * font, height: size }} />
              </g>
            )
          );
        })}
      </g>
    );
  });
}

/** The last places that fit, or those at which the logs part. A leader ends its group. */
export function placesOf(rows: readonly GraphRow[], size: number, room: number) {
  const entries = rows.flatMap(({ log }) => log);
  const fork = Math.min(...entries.filter(({ isBroken }) => isBroken).map(({ place }) => place));
  const last = Math.min(Math.max(0, ...entries.map(({ place }) => place)), fork + AFTER_FORK);
  const fitting: { place: number; width: number; step: number }[] = [];
  for (let place = last, used = 0; place > 0; place--) {
    const here = entries.filter((one) => one.place === place);
    const width = Math.max(...here.map((one) => widthOf(one, size)));
    const step = width + (here.some(({ leads }) => leads) ? 0.7 : 0.15) * size;
    used += step;
    if (here.length === 0 || used > room) break;
    fitting.unshift({ place, width, step });
  }
  let x = 1;
  return new Map(
    fitting.map(({ place, width, step }) => {
      x += step;
      return [place, { x: x - step, width }];
    }),
  );
}
