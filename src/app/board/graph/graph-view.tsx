/** The board of a protocol in which every replica proposes. A click on a leader marks what decides it. */

import { useLayoutEffect, useMemo } from 'react';
import type { GraphBoard } from '../../../session/frames/board.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { useValueColour } from '../../parts/value-chip.tsx';
import { useIsLaterTerm } from '../../store/hooks/use-focus.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { selectToldSubject } from '../../store/state/subject.ts';
import { useCellFocus } from '../grid/use-cell-focus.ts';
import { padBox } from '../parts/cell-box.tsx';
import type { Room } from '../parts/measure.ts';
import { BlockGrid } from '../tree/block-cells.tsx';
import { chooseLeader, fitLabel, type GraphLayout, layoutGraph, listLabels, WIDE } from './layout.ts';
import { type LogPlaces, Logs, useLogPlaces } from './logs.tsx';
import { Authors, BlockMark, backedLetter, blockRoles, LeftOut, References, Rounds, Tags } from './marks.tsx';
import { nodeWords } from './words.ts';
import './graph.css';

interface GraphViewProps {
  readonly board: GraphBoard;
  readonly room: Room;
  /** Is told the letters that are drawn, which the key must explain. */
  readonly onLetters?: (letters: readonly string[]) => void;
}

export function GraphView({ board, room, onLetters }: GraphViewProps) {
  const { width, height, font } = room;
  const told = useUi(selectToldSubject);
  const focused = useUi((state) => state.focus?.marks);
  const round = chooseLeader(board, (id) => focused?.[markKey.block(id)] === true);
  const knowsCertificates = !useIsLaterTerm('certificate');
  const usual = useMemo(
    () => layoutGraph(board, { width, height, font }, round, told, knowsCertificates),
    [board, round, told, knowsCertificates, width, height, font],
  );
  const placed = board.blocks.flatMap((block, index) => {
    const box = usual.boxes[index];
    return box ? [{ block, box, index, label: fitLabel(listLabels(block, told), box) }] : [];
  });
  const focus = useCellFocus(
    [[0]],
    placed.map(({ block }) => block.id),
  );
  const active = placed[focus.column]?.block;
  const layout =
    focus.isAsking && active?.leads ? layoutGraph(board, room, active.round, told, knowsCertificates) : usual;
  const places = useLogPlaces(layout, width);
  const drawn = listLetters(board, layout, places).join();
  useLayoutEffect(() => onLetters?.(drawn.split(',')), [onLetters, drawn]);
  // The marks of a leader stand on its right.
  const beside = width > WIDE * font ? 'left' : undefined;
  const roles = blockRoles(layout);
  const cells = placed.map(({ block, box, index, label }) => ({
    id: block.id,
    words: `${label.letter} ${label.name}: ${nodeWords(block, board)}`.trim(),
    mark: (
      <>
        <rect {...padBox(box, box.height / 4)} rx={4} className="board-target" />
        <BlockMark
          block={block}
          box={box}
          label={label}
          role={roles.get(index)}
          backs={backedLetter(board, layout, index)}
        />
      </>
    ),
  }));
  const [proposed = -1, rival] = layout.focus?.blocks ?? [];
  const leaderColour = useValueColour(rival === undefined ? board.blocks[proposed]?.letter : undefined);
  return (
    <g className="graph" data-colour={leaderColour}>
      <Tags board={board} layout={layout} />
      <Authors board={board} layout={layout} />
      <References board={board} layout={layout} />
      <Rounds board={board} layout={layout} />
      <BlockGrid cells={cells} focus={focus} enter="says why" beside={beside} />
      <LeftOut board={board} layout={layout} />
      <Logs board={board} layout={layout} width={width} places={places} />
    </g>
  );
}

function listLetters(board: GraphBoard, { boxes, rows, logs }: GraphLayout, places: LogPlaces): string[] {
  const inGraph = board.blocks.filter((_, index) => boxes[index]);
  const inLogs = rows.slice(0, logs).flatMap(({ log }) => log.filter(({ place }) => places.has(place)));
  return [...inGraph, ...inLogs].flatMap(({ letter }) => letter ?? []);
}
