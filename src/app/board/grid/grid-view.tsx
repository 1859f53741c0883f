/** Draws logs and tables: a row for each replica, and a cell for each variable and slot. */
// biome-ignore-all lint/a11y/useSemanticElements: SVG has no table, and only SVG can be saved as a figure.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid has the focus, and names its active cell.
// biome-ignore-all lint/a11y/useKeyWithClickEvents: the grid takes the keys of all its cells.

import { useId, useState } from 'react';
import type { Board, BoardCell, GridBoard, GridRow } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { CellBox, padBox } from '../parts/cell-box.tsx';
import { type Room, smallFont, textWidth } from '../parts/measure.ts';
import { endHead, patternWidth, RowEndView, RowName } from '../parts/row-parts.tsx';
import { Why } from '../parts/why.tsx';
import { describeCell, describeRow } from '../parts/words.ts';
import { CellText, cellFit } from './cell-text.tsx';
import { BRACKETS, computeRowHeight, type Fit, HEAD } from './fit.ts';
import { useCellFocus } from './use-cell-focus.ts';

interface GridViewProps {
  readonly board: GridBoard;
  readonly fit: Fit;
  readonly room: Room;
}

export function GridView({ board, fit, room }: GridViewProps) {
  const id = useId();
  const before = useBoardBefore();
  const focus = useCellFocus(
    board.rows.map(({ replicas }) => replicas),
    fit.columns.map(({ name }) => name),
  );
  const [top, height] = [HEAD * room.font, computeRowHeight(board, room)];
  const active = `${id}${focus.row}-${focus.column}`;
  const replica = board.rows[focus.row]?.replicas[0];
  const column = board.columns[fit.columns[focus.column]?.index ?? -1];
  return (
    <>
      <Heads board={board} fit={fit} y={top / 2} />
      <g
        role="grid"
        tabIndex={0}
        aria-label={`${board.title}. Arrow keys walk the cells; Enter says why`}
        aria-activedescendant={column && active}
        onKeyDown={focus.onKeyDown}
      >
        {board.rows.map((row, index) => (
          <Row
            key={row.replicas[0]}
            {...{ row, fit, height }}
            id={`${id}${index}`}
            y={top + index * height}
            width={room.width}
            hasEnd={board.account !== ''}
            before={before?.kind === board.kind ? before : undefined}
            active={index === focus.row ? focus.column : null}
            onClick={(cell) => focus.toggle(index, cell)}
          />
        ))}
      </g>
      <Brackets board={board} fit={fit} top={top} rowHeight={height} width={room.width} />
      {focus.isAsking && replica !== undefined && column !== undefined && (
        <Why element={active} about={{ replica, column }} onClose={focus.close} />
      )}
    </>
  );
}

function Heads({ board, fit, y }: Omit<GridViewProps, 'room'> & { readonly y: number }) {
  const head = { y, fontSize: smallFont(fit.font), className: 'board-muted' };
  return (
    <g>
      {fit.columns.map(({ name, slot, x, width }) => (
        <text key={name} {...head} x={x + width / 2} textAnchor="middle">
          {(board.overview && slot) || name}
        </text>
      ))}
      <text {...head} x={fit.endX + patternWidth(fit.font, fit)}>
        {board.account !== '' && endHead(board.account, fit)}
      </text>
    </g>
  );
}

interface RowProps {
  readonly id: string;
  readonly row: GridRow;
  readonly fit: Fit;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly hasEnd: boolean;
  readonly before: GridBoard | undefined;
  /** The column of the cell that has the focus; null if it is in another row. */
  readonly active: number | null;
  readonly onClick: (column: number) => void;
}

function Row({ id, row, fit, y, width, height, hasEnd, before, active, onClick }: RowProps) {
  const { font, isTall, isTight, isNarrow } = fit;
  const ends = { row, font, isTall, isTight, isNarrow, y: y + height / 2 };
  const mark = useMarks();
  const colourOf = useValueColours();
  const gap = Math.min(0.3 * font, height / 13);
  return (
    <g role="row" className={`board-row is-${row.status}`}>
      <g role="rowheader" aria-label={describeRow(row, hasEnd)}>
        {row.status === 'down' && (
          <rect className="board-band" x={-3} y={y + 1} width={width + 6} height={height - 2} rx={4} />
        )}
        <g {...mark(...row.replicas.map(markKey.endpoint))}>
          <RowName {...ends} x={0} />
        </g>
        {hasEnd && <RowEndView {...ends} x={fit.endX} />}
      </g>
      {fit.columns.map(({ name, index, x, width }, place) => {
        const cell = row.cells[index];
        if (cell === undefined) return null;
        const box = { x, y: y + gap, width, height: height - 2 * gap };
        const description = describeCell(cell, cellFit({ cell, box, font, isTall }).words);
        return (
          <g
            key={name}
            id={`${id}-${place}`}
            role="gridcell"
            aria-label={`${name}: ${description || 'empty'}`}
            className={`board-cell is-${cell.form}${place === active ? ' is-active' : ''}`}
            data-colour={colourOf(cell.letter)}
            onClick={() => onClick(place)}
            {...mark(...row.replicas.map((replica) => markKey.cell(replica, name)))}
          >
            <rect {...padBox(box, 2)} rx={4} className="board-target" />
            <CellBox {...box} form={cell.form} {...cellMarks(cell)} />
            <CellText {...{ cell, box, font, isTall }} />
            {before && hasChanged(before, row.replicas[0] ?? 0, name, cell) && (
              <rect
                key={cellKey(cell)}
                {...changeMark(box, cell.form === 'plain', font)}
                className="board-changed"
              />
            )}
          </g>
        );
      })}
    </g>
  );
}

