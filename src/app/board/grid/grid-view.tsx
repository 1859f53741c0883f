/** Draws logs and tables: a row for each replica, and a cell for each variable and slot. */
// biome-ignore-all lint/a11y/useSemanticElements: SVG has no table, and only SVG can be saved as a figure.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid has the focus, and names its active cell.
// biome-ignore-all lint/a11y/useKeyWithClickEvents: the grid takes the keys of all its cells.

import { Fragment, type KeyboardEvent, useContext, useId, useState } from 'react';
import { endpointNames } from '../../../core/text/names.ts';
import type { BoardCell, GridBoard, GridRow } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { selectToldSubject } from '../../store/state/subject.ts';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { asCellText } from '../../widgets/measured-names.ts';
import { useNamed } from '../../widgets/names.ts';
import { CellBox, type CellRect, CellTarget, RefusalMark } from '../parts/cell-box.tsx';
import { type Room, smallFont, textWidth } from '../parts/measure.ts';
import { RowOverlayContext } from '../parts/row-overlay.ts';
import { endHeads, RowEndView, RowName } from '../parts/row-parts.tsx';
import { ScrollArea } from '../parts/scroll-area.tsx';
import { Why } from '../parts/why.tsx';
import {
  columnHeading,
  describeCell,
  describeDifference,
  describeLogMarks,
  describeRow,
} from '../parts/words.ts';
import { CellText, cellFit } from './cell-text.tsx';
import type { GridLayout } from './columns.ts';
import { CellAside, CompactCell } from './compact-cell.tsx';
import { BRACKETS, cellMargin, computeRowHeight, HEAD } from './rows.ts';
import { placeOf, rangeAt } from './slots.ts';
import { useCellFocus } from './use-cell-focus.ts';
import type { ScrolledLog } from './use-log.ts';

const loadMarks = () => import('./log-marks.tsx');
const Folds = lazyPart(loadMarks, 'Folds', <g aria-busy />);
const LogMarks = lazyPart(loadMarks, 'LogMarks', <g aria-busy />);
const TermBands = lazyPart(loadMarks, 'TermBands', <g aria-busy />);

interface GridViewProps extends ScrolledLog {
  readonly room: Room;
  /** The free width on each side, which the sentence below the rows may use. */
  readonly indent?: number;
  readonly before: GridBoard | undefined;
  /** A sentence that stands with the brackets, and before them. */
  readonly outlook?: string | undefined;
}

