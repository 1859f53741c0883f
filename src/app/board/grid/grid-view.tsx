/** Draws logs and tables: a row for each replica, and a cell for each variable and slot. */
// biome-ignore-all lint/a11y/useSemanticElements: SVG has no table, and only SVG can be saved as a figure.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid has the focus, and names its active cell.
// biome-ignore-all lint/a11y/useKeyWithClickEvents: the grid takes the keys of all its cells.

import { useContext, useId, useState } from 'react';
import type { BoardCell, GridBoard, GridRow } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { asCellText } from '../../widgets/measured-names.ts';
import { useNamed } from '../../widgets/names.ts';
import { CellBox, type CellRect, CellTarget } from '../parts/cell-box.tsx';
import { type Room, smallFont, textWidth } from '../parts/measure.ts';
import { RowOverlayContext } from '../parts/row-overlay.ts';
import { endHeads, RowEndView, RowName } from '../parts/row-parts.tsx';
import { Why } from '../parts/why.tsx';
import { columnHeading, describeCell, describeRow } from '../parts/words.ts';
import { CellText, cellFit } from './cell-text.tsx';
import { BRACKETS, computeRowHeight, type Fit, HEAD } from './fit.ts';
import { useCellFocus } from './use-cell-focus.ts';

interface GridViewProps {
  readonly board: GridBoard;
  readonly fit: Fit;
  readonly room: Room;
  /** The free width on each side, which the sentence below the rows may use. */
  readonly indent?: number;
  readonly before: GridBoard | undefined;
}

export function GridView({ board, fit, room, indent = 0, before }: GridViewProps) {
  const named = useNamed();
  const id = useId();
  const drawOnRows = useContext(RowOverlayContext);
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
      {drawOnRows?.({ rows: board.rows, top, height, width: room.width })}
      <g
        role="grid"
        tabIndex={0}
        aria-label={named(`${board.title}. Arrow keys walk the cells; Enter says why`)}
        aria-activedescendant={column && active}
        onKeyDown={focus.onKeyDown}
      >
        {board.rows.map((row, index) => (
          <Row
            key={row.replicas[0]}
            {...{ row, fit, height, before }}
            id={`${id}${index}`}
            y={top + index * height}
            width={room.width}
            hasEnd={board.account !== ''}
            active={index === focus.row ? focus.column : null}
            onClick={(cell) => focus.toggle(index, cell)}
          />
        ))}
      </g>
      <Brackets
        board={board}
        fit={fit}
        top={top}
        rowHeight={height}
        left={-indent}
        width={room.width + 2 * indent}
      />
      {focus.isAsking && replica !== undefined && column !== undefined && (
        <Why element={active} about={{ replica, column }} onClose={focus.close} />
      )}
    </>
  );
}