/** A box of an overview is too narrow for hatching. */
function cellMarks({ isRival, isBroken, short }: GridRow['cells'][number]) {
  return { ...(isRival && short === undefined && { isRival }), ...(isBroken && { isBroken }) };
}

/** A dot on the corner of a box, or above the end of a plain text. */
function changeMark(box: Parameters<typeof padBox>[0], isPlain: boolean, font: number) {
  const size = 0.6 * font;
  const y = isPlain ? Math.max(box.y, box.y + box.height / 2 - 1.15 * font) : box.y - size / 3;
  return { x: box.x + box.width - (2 * size) / 3, y, width: size, height: size, rx: size / 2 };
}

/** The board on which the running move began, or the last move if none runs. */
function useBoardBefore(): Board | undefined {
  const landed = useUi((state) => state.landed);
  const isMoving = useUi((state) => state.frame !== state.landed);
  const run = useUi(({ info }) => `${info?.scenario.id} ${info?.seed} ${info?.replicas} ${info?.viewer}`);
  const [known, setKnown] = useState({ run, landed, before: landed });
  if (known.landed !== landed || known.run !== run)
    setKnown({ run, landed, before: known.run === run ? known.landed : landed });
  return (isMoving ? landed : known.before)?.board;
}

/** False for a column that was not on the board before. */
export function hasChanged(before: GridBoard, replica: number, column: string, cell: BoardCell): boolean {
  const index = before.columns.findIndex(({ name }) => name === column);
  const old = before.rows.find(({ replicas }) => replicas.includes(replica))?.cells[index];
  return old !== undefined && cellKey(old) !== cellKey(cell);
}

function cellKey({ form, letter, text, view }: BoardCell): string {
  return `${form} ${letter} ${text} ${view}`;
}

interface BracketsProps {
  readonly board: GridBoard;
  readonly fit: Fit;
  readonly top: number;
  readonly rowHeight: number;
  readonly width: number;
}

/** A frame around the cells that hold the same, and a line below the rows that counts them. */
function Brackets({ board: { brackets, rows }, fit, top, rowHeight, width }: BracketsProps) {
  const mark = useMarks();
  const column = fit.columns.find(({ name }) => name === brackets[0]?.column);
  if (column === undefined) return null;
  const { font } = fit;
  const needed = brackets[0]?.needed;
  const texts = [
    ...brackets.map(({ text, outlook }) => outlook ?? text),
    ...(needed ? [`${needed} needed`] : []),
  ];
  const joinTexts = (): string => [...new Set(texts)].join(' · ');
  while (texts.length > 1 && textWidth(joinTexts(), font, true) > width) texts.pop();
  const label = joinTexts();
  const wide = textWidth(label, font, true);
  const [middle, bottom] = [column.x + column.width / 2, top + rows.length * rowHeight];
  const runs = brackets.slice(0, texts.length).flatMap(({ replicas }) => {
    // A cell of a fork has its red frame already.
    const inside = rows.map(
      (row) => !row.cells[column.index]?.isBroken && row.replicas.every((id) => replicas.includes(id)),
    );
    const starts = inside.flatMap((is, row) => (is && !inside[row - 1] ? [row] : []));
    return starts.map((row) => ({ row, end: [...inside, false].indexOf(false, row) }));
  });
  const cells = brackets.flatMap(({ replicas }) => replicas.map((id) => markKey.cell(id, column.name)));
  const out = Math.min(4, 0.24 * font);
  return (
    <g className="board-brackets" {...mark(...cells)}>
      {runs.map(({ row, end }) => (
        <rect
          key={row}
          x={column.x - out}
          y={top + row * rowHeight + 0.5}
          width={column.width + 2 * out}
          height={(end - row) * rowHeight - 1}
          rx={5}
        />
      ))}
      <path d={`M${middle} ${bottom + 1}l4 5h-8z`} />
      <text
        x={Math.max(wide / 2, Math.min(middle, width - wide / 2))}
        y={bottom + 6 + 0.3 * BRACKETS * font}
        fontSize={font}
        textAnchor="middle"
        className="board-accent"
      >
        {label}
      </text>
    </g>
  );
}
