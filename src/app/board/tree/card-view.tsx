/** One block of a tree: its name, the letter of what it carries, and its votes. */
import { Fragment, type ReactNode } from 'react';
import type { DisplayNames } from '../../../core/kernel/ids.ts';
import { replicaInitial } from '../../../core/text/initials.ts';
import type { BoardBlock } from '../../../session/frames/board.ts';
import { useValueColour } from '../../parts/value-chip.tsx';
import { useNamed, useNames } from '../../widgets/names.ts';
import { CellBox, type CellRect, chipWidth, LetterChip, RefusalMark } from '../parts/cell-box.tsx';
import { smallFont, textWidth } from '../parts/measure.ts';
import { buildCard, type Card, type CardStyle, isTabBelow, seatPitch, tabWidth } from './card.ts';

interface CardProps {
  readonly block: BoardBlock;
  readonly box: CellRect;
  readonly style: CardStyle;
}

/** The words in the order in which they are drawn. Voice control goes by them. */
export function cardWords(block: BoardBlock, style: CardStyle, names: DisplayNames | undefined): string {
  const { name, tab, letter, filler, seats, foot } = buildCard(block, style);
  const voters = seats.map((seat) => typeof seat === 'number' && replicaInitial(seat, names));
  return [name, tab, letter, filler, ...voters, foot].filter(Boolean).join(' ');
}

export function CardView({ block, box, style }: CardProps): ReactNode {
  const named = useNamed();
  const colour = useValueColour(block.letter);
  const { form, isSecret, isUndone, isBroken, isLeftBehind } = block;
  const { font, lines } = style;
  const card = buildCard(block, style);
  const small = smallFont(font);
  const hasFoot = card.seats.length > 0 || card.foot !== '';
  const hasContent =
    lines === 3 && ((isTabBelow(style) && card.tab !== '') || card.letter !== '' || card.filler !== '');
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const step = lines === 3 ? 1.5 * font : 0.78 * font;
  const nameY = hasFoot || hasContent ? middle.y - step : middle.y;
  const contentY = lines === 3 ? middle.y : nameY;
  const tab = tabWidth(card.tab, font);
  const chip = chipWidth(card.letter, font);
  const beside = lines === 3 ? textWidth(card.filler, small) : textWidth(card.name, font, lines > 1);
  const tabY = isTabBelow(style) ? contentY : nameY;
  const besideTab = (y: number): number => middle.x + (y === tabY ? tab / 2 : 0);
  const start = besideTab(contentY) - (chip + beside) / 2 + (beside === 0 ? 0.18 * font : 0);
  const look = isSecret ? 'secret' : isUndone && form !== 'final' ? 'undone' : form;
  const kinds = [`is-${look}`, lines > 1 && 'is-card', isLeftBehind && !isUndone && 'is-left-behind'];
  return (
    <g className={['block', ...kinds].filter(Boolean).join(' ')} data-colour={colour} textAnchor="middle">
      <CellBox {...box} form={form} {...(isBroken && { isBroken })} />
      {Boolean(block.notable?.refused) && <RefusalMark {...box} />}
      <text
        x={lines === 3 ? besideTab(nameY) : start + chip + beside / 2}
        y={nameY}
        fontSize={font}
        className="block-name"
      >
        {named(card.name)}
      </text>{' '}
      {card.tab !== '' && (
        <g className="block-tab">
          <rect x={box.x + 3} y={tabY - 0.65 * font} width={tab - 2} height={1.3 * font} rx={4} />
          <text x={box.x + 2 + tab / 2} y={tabY} fontSize={small} className="board-strong">
            {named(card.tab)}
          </text>
        </g>
      )}{' '}
      {card.letter !== '' && <LetterChip letter={card.letter} x={start} y={contentY} font={font} />}{' '}
      {card.filler !== '' && (
        <text x={start + beside / 2} y={contentY} fontSize={small}>
          {card.filler}
        </text>
      )}{' '}
      <Seats seats={card.seats} x={middle.x} y={middle.y + step} font={font} />
      {card.foot !== '' && (
        <text x={middle.x} y={middle.y + step} fontSize={small}>
          {named(card.foot)}
        </text>
      )}
    </g>
  );
}

interface SeatsProps extends Pick<Card, 'seats'> {
  /** Their middle. */
  readonly x: number;
  readonly y: number;
  readonly font: number;
}

function Seats({ seats, x, y, font }: SeatsProps): ReactNode {
  const names = useNames();
  const pitch = seatPitch(font);
  const small = smallFont(font);
  return seats.map((seat, index) => {
    const centre = x + (index + 0.5 - seats.length / 2) * pitch;
    const label = typeof seat === 'number' ? replicaInitial(seat, names) : '';
    // A long label gets narrower letters, because smaller ones could not be read.
    const narrowed = textWidth(label, small, true) > pitch - 3 && {
      textLength: pitch - 4,
      lengthAdjust: 'spacingAndGlyphs',
    };
    return (
      <Fragment key={String(index)}>
        <g className={seat === false ? 'block-seat' : 'block-seat is-taken'}>
          <circle cx={centre} cy={y} r={pitch / 2 - 1} />
          {label !== '' && (
            <text x={centre} y={y} fontSize={small} {...narrowed}>
              {label}
            </text>
          )}
        </g>{' '}
      </Fragment>
    );
  });
}