function Heads({ board, fit, y }: Pick<GridViewProps, 'board' | 'fit'> & { readonly y: number }) {
  const named = useNamed();
  const head = { y, fontSize: smallFont(fit.font), className: 'board-muted' };
  return (
    <g>
      {fit.columns.map(({ name, slot, x, width }) =>
        board.overview && slot ? (
          <text key={name} {...head} x={x + width / 2} textAnchor="middle">
            {asCellText('slot', slot)}
          </text>
        ) : (
          <text key={name} {...head} x={x + 2}>
            {named(columnHeading(name))}
          </text>
        ),
      )}
      {endHeads(board, fit.font, fit).map(([text, x]) => (
        <text key={text} {...head} x={fit.endX + x}>
          {named(text)}
        </text>
      ))}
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
  const named = useNamed();
  const { font, isTall, isTight } = fit;
  const ends = { row, font, isTall, isTight, y: y + height / 2 };
  const mark = useMarks();
  const colourOf = useValueColours();
  const gap = Math.max(1.5, Math.min(height / 12, isTall ? (height - 2.75 * font) / 2 : font));
  return (
    <g role="row" className={`board-row is-${row.status}`}>
      <g role="rowheader" aria-label={named(describeRow(row, hasEnd))}>
        {row.status === 'down' && (
          <rect className="board-band" x={-3} y={y + 1} width={width + 6} height={height - 2} rx={4} />
        )}
        <g {...mark(...row.replicas.map(markKey.endpoint))}>
          <RowName {...ends} x={0} />
        </g>
        {hasEnd && <RowEndView {...ends} x={fit.endX} />}
      </g>
      {fit.columns.map(({ name, index, x, width }, place) => {
        const held = row.cells[index];
        if (held === undefined) return null;
        const cell = { ...held, text: asCellText(name, held.text) };
        const form = cell.isWaiting ? 'backed' : cell.form;
        const box = { x, y: y + gap, width, height: height - 2 * gap };
        const description = describeCell(cell, cellFit({ cell, box, font, isTall }).words);
        return (
          <g
            key={name}
            id={`${id}-${place}`}
            role="gridcell"
            aria-label={named(`${name}: ${description || 'empty'}`)}
            className={`board-cell is-${form}${place === active ? ' is-active' : ''}`}
            data-colour={colourOf(cell.isUnbacked ? undefined : cell.letter)}
            onClick={() => onClick(place)}
            {...mark(...row.replicas.map((replica) => markKey.cell(replica, name)))}
          >
            <CellTarget {...box} />
            <CellBox {...box} form={form} {...(cell.isBroken && { isBroken: true })} />
            <CellText {...{ cell, box, font, isTall }} />
            {before && hasChanged(before, row.replicas[0] ?? 0, name, held) && (
              <rect key={cellKey(cell)} {...changeMark(box, cell, font)} className="board-changed" />
            )}
          </g>
        );
      })}
    </g>
  );
}

/** A dot in the corner of a box, or after a plain text. */
function changeMark(box: CellRect, { form, text }: BoardCell, font: number) {
  const size = 0.36 * font;
  const [x, y] =
    form === 'plain' ? [textWidth(text, font) + 4, box.height / 2 - 0.6 * font] : [box.width - size - 3, 3];
  return { x: box.x + x, y: box.y + y, width: size, height: size, rx: size / 2 };
}

/** The board on which the running move began, or the last move if none runs. */
export function useBoardBefore({ kind }: GridBoard): GridBoard | undefined {
  const landed = useUi((state) => state.landed);
  const isMoving = useUi((state) => state.frame !== state.landed);
  const run = useUi(({ info }) => `${info?.scenario.id} ${info?.seed} ${info?.replicas} ${info?.viewer}`);
  const [known, setKnown] = useState({ run, landed, before: landed });
  if (known.landed !== landed || known.run !== run)
    setKnown({ run, landed, before: known.run === run ? known.landed : landed });
  const before = (isMoving ? landed : known.before)?.board;
  return before?.kind === kind ? before : undefined;
}

/** Whether any of the cells that are shown has changed. */
export function showsChange(before: GridBoard, { rows }: GridBoard, { columns }: Fit): boolean {
  return rows.some(({ replicas: [replica = 0], cells }) =>
    columns.some(({ name, index }) => cells[index] && hasChanged(before, replica, name, cells[index])),
  );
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
  readonly left: number;
  readonly width: number;
}

/** A bar beside the cells that hold the same, and a sentence below the rows that counts them. */
function Brackets({ board: { brackets, rows }, fit, top, rowHeight, left, width }: BracketsProps) {
  const named = useNamed();
  const mark = useMarks();
  const column = fit.columns.find(({ name }) => name === brackets[0]?.column);
  if (column === undefined) return null;
  const font = smallFont(fit.font);
  // The text of an election names its quorum already.
  const needed = column.slot && brackets[0]?.needed;
  const texts = [
    ...brackets.map(({ text, outlook }) => outlook ?? text),
    ...(needed ? [`a quorum is ${needed}`] : []),
  ];
  const joinTexts = (): string => [...new Set(texts)].join(' · ');
  while (texts.length > 1 && textWidth(joinTexts(), font, true) > width) texts.pop();
  const label = joinTexts();
  const wide = textWidth(label, font, true);
  const bottom = top + rows.length * rowHeight;
  const runs = brackets.slice(0, texts.length).flatMap(({ replicas }) => {
    // A cell of a fork has its red frame already.
    const inside = rows.map(
      (row) => !row.cells[column.index]?.isBroken && row.replicas.every((id) => replicas.includes(id)),
    );
    const starts = inside.flatMap((is, row) => (is && !inside[row - 1] ? [row] : []));
    return starts.map((row) => ({ row, end: [...inside, false].indexOf(false, row) }));
  });
  const cells = brackets.flatMap(({ replicas }) => replicas.map((id) => markKey.cell(id, column.name)));
  return (
    <g className="board-brackets" {...mark(...cells)}>
      {runs.map(({ row, end }) => (
        <rect
          key={row}
          x={column.x - 5.5}
          y={top + row * rowHeight + 4}
          width={1.5}
          height={(end - row) * rowHeight - 8}
        />
      ))}
      <text
        x={left < 0 ? left + Math.max(0, width - wide) / 2 : Math.max(0, Math.min(column.x, width - wide))}
        y={bottom + 0.5 * BRACKETS * font}
        fontSize={font}
        className="board-strong"
      >
        {named(label)}
      </text>
    </g>
  );
}
