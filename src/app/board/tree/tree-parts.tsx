/** The marks of a block tree: blocks and folds, their arrows, brackets, and the lines below a block. */

import type { ReactNode } from 'react';
import { useValueColour } from '../../parts/value-chip.tsx';
import { useMarks } from '../../store/hooks/use-focus.ts';
import { useNamed } from '../../widgets/names.ts';
import { CellBox, CellTarget, chipWidth, LetterChip, Padlock, padBox } from '../parts/cell-box.tsx';
import { textWidth } from '../parts/measure.ts';
import { missedWidth, type TreeItem, tabWidth } from './items.ts';
import { BLOCK, type NoteRow, type PlacedBracket, SIGN, type TreeLayout, trunkX } from './layout.ts';
import { isBold } from './notes.ts';

interface ItemProps {
  readonly item: TreeItem;
  readonly tree: TreeLayout;
}

function centreY({ lane }: TreeItem, { tops, font }: TreeLayout): number {
  return (tops[lane] ?? 0) + (BLOCK * font) / 2;
}

export function ItemView({ item, tree }: ItemProps) {
  const named = useNamed();
  const { left, right, label, letter, isFold, blocks } = item;
  const { font, small } = tree;
  const [x, y] = [(left + right) / 2, centreY(item, tree)];
  const box = { x: left, y: y - (BLOCK * font) / 2, width: right - left, height: BLOCK * font };
  const { form, isSecret, isUndone, isBroken, carries } = blocks[0];
  const colour = useValueColour(blocks[0].letter);
  const tab = tabWidth(blocks[0], font);
  const chip = chipWidth(letter, font);
  const start = x + (tab - chip - textWidth(label, font)) / 2;
  const look = isSecret ? 'secret' : isUndone && form !== 'final' ? 'undone' : form;
  return (
    <>
      <CellTarget {...box} />
      {isFold ? (
        <g className="board-muted" fontSize={small} textAnchor="middle">
          <rect {...box} rx={box.height / 2} fill="var(--band)" />
          <text x={x} y={y}>
            {named(`+${label}`)}
          </text>
        </g>
      ) : (
        <g className={`block is-${look}`} data-colour={colour}>
          <CellBox {...box} form={form} {...(isBroken && { isBroken })} />
          {carries && (
            <g className="block-tab">
              <rect {...padBox({ ...box, width: tab + 2 }, -2)} rx={4} />
              <text
                x={left + 1 + tab / 2}
                y={y}
                fontSize={small}
                textAnchor="middle"
                className="board-strong"
              >
                {named(carries)}
              </text>
            </g>
          )}{' '}
          {letter && <LetterChip letter={letter} x={start} y={y} font={font} />}{' '}
          <text x={start + chip} y={y} fontSize={font}>
            {named(label)}
          </text>
        </g>
      )}
    </>
  );
}

/** Points at the parent. If that is not drawn, it is short and dashed. */
export function Arrow({ item, tree }: ItemProps) {
  const { parent, left, blocks } = item;
  const { font, gap } = tree;
  if (parent === null && blocks[0].place === 0) return null;
  const y = centreY(item, tree);
  if (parent === null) return <path className="block-arrow is-torn" d={`M${left} ${y}h${-0.6 * font}`} />;
  const [to, head] = [centreY(parent, tree), 0.45 * font];
  return (
    <>
      <path className="block-arrow" d={`M${left} ${y}H${trunkX(parent, gap)}V${to}H${parent.right + head}`} />
      <path className="block-head" d={`M${parent.right + 1} ${to}l${head} ${-0.6 * head}v${1.2 * head}z`} />
      {blocks[0].isAfterGap && !item.isFold && <Missed item={item} tree={tree} />}
    </>
  );
}

/** An empty box on the arrow, where the chain has no block. */
function Missed({ item, tree }: ItemProps): ReactNode {
  const { font, small } = tree;
  const room = missedWidth(item.blocks[0], font);
  const [x, y, width] = [item.left - room, centreY(item, tree), room - 0.6 * font];
  return (
    <g className="block-missed board-muted">
      <rect x={x} y={y - (BLOCK * font) / 2} width={width} height={BLOCK * font} rx={4} />
      <text x={x + width / 2} y={y} fontSize={small} textAnchor="middle">
        gap
      </text>
    </g>
  );
}

export function Bracket({ bracket, tree }: { readonly bracket: PlacedBracket; readonly tree: TreeLayout }) {
  const named = useNamed();
  const { left, right, x, text, lane } = bracket;
  const { small, tops } = tree;
  const y = (tops[lane] ?? 0) - 0.2 * small;
  return (
    <g className={bracket.isSecret ? 'block-bracket is-secret' : 'block-bracket'}>
      <path d={`M${left} ${y}v${-0.4 * small}H${right}V${y}`} />
      <text x={x} y={y - 1.2 * small} fontSize={small} textAnchor="middle" className="board-strong">
        {named(text)}
      </text>
    </g>
  );
}

export function NoteLine({ line, font }: { readonly line: NoteRow; readonly font: number }) {
  const named = useNamed();
  const { x, y, width, text, look, hasSign, marks = [] } = line;
  const mark = useMarks();
  const left = x - width / 2;
  const isStruck = look === 'struck' || look === 'undone-payment';
  return (
    <g className={`block-note is-${look}`} {...mark(...marks)}>
      {hasSign && look === 'lock' && <Padlock x={left + 0.4 * font} y={y} size={font} />}
      {hasSign && look === 'tip' && (
        <path d={`M${left} ${y + 0.35 * font}h${0.8 * font}l${-0.4 * font} ${-0.7 * font}z`} />
      )}
      <text
        x={hasSign ? x + (SIGN * font) / 2 : x}
        y={y}
        fontSize={font}
        textAnchor="middle"
        className={isBold(line) ? 'board-strong' : undefined}
      >
        {named(text)}
      </text>
      {isStruck && <path className="block-strike" d={`M${left} ${y + 0.05 * font}h${width}`} />}
    </g>
  );
}
