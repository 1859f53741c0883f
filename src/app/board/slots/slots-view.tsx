/** The board of a tree with epochs: a column for each slot, weights in the blocks, and arcs for the votes. */

import { useLayoutEffect, useMemo } from 'react';
import type { BoardEpochs, TreeBoard } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useValueColour } from '../../parts/value-chip.tsx';
import { useUi } from '../../store/hooks/use-store.ts';
import { selectIsNarrated, selectToldSubject } from '../../store/state/subject.ts';
import { useNamed } from '../../widgets/names.ts';
import { CellBox, CellTarget, chipWidth, LetterChip, RefusalMark } from '../parts/cell-box.tsx';
import { type Room, smallFont, textWidth } from '../parts/measure.ts';
import { BlockCells } from '../tree/block-cells.tsx';
import { spaceAbove } from '../tree/fit.ts';
import { blockWords } from '../tree/notes.ts';
import { NoteLine } from '../tree/tree-parts.tsx';
import { TreeRows } from '../tree/tree-rows.tsx';
import { useBeatTree } from '../tree/use-beat-tree.ts';
import { Arcs, EpochBands } from './arcs.tsx';
import { layoutSlots, type PlacedBlock, type SlotsLayout } from './layout.ts';
import '../tree/tree.css';
import './slots.css';

interface SlotsProps {
  readonly board: TreeBoard;
  readonly epochs: BoardEpochs;
  readonly room: Room;
  readonly isCentred?: boolean;
  /** Reports whether any block shows its weight. */
  readonly onWeights?: (areShown: boolean) => void;
}

export function SlotsView({ board: whole, epochs, isCentred, room, onWeights }: SlotsProps) {
  const { width, height, font } = room;
  const board = useBeatTree(whole);
  const subject = useUi(selectToldSubject);
  const isNarrated = useUi(selectIsNarrated);
  // A lesson stops at the start of an epoch to show what the last one did, and not what the new one lacks.
  const showsRule = isNarrated || board.progress?.has !== 0;
  const focused = useUi((state) => state.focus?.marks);
  const named = useMemo(
    () => board.blocks.filter(({ id }) => focused?.[markKey.block(id)]),
    [board, focused],
  );
  const layout = useMemo(
    () => layoutSlots({ ...board, subject, named }, epochs, { width, height, font }),
    [board, subject, named, epochs, width, height, font],
  );
  const { marks, lines, rows, small } = layout;
  const showsWeights = marks.some(({ texts: [, weight] }) => weight !== '');
  useLayoutEffect(() => onWeights?.(showsWeights), [onWeights, showsWeights]);
  const cells = marks.map((mark) => ({
    id: mark.block.id,
    words: `${[letterOf(mark), ...mark.texts].filter(Boolean).join(' ')}: ${blockWords(mark.block)}`,
    mark: <BlockMark mark={mark} font={layout.font} />,
  }));
  const above = isCentred ? spaceAbove((rows?.top ?? height) - layout.height, font) : 0;
  return (
    <>
      <g transform={`translate(0 ${above})`}>
        <EpochBands epochs={epochs} layout={layout} />
        {!board.hidesCheckpoints && (
          <Arcs epochs={epochs} layout={layout} isSplit={board.blocks.some(({ isBroken }) => isBroken)} />
        )}
        {layout.rule !== '' && showsRule && (
          <text y={0.5 * small} fontSize={small}>
            {layout.rule}
          </text>
        )}
        <path className="block-arrow" d={marks.map((mark) => edgePath(mark, layout)).join('')} />
        <BlockCells cells={cells} />
        {lines.map((line) => (
          <NoteLine key={`${line.x} ${line.y}`} line={line} font={small} />
        ))}
      </g>
      {rows !== null && (
        <g transform={`translate(0 ${rows.top})`}>
          <TreeRows accounts={board.accounts} layout={rows} />
        </g>
      )}
    </>
  );
}

/** From a block to its parent, or to the edge if that is out of view. */
function edgePath({ block, x, y, height }: PlacedBlock, { marks, columns }: SlotsLayout): string {
  if (block.place === 0) return '';
  const parent = marks.find((mark) => mark.block.id === block.parent);
  const start = `M${x} ${y + height / 2}`;
  if (parent === undefined) return `${start}H0`;
  const turn = columns.leftOf(parent.block.place + 1);
  return `${start}H${turn}V${parent.y + parent.height / 2}H${parent.x + parent.width}`;
}

/** The letter of a block, if the block has room for it. */
function letterOf({ block: { letter }, isWide }: PlacedBlock): string {
  return (isWide && letter) || '';
}

function BlockMark({ mark, font }: { readonly mark: PlacedBlock; readonly font: number }) {
  const named = useNamed();
  const { x, y, width, height, block, isBeside } = mark;
  const { form, isSecret, isBroken } = block;
  const [name, weight] = mark.texts;
  const letter = letterOf(mark);
  const small = smallFont(font);
  const box = { x, y, width, height };
  const isStruck = letter !== '' && form === 'final' && block.isRefused;
  const colour = useValueColour(isStruck ? undefined : block.letter);
  const chip = chipWidth(letter, small);
  const start = x + (width - chip - textWidth(name, small, true)) / 2;
  const nameY = y + (weight === '' ? 0.5 : 0.3) * height;
  return (
    <g
      className={`block is-${isSecret ? 'secret' : isBeside && form !== 'final' ? 'beside' : form}`}
      data-colour={colour}
      textAnchor="middle"
    >
      <CellTarget {...box} />
      <CellBox {...box} form={form} {...(isBroken && { isBroken })} />
      {isStruck && <path className="block-refused" d={`M${x} ${y + height}l${width} ${-height}`} />}
      {Boolean(block.notable?.refused) && <RefusalMark {...box} />}
      {letter !== '' && <LetterChip letter={letter} x={start} y={nameY} font={small} />}{' '}
      <text x={x + (chip + width) / 2} y={nameY} fontSize={small} className="board-strong">
        {named(name)}
      </text>{' '}
      <text x={x + width / 2} y={y + 0.73 * height} fontSize={small} className="slot-weight">
        {weight}
      </text>
    </g>
  );
}