export function GridView(props: GridViewProps) {
  const { board, layout, scroll, isLoading, room, indent = 0, before, outlook } = props;
  const named = useNamed();
  const id = useId();
  const drawOnRows = useContext(RowOverlayContext);
  const focus = useCellFocus(
    board.rows.map(({ replicas }) => replicas),
    layout.columns.map(({ name }) => name),
  );
  const [top, height] = [HEAD * room.font, computeRowHeight(board, room)];
  const active = `${id}${focus.row}-${focus.column}`;
  const replica = board.rows[focus.row]?.replicas[0];
  const column = board.columns[layout.columns[focus.column]?.index ?? -1];
  const { x, pitch, capacity, places, length } = layout.window;
  const reveal = (place: number): void => scroll.reveal({ from: place * pitch, to: (place + 1) * pitch });
  // An arrow key that leads out of the window, or into a fold, scrolls to the next slot.
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    focus.onKeyDown(event);
    if (!event.defaultPrevented || step === undefined || column?.slot === undefined) return;
    const isFold = (place: number): boolean => rangeAt(places, place).to > rangeAt(places, place).from;
    let next = placeOf(places, column.slot) + step;
    while (next >= 0 && isFold(next)) next += step;
    if (next < 0 || next >= length || layout.columns.some(({ slot }) => slot === places[next])) return;
    focus.chooseColumn(`slot ${places[next]}`);
    reveal(next);
  };
  const marks = { board, layout, top, rowHeight: height };
  const box = { x, y: 0, width: capacity * pitch, height: top + board.rows.length * height - 2 };
  return (
    <>
      <Heads board={board} layout={layout} y={top / 2} />
      {drawOnRows?.({ rows: board.rows, top, height, width: room.width })}
      {board.hasBands && <TermBands {...marks} />}
      <ScrollArea scroll={scroll} box={box}>
        <g
          role="grid"
          tabIndex={0}
          aria-busy={isLoading || undefined}
          aria-label={named(`${board.title}. Arrow keys walk the cells; Enter says why`)}
          aria-activedescendant={column && active}
          onKeyDown={onKeyDown}
        >
          {board.rows.map((row, index) => (
            <Row
              key={row.replicas[0]}
              {...{ row, layout, height, before }}
              id={`${id}${index}`}
              y={top + index * height}
              width={room.width}
              hasEnd={board.account !== ''}
              compact={board.compact}
              active={index === focus.row ? focus.column : null}
              onClick={(cell) => focus.toggle(index, cell)}
            />
          ))}
        </g>
        {layout.folds.length > 0 && <Folds {...marks} onOpen={(slot) => reveal(placeOf(places, slot))} />}
      </ScrollArea>
      {(board.compact || board.rows.some(({ pointers }) => pointers)) && <LogMarks {...marks} />}
      <Brackets
        outlook={outlook}
        board={board}
        layout={layout}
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

function Heads({ board, layout, y }: Pick<GridViewProps, 'board' | 'layout'> & { readonly y: number }) {
  const named = useNamed();
  const head = { y, fontSize: smallFont(layout.font), className: 'board-muted' };
  return (
    <g>
      {layout.columns.map(({ name, slot, x, width }) =>
        board.compact && slot ? (
          <text key={name} {...head} x={x + width / 2} textAnchor="middle">
            {asCellText('slot', slot)}
          </text>
        ) : (
          <text key={name} {...head} x={x + 2}>
            {named(columnHeading(name))}
          </text>
        ),
      )}
      {endHeads(board, layout.font, layout).map(([text, x]) => (
        <text key={text} {...head} x={layout.endX + x}>
          {named(text)}
        </text>
      ))}
    </g>
  );
}

interface RowProps {
  readonly id: string;
  readonly row: GridRow;
  readonly layout: GridLayout;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly hasEnd: boolean;
  readonly compact: GridBoard['compact'];
  readonly before: GridBoard | undefined;
  /** The column of the cell that has the focus; null if it is in another row. */
  readonly active: number | null;
  readonly onClick: (column: number) => void;
}

function Row({ id, row, layout, y, width, height, hasEnd, compact, before, active, onClick }: RowProps) {
  const named = useNamed();
  const { font, isTall, isTight, hidesBalance = false } = layout;
  const ends = { row, font, isTall, isTight, hidesBalance, y: y + height / 2 };
  const mark = useMarks();
  const colourOf = useValueColours();
  const namedSlots = useUi(selectToldSubject)?.namedSlots;
  return (
    <g role="row" className={`board-row is-${row.status}`}>
      <g role="rowheader" aria-label={named(describeRow(row, hasEnd) + describeLogMarks(row, { compact }))}>
        {row.status === 'down' && (
          <rect className="board-band" x={-3} y={y + 1} width={width + 6} height={height - 2} rx={4} />
        )}
        <g {...mark(...row.replicas.map(markKey.endpoint))}>
          <RowName {...ends} x={0} />
        </g>
        {hasEnd && <RowEndView {...ends} x={layout.endX} />}
      </g>
      {layout.columns.map(({ name, slot, index, x, width }, place) => {
        const held = row.cells[index];
        if (held === undefined) return null;
        const isCompact = compact !== undefined && slot !== undefined;
        const short = compact && held.short && asCellText(compact.viewWord, held.short);
        const cell = { ...held, text: asCellText(name, held.text), ...(short && { short }) };
        const form = cell.isWaiting ? 'backed' : cell.form;
        const margin = cellMargin(height, layout, isCompact);
        const box = { x, y: y + margin, width, height: height - 2 * margin };
        const description = describeCell(cell, isCompact ? [] : cellFit({ cell, box, font, isTall }).words);
        const colour = colourOf(cell.isUnbacked ? undefined : cell.letter);
        const isChanged = before && hasChanged(before, row.replicas[0] ?? 0, name, held);
        // Orca does not read the header of a row that it enters.
        const owner = place === active ? `, at ${endpointNames(row.replicas)}` : '';
        return (
          <Fragment key={name}>
            <g
              id={`${id}-${place}`}
              role="gridcell"
              aria-label={named(`${name}: ${description || 'empty'}${owner}`)}
              className={`board-cell is-${form}${place === active ? ' is-active' : ''}`}
              data-colour={colour}
              data-named={namedSlots?.some((one) => one === slot) || undefined}
              onClick={() => onClick(place)}
              {...mark(...row.replicas.map((replica) => markKey.cell(replica, name)))}
            >
              <CellTarget {...box} />
              {isCompact ? (
                <CompactCell cell={cell} box={box} font={font} />
              ) : (
                <>
                  <CellBox {...box} form={form} {...(cell.isBroken && { isBroken: true })} />
                  <CellText {...{ cell, box, font, isTall }} />
                </>
              )}
              {cell.hasRefusal && <RefusalMark {...box} />}
              {isChanged && (
                <rect
                  key={cellKey(cell)}
                  {...changeMark(box, cell, font, isCompact)}
                  className="board-changed"
                />
              )}
            </g>
            {isCompact && (cell.short || cell.lost) && (
              <g aria-hidden className={`board-aside is-${form}`} data-colour={colour}>
                <CellAside cell={cell} box={box} font={font} />
              </g>
            )}
          </Fragment>
        );
      })}
    </g>
  );
}

/** A dot in the corner of a box, or after a plain text. */
function changeMark(box: CellRect, { form, text }: BoardCell, font: number, isCompact: boolean) {
  const size = (isCompact ? 0.28 : 0.36) * font;
  // A compact cell has no room for it beside its letter.
  const inset = isCompact ? 0 : 3;
  const [x, y] =
    form === 'plain'
      ? [textWidth(text, font) + 4, box.height / 2 - 0.6 * font]
      : [box.width - size - inset, inset];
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
export function showsChange(before: GridBoard, { rows }: GridBoard, { columns }: GridLayout): boolean {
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

interface BracketsProps extends Pick<GridViewProps, 'outlook'> {
  readonly board: GridBoard;
  readonly layout: GridLayout;
  readonly top: number;
  readonly rowHeight: number;
  readonly left: number;
  readonly width: number;
}

/** A sentence below the rows that counts equal cells. In a compact log, it first says where the logs part. */
function Brackets({ board, outlook, layout, top, rowHeight, left, width }: BracketsProps) {
  const { brackets, rows, difference } = board;
  const named = useNamed();
  const mark = useMarks();
  const counted = layout.columns.find(({ name }) => name === brackets[0]?.column);
  const parting = layout.columns.find(({ slot }) => slot && slot === difference);
  const column = parting ?? counted ?? (outlook ? layout.columns[0] : undefined);
  if (column === undefined) return null;
  const font = smallFont(layout.font);
  // The text of an election names its quorum already.
  const needed = counted?.slot && brackets[0]?.needed;
  const texts = [
    ...(parting ? describeDifference(board) : []),
    ...(outlook ? [outlook.replace(/\.$/, '')] : []),
    ...(counted ? brackets : []).map((bracket) => bracket.outlook ?? bracket.text),
    ...(needed ? [`a quorum is ${needed}`] : []),
  ];
  const joinTexts = (): string => [...new Set(texts)].join(' · ');
  while (texts.length > 1 && textWidth(joinTexts(), font, true) > width) texts.pop();
  const label = joinTexts();
  const wide = textWidth(label, font, true);
  const bottom = top + rows.length * rowHeight;
  const cells = (parting ? rows : brackets).flatMap(({ replicas }) =>
    replicas.map((id) => markKey.cell(id, column.name)),
  );
  return (
    <g className="board-brackets" {...mark(...cells)}>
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
